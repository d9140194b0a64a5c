// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// The listeners of a secure cluster. It also has a plaintext listener, whose clients are super users.
const (
	ListenerTLS     = "TLS"
	ListenerMutual  = "MUTUAL"   // requires a client certificate
	ListenerExpired = "EXPIRED"  // has an expired certificate
	ListenerSASL    = "LOGIN"    // without TLS: PLAIN, both SCRAM, OAUTHBEARER
	ListenerSASLTLS = "LOGINTLS" // the same with TLS
	ListenerPrivate = "PRIVATE"  // TLS with PLAIN or SCRAM, advertised as [PrivateHost]

	ListenerCommonName   = "COMMONNAME"   // has a certificate without subject alternative names
	ListenerIntermediate = "INTERMEDIATE" // has a certificate for another host, from an intermediate CA
)

var securityListeners = []string{
	ListenerTLS, ListenerMutual, ListenerExpired, ListenerSASL, ListenerSASLTLS, ListenerPrivate,
	ListenerCommonName, ListenerIntermediate,
}

// The users of a secure cluster. Root is a super user; the others have only the permissions that a test grants.
const (
	UserRoot   = "root"
	UserWriter = "writer"
)

var users = []string{UserRoot, UserWriter}

// Password returns a user's password.
func Password(user string) string { return "pass-of-" + user + "-\"=,x" }

// RealSecurity has the addresses and keys for connecting to a secure cluster.
type RealSecurity struct {
	Authority *Authority   // issued the broker certificates, and can issue client certificates
	Signer    *TokenSigner // signs tokens that the brokers accept

	addresses map[string]string
}

// Address returns a listener's advertised address.
func (s *RealSecurity) Address(listener string) string { return s.addresses[listener] }

// Security describes a cluster that was started with RealOptions.Security.
func (r *Real) Security(tb testing.TB) *RealSecurity {
	tb.Helper()
	if r.security == nil {
		tb.Fatal("kafkatest: the cluster was started without Security")
	}
	return r.security
}

// secure adds an authorizer and the secure listeners to a node's properties.
func secure(opts RealOptions, properties map[string]string, ports []int, dir string) (*RealSecurity, error) {
	s := &RealSecurity{addresses: map[string]string{}}
	properties["super.users"] = "User:ANONYMOUS;User:" + UserRoot + ";User:CN=" + UserRoot

	if opts.ZooKeeper {
		properties["authorizer.class.name"] = "kafka.security.authorizer.AclAuthorizer"
		if !opts.atLeast(2, 4) {
			properties["authorizer.class.name"] = "kafka.security.auth.SimpleAclAuthorizer"
		}

		// PEM key stores require Kafka 2.7, and OAuth token validation 3.1.
		s.addListener(properties, ListenerSASL, ports[0])
		enablePasswords(properties, ListenerSASL)
		return s, nil
	}

	properties["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
	for i, listener := range securityListeners {
		s.addListener(properties, listener, ports[i])
	}

	for _, listener := range []string{ListenerSASL, ListenerSASLTLS} {
		enablePasswords(properties, listener)
		enableOAuth(properties, listener)
	}

	enablePasswords(properties, ListenerPrivate)

	return s, s.addKeys(properties, dir)
}

func (s *RealSecurity) addListener(properties map[string]string, listener string, port int) {
	protocols := map[string]string{
		ListenerSASL: "SASL_PLAINTEXT", ListenerSASLTLS: "SASL_SSL", ListenerPrivate: "SASL_SSL",
	}

	s.addresses[listener] = fmt.Sprintf("127.0.0.1:%d", port)
	if listener == ListenerPrivate {
		s.addresses[listener] = fmt.Sprintf("%s:%d", PrivateHost, port)
	}

	properties["listeners"] += fmt.Sprintf(",%s://127.0.0.1:%d", listener, port)
	properties["advertised.listeners"] += "," + listener + "://" + s.addresses[listener]
	properties["listener.security.protocol.map"] += "," + listener + ":" + cmp.Or(protocols[listener], "SSL")
}

// addKeys writes certificates and a token signing key to dir, and configures a node to use them.
func (s *RealSecurity) addKeys(properties map[string]string, dir string) error {
	authority, err := NewAuthority("test root")
	if err != nil {
		return err
	}

	signer, err := newTokenSigner()
	if err != nil {
		return err
	}

	stores, err := keyStores(authority)
	if err != nil {
		return err
	}

	files := map[string]string{"ca.pem": authority.PEM, "keys.json": signer.keySet()}
	for listener, store := range stores {
		prefix, name := "listener.name."+strings.ToLower(listener)+".", listener+".pem"
		files[name] = store
		properties[prefix+"ssl.keystore.type"] = "PEM"
		properties[prefix+"ssl.keystore.location"] = filepath.Join(dir, name)
	}

	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			return err
		}
	}

	s.Authority, s.Signer = authority, signer
	maps.Copy(properties, map[string]string{
		"ssl.keystore.type":                    "PEM",
		"ssl.keystore.location":                filepath.Join(dir, ListenerTLS+".pem"),
		"ssl.truststore.type":                  "PEM",
		"ssl.truststore.location":              filepath.Join(dir, "ca.pem"),
		"listener.name.mutual.ssl.client.auth": "required",
		"sasl.oauthbearer.jwks.endpoint.url":   "file://" + filepath.Join(dir, "keys.json"),
		"sasl.oauthbearer.expected.audience":   "kafka",
		"sasl.oauthbearer.expected.issuer":     "test",
	})

	return nil
}

