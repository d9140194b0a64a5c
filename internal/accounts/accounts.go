// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package accounts implements the resources for ACLs, SCRAM credentials and client quotas.
//
// Each kind has files with its name: the resource has the schema and the calls from Terraform, the model has the
// values, and the manager checks and sends the changes of all resources of that kind. All three use [ownership], which
// keeps two resources from undoing each other's changes.
package accounts

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Managers are the managers of one provider process.
type Managers struct {
	acls         *aclManager
	credentials  *credentialManager
	clientQuotas *clientQuotaManager
}

// ClusterFacts is what a plan needs to know about the cluster.
type ClusterFacts struct {
	Version topicconfig.Version
	// Validates is set if the plan may send validate-only requests and check permissions. Otherwise NotValidated says
	// so, if that is worth a warning.
	Validates    bool
	NotValidated []problem.Problem
}

// NewManagers returns the managers. The client is nil if the bootstrap servers are missing or unknown.
func NewManagers(
	settings providerconfig.Settings, client *kafka.Client, run tfrun.Run,
	open func(context.Context) (ClusterFacts, error),
) *Managers {
	shared := admin{
		settings: settings, client: client, open: open, reporter: run.Reporter, phase: run.Phase, changes: run.Changes,
	}

	acls := newOwnership[access.ACL]("ACL", run, settings.AdoptExisting)
	acls.transferable = true
	acls.principalOf = func(acl access.ACL) string { return acl.Principal }
	credentials := newOwnership[kafka.Credential]("SCRAM credential", run, settings.AdoptExisting)
	credentials.principalOf = func(credential kafka.Credential) string { return "user " + credential.User }
	quotas := newOwnership[kafka.QuotaKey]("client quota", run, settings.AdoptExisting)
	quotas.principalOf = func(key kafka.QuotaKey) string { return key.Entity.String() }

	return &Managers{
		acls:         &aclManager{admin: shared, owners: acls},
		credentials:  &credentialManager{admin: shared, owners: credentials},
		clientQuotas: &clientQuotaManager{admin: shared, owners: quotas},
	}
}

// ProviderData is what the provider must pass to the resources of this package when it is configured.
type ProviderData interface{ Accounts() *Managers }

// managersOf returns nil during validation, for which Terraform does not configure the provider.
func managersOf(providerData any) *Managers {
	if data, isConfigured := providerData.(ProviderData); isConfigured {
		return data.Accounts()
	}
	return nil
}

// Resources returns the resources of this package.
func Resources() []func() resource.Resource {
	return []func() resource.Resource{newScramCredentialResource, newClientQuotaResource, newAccessResource}
}

// ListResources returns the list resources of this package.
func ListResources() []func() list.ListResource {
	return []func() list.ListResource{newScramCredentialListResource, newClientQuotaListResource, newAccessListResource}
}

// resourceBase connects the managers to resources and list resources.
type resourceBase struct {
	tfrun.TypeName
	managers *Managers
}

func (r *resourceBase) Configure(_ context.Context, req resource.ConfigureRequest, _ *resource.ConfigureResponse) {
	r.managers = managersOf(req.ProviderData)
}
