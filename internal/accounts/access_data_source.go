// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"context"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/datasourcevalidator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

var (
	_ datasource.DataSourceWithConfigure        = (*accessDataSource)(nil)
	_ datasource.DataSourceWithConfigValidators = (*accessDataSource)(nil)
)

// accessDataSource reads the effective permissions on a topic or group.
type accessDataSource struct {
	acls *aclManager
}

// NewAccessDataSource returns the kafkastorage_access data source.
func NewAccessDataSource() datasource.DataSource { return &accessDataSource{} }

func (d *accessDataSource) Metadata(
	_ context.Context, req datasource.MetadataRequest, resp *datasource.MetadataResponse,
) {
	resp.TypeName = req.ProviderTypeName + "_access"
}

func (d *accessDataSource) Configure(
	_ context.Context, req datasource.ConfigureRequest, _ *datasource.ConfigureResponse,
) {
	if managers := managersOf(req.ProviderData); managers != nil {
		d.acls = managers.acls
	}
}

type accessDataModel struct {
	Topic   types.String        `tfsdk:"topic"`
	Group   types.String        `tfsdk:"group"`
	WaitFor types.Dynamic       `tfsdk:"wait_for"`
	Clients []accessClientModel `tfsdk:"clients"`
	Summary types.String        `tfsdk:"summary"`
}

type accessClientModel struct {
	Principal  types.String   `tfsdk:"principal"`
	Host       types.String   `tfsdk:"host"`
	Operations []types.String `tfsdk:"operations"`
	Names      []types.String `tfsdk:"names"`
}

func (d *accessDataSource) Schema(
	_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse,
) {
	stringList := func(description string) schema.ListAttribute {
		return schema.ListAttribute{MarkdownDescription: description, ElementType: types.StringType, Computed: true}
	}
	resp.Schema = schema.Schema{
		MarkdownDescription: "Reads the effective permissions on a topic or consumer group.",
		Attributes: map[string]schema.Attribute{
			"topic": schema.StringAttribute{
				MarkdownDescription: "The name of a topic. The topic does not have to exist.",
				Optional:            true,
			},
			"group":    schema.StringAttribute{MarkdownDescription: "The ID of a consumer group.", Optional: true},
			"wait_for": tfvalue.WaitForAttribute(),
			"clients": schema.ListNestedAttribute{
				MarkdownDescription: "The permissions by principal and host. The last matching entry applies.",
				Computed:            true,
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"principal": schema.StringAttribute{
						MarkdownDescription: "The principal. `User:*` matches all principals.", Computed: true,
					},
					"host": schema.StringAttribute{
						MarkdownDescription: "The client IP address, or `*` for any.", Computed: true,
					},
					"operations": stringList("The allowed operations. May be empty."),
					"names":      stringList("The resource names of the matching ACLs, such as `orders.*`."),
				}},
			},
			"summary": schema.StringAttribute{
				MarkdownDescription: "`clients` as text, one entry per line.", Computed: true,
			},
		},
	}
}

func (d *accessDataSource) ConfigValidators(context.Context) []datasource.ConfigValidator {
	return []datasource.ConfigValidator{
		datasourcevalidator.ExactlyOneOf(path.MatchRoot("topic"), path.MatchRoot("group")),
	}
}

func (d *accessDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var model accessDataModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}
	if d.acls.settings.Unknown {
		resp.Diagnostics.Append(tfrun.ClusterUnknown())
		return
	}

	kind, name := access.Topics, model.Topic
	if name.IsNull() {
		kind, name = access.Groups, model.Group
	}
	matching, problems := d.acls.matching(ctx, access.Pattern{Type: kind, Name: name.ValueString()})
	resp.Diagnostics.Append(d.acls.report(problems)...)
	if resp.Diagnostics.HasError() {
		return
	}

	model.Clients = []accessClientModel{}
	var lines []string
	for _, client := range matching.Permissions(kind) {
		model.Clients = append(model.Clients, accessClientModel{
			Principal: types.StringValue(client.Principal), Host: types.StringValue(client.Host),
			Operations: tfvalue.Strings(client.Operations), Names: tfvalue.Strings(client.Names),
		})
		lines = append(lines, client.String())
	}
	switch {
	case len(matching) == 0:
		lines = []string{"No ACL applies to " + name.String() + "."}
	case len(lines) == 0:
		lines = []string{"The ACLs on " + name.String() + " allow no operations."}
	}

	model.Summary = types.StringValue(strings.Join(lines, "\n"))
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}
