// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Terraform compares a configuration with the state, so its plan does not show the removal of an override that the
// state never had. These warnings do.

// CheckAdopted names the overrides that an adopted topic loses. Terraform shows it as a new topic, without them.
func (c *Cluster) CheckAdopted(change Change) []problem.Problem {
	return c.warnRemoved(change.After.Name, change.Settings.Remove,
		"The topic already exists and will be adopted. To keep its overrides, add them to config")
}

// checkTakenOver names the overrides that a topic loses when its config begins to manage tiered storage.
func checkTakenOver(c *Cluster, change Change) []problem.Problem {
	return c.warnRemoved(change.After.Name, c.takenOver(change),
		"A config that lists remote.storage.enable manages all tiered storage settings, so the apply removes the "+
			"unlisted overrides. To keep them, add them to config")
}

// CheckNewTieredStorage names the overrides that a topic loses to a new tiered storage resource.
func (c *Cluster) CheckNewTieredStorage(name string, tiers TieredStorageChange) []problem.Problem {
	removed := slices.DeleteFunc(slices.Clone(tiers.Settings.Remove), func(key string) bool {
		return slices.Contains(topicconfig.DeleteOnDisableKeys(), key)
	})
	return c.warnRemoved(name, removed,
		"The new tiered storage resource removes the overrides that it does not set. To keep them, set its "+
			"local_retention_ms, local_retention_bytes or copy_disabled to the current values")
}

// warnRemoved omits the overrides that equal the cluster's defaults.
func (c *Cluster) warnRemoved(name string, removed []string, explanation string) []problem.Problem {
	var entries []string
	for _, key := range removed {
		if own := c.Topics[name].Overrides[key]; !topicconfig.Equal(key, own, c.NewTopic.Settings[key]) {
			entries = append(entries, fmt.Sprintf("%q = %q", key, own))
		}
	}
	if len(entries) == 0 {
		return nil
	}

	found := problem.Warnf("config", fmt.Sprintf("Existing topic loses settings: %q", name),
		"%s:\n  %s", explanation, strings.Join(entries, ", "))
	return []problem.Problem{found.About(problem.LosesSettings, name)}
}
