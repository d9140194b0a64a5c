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

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

// argumentKind is the type of an argument.
type argumentKind int

const (
	kindString argumentKind = iota
	kindSecret
	kindBool
	kindSize
	kindPercentage
	kindList
	kindMap
)

// argument describes one argument of the provider block.
type argument struct {
	name        string
	kind        argumentKind
	variable    string // the environment variable that other tools read
	description string
}

// providerArguments lists the arguments of the provider block and its nested blocks. Besides our own environment
// variable (see [variablesOf]), an argument may accept the one that Mongey/kafka or the AWS tools read, so that
// pipelines can switch unchanged. The AWS credential variables are omitted because the AWS SDK reads them.
var providerArguments = append([]argument{
	{"bootstrap_servers", kindList, envIncumbentServers, "Brokers for the initial connection, as `host:port`. " +
		"Default port: 9092."},
	{"client_id", kindString, "", "Client ID for broker logs and quotas. " +
		"Default: `terraform-provider-kafkastorage`."},
	{
		"proxy_url", kindSecret, "",
		"SOCKS5 proxy for all broker connections: `socks5://[user:password@]host[:port]`, or the same with " +
			"`socks5h`. Default port: 1080.",
	},
	{
		"request_timeout", kindString, "",
		"Timeout for each request, from `100ms` to `30m`. Fetching a token or AWS credentials times out after a " +
			"third of it. Default: `30s`.",
	},
	{"platform", kindString, "", "Kind of cluster, one of " + platform.Choices() + ". Default: `kafka`."},
	{
		"plan_validation", kindString, "",
		"Whether the cluster also validates the plan. `broker` sends planned changes as " +
			"validate-only requests, so that the plan reports policy violations and missing permissions. `offline` " +
			"skips these requests, except those for the name `kafkastorage-defaults-probe`, which read the cluster's " +
			"defaults. Default: `broker`.",
	},
	{
		"deletion_protection", kindBool, "",
		"Default for the `deletion_protection` of topics, which stops their deletion or replacement. Settings " +
			"that delete records need `data_loss_protection`. Default: `false`.",
	},
	{
		"data_loss_protection", kindBool, "",
		"Whether a change of topic settings that can delete records fails the plan, unless the topic's " +
			"`allow_data_loss` has the new value. It does not replace `deletion_protection`. Default: `false`.",
	},
	{
		"adopt_existing", kindBool, "",
		"Whether a new resource adopts an object that already exists instead of failing. A " +
			"topic loses the overrides that `config` does not list, a SCRAM user's password is overwritten, a client " +
			"quota's rates are overwritten, and an `exclusive` `kafkastorage_access` deletes the principal's other " +
			"ACLs. The plan warns about each. Default: `false`.",
	},
	{
		"default_deny", kindBool, "",
		"Declares that the brokers have `allow.everyone.if.no.acl.found=false`, which they do not reveal. The plan " +
			"then omits its warnings about the first and the last ACL of a resource. Default: `false`.",
	},
	{
		"advice", kindBool, "",
		"Whether plans warn about settings with unexpected effects, such as data that outlives its " +
			"retention. Data loss warnings are always shown. Default: `true`.",
	},

	{"tls.enabled", kindBool, "KAFKA_ENABLE_TLS", "Whether to use TLS. Set it to `false` for plaintext listeners. " +
		"Default: `true`."},
	{"tls.ca_pem", kindString, "KAFKA_CA_CERT", "CA certificates to trust. Default: the system's trust store."},
	{
		"tls.certificate_pem", kindString, "KAFKA_CLIENT_CERT",
		"Client certificate for mutual TLS (mTLS), followed by any " +
			"intermediate certificates.",
	},
	{"tls.private_key_pem", kindSecret, "KAFKA_CLIENT_KEY", "Private key of the client certificate."},
	{
		"tls.private_key_passphrase", kindSecret, "KAFKA_CLIENT_KEY_PASSPHRASE",
		"Passphrase of an encrypted private key.",
	},
	{
		"tls.server_name", kindString, "",
		"Host name to verify in broker certificates. Default: each broker's host name.",
	},
	{
		"tls.verify_hostname", kindBool, "",
		"Whether a broker's certificate must name its host. `false` requires `ca_pem` and trusts every certificate " +
			"of that CA, like Kafka's empty `ssl.endpoint.identification.algorithm`. Default: `true`.",
	},
	{
		"tls.insecure_skip_verify", kindBool, envIncumbentSkipVerify,
		"Whether to skip certificate verification, which lets " +
			"anyone impersonate a broker. Default: `false`.",
	},

	{
		"sasl.mechanism", kindString, envIncumbentMechanism,
		"SASL mechanism: `plain`, `scram-sha-256`, `scram-sha-512`, " +
			"`oauthbearer` or `aws-iam`. Default: `plain` if `username` is set.",
	},
	{"sasl.username", kindString, "KAFKA_SASL_USERNAME", "Username for PLAIN and SCRAM."},
	{"sasl.password", kindSecret, "KAFKA_SASL_PASSWORD", "Password for PLAIN and SCRAM."},

	{"sasl.oauth.token", kindSecret, "", "Static access token."},
	{"sasl.oauth.token_file", kindString, "", "Path of a token file, which is read at each authentication."},
	{
		"sasl.oauth.token_environment", kindString, "",
		"Name of an environment variable that contains the token, such as " +
			"`TFC_WORKLOAD_IDENTITY_TOKEN`.",
	},
	{"sasl.oauth.token_url", kindString, "KAFKA_SASL_TOKEN_URL", "Token endpoint for the client credentials grant."},
	{"sasl.oauth.client_id", kindString, "KAFKA_SASL_USERNAME", "Client ID for `token_url`."},
	{"sasl.oauth.client_secret", kindSecret, "KAFKA_SASL_PASSWORD", "Client secret for `token_url`."},
	{"sasl.oauth.scopes", kindList, "KAFKA_SASL_OAUTH_SCOPES", "Scopes to request from `token_url`."},
	{"sasl.oauth.extensions", kindMap, "", "SASL extensions to send with the token. In the environment, use " +
		"comma-separated `name=value` pairs."},

	{
		"sasl.aws.region", kindString, "KAFKA_SASL_IAM_AWS_REGION",
		"AWS region of the cluster. Default: the region in the " +
			"brokers' host names.",
	},
	{"sasl.aws.profile", kindString, "", "Profile in the shared config and credentials files."},
	{"sasl.aws.shared_config_files", kindList, "", "Paths of the shared config files. Each file must exist. A comma " +
		"separates paths, and `~` is not expanded. Default: `AWS_CONFIG_FILE`, or else `~/.aws/config`."},
	{"sasl.aws.access_key", kindString, "", "Access key ID."},
	{"sasl.aws.secret_key", kindSecret, "", "Secret access key."},
	{"sasl.aws.token", kindSecret, "", "Session token of temporary credentials."},
	{"sasl.aws.role_arn", kindString, "AWS_ROLE_ARN", "ARN of an IAM role to assume."},
	{"sasl.aws.role_session_name", kindString, "AWS_ROLE_SESSION_NAME", "Session name for the role."},
	{"sasl.aws.external_id", kindString, "", "External ID for assuming the role."},
	{"sasl.aws.web_identity_token_file", kindString, "", "Path of a web identity token file for assuming the role."},
}, storageQuotaArguments...)

