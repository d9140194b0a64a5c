// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// These commands turn the cluster's PEM files into those that a user brings.
const (
	makeTruststore = `
keytool -importcert -noprompt -file ca.pem -keystore "$TRUSTSTORE" -storetype "$FORMAT" \
  -storepass:env TRUSTSTORE_PASSWORD
`
	makeKeystores = makeTruststore + `
openssl pkcs12 -export -in client.pem -inkey client.key -certfile ca.pem -name "$KEY_ALIAS" \
  -passout env:KEY_PASSWORD -out client.p12
keytool -importkeystore -srckeystore client.p12 -srcstorepass:env KEY_PASSWORD \
  -destkeystore "$KEYSTORE" -deststoretype "$FORMAT" -deststorepass:env KEYSTORE_PASSWORD
`
	makeDER = `
openssl x509 -in ca.pem -outform DER -out ca.der
openssl x509 -in client.pem -outform DER -out certificate.der
openssl pkey -in client.key -outform DER -out key.der
`
)

func TestRealDocs_ConvertedKeystoresAuthenticate(t *testing.T) {
	testenv.SkipShort(t)
	testenv.RequireTools(t, "keytool", "openssl")
	c := freshSecure(t)

	guide := docs("guides/authentication.md")
	example := blockWith(guide, "private_key_pem") + "\n"
	fromKeystores := commandsAfter(t, guide, "Convert the truststore") + commandsAfter(t, guide, "convert the keystore")

	for format, test := range map[string]struct{ prepare, convert, authority, keyPassword string }{
		"JKS":    {makeKeystores, fromKeystores, "trust.jks", "pass-of-the key"},
		"PKCS12": {makeKeystores, fromKeystores, "trust.p12", "pass-of-the keystore"},
		"DER":    {makeDER, commandsAfter(t, guide, "DER files"), "ca.der", "pass-of-the key"},
	} {
		t.Run(format, func(t *testing.T) {
			t.Parallel()
			term := terminal{tftest.NewWorkspace(t, "")}
			maps.Copy(term.Env, map[string]string{
				"KAFKASTORAGE_BOOTSTRAP_SERVERS": c.Address(kafkatest.ListenerMutual), "FORMAT": format,
				"TRUSTSTORE": test.authority, "TRUSTSTORE_PASSWORD": "pass-of-the truststore",
				"KEYSTORE": "my keys", "KEYSTORE_PASSWORD": "pass-of-the keystore",
				"KEY_ALIAS": "client", "KEY_PASSWORD": test.keyPassword,
			})
			term.WriteFiles(c.files)
			term.shell(tftest.Success, test.prepare+"rm ca.pem client.*")

			wanted := example + topic(format, 1, "")
			term.ExpectError(strings.Replace(wanted, "ca.pem", test.authority, 1), "Invalid provider configuration",
				"ca_pem names a file that is not in PEM format", `"Converting keystores"`).Omits(t, "configuring TLS")

			term.Write(wanted)
			got := term.shell(tftest.Success, test.convert+"terraform apply -no-color -auto-approve")
			got.Contains(t, "1 added")
			got.Omits(t, secrets...)
			if !strings.Contains(readText(filepath.Join(term.Dir, "topics.key")), "BEGIN ENCRYPTED PRIVATE KEY") {
				t.Error("the key is not encrypted")
			}
		})
	}
}

func TestRealDocs_WrongTruststorePasswordIsShown(t *testing.T) {
	testenv.SkipShort(t)
	testenv.RequireTools(t, "keytool")
	convert := commandsAfter(t, docs("guides/authentication.md"), "Convert the truststore")

	for _, format := range []string{"JKS", "PKCS12"} {
		term := terminal{tftest.NewWorkspace(t, "")}
		maps.Copy(term.Env, map[string]string{
			"FORMAT": format, "TRUSTSTORE": "trust", "TRUSTSTORE_PASSWORD": "pass-of-the truststore", "LC_ALL": "C",
		})
		term.WriteFiles(map[string]string{"ca.pem": must(kafkatest.NewAuthority("root")).PEM})
		term.shell(tftest.Success, makeTruststore+"rm ca.pem")

		term.Env["TRUSTSTORE_PASSWORD"] = wrongSecret
		got := term.shell(tftest.Failure, convert)
		got.Contains(t, "password was incorrect")
		got.Omits(t, secrets...)
		if _, err := os.Stat(filepath.Join(term.Dir, "ca.pem")); !os.IsNotExist(err) {
			t.Errorf("%s: ca.pem is left behind: %v", format, err)
		}
	}
}
