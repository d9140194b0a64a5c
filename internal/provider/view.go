// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// view is the cluster as data sources see it: the snapshot, with the topics that this process has changed read again.
// A data source that Terraform reads during an apply therefore sees that apply's changes.
type view struct {
	*clusterInfo
	client *kafka.Client
	// original is the cluster of the snapshot. changes counts the entries of the [tfrun.ChangeLog] that the view
	// includes.
	original *clusterInfo
	changes  int
	// disks reads the log directories at most once. Views share it until a change moves or deletes data.
	disks func(context.Context) (measurement.Disks, error)
}

// read returns the current view. Unlike a resource, a data source fails if the provider configuration is unknown.
func (s *session) read(ctx context.Context) (*view, diag.Diagnostics) {
	if s.settings.Unknown {
		return nil, diag.Diagnostics{tfrun.ClusterUnknown()}
	}
	c, err := s.open(ctx)
	if err != nil {
		return nil, s.reporter.Unreachable(err)
	}

	s.viewMu.Lock()
	defer s.viewMu.Unlock()
	if s.view == nil {
		s.view = &view{clusterInfo: c, client: s.client, original: c, disks: s.client.Usage.Disks}
	}

	if changed := s.changes.TopicsSince(s.view.changes); len(changed) > 0 {
		next, err := s.view.with(ctx, changed)
		if err != nil {
			return nil, s.reporter.Unreachable(err)
		}
		s.view = next
	}
	return s.view, nil
}

// with returns a view in which some topics are read again.
func (v *view) with(ctx context.Context, changed []string) (*view, error) {
	snapshot, err := v.client.Cluster.Update(ctx, v.snapshot, changed)
	if err != nil {
		return nil, fmt.Errorf("reading the cluster: %w", err)
	}

	next := *v
	next.clusterInfo, next.changes = v.clusterInfo.with(snapshot, changed), v.changes+len(changed)

	movesData := slices.ContainsFunc(changed, func(name string) bool {
		before, existed := v.snapshot.Topics[name]
		after := snapshot.Topics[name]
		return existed && (after.ID != before.ID || after.ReplicationFactor != before.ReplicationFactor)
	})
	if movesData {
		next.disks = v.client.Usage.FreshDisks()
	}
	return &next, nil
}

// isNew reports whether this process has created the topic.
func (v *view) isNew(name string) bool {
	before, existed := v.original.snapshot.Topics[name]
	return !existed || before.ID != v.snapshot.Topics[name].ID
}

// Disks returns the log directories. A topic that was created after they were read is empty.
func (v *view) Disks(ctx context.Context) (measurement.Disks, error) {
	disks, err := v.disks(ctx)
	if err != nil || v.changes == 0 {
		return disks, err
	}

	stored := map[string]measurement.Stored{}
	for name := range v.Topics {
		if v.isNew(name) {
			stored[name] = measurement.Stored{}
		}
	}
	maps.Copy(stored, disks.Topics)

	// Brokers remove a deleted topic's directories a little later.
	maps.DeleteFunc(stored, func(name string, _ measurement.Stored) bool {
		_, existed := v.original.Topics[name]
		_, exists := v.Topics[name]
		return existed && !exists
	})
	disks.Topics = stored
	return disks, nil
}

// Logs returns the offsets, which are read only once because an apply changes no write rate. New partitions are empty.
func (v *view) Logs(ctx context.Context) measurement.Logs {
	logs := v.client.Usage.Logs(ctx)
	if v.changes == 0 {
		return logs
	}

	current := measurement.Logs{}
	for name, topic := range v.Topics {
		known, wasRead := logs[name]
		if v.isNew(name) {
			known, wasRead = nil, true
		}
		if wasRead {
			current[name] = make([]measurement.Offsets, topic.Partitions)
			copy(current[name], known)
		}
	}
	return current
}

// topicUsage has the measured sizes and write rates of topics. They are for display and must not enter planned values.
type topicUsage struct {
	cluster *plan.Cluster
	storagelimit.Measurements
}

func (v *view) usage(ctx context.Context) topicUsage { return measureTopics(ctx, &v.Cluster, v) }

// measureTopics returns no measurements if the disks cannot be read.
func measureTopics(ctx context.Context, c *plan.Cluster, source usageSource) topicUsage {
	disks, err := source.Disks(ctx)
	if err != nil {
		return topicUsage{cluster: c}
	}

	measured := storagelimit.Measurements{Disks: disks, Offsets: source.Logs(ctx)}
	return topicUsage{c.AtDiskUsage(disks.UsedPercent()), measured}
}

func (u topicUsage) of(topic string) traffic.Usage {
	stored, listed := u.Disks.Topics[topic]
	if !listed {
		return traffic.Usage{}
	}
	return traffic.UsageOf(u.cluster, topic, stored, u.Offsets[topic])
}

// checkRates warns about those of the topics that have data, but no rate because their offsets could not be read.
func (u topicUsage) checkRates(topics ...string) []problem.Problem {
	var unread []string
	var cause error
	for _, name := range topics {
		state, exists := u.cluster.Topics[name]
		log := traffic.Log{Bounds: u.cluster.BoundsOf(state), Stored: u.Disks.Topics[name], Offsets: u.Offsets[name]}
		isUnread := log.Failure() != nil && !errors.Is(log.Failure(), traffic.ErrFutureTimestamp)
		if exists && isUnread && log.Stored.Bytes > 0 && !log.Bounds.Compacts {
			unread, cause = append(unread, name), cmp.Or(cause, log.Failure())
		}
	}

	if unread == nil {
		return nil
	}
	return []problem.Problem{storagelimit.UnreadGap(unread[0], len(unread)-1, cause).Warning()}
}
