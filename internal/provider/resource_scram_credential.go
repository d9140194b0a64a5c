// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/int64default"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

// scramCredentialResource manages credentials of users, and finds them for terraform query.
type scramCredentialResource struct {
	movableResource[scramModel, *scramModel]
}

func newScramCredential() *scramCredentialResource {
	r := &scramCredentialResource{}
	r.name = "scram_credential"
	return r
}

func newScramCredentialResource() resource.Resource     { return newScramCredential() }
func newScramCredentialListResource() list.ListResource { return newScramCredential() }

// scramModel is a credential as Terraform holds it.
type scramModel struct {
	scramIdentity
	Iterations        types.Int64  `tfsdk:"iterations"`
	Password          types.String `tfsdk:"password"`
	PasswordWO        types.String `tfsdk:"password_wo"` // null everywhere but in the configuration
	PasswordWOVersion types.String `tfsdk:"password_wo_version"`
}

type scramIdentity struct {
	Username  types.String `tfsdk:"username"`
	Mechanism types.String `tfsdk:"mechanism"`
}

// Schema describes the resource.
func (r *scramCredentialResource) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "The password of a user who logs in with SCRAM. Every change is made in place: the user " +
			"is never without a password.",
		Attributes: map[string]schema.Attribute{
			"username": schema.StringAttribute{
				MarkdownDescription: "The user's name, without `User:`.",
				Required:            true,
				Validators:          []validator.String{stringvalidator.LengthAtLeast(1)},
			},
			"mechanism": schema.StringAttribute{
				MarkdownDescription: "`SCRAM-SHA-256` or `SCRAM-SHA-512`. A user can have one credential of each.",
				Required:            true,
				Validators:          []validator.String{stringvalidator.OneOf("SCRAM-SHA-256", "SCRAM-SHA-512")},
			},
			"iterations": schema.Int64Attribute{
				MarkdownDescription: "How often the password is hashed: 4096 to 16384. A change sends the password " +
					"again. Default: `4096`.",
				CustomType: tfvalue.WholeNumber{},
				Optional:   true,
				Computed:   true,
				Default:    int64default.StaticInt64(4096),
				Validators: []validator.Int64{int64validator.Between(4096, 16384)}, // ScramMechanism.java, 4.4
			},
			"password": schema.StringAttribute{
				MarkdownDescription: "The password. Terraform keeps it in its state and in saved plans: prefer " +
					"`password_wo`.",
				Optional:  true,
				Sensitive: true,
			},
			"password_wo": schema.StringAttribute{
				MarkdownDescription: "The password, which Terraform passes on and does not store. It cannot see a " +
					"new one: change `password_wo_version` too.",
				Optional:  true,
				Sensitive: true,
				WriteOnly: true,
			},
			"password_wo_version": schema.StringAttribute{
				MarkdownDescription: "Any text or number. Another one sends `password_wo` again.",
				Optional:            true,
			},
		},
	}
}

// IdentitySchema describes the identity.
func (r *scramCredentialResource) IdentitySchema(
	_ context.Context, _ resource.IdentitySchemaRequest, resp *resource.IdentitySchemaResponse,
) {
	resp.IdentitySchema = identityschema.Schema{Attributes: map[string]identityschema.Attribute{
		"username":  identityschema.StringAttribute{Description: "The user's name.", RequiredForImport: true},
		"mechanism": identityschema.StringAttribute{Description: "SCRAM-SHA-256 or -512.", RequiredForImport: true},
	}}
}

func (m *scramModel) identity() any { return &m.scramIdentity }

func (m *scramModel) String() string {
	return fmt.Sprintf("%s (%s)", m.Username, m.Mechanism.ValueString())
}

func (m *scramModel) owns() []string {
	if m == nil || m.Username.IsUnknown() || m.Mechanism.IsUnknown() {
		return nil
	}
	return []string{m.String()}
}

func (m *scramModel) credential() kafka.Credential {
	return kafka.Credential{
		User: m.Username.ValueString(), Mechanism: m.Mechanism.ValueString(), Iterations: m.Iterations.ValueInt64(),
	}
}

// find returns credentials with all that Kafka shows of them: neither the password nor a hash of it.
func (m *scramModel) find(ctx context.Context, s *session) ([]scramModel, []problem.Problem) {
	var found []scramModel
	var model scramModel
	if m != nil {
		model = *m
	}
	credentials, err := s.client.Credentials(ctx, model.Username.ValueString())
	for _, each := range credentials {
		if m == nil || each.Mechanism == m.Mechanism.ValueString() {
			model.Username, model.Mechanism = types.StringValue(each.User), types.StringValue(each.Mechanism)
			model.Iterations = types.Int64Value(each.Iterations)
			found = append(found, model)
		}
	}
	return found, s.userRefusal(err, "Users cannot be read", "Describe")
}

// password is the one of a configuration; null where it has none.
func (m *scramModel) password() types.String {
	if m.PasswordWO.IsNull() {
		return m.Password
	}
	return m.PasswordWO
}

