// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// reportedTopics collects a row for each topic that a plan changes, also if the change is rejected. A nil value
// collects nothing. It is safe for concurrent use.
type reportedTopics struct {
	mu     sync.Mutex
	all    []*report.Topic
	byName map[string]*report.Topic
}

func newReportedTopics() *reportedTopics { return &reportedTopics{byName: map[string]*report.Topic{}} }

// update changes a topic's row. Each topic whose name is unknown gets its own.
func (r *reportedTopics) update(name string, change func(*report.Topic)) {
	if r == nil {
		return
	}

	r.mu.Lock()
	defer r.mu.Unlock()

	topic := r.byName[name]
	if topic == nil || name == "" {
		topic = &report.Topic{Name: name, Before: topicconfig.Settings{}, After: topicconfig.Settings{}}
		r.all, r.byName[name] = append(r.all, topic), topic
	}
	change(topic)
}

func (r *reportedTopics) rows() (rows []report.Topic) {
	if r == nil {
		return nil
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	for _, topic := range r.all {
		rows = append(rows, *topic)
	}
	return rows
}

// noteChange records the creation or the update of a topic resource.
func (r *reportedTopics) noteChange(c *clusterInfo, change plan.Change) {
	if r == nil {
		return
	}

	name, before, after := change.After.Name, change.Before, change.After
	r.update(name, func(t *report.Topic) {
		t.IsNew, t.IsDeferred = t.IsNew || before == nil, t.IsDeferred || !change.Known()
		if before == nil {
			return
		}

		edit := func(key string, was, is int64) {
			if was != is && !after.Unknown[key] {
				t.Before[key], t.After[key] = fmt.Sprint(was), fmt.Sprint(is)
			}
		}
		edit("partitions", c.Topics[name].Partitions, after.Partitions)
		edit("replication_factor", c.Topics[name].ReplicationFactor, after.ReplicationFactor)
		edit(topicconfig.Throughput, before.BytesPerSecond, after.BytesPerSecond)
	})

	if before != nil {
		r.noteSettings(c, name, change.Settings, after.Unknown)
	}
}

// noteSettings records a change of the settings of an existing topic. It may delete records until that is measured.
func (r *reportedTopics) noteSettings(
	c *clusterInfo, name string, change topicconfig.Alteration, unknown map[string]bool,
) {
	r.update(name, func(t *report.Topic) {
		live := c.Topics[name]
		after := c.With(live, change)
		for _, key := range slices.Concat(change.Set.Keys(), change.Remove) {
			t.Before[key], t.After[key] = live.Settings[key], after.Settings[key]
		}
		for key := range unknown {
			if value, isSetting := live.Settings[key]; isSetting {
				t.Before[key] = value
			}
			t.IsDeferred = true
		}

		_, loses := c.Loss(name, after)
		mayLose := plan.Change{After: plan.TopicSpec{Unknown: unknown}}.UnknownLossSetting() != ""
		t.Loss.IsPossible = t.Loss.IsPossible || loses || mayLose
	})
}

// noteDeletion records a deletion, which may delete records until that is measured.
func (r *reportedTopics) noteDeletion(name string) {
	r.update(name, func(t *report.Topic) { t.IsDeleted, t.Loss.IsPossible = true, true })
}

// noteDeferred records a change about which nothing can be checked before the apply.
func (r *reportedTopics) noteDeferred(name string, isNew, mayLose bool) {
	r.update(name, func(t *report.Topic) {
		t.IsDeferred, t.IsNew, t.Loss.IsPossible = true, t.IsNew || isNew, t.Loss.IsPossible || mayLose
	})
}

// noteLoss records what a change deletes. Of a topic's two resources, the larger amount counts.
func (r *reportedTopics) noteLoss(name string, amount plan.LossAmount) {
	r.update(name, func(t *report.Topic) {
		if cmp.Or(cmp.Compare(amount.Bytes, t.Loss.Bytes), cmp.Compare(amount.Records, t.Loss.Records)) >= 0 {
			t.Loss = amount
		}
	})
}
