// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// resourceBase implements Metadata and Configure for all resources. Its identity is a topic; other kinds of resources
// override IdentitySchema.
type resourceBase struct {
	name    string // without the provider's prefix
	session *session
}

func (r *resourceBase) Metadata(_ context.Context, req resource.MetadataRequest, resp *resource.MetadataResponse) {
	resp.TypeName = req.ProviderTypeName + "_" + r.name
	resp.ResourceBehavior.MutableIdentity = true // a rebuilt cluster has a new ID
}

func (r *resourceBase) Configure(_ context.Context, req resource.ConfigureRequest, _ *resource.ConfigureResponse) {
	configure(req.ProviderData, &r.session)
}

// identity includes the cluster ID, to distinguish topics of the same name in different clusters.
type identity struct {
	ClusterID types.String `tfsdk:"cluster_id"`
	Name      types.String `tfsdk:"name"`
}

func (r *resourceBase) IdentitySchema(
	_ context.Context,
	_ resource.IdentitySchemaRequest,
	resp *resource.IdentitySchemaResponse,
) {
	resp.IdentitySchema = identityschema.Schema{Attributes: map[string]identityschema.Attribute{
		"cluster_id": identityschema.StringAttribute{
			Description:       "The cluster ID. If set, importing from a different cluster fails.",
			OptionalForImport: true,
		},
		"name": identityschema.StringAttribute{Description: topicNameDescription, RequiredForImport: true},
	}}
}

// identify sets the identity in a response. Every Create, Read and Update must call it, because Terraform 1.11 and
// earlier send no prior identity. If the cluster is unknown, c is nil: a prior identity is kept, and a new one only has
// the name.
func identify(ctx context.Context, to *tfsdk.ResourceIdentity, c *cluster, topic types.String) diag.Diagnostics {
	switch {
	case c != nil:
		return to.Set(ctx, identity{ClusterID: types.StringValue(c.snapshot.ClusterID), Name: topic})
	case to.Raw.IsFullyNull():
		return to.Set(ctx, identity{Name: topic})
	}
	return nil
}

// importState imports by topic name, given as an ID or (Terraform 1.12 and later) an identity. It looks the topic up
// immediately, to give a specific error if it does not exist.
func (r *resourceBase) importState(
	ctx context.Context,
	attribute string,
	req resource.ImportStateRequest,
	resp *resource.ImportStateResponse,
) {
	named := identity{Name: types.StringValue(req.ID)}
	if req.ID == "" && !req.Identity.Raw.IsNull() {
		resp.Diagnostics.Append(req.Identity.Get(ctx, &named)...)
	}
	if r.session.settings.Unknown {
		resp.Diagnostics.Append(clusterUnknown())
		return
	}
	c, err := r.session.open(ctx)
	if err != nil {
		resp.Diagnostics.Append(r.session.reporter.unreachable(err)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	name := named.Name.ValueString()
	if id := named.ClusterID.ValueString(); id != "" && id != c.snapshot.ClusterID {
		resp.Diagnostics.AddError("Cannot import a topic from a different cluster", fmt.Sprintf(
			"The identity of topic %q has cluster_id = %q, but the provider is connected to cluster %q. Correct "+
				"cluster_id or bootstrap_servers, or omit cluster_id.", name, id, c.snapshot.ClusterID))
		return
	}
	_, found, diags := r.session.find(ctx, c, name)
	resp.Diagnostics.Append(diags...)
	if !found && !diags.HasError() {
		resp.Diagnostics.AddError("Cannot import a nonexistent topic", fmt.Sprintf(
			"Topic %q does not exist. The import ID is the topic name, as printed by kafka-topics.sh --list.",
			name,
		))
	}
	if resp.Diagnostics.HasError() {
		return
	}
	resp.Diagnostics.Append(resp.State.SetAttribute(ctx, path.Root(attribute), name)...)
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, named.Name)...)
}

func (r *topicResource) ImportState(
	ctx context.Context,
	req resource.ImportStateRequest,
	resp *resource.ImportStateResponse,
) {
	r.importState(ctx, "name", req, resp)
}

func (r *tieredStorageResource) ImportState(
	ctx context.Context,
	req resource.ImportStateRequest,
	resp *resource.ImportStateResponse,
) {
	r.importState(ctx, "topic", req, resp)
}

// called returns the subject of a message about a topic whose name may be unknown.
func called(name types.String) string {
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
			"Kafka would reject this name: "+sentence(err))}
	}
	return nil
}

// secondCallOfReplacement reports whether this call plans the create half of a replacement. Terraform plans a
// replacement twice, first with the prior state, and passes the first call's private state to the second.
func secondCallOfReplacement(
	ctx context.Context,
	req resource.ModifyPlanRequest,
	resp *resource.ModifyPlanResponse,
) bool {
	const key = "planned"
	mark, _ := req.Private.GetKey(ctx, key)
	if !req.State.Raw.IsNull() && !req.Plan.Raw.IsNull() {
		resp.Diagnostics.Append(resp.Private.SetKey(ctx, key, []byte("true"))...)
		return false
	}
	if mark != nil {
		resp.Diagnostics.Append(resp.Private.SetKey(ctx, key, nil)...)
	}
	return mark != nil && req.State.Raw.IsNull() // the marker of an update is saved in the state
}
