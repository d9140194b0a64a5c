// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

// A change of the tiered storage resource counts with the rate that the topic resource declares. An apply does not plan
// an unchanged topic, and it plans a change again without the private state of the saved plan. The plan therefore
// leaves the rate in a marker.

// howToShowRate ends an error that a rate of the topic resource would prevent, if that resource has not been planned.
const howToShowRate = "\nIf this configuration already declares the rate, set topic = kafkastorage_topic.NAME.name, " +
	"and apply a saved plan with its .terraform directory."

// checkStorage checks the storage limit, and returns whether planning can continue.
func (p *tieredStoragePlanner) checkStorage(
	ctx context.Context, topic *plan.Change, tiers plan.TieredStorageChange,
) bool {
	s, name := p.session, p.config.topic()
	both := s.planned.of(name)

	rate := s.declaredRate(p.cluster, name, both)
	problems := s.limiter.checkTieredStorage(ctx, p.cluster, name, topic, tiers, rate)
	for i, found := range problems {
		isAboutTopic := found.Severity == problem.Error && found.Kind != problem.LimitExceeded
		if isAboutTopic && both.declaredRate == nil && s.limiter.lacksRate(name) {
			problems[i].Detail += howToShowRate
		}
	}
	return p.report(problems)
}

// declaredRate returns the rate of a topic's own resource, or 0. c is nil if the provider configuration is unknown.
func (s *session) declaredRate(c *clusterInfo, topic string, both planned) int64 {
	switch {
	case both.declaredRate != nil:
		return *both.declaredRate
	case s.phase.IsPlanning(): // a marker would be that of another plan
		return 0
	}
	return s.markers.Number(tfrun.Declared, rateKeyOf(c, topic, both))
}

// markRate tells the apply which rate the plan has seen. With a cluster, it is only called once a change has passed: a
// rejected plan must not disturb the apply of a saved one, and without a reference the topic can be planned during the
// check. Without a cluster, a topic that is planned after its tiered storage resource calls it before any check.
func (s *session) markRate(c *clusterInfo, topic string) {
	s.planned.update(topic, func(both *planned) { // the lock orders the calls of the topic's two resources
		rate := s.declaredRate(c, topic, *both)
		if creates(both.topic) {
			rate = 0
		}

		// Few applies need the marker, and their error names the directory.
		_ = s.markers.SetNumber(tfrun.Declared, rateKeyOf(c, topic, *both), rate)
	})
}

// unmarkRate removes the marker of a change that has been applied.
func (s *session) unmarkRate(c *clusterInfo, topic string) {
	_ = s.markers.SetNumber(tfrun.Declared, rateKeyOf(c, topic, planned{}), 0) // only writing can fail
}

// rateKey tells topics of the same name in different clusters apart. The bootstrap servers, which other markers rely
// on, may be unknown in the plan.
type rateKey struct {
	topic string
	id    string // of the topic, or else of its cluster
}

func rateKeyOf(c *clusterInfo, topic string, both planned) rateKey {
	if c == nil {
		return rateKey{topic, both.priorID}
	}
	return rateKey{topic, cmp.Or(c.snapshot.Topics[topic].ID, c.snapshot.ClusterID)}
}
