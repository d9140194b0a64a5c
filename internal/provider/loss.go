// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
)

// checkLoss warns, at plan, that a topic's records will be deleted with it.
func (s *session) checkLoss(ctx context.Context, c *cluster, name string) []problem.Problem {
	if c == nil || s.applies() || !s.client.Exists(name) {
		return nil
	}
	stored := s.stored(ctx, name)
	var offsets []quota.Offsets
	if tiered := c.Topics[name].Settings.IsTiered(); tiered || len(stored.Partitions) == 0 {
		offsets = s.client.OffsetsOf(ctx, name, 0, tiered)
	}
	return c.CheckLoss(name, stored, offsets)
}

// checkRecords warns of records that Kafka deletes because of a topic's new settings, and names the settings that an
// adopted topic loses: Terraform shows it as a new one. It does so again in the apply, which knows all values.
func (s *session) checkRecords(ctx context.Context, c *cluster, change plan.Change, adopts bool) []problem.Problem {
	if change.Before == nil {
		return nil
	}
	problems := s.checkSettings(ctx, c, change.After.Name, c.Result(change))
	if undecided := change.CheckUndecided(); undecided != nil && s.checkLoss(ctx, c, change.After.Name) != nil {
		problems = append(problems, undecided...)
	}
	if adopts {
		problems = append(problems, c.CheckAdopted(change)...)
	}
	return problems
}

// checkSettings does so for what a live topic becomes. It comes after all that may refuse the change, and asks the
// cluster only where a limit gets tighter.
func (s *session) checkSettings(ctx context.Context, c *cluster, name string, after plan.State) []problem.Problem {
	loss, loses := c.Loss(name, after)
	if !loses {
		return nil
	}
	offsets := s.client.OffsetsOf(ctx, name, loss.AgeMs(), c.Topics[name].Settings.IsTiered())
	return loss.Check(s.stored(ctx, name), offsets)
}

// stored is what the brokers' disks hold of a topic; nothing where they cannot be read.
func (s *session) stored(ctx context.Context, topic string) quota.Stored {
	disks, err := s.client.Disks(ctx)
	if err != nil {
		return quota.Stored{}
	}
	return disks.Topics[topic]
}