// Environment variables that other code refers to.
const (
	envIncumbentServers    = "KAFKA_BOOTSTRAP_SERVERS"
	envIncumbentMechanism  = "KAFKA_SASL_MECHANISM"
	envIncumbentSkipVerify = "KAFKA_SKIP_VERIFY"
	EnvReportFile          = "KAFKASTORAGE_REPORT_FILE"
	EnvEnforcement         = "KAFKASTORAGE_ENFORCEMENT"
)

// variablesOf returns the environment variables of an argument, in order of precedence.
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

// EnvironmentHint returns a parenthetical that names an argument's environment variables.
func EnvironmentHint(argument string) string {
	if variables := variablesOf(argument); len(variables) > 0 {
		return " (or " + strings.Join(variables, " or ") + " in the environment)"
	}
	return ""
}

// choices lists the valid values of the enumerated arguments.
var choices = map[string][]string{
	"platform":                  platform.Names(),
	"plan_validation":           {string(ValidateAtBroker), string(ValidateOffline)},
	"storage_quota.enforcement": tfvalue.Names(storagelimit.Enforcements()),
	"storage_quota.accounting":  tfvalue.Names(storagelimit.Accountings()),
}

// Schema describes the provider block. tls, sasl and storage_quota are blocks because Terraform silently ignores
// misspelled names in a nested attribute.
func Schema() schema.Schema {
	block := func(name, description string) schema.SingleNestedBlock {
		return schema.SingleNestedBlock{MarkdownDescription: description, Attributes: argumentsIn(name + ".")}
	}

	sasl := block("sasl", "SASL authentication. It is disabled unless this block or its variables are set.")
	sasl.Blocks = map[string]schema.Block{
		"oauth": block("sasl.oauth", "Token source for `oauthbearer`. Set one of `token`, `token_file`, "+
			"`token_environment` and `token_url`."),
		"aws": block("sasl.aws", "Identity for `aws-iam`. By default, the AWS SDK looks for credentials in its "+
			"environment variables, the shared files, and the container or instance role."),
	}

	return schema.Schema{
		MarkdownDescription: "Manages Kafka topics, and fails a plan whose topics would exceed a disk or a storage " +
			"budget.",
		Attributes: argumentsIn(""),
		Blocks: map[string]schema.Block{
			"tls": block("tls", "TLS settings. TLS is enabled by default. Certificates and keys accept PEM "+
				"content or the path of a PEM file."),
			"sasl": sasl,
			"storage_quota": block("storage_quota", "Limits each of the brokers' disks and, with `capacity_bytes`, "+
				"the total. Setting `KAFKASTORAGE_CAPACITY_BYTES`, for example, enables the check without this "+
				"block. `KAFKASTORAGE_ENFORCEMENT` or `KAFKASTORAGE_LIMIT_PERCENT` alone does not."),
		},
	}
}

