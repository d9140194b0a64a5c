// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

// checkInputs reports what the limits need in order to check some growth, but cannot see.
func (l *storageLimiter) checkInputs(
	ctx context.Context, c *clusterInfo, growth storagelimit.Growth, enforcement storagelimit.Enforcement,
) []problem.Problem {
	var problems []problem.Problem
	switch {
	case growth.Replicas: // all topics load the brokers
		problems = l.checkVisibility(ctx, c, "", enforcement)
	case growth.Partitions, growth.Budget && l.settings.Quota.Accounting != storagelimit.Measured:
		problems = l.checkVisibility(ctx, c, c.TopicPrefix, enforcement)
	}

	switch {
	case problem.HasError(problems):
	case growth.Asked || growth.Budget || growth.Disks:
		problems = append(problems, l.checkDisks(ctx, enforcement)...)
	case growth.Rate:
		problems = append(problems, l.checkDisks(ctx, storagelimit.Warn)...)
	}
	return problems
}

func (l *storageLimiter) checkVisibility(
	ctx context.Context, c *clusterInfo, prefix string, enforcement storagelimit.Enforcement,
) []problem.Problem {
	describesAll, err := l.client.Permissions.MayDescribeAll(ctx, prefix)
	if err != nil {
		return []problem.Problem{tfrun.ConnectionProblem(err, l.settings)}
	}
	return storagelimit.CheckVisibility(&c.Cluster, prefix, describesAll, c.snapshot.Unreadable, enforcement)
}

const titleNoDisks = "Disk usage cannot be read"

func (l *storageLimiter) checkDisks(ctx context.Context, enforcement storagelimit.Enforcement) []problem.Problem {
	if !l.usesDisks() {
		return nil
	}

	disks, err := l.client.Usage.Disks(ctx)
	return l.diskProblems(disks, err, enforcement)
}

// diskProblems explains why all disks are missing from the check.
func (l *storageLimiter) diskProblems(
	disks measurement.Disks, err error, enforcement storagelimit.Enforcement,
) []problem.Problem {
	settings := l.settings

	var fix string
	switch {
	case err != nil:
		fix = explainNoDisks(settings, err)
	case !settings.Quota.CanMeasure(disks):
		fix = "Brokers before Kafka 3.3 do not report disk sizes. Set capacity_bytes to the size of all disks, and " +
			`accounting = "measured", in storage_quota.`
	default:
		return nil
	}

	found := problem.Warnf("", titleNoDisks, "The storage limit is compared with the brokers' disks. %s", fix)
	switch {
	case settings.Quota.Accounting != storagelimit.Measured:
		found.Detail = "Only reservations and declared rates are counted, not what the disks already store. " + fix
	case !settings.Platform.HasSizeLimits: // reserved accounting is no way out
		found.Title = "Storage limit is not checked"
		found.Detail = "This cluster does not report its disk usage, so all growth passes.\n" + fix
	case !enforcement.WeakerThan(storagelimit.Error) && !l.changes.HasWritten():
		found.Severity = problem.Error
	}
	return []problem.Problem{found.OfWholePlan()}
}

// explainNoDisks says what to do if the request for the disks has failed.
func explainNoDisks(settings providerconfig.Settings, err error) string {
	switch isRejected := kafka.IsAuthorization(err) || kafka.IsTooOld(err); {
	case isRejected && !settings.Platform.HasDisks:
		return settings.Platform.Title + " does not report its disks. To limit storage, set capacity_bytes in " +
			`storage_quota, with accounting = "reserved".`
	case kafka.IsAuthorization(err):
		return settings.MissingPermission(err)
	}
	return tfrun.ConnectionProblem(err, settings).Detail
}

// checkCounts rejects a topic that relies on cluster defaults that cannot be read. The apply would know no more.
func (l *storageLimiter) checkCounts(c *clusterInfo, topic string) []problem.Problem {
	settings := l.settings.Quota
	if !settings.Enforced() || !c.Counts(topic) {
		return nil
	}

	found := problem.Errorf("name", "Storage limit cannot be checked",
		"Set partitions and replication_factor on topic %q, or let the provider read the cluster's defaults. %s",
		topic, c.Principal.Grant(problem.Cluster, "DescribeConfigs"))
	if settings.Enforcement == storagelimit.Warn {
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// checkDefaults warns, once, that the settings that topics inherit are unknown.
func (l *storageLimiter) checkDefaults(c *clusterInfo) []problem.Problem {
	denied := c.snapshot.Defaults.Denied
	if denied == nil {
		return nil
	}
	return []problem.Problem{problem.Warnf("", "The cluster's defaults cannot be read",
		"The platform's defaults are assumed instead, so reservations may be wrong. %s",
		l.settings.MissingPermission(denied)).OfWholePlan()}
}
