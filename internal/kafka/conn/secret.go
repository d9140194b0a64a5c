// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"cmp"
	"slices"
	"strings"
)

// Secret is a string that always prints as "(secret)". The zero value is unset.
type Secret struct {
	// This is a pointer because fmt prints unexported string fields without calling their methods.
	text *string
}

// NewSecret wraps a string. An empty string yields an unset Secret.
func NewSecret(text string) Secret {
	if text == "" {
		return Secret{}
	}
	return Secret{text: &text}
}

// Reveal returns the plain value.
func (s Secret) Reveal() string {
	if s.text == nil {
		return ""
	}
	return *s.text
}

// IsSet reports whether the secret has a value.
func (s Secret) IsSet() bool { return s.text != nil }

// hidden is printed in place of a secret.
const hidden = "(secret)"

// String hides the text.
func (Secret) String() string { return hidden }

// GoString hides the text from %#v.
func (Secret) GoString() string { return hidden }

// MarshalText hides the text from encoders.
func (Secret) MarshalText() ([]byte, error) { return []byte(hidden), nil }

// redact removes secrets from external text, because a broker or token endpoint may echo its input.
func redact(text string, secrets []Secret) string {
	known := make([]string, 0, len(secrets))
	for _, secret := range secrets {
		if len(secret.Reveal()) > 3 { // shorter ones would match by chance
			known = append(known, secret.Reveal())
		}
	}

	slices.SortFunc(known, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, secret := range known {
		text = strings.ReplaceAll(text, secret, hidden)
	}

	return text
}

// secrets returns the values to redact from messages.
func (c Config) secrets() []Secret {
	var secrets []Secret
	if c.TLS != nil {
		secrets = append(secrets, c.TLS.Key, c.TLS.Passphrase)
	}
	if c.Proxy != nil {
		secrets = append(secrets, c.Proxy.Password)
	}

	if s := c.SASL; s != nil {
		token := NewSecret(withoutScheme(s.OAuth.Token.Reveal()))
		secrets = append(secrets, s.Password, token, s.OAuth.ClientSecret, s.AWS.SecretKey, s.AWS.SessionToken)
	}

	return secrets
}