// argumentsIn returns the direct attributes of a block, given as "" or as a prefix such as "sasl.".
func argumentsIn(block string) map[string]schema.Attribute {
	attributes := map[string]schema.Attribute{}
	for _, argument := range providerArguments {
		name, found := strings.CutPrefix(argument.name, block)
		if !found || strings.Contains(name, ".") {
			continue
		}

		text := argument.description + " Environment: `" + strings.Join(variablesOf(argument.name), "` or `") + "`."
		switch argument.kind {
		case kindString, kindSecret:
			attribute := schema.StringAttribute{
				MarkdownDescription: text,
				Optional:            true,
				Sensitive:           argument.kind == kindSecret,
			}

			if words := choices[argument.name]; words != nil {
				attribute.Validators = []validator.String{stringvalidator.OneOf(words...)}
			}
			attributes[name] = attribute
		case kindBool:
			attributes[name] = schema.BoolAttribute{MarkdownDescription: text, Optional: true}
		case kindSize:
			positive := []validator.Int64{int64validator.AtLeast(1)}
			attributes[name] = schema.Int64Attribute{
				MarkdownDescription: text,
				CustomType:          tfvalue.WholeNumber{},
				Optional:            true,
				Validators:          positive,
			}
		case kindPercentage:
			percentage := []validator.Int64{int64validator.Between(1, 100)}
			attributes[name] = schema.Int64Attribute{
				MarkdownDescription: text,
				CustomType:          tfvalue.WholeNumber{IsPercentage: true},
				Optional:            true,
				Validators:          percentage,
			}
		case kindList:
			attributes[name] = schema.ListAttribute{
				MarkdownDescription: text,
				Optional:            true,
				ElementType:         types.StringType,
			}
		case kindMap:
			attributes[name] = schema.MapAttribute{
				MarkdownDescription: text,
				Optional:            true,
				ElementType:         types.StringType,
			}
		}
	}

	return attributes
}