// keyStores returns the key and the certificates of listeners. The other listeners use those of [ListenerTLS].
func keyStores(root *Authority) (map[string]string, error) {
	intermediate, err := newAuthority("test intermediate", root)
	if err != nil {
		return nil, err
	}

	hosts, stores := []string{"localhost", "127.0.0.1", PrivateHost}, map[string]string{}
	for listener, options := range map[string]CertificateOptions{
		ListenerTLS:          {Name: "broker", Hosts: hosts},
		ListenerExpired:      {Name: "broker", Hosts: hosts, Expired: true},
		ListenerCommonName:   {Name: "127.0.0.1"},
		ListenerIntermediate: {Name: "broker", Hosts: []string{"other.invalid"}},
	} {
		issuer, chain := root, ""
		if listener == ListenerIntermediate {
			issuer, chain = intermediate, intermediate.PEM
		}

		certificate, err := issuer.Issue(options)
		if err != nil {
			return nil, err
		}
		stores[listener] = certificate.Key + certificate.PEM + chain // the order in which Kafka reads them (KIP-651)
	}
	return stores, nil
}

const securityPackage = "org.apache.kafka.common.security."

func enablePasswords(properties map[string]string, listener string) {
	plain := securityPackage + "plain.PlainLoginModule required"
	for _, user := range users {
		plain += fmt.Sprintf(" user_%s=%q", user, Password(user))
	}

	prefix := "listener.name." + strings.ToLower(listener) + "."
	properties[prefix+"sasl.enabled.mechanisms"] = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"
	properties[prefix+"plain.sasl.jaas.config"] = plain + ";"
	properties[prefix+"scram-sha-256.sasl.jaas.config"] = securityPackage + "scram.ScramLoginModule required;"
	properties[prefix+"scram-sha-512.sasl.jaas.config"] = securityPackage + "scram.ScramLoginModule required;"
}

func enableOAuth(properties map[string]string, listener string) {
	const oauth = securityPackage + "oauthbearer.OAuthBearer"

	prefix := "listener.name." + strings.ToLower(listener) + "."
	properties[prefix+"sasl.enabled.mechanisms"] += ",OAUTHBEARER"
	properties[prefix+"oauthbearer.sasl.jaas.config"] = oauth + "LoginModule required;"
	properties[prefix+"oauthbearer.sasl.server.callback.handler.class"] = oauth + "ValidatorCallbackHandler"
}

// AddScramUsers gives the users their SCRAM credentials.
func (r *Real) AddScramUsers(tb testing.TB) {
	tb.Helper()
	admin := r.Admin(tb)

	// A request may name each user only once.
	for _, mechanism := range []kadm.ScramMechanism{kadm.ScramSha256, kadm.ScramSha512} {
		var upserts []kadm.UpsertSCRAM
		for _, user := range users {
			upserts = append(upserts, kadm.UpsertSCRAM{
				User: user, Mechanism: mechanism, Iterations: 4096, Password: Password(user),
			})
		}

		responses, err := admin.AlterUserSCRAMs(tb.Context(), nil, upserts)
		if err == nil {
			err = responses.Error()
		}
		if err != nil {
			tb.Fatalf("kafkatest: scram: %v", err)
		}
	}

	r.Settle(tb)
}

// ClientAs returns a client that authenticates with SCRAM-SHA-512 and is closed when the test ends.
func (s *RealSecurity) ClientAs(tb testing.TB, user, password string) *RealClient {
	tb.Helper()
	mechanism := scram.Auth{User: user, Pass: password}.AsSha512Mechanism()
	client := newClient(tb, []string{s.Address(ListenerSASL)}, kgo.SASL(mechanism), kgo.RecordRetries(2))
	return &RealClient{admin: kadm.NewClient(client), kafka: client}
}

