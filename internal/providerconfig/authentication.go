// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

// tls reads the tls block. It returns nil if TLS is disabled.
func (r *settingsReader) tls() *conn.TLS {
	enabled := r.boolean("tls.enabled", true)
	settings := &conn.TLS{
		CA:          r.text("tls.ca_pem"),
		Certificate: r.text("tls.certificate_pem"),
		Key:         conn.NewSecret(r.text("tls.private_key_pem")),
		Passphrase:  conn.NewSecret(r.untrimmed("tls.private_key_passphrase")),
		ServerName:  r.text("tls.server_name"),
		SkipVerify:  r.boolean("tls.insecure_skip_verify", false),

		SkipHostName: !r.boolean("tls.verify_hostname", true),
	}

	if !enabled {
		// A leftover variable in a pipeline must not silently cause passwords to be sent unencrypted.
		if r.source["tls.ca_pem"] == FromConfiguration || r.source["tls.certificate_pem"] == FromConfiguration {
			r.invalid("tls.enabled", "false", "true if the tls block has certificates")
		}
		return nil
	}

	r.needs("tls.certificate_pem", "tls.private_key_pem")
	r.needs("tls.private_key_pem", "tls.certificate_pem")
	r.warnUnusedCA(settings)
	return settings
}

// needs reports each of the others that is missing although the argument is set.
func (r *settingsReader) needs(argument string, others ...string) {
	for _, other := range others {
		if r.source[argument] != "" && r.source[other] == "" {
			r.missing(other, argument)
		}
	}
}

// sasl reads the sasl block. It returns nil if SASL is not configured.
func (r *settingsReader) sasl() *conn.SASL {
	auth := &conn.SASL{Username: r.text("sasl.username"), Password: conn.NewSecret(r.untrimmed("sasl.password"))}
	word := r.text("sasl.mechanism")
	asked := r.hasBlock("sasl") || auth.Username != "" || auth.Password.IsSet()
	mechanism, known := conn.ParseMechanism(word)
	switch {
	case word == "" && !asked:
		return nil
	case word == "" && auth.Username != "":
		mechanism, r.source["sasl.mechanism"] = conn.Plain, FromDefault
	case word == "":
		r.missing("sasl.mechanism", "sasl")
		return nil
	case !known:
		r.invalidUnquoted("sasl.mechanism", "one of "+strings.Join(tfvalue.Names(conn.Mechanisms()), ", "))
		return nil
	}

	auth.Mechanism = mechanism
	switch {
	case mechanism == conn.OAuthBearer:
		return &conn.SASL{Mechanism: mechanism, OAuth: r.oauth()}
	case mechanism == conn.AWSIAM:
		return &conn.SASL{Mechanism: mechanism, AWS: r.aws()}
	case !asked && r.source["sasl.mechanism"] == envIncumbentMechanism:
		return nil // pipelines often set it for all clusters, including those without authentication
	}

	r.needs("sasl.mechanism", "sasl.username", "sasl.password")
	return auth
}

// oauth reads the token source.
func (r *settingsReader) oauth() conn.OAuth {
	settings := conn.OAuth{Extensions: r.extensions()}
	const (
		token       = "sasl.oauth.token"
		file        = "sasl.oauth.token_file"
		environment = "sasl.oauth.token_environment"
		url         = "sasl.oauth.token_url"
	)
	switch r.oneOf(token, file, environment, url) {
	case token:
		settings.Token = conn.NewSecret(r.text(token))
	case file:
		settings.TokenFile = r.text(file)
	case environment:
		variable := r.text(environment)
		settings.Token = conn.NewSecret(strings.TrimSpace(r.getenv(variable)))
		if !settings.Token.IsSet() {
			r.invalidUnquoted(environment, "the name of an environment variable with a token, not the token itself. "+
				"The variable of that name is empty or not set")
		}
	case url:
		settings.TokenURL = r.text(url)
		settings.ClientID = r.text("sasl.oauth.client_id")
		settings.ClientSecret = conn.NewSecret(r.untrimmed("sasl.oauth.client_secret"))
		settings.Scopes = r.list("sasl.oauth.scopes")
		r.needs(url, "sasl.oauth.client_id", "sasl.oauth.client_secret")
	default:
		r.diags.AddError(titleMissing,
			"Set token, token_file, token_environment or token_url in sasl.oauth: oauthbearer needs a token.")
	}

	return settings
}

// oneOf returns which of the mutually exclusive arguments is set. The configuration overrides the environment.
func (r *settingsReader) oneOf(arguments ...string) string {
	configured, first := "", ""
	for _, argument := range arguments {
		switch r.text(argument); {
		case r.source[argument] == FromConfiguration && configured != "":
			r.diags.AddError("Conflicting provider settings", fmt.Sprintf("Remove %s or %s.", argument, configured))
		case r.source[argument] == FromConfiguration:
			configured = argument
		case r.source[argument] != "" && first == "":
			first = argument
		}
	}

	return cmp.Or(configured, first)
}

// extensions reads the SASL extensions. The environment variable contains comma-separated name=value pairs.
func (r *settingsReader) extensions() map[string]string {
	extensions := map[string]string{}
	r.get("sasl.oauth.extensions", &extensions)
	if len(extensions) > 0 {
		return extensions
	}

	extensions = map[string]string{}
	for pair := range strings.SplitSeq(r.fromVariable("sasl.oauth.extensions"), ",") {
		if name, value, found := strings.Cut(pair, "="); found {
			extensions[strings.TrimSpace(name)] = strings.TrimSpace(value)
		}
	}

	return extensions
}

// aws reads the IAM identity. The AWS SDK's default chain supplies whatever is left empty.
func (r *settingsReader) aws() conn.AWS {
	settings := conn.AWS{
		Region:               r.text("sasl.aws.region"),
		Profile:              r.text("sasl.aws.profile"),
		SharedConfigFiles:    r.list("sasl.aws.shared_config_files"),
		AccessKey:            r.text("sasl.aws.access_key"),
		SecretKey:            conn.NewSecret(r.text("sasl.aws.secret_key")),
		SessionToken:         conn.NewSecret(r.text("sasl.aws.token")),
		RoleARN:              r.text("sasl.aws.role_arn"),
		RoleSessionName:      r.text("sasl.aws.role_session_name"),
		ExternalID:           r.text("sasl.aws.external_id"),
		WebIdentityTokenFile: r.text("sasl.aws.web_identity_token_file"),
	}

	bySDK := settings.WebIdentityTokenFile == "" && r.getenv("AWS_WEB_IDENTITY_TOKEN_FILE") != ""
	if bySDK && r.source["sasl.aws.role_arn"] == "AWS_ROLE_ARN" {
		settings.RoleARN = "" // the SDK already assumes this role, and most roles may not assume themselves
	}
	if source := r.source["sasl.aws.role_arn"]; settings.RoleARN != "" && source != FromConfiguration {
		settings.RoleVariable = source
	}

	r.needs("sasl.aws.access_key", "sasl.aws.secret_key")
	r.needs("sasl.aws.secret_key", "sasl.aws.access_key")
	r.needs("sasl.aws.web_identity_token_file", "sasl.aws.role_arn")
	return settings
}