// checkPassword points at no attribute: Terraform would print the line.
func (m *scramModel) checkPassword() []problem.Problem {
	isTwice := !m.Password.IsNull() && !m.PasswordWO.IsNull()
	if password := m.password(); !isTwice && (password.IsUnknown() || password.ValueString() != "") {
		return nil
	}
	return []problem.Problem{problem.Errorf("", "Password is missing, or there are two",
		"%s: set either password_wo or password, and not to an empty text. Kafka needs it to create a credential, and "+
			"to change its name, mechanism or iterations.", m)}
}

// sends says whether an apply sends the password. Kafka needs it for every change.
func (m *scramModel) sends(state *scramModel) bool {
	return state == nil || !m.Username.Equal(state.Username) || !m.Mechanism.Equal(state.Mechanism) ||
		!m.Iterations.Equal(state.Iterations) || !m.Password.IsNull() && !m.Password.Equal(state.Password) ||
		!m.PasswordWOVersion.IsNull() && !m.PasswordWOVersion.Equal(state.PasswordWOVersion)
}

// check stands in for a dry run, which Kafka has not for credentials.
func (m *scramModel) check(ctx context.Context, s *session, change clientChange[scramModel]) []problem.Problem {
	if m != nil && !m.sends(change.state) {
		return nil
	}
	if p := s.settings.Platform; p == reservation.MSK || p == reservation.MSKExpress || p == reservation.EventStreams {
		return usersElsewhere()
	}
	if problems := s.checkAlter(ctx, change.asks, titleNotChanged); problems != nil || m == nil {
		return s.reporter.onlyFirst(problems)
	} else if problems := change.given.checkPassword(); problems != nil {
		return problems
	}
	return m.checkExisting(ctx, s, change)
}

const titleNotChanged = "Kafka refuses to change the user"

// literal keeps Terraform from reading a quoted text as a template.
var literal = strings.NewReplacer("${", "$${", "%{", "%%{")

// checkExisting refuses to replace the password of somebody else's user, and says where a plan does not show that it
// replaces one: Kafka tells nobody whether it is the same.
func (m *scramModel) checkExisting(
	ctx context.Context, s *session, change clientChange[scramModel],
) []problem.Problem {
	switch {
	case m.owns() == nil:
		return []problem.Problem{problem.Warnf("username", "User is not known until apply",
			"If a user of that name exists, a new resource replaces its password. To have that checked, apply what "+
				"the name depends on first, with -target.")}
	case change.state != nil && m.String() == change.state.String():
		version := change.state.PasswordWOVersion
		if !change.state.Password.IsNull() || !version.IsNull() && !version.Equal(m.PasswordWOVersion) {
			return nil // it is the same password, or the plan shows a change
		}
	case !change.isNew || s.clients.isManaged(m.String()):
		return nil
	default:
		// In an apply, a replacement that creates first looks like any new resource.
		mayBeOwn := s.applies() && change.state == nil
		if found, problems := m.find(ctx, s); len(found) == 0 {
			return problems
		} else if !s.settings.AdoptExisting && !mayBeOwn {
			return []problem.Problem{problem.Errorf("", "User exists already",
				"%s is in the cluster, and Kafka would replace the password. To manage it here, import it:\n"+
					"  import {\n    to = ADDRESS\n    id = %q\n  }\n"+
					"Or set adopt_existing = true in the provider block.",
				m, literal.Replace(m.Username.ValueString()+"|"+m.Mechanism.ValueString()))}
		}
	}
	return []problem.Problem{problem.Warnf("username", "Password of an existing user is set",
		"%s gets the password of the configuration. If it has another one now, clients with that one can no longer "+
			"log in.", m)}
}

// write sets the credential first, and then deletes the one whose place it takes.
func (m *scramModel) write(ctx context.Context, s *session, change clientChange[scramModel]) []problem.Problem {
	if m != nil && m.sends(change.state) {
		if problems := change.given.checkPassword(); problems != nil {
			return problems
		}
		s.clients.beginCreate(m.String())
		if err := s.client.SetCredential(ctx, m.credential(), change.given.password().ValueString()); err != nil {
			return s.userRefusal(err, titleNotChanged, "Alter")
		}
		s.reporter.recordChange(ctx, "set the password of", m.Username.ValueString())
	}
	if change.state == nil || m != nil && m.String() == change.state.String() ||
		s.clients.beginDelete(change.state.String()) { // another resource has set it meanwhile
		return nil
	}
	if err := s.client.DeleteCredential(ctx, change.state.credential()); err != nil {
		return s.userRefusal(err, titleNotChanged, "Alter")
	}
	s.reporter.recordChange(ctx, "deleted the password of", change.state.Username.ValueString())
	return nil
}

// usersElsewhere is said of clusters whose users are not Kafka's own: Amazon MSK Developer Guide, Sign-in credentials
// authentication with AWS Secrets Manager; IBM Cloud Docs, Connecting to Event Streams.
func usersElsewhere() []problem.Problem {
	return []problem.Problem{problem.Errorf("", "Users are not managed through Kafka here",
		"Amazon MSK has them in AWS Secrets Manager (aws_msk_scram_secret_association), and Event Streams in IBM "+
			"Cloud (ibm_resource_key). A cluster of your own needs Kafka 2.7 or later, or with KRaft 3.5.")}
}

func (s *session) userRefusal(err error, title, operation string) []problem.Problem {
	if kafka.IsTooOld(err) {
		return usersElsewhere()
	}
	return s.clientRefusal(err, title, operation)
}