// Accounts returns the numbers of SCRAM credentials and client quotas.
func (c *RealClient) Accounts(ctx context.Context) (credentials, quotas int, err error) {
	users, err := c.admin.DescribeUserSCRAMs(ctx)
	if err != nil {
		return 0, 0, err
	}

	users.Each(func(user kadm.DescribedUserSCRAM) { credentials += len(user.CredInfos) })
	all, err := c.admin.DescribeClientQuotas(ctx, false, nil)
	return credentials, len(all), err
}

// Grant allows operations, named as in kafka-acls.sh, on a topic prefix, on all topics ("*"), or on the cluster ("").
type Grant struct {
	Operations  []string
	TopicPrefix string
}

// ParseGrants extracts the grants of kafka-acls.sh commands, by user, so that tests can follow the documentation.
func ParseGrants(text string) (map[string][]Grant, error) {
	grants := map[string][]Grant{}
	for line := range strings.SplitSeq(strings.ReplaceAll(text, "\\\n", " "), "\n") {
		words := strings.Fields(line)
		if len(words) == 0 || words[0] != "kafka-acls.sh" {
			continue
		}

		var user string
		var grant Grant
		for i, word := range words[:len(words)-1] {
			switch value := words[i+1]; word {
			case "--allow-principal":
				user = strings.TrimPrefix(value, "User:")
			case "--operation":
				grant.Operations = append(grant.Operations, value)
			case "--topic":
				grant.TopicPrefix = strings.Trim(value, "'")
			}
		}

		topics := grant.TopicPrefix == "*" || strings.Contains(line, "--resource-pattern-type prefixed")
		if user == "" || grant.Operations == nil || topics == slices.Contains(words, "--cluster") {
			return nil, fmt.Errorf("%q should allow a user operations on the cluster, or on topics", line)
		}
		grants[user] = append(grants[user], grant)
	}

	return grants, nil
}

// Without returns the grants with one operation of one grant removed, or replaced by others.
func Without(grants []Grant, of Grant, operation string, instead ...string) []Grant {
	var left []Grant
	for _, grant := range grants {
		if grant.TopicPrefix == of.TopicPrefix {
			isIt := func(each string) bool { return each == operation }
			grant.Operations = append(slices.DeleteFunc(slices.Clone(grant.Operations), isIt), instead...)
		}
		if len(grant.Operations) > 0 {
			left = append(left, grant)
		}
	}

	return left
}

// deleteACLs deletes the ACLs of the given principals, or of all principals if none is given.
func (r *Real) deleteACLs(tb testing.TB, principals ...string) {
	tb.Helper()
	filter := kadm.NewACLs().Allow(principals...).AllowHosts().Deny(principals...).DenyHosts().
		AnyResource().ResourcePatternType(kadm.ACLPatternAny).Operations(kadm.OpAny)

	results, err := r.Admin(tb).DeleteACLs(tb.Context(), filter)
	for _, result := range results {
		err = errors.Join(err, result.Err)
	}
	if err != nil {
		tb.Fatalf("kafkatest: deleting ACLs: %v", err)
	}
}

// SetGrants replaces a user's ACLs.
func (r *Real) SetGrants(tb testing.TB, user string, grants ...Grant) {
	tb.Helper()
	r.deleteACLs(tb, "User:"+user)

	admin := r.Admin(tb)
	for _, grant := range grants {
		acl := kadm.NewACLs().Allow("User:" + user).AllowHosts("*")
		var operations []kadm.ACLOperation
		for _, name := range grant.Operations {
			operation, err := kmsg.ParseACLOperation(name)
			if err != nil {
				tb.Fatal(err)
			}
			operations = append(operations, operation)
		}

		acl = acl.Operations(operations...)
		switch grant.TopicPrefix {
		case "":
			acl = acl.Clusters().ResourcePatternType(kadm.ACLPatternLiteral)
		case "*":
			acl = acl.Topics("*").ResourcePatternType(kadm.ACLPatternLiteral)
		default:
			acl = acl.Topics(grant.TopicPrefix).ResourcePatternType(kadm.ACLPatternPrefixed)
		}

		responses, err := admin.CreateACLs(tb.Context(), acl)
		for _, response := range responses {
			err = errors.Join(err, response.Err)
		}
		if err != nil {
			tb.Fatalf("kafkatest: acls: %v", err)
		}
	}

	r.Settle(tb)
}
