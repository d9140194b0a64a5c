// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

var _ datasource.DataSourceWithConfigure = (*accessDataSource)(nil)

// accessDataSource shows who may do what with a topic or a group.
type accessDataSource struct {
	dataSource
}

func newAccessDataSource() datasource.DataSource {
	return &accessDataSource{dataSource{name: "access"}}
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

// Schema describes the data source.
func (d *accessDataSource) Schema(
	_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse,
) {
	texts := func(description string) schema.ListAttribute {
		return schema.ListAttribute{MarkdownDescription: description, ElementType: types.StringType, Computed: true}
	}
	resp.Schema = schema.Schema{
		MarkdownDescription: "Who may do what with a topic or a consumer group, as Kafka decides it from its ACLs: " +
			"those of prefixes, of `*` and of `User:*` count too, and denials win. Super users may do everything, " +
			"and are not listed.",
		Attributes: map[string]schema.Attribute{
			"topic": schema.StringAttribute{
				MarkdownDescription: "A topic's name. The topic does not have to exist.",
				Optional:            true,
				Validators:          []validator.String{stringvalidator.ExactlyOneOf(path.MatchRoot("group"))},
			},
			"group":    schema.StringAttribute{MarkdownDescription: "A consumer group's id.", Optional: true},
			"wait_for": waitForAttribute(),
			"clients": schema.ListNestedAttribute{
				MarkdownDescription: "What clients may do. For a client, the last entry counts that is about it.",
				Computed:            true,
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"principal": schema.StringAttribute{
						MarkdownDescription: "Such as `User:billing`. `User:*` is everybody.", Computed: true,
					},
					"host": schema.StringAttribute{
						MarkdownDescription: "IP address, or `*` for any.", Computed: true,
					},
					"operations": texts("What is allowed. Empty if nothing is."),
					"names":      texts("The names in the ACLs that this comes from, such as `orders.*`."),
				}},
			},
			"summary": schema.StringAttribute{
				MarkdownDescription: "`clients` as text, one on each line.", Computed: true,
			},
		},
	}
}

// Read fills the data source.
func (d *accessDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var model accessDataModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}
	if d.session.settings.Unknown {
		resp.Diagnostics.Append(clusterUnknown())
		return
	}
	all, problems := d.session.acls(ctx)
	if resp.Diagnostics.Append(d.session.reporter.report(problems, path.Root)...); resp.Diagnostics.HasError() {
		return
	}
	kind, name := access.Topics, model.Topic
	if name.IsNull() {
		kind, name = access.Groups, model.Group
	}
	model.Clients = []accessClientModel{}
	var lines []string
	covering := all.Covering(kind, name.ValueString())
	for _, client := range covering.Permissions(kind) {
		model.Clients = append(model.Clients, accessClientModel{
			Principal: types.StringValue(client.Principal), Host: types.StringValue(client.Host),
			Operations: tfvalue.Strings(client.Operations), Names: tfvalue.Strings(client.Names),
		})
		lines = append(lines, client.String())
	}
	if len(covering) == 0 {
		lines = []string{"No ACL is about " + name.String() + "."}
	} else if lines == nil {
		lines = []string{"The ACLs about " + name.String() + " allow nobody anything."}
	}
	model.Summary = types.StringValue(strings.Join(lines, "\n"))
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}
