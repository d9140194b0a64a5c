// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

// argumentKind is the type of an argument.
type argumentKind int

const (
	aText argumentKind = iota
	aSecret
	aBool
	aSize
	aPercentage
	aList
	aMap
)

// argument describes one argument of the provider block.
type argument struct {
	name        string
	kind        argumentKind
	variable    string // the environment variable that other tools read
	description string
}

// providerArguments are all arguments of the provider block and of the blocks in it. [variablesOf] has their
// environment variables: one of our own, and the one that the most used Kafka provider or AWS's tools read, so that
// pipelines can switch without edits. AWS's variables for credentials are missing: the AWS SDK reads them itself.
var providerArguments = append([]argument{
	{"bootstrap_servers", aList, envIncumbentServers, "Brokers to connect to first, as `host:port`. Default port: " +
		"9092."},
	{"client_id", aText, "", "Client id for the brokers' logs and quotas. Default: `terraform-provider-kafkastorage`."},
	{"proxy_url", aSecret, "", "SOCKS5 proxy for all broker connections: `socks5://[user:password@]host[:port]`, or " +
		"the same with `socks5h`. The proxy resolves broker host names in both cases. The default port is 1080."},
	{"request_timeout", aText, "", "How long to wait for an answer, from `100ms` to `30m`. Default: `30s`."},
	{
		"platform", aText, "", "Kind of cluster: `kafka`, `event_streams` (IBM Event Streams), `msk` (Amazon MSK " +
			"with Standard brokers), `msk_express` (with Express brokers) or `apsaramq` (ApsaraMQ for " +
			"Kafka). Default: `kafka`.",
	},
	{
		"plan_validation", aText, "", "Whether the cluster also validates the plan. `broker` sends planned changes " +
			"to it " +
			"with validate-only, so that a plan reports policy violations and missing permissions. `offline` does " +
			"not. Default: `broker`.",
	},
	{"deletion_protection", aBool, "", "Default for the `deletion_protection` of topics. Default: `false`."},
	{
		"adopt_existing", aBool, "", "Whether a resource takes over a topic that exists already. Settings of the " +
			"topic that `config` does not list are removed, and the plan names them. Otherwise its creation fails. " +
			"Default: `false`.",
	},
	{
		"advice", aBool, "", "Whether plans warn about settings with unexpected effects, such as data that is kept " +
			"longer than its limit. Warnings about data loss are always shown. Default: `true`.",
	},

	{"tls.enabled", aBool, "KAFKA_ENABLE_TLS", "`false` for listeners without TLS. Default: `true`."},
	{"tls.ca_pem", aText, "KAFKA_CA_CERT", "Certificates of the authorities to trust. Default: those of the system."},
	{"tls.certificate_pem", aText, "KAFKA_CLIENT_CERT", "Client certificate, followed by intermediate certificates."},
	{"tls.private_key_pem", aSecret, "KAFKA_CLIENT_KEY", "Private key of the client certificate."},
	{"tls.private_key_passphrase", aSecret, "KAFKA_CLIENT_KEY_PASSPHRASE", "Passphrase of an encrypted private key."},
	{"tls.server_name", aText, "", "Name in the brokers' certificates, if it differs from their address."},
	{
		"tls.insecure_skip_verify", aBool, "KAFKA_SKIP_VERIFY", "`true` accepts any certificate, so anybody can " +
			"impersonate a broker. Default: `false`.",
	},

	{
		"sasl.mechanism", aText, envIncumbentMechanism, "`plain`, `scram-sha-256`, `scram-sha-512`, `oauthbearer` or " +
			"`aws-iam`. Default: `plain` if there is a user name.",
	},
	{"sasl.username", aText, "KAFKA_SASL_USERNAME", "User name for `plain` and `scram-…`."},
	{"sasl.password", aSecret, "KAFKA_SASL_PASSWORD", "Password for `plain` and `scram-…`."},

	{"sasl.oauth.token", aSecret, "", "The token itself."},
	{"sasl.oauth.token_file", aText, "", "File with the token. The provider reads it at each login."},
	{"sasl.oauth.token_environment", aText, "", "Name of the variable with the token: `TFC_WORKLOAD_IDENTITY_TOKEN`."},
	{"sasl.oauth.token_url", aText, "KAFKA_SASL_TOKEN_URL", "Endpoint that issues tokens (client credentials grant)."},
	{"sasl.oauth.client_id", aText, "KAFKA_SASL_USERNAME", "Client id for `token_url`."},
	{"sasl.oauth.client_secret", aSecret, "KAFKA_SASL_PASSWORD", "Client secret for `token_url`."},
	{"sasl.oauth.scopes", aList, "KAFKA_SASL_OAUTH_SCOPES", "Scopes to request from `token_url`."},
	{"sasl.oauth.extensions", aMap, "", "SASL extensions, in a variable as `name=value`, separated by commas."},

	{"sasl.aws.region", aText, "KAFKA_SASL_IAM_AWS_REGION", "Region. Default: the one in the brokers' names."},
	{"sasl.aws.profile", aText, "", "Profile in the shared files."},
	{"sasl.aws.shared_config_files", aList, "", "Paths of the shared config files. Each file must exist. A comma " +
		"separates paths, and `~` is not expanded. Default: `AWS_CONFIG_FILE`, or else `~/.aws/config`."},
	{"sasl.aws.access_key", aText, "", "Access key id."},
	{"sasl.aws.secret_key", aSecret, "", "Secret access key."},
	{"sasl.aws.token", aSecret, "", "Session token of temporary credentials."},
	{"sasl.aws.role_arn", aText, "AWS_ROLE_ARN", "Role to assume."},
	{"sasl.aws.role_session_name", aText, "AWS_ROLE_SESSION_NAME", "Session name for the role."},
	{"sasl.aws.external_id", aText, "", "External id for the role."},
	{"sasl.aws.web_identity_token_file", aText, "", "File with a web identity token for the role."},
}, storageQuotaArguments...)

