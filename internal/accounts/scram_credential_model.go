// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"regexp"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// scramModel is the data of a kafkastorage_scram_credential. A null state or plan decodes to nil.
type scramModel struct {
	scramIdentity
	// Iterations is null in the state if the credential is hidden or ceded (see [owner]), which forces an update.
	Iterations        types.Int64  `tfsdk:"iterations"`
	Password          types.String `tfsdk:"password"`
	PasswordWO        types.String `tfsdk:"password_wo"` // Terraform provides it only in the configuration
	PasswordWOVersion types.String `tfsdk:"password_wo_version"`
}

type scramIdentity struct {
	Username  types.String `tfsdk:"username"`
	Mechanism types.String `tfsdk:"mechanism"`
}

func newScramIdentity(username, mechanism string) scramIdentity {
	return scramIdentity{Username: types.StringValue(username), Mechanism: types.StringValue(mechanism)}
}

func (i scramIdentity) credential() kafka.Credential {
	mechanism, _ := conn.ParseMechanism(i.Mechanism.ValueString())
	return kafka.Credential{User: i.Username.ValueString(), Mechanism: mechanism.ProtocolName()}
}

// canonical returns the identity with Kafka's spelling of the mechanism.
func (i scramIdentity) canonical() scramIdentity {
	return newScramIdentity(i.Username.ValueString(), i.credential().Mechanism)
}

func (m *scramModel) hasIdentity() bool {
	return m != nil && !m.Username.IsUnknown() && !m.Mechanism.IsUnknown()
}

func (m *scramModel) isSameCredential(state *scramModel) bool {
	return state != nil && m.hasIdentity() && m.credential() == state.credential()
}

// listed returns the model's credential, if it has one.
func (m *scramModel) listed() []kafka.Credential {
	if !m.hasIdentity() || m.Iterations.IsNull() {
		return nil
	}
	return []kafka.Credential{m.credential()}
}

func (m *scramModel) password() types.String {
	if m.PasswordWO.IsNull() {
		return m.Password
	}
	return m.PasswordWO
}

// needsWrite reports whether the apply sends the credential, which always includes the password.
func (m *scramModel) needsWrite(state *scramModel) bool {
	if !m.isSameCredential(state) || !m.Iterations.Equal(state.Iterations) {
		return true
	}

	newPassword := !m.Password.IsNull() && !m.Password.Equal(state.Password)
	newVersion := !m.PasswordWOVersion.IsNull() && !m.PasswordWOVersion.Equal(state.PasswordWOVersion)
	return newPassword || newVersion
}

// defaultIterations returns the iterations of an existing credential that configures none. m has the schema's default.
// Kafka only changes them together with the password, so the default waits until that is set anyway.
func (m *scramModel) defaultIterations(state *scramModel) types.Int64 {
	if state.Iterations.IsNull() || state.Iterations.Equal(m.Iterations) {
		return m.Iterations
	}

	kept := *m
	kept.Iterations = state.Iterations
	switch {
	case m.password().IsNull() || !kept.needsWrite(state):
		return state.Iterations
	case !m.hasIdentity() || m.Password.IsUnknown() || m.PasswordWOVersion.IsUnknown():
		return types.Int64Unknown() // the apply may find nothing to set
	}
	return m.Iterations
}

// mayChangePasswordUnseen reports whether a write could change the password although the diff shows no rotation.
func (m *scramModel) mayChangePasswordUnseen(state *scramModel) bool {
	rotates := !state.PasswordWOVersion.IsNull() && !state.PasswordWOVersion.Equal(m.PasswordWOVersion)
	return state.Password.IsNull() && !rotates
}

// checkPassword is not a schema validator because an imported credential needs no password, and because Terraform
// prints the source line of an attribute that a diagnostic refers to.
func (m *scramModel) checkPassword() []problem.Problem {
	hasBoth := !m.Password.IsNull() && !m.PasswordWO.IsNull()
	if password := m.password(); !hasBoth && (password.IsUnknown() || password.ValueString() != "") {
		return nil
	}
	return []problem.Problem{problem.Errorf("", "Set exactly one of password and password_wo",
		"%s (%s) needs a non-empty password. Kafka requires it to create a credential and to change its username, "+
			"mechanism or iterations.", m.Username, m.Mechanism.ValueString())}
}

// warnUnsentPassword is for a change that needs no write. Only on the way from password to password_wo does the state
// still show that the configured password is another one.
func (m *scramModel) warnUnsentPassword(state *scramModel) []problem.Problem {
	becomesWriteOnly := !state.Password.IsNull() && m.Password.IsNull() && !m.PasswordWO.IsNull()
	if !becomesWriteOnly || m.PasswordWO.IsUnknown() || m.PasswordWO.Equal(state.Password) {
		return nil
	}

	return []problem.Problem{problem.Warnf("", "Update keeps the old password",
		"The password_wo of %s differs from its previous password, but an in-place update does not send it to "+
			"Kafka.\nTo set the new password, add password_wo_version = 1, or change the version if there is one. "+
			"The user's clients then need the new password.", m.credential())}
}

// saslName matches the names that a broker can parse in a client's first message (ScramMessages.java, Apache Kafka).
var saslName = regexp.MustCompile(`^[\x01-\x7F]*$`)

// checkSpelling warns about new values that are probably mistyped, or that cannot work.
func (m *scramModel) checkSpelling(state *scramModel) []problem.Problem {
	var problems []problem.Problem
	if state == nil || !m.Username.Equal(state.Username) {
		problems = access.CheckUserSpelling("username", m.Username.ValueString())
	}
	if !m.isSameCredential(state) && !saslName.MatchString(m.Username.ValueString()) {
		problems = append(problems, problem.Warnf("username", "User will not be able to authenticate",
			"Kafka stores a credential for %s, but its SCRAM authentication only accepts names that consist of ASCII "+
				"characters. Choose such a username.", m.Username))
	}

	isNew := state == nil || !m.password().Equal(state.Password)
	if password := m.password().ValueString(); isNew && password != strings.TrimSpace(password) {
		problems = append(problems, problem.Warnf("", "Password has leading or trailing whitespace",
			"The whitespace becomes part of the password of %s. If the value comes from file(), wrap it in chomp() "+
				"or trimspace().", m.Username))
	}
	return problems
}
