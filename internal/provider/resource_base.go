// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// resourceBase connects the session to both resources. Their identity is a topic.
type resourceBase struct {
	tfrun.TypeName
	session *session
}

func (r *resourceBase) Configure(_ context.Context, req resource.ConfigureRequest, _ *resource.ConfigureResponse) {
	configure(req.ProviderData, &r.session)
}

// topicSubject returns the subject of a message about a topic whose name may be unknown.
func topicSubject(name types.String) string {
	if name.IsUnknown() {
		return "The topic"
	}
	return "Topic " + name.String()
}

func validateName(at path.Path, name types.String) diag.Diagnostics {
	if name.IsNull() || name.IsUnknown() {
		return nil
	}
	if err := topicconfig.CheckName(name.ValueString()); err != nil {
		return diag.Diagnostics{diag.NewAttributeErrorDiagnostic(at, "Invalid topic name",
			"Kafka would reject this name: "+problem.Sentence(err))}
	}
	return nil
}

// warnUnknownName explains a replacement that is only planned because the topic name in an attribute is unknown.
func warnUnknownName(attribute, effect string) []problem.Problem {
	return []problem.Problem{problem.Warnf(attribute, "Unknown topic name forces a replacement",
		"The argument %q is unknown until apply, so Terraform plans to %s, even if the name stays the same.\n"+
			"A common cause is depends_on in a module, which postpones the module's data sources. To avoid the "+
			"replacement, build the name from values that are known at plan time, or first apply its dependencies "+
			"with -target.", attribute, effect)}
}