// Variables that the code names elsewhere too.
const (
	envBootstrapServers   = "KAFKASTORAGE_BOOTSTRAP_SERVERS"
	envIncumbentServers   = "KAFKA_BOOTSTRAP_SERVERS"
	envIncumbentMechanism = "KAFKA_SASL_MECHANISM"
	EnvEnforcement        = "KAFKASTORAGE_ENFORCEMENT"
	envAdoptExisting      = "KAFKASTORAGE_ADOPT_EXISTING"
)

// variablesOf returns the environment variables of an argument: the first one that is set counts.
func variablesOf(name string) []string {
	for _, argument := range providerArguments {
		if argument.name != name {
			continue
		}
		own := strings.ToUpper(strings.ReplaceAll(strings.TrimPrefix(name, "storage_quota."), ".", "_"))
		if argument.variable == "" {
			return []string{"KAFKASTORAGE_" + own}
		}
		return []string{"KAFKASTORAGE_" + own, argument.variable}
	}
	return nil
}

// EnvironmentHint names the variables of an argument of the provider block.
func EnvironmentHint(argument string) string {
	if variables := variablesOf(argument); len(variables) > 0 {
		return " (or " + strings.Join(variables, " or ") + " in the environment)"
	}
	return ""
}

// choices are the arguments that take one of some words.
var choices = map[string][]string{
	"platform":                  tfvalue.Names(reservation.Platforms()),
	"plan_validation":           {string(ValidateAtBroker), string(ValidateOffline)},
	"storage_quota.enforcement": tfvalue.Names(quota.Enforcements()),
	"storage_quota.accounting":  tfvalue.Names(quota.Accountings()),
}

// Schema describes the provider block. tls, sasl and storage_quota are blocks because Terraform ignores
// misspelt names in the object of a nested attribute.
func Schema() schema.Schema {
	block := func(name, description string) schema.SingleNestedBlock {
		return schema.SingleNestedBlock{MarkdownDescription: description, Attributes: argumentsIn(name + ".")}
	}
	sasl := block("sasl", "Authentication. Without this block and its variables the provider does not log in.")
	sasl.Blocks = map[string]schema.Block{
		"oauth": block("sasl.oauth", "For `oauthbearer`: one of `token`, `token_file`, `token_environment` and "+
			"`token_url`."),
		"aws": block("sasl.aws", "For `aws-iam`. By default the AWS SDK finds credentials: in AWS's own environment "+
			"variables, in shared files, or in the role of the machine."),
	}
	return schema.Schema{
		MarkdownDescription: "Manages Kafka topics and the storage that they reserve: a plan adds up what all topics " +
			"may hold, and fails before anything is changed if that exceeds your limit.",
		Attributes: argumentsIn(""),
		Blocks: map[string]schema.Block{
			"tls": block("tls", "Encryption of connections, which is on by default. Certificates and keys are PEM "+
				"content or the path of a PEM file."),
			"sasl": sasl,
			"storage_quota": block("storage_quota", "How much storage topics may use in total. An empty block "+
				"compares the brokers' disks. Without this block and `KAFKASTORAGE_CAPACITY_BYTES`, nothing is "+
				"enforced."),
		},
	}
}

// argumentsIn returns the arguments that a block has itself; its name ends with a dot.
func argumentsIn(block string) map[string]schema.Attribute {
	attributes := map[string]schema.Attribute{}
	for _, argument := range providerArguments {
		name, found := strings.CutPrefix(argument.name, block)
		if !found || strings.Contains(name, ".") {
			continue
		}
		text := argument.description + " Environment: `" + strings.Join(variablesOf(argument.name), "` or `") + "`."
		switch argument.kind {
		case aText, aSecret:
			attribute := schema.StringAttribute{
				MarkdownDescription: text,
				Optional:            true,
				Sensitive:           argument.kind == aSecret,
			}
			if words := choices[argument.name]; words != nil {
				attribute.Validators = []validator.String{stringvalidator.OneOf(words...)}
			}
			attributes[name] = attribute
		case aBool:
			attributes[name] = schema.BoolAttribute{MarkdownDescription: text, Optional: true}
		case aSize:
			positive := []validator.Int64{int64validator.AtLeast(1)}
			attributes[name] = schema.Int64Attribute{
				MarkdownDescription: text,
				CustomType:          tfvalue.WholeNumber{},
				Optional:            true,
				Validators:          positive,
			}
		case aPercentage:
			percentage := []validator.Int64{int64validator.Between(1, 100)}
			attributes[name] = schema.Int64Attribute{
				MarkdownDescription: text,
				CustomType:          tfvalue.WholeNumber{},
				Optional:            true,
				Validators:          percentage,
			}
		case aList:
			attributes[name] = schema.ListAttribute{
				MarkdownDescription: text,
				Optional:            true,
				ElementType:         types.StringType,
			}
		case aMap:
			attributes[name] = schema.MapAttribute{
				MarkdownDescription: text,
				Optional:            true,
				ElementType:         types.StringType,
			}
		}
	}
	return attributes
}
