// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
)

// lossChecker reports the records that a plan deletes.
type lossChecker struct {
	session *session
}

// checkDeletion warns, at plan, that a topic's records will be deleted with it.
func (l *lossChecker) checkDeletion(ctx context.Context, c *cluster, name string) []problem.Problem {
	if c == nil || l.session.applies() || !l.session.client.Exists(name) {
		return nil
	}
	stored := l.stored(ctx, name)
	var offsets []quota.Offsets
	if tiered := c.Topics[name].Settings.IsTiered(); tiered || len(stored.Partitions) == 0 {
		offsets = l.session.client.OffsetsOf(ctx, name, 0, tiered)
	}
	return c.CheckLoss(name, stored, offsets)
}

// checkChange warns of records that Kafka deletes because of a topic's new settings, and names the settings that an
// adopted topic loses: Terraform shows it as a new one. It does so again in the apply, which knows all values.
func (l *lossChecker) checkChange(ctx context.Context, c *cluster, change plan.Change, adopts bool) []problem.Problem {
	if change.Before == nil {
		return nil
	}
	problems := l.checkSettings(ctx, c, change.After.Name, c.Result(change))
	if undecided := change.CheckUndecided(); undecided != nil && l.checkDeletion(ctx, c, change.After.Name) != nil {
		problems = append(problems, undecided...)
	}
	if adopts {
		problems = append(problems, c.CheckAdopted(change)...)
	}
	return problems
}

// checkSettings does so for what a live topic becomes. It comes after all that may refuse the change, and asks the
// cluster only where a limit gets tighter.
func (l *lossChecker) checkSettings(ctx context.Context, c *cluster, name string, after plan.State) []problem.Problem {
	loss, loses := c.Loss(name, after)
	if !loses {
		return nil
	}
	offsets := l.session.client.OffsetsOf(ctx, name, loss.AgeMs(), c.Topics[name].Settings.IsTiered())
	return loss.Check(l.stored(ctx, name), offsets)
}

// stored is what the brokers' disks hold of a topic; nothing where they cannot be read.
func (l *lossChecker) stored(ctx context.Context, topic string) quota.Stored {
	disks, err := l.session.client.Disks(ctx)
	if err != nil {
		return quota.Stored{}
	}
	return disks.Topics[topic]
}
