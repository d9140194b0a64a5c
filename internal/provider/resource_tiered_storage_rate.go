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

// A marker's value is a rate, or one of these.
const (
	noMarker = 0
	// noRate says that the topic declares none. Without a marker, the apply would fall back to the key of the cluster,
	// and could find the rate of a cloned cluster that has the same ID.
	noRate = -1
)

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

	ids := idsOf(c, topic, both)
	rate := cmp.Or(s.markers.Number(tfrun.Declared, ids.exactKey(topic)),
		s.markers.Number(tfrun.Declared, ids.clusterKey(topic)))
	if rate == noRate {
		return 0
	}
	return rate
}

// markRate tells the apply which rate the plan has seen. With a cluster, it is only called once a change has passed: a
// rejected plan must not disturb the apply of a saved one, and without a reference the topic can be planned during the
// check. Without a cluster, a topic that is planned after its tiered storage resource calls it before any check.
func (s *session) markRate(c *clusterInfo, topic string) {
	s.planned.update(topic, func(both *planned) { // the lock orders the calls of the topic's two resources
		rate := cmp.Or(s.declaredRate(c, topic, *both), noRate)
		if creates(both.topic) {
			rate = noMarker
		}
		s.setRateMarkers(topic, idsOf(c, topic, *both), rate)
	})
}

// unmarkRate removes the markers of a change that has been applied.
func (s *session) unmarkRate(c *clusterInfo, topic string) {
	s.setRateMarkers(topic, idsOf(c, topic, planned{}), noMarker)
}

// setRateMarkers ignores failures, because few applies need a marker, and their error names the directory.
func (s *session) setRateMarkers(topic string, ids topicIDs, value int64) {
	_ = s.markers.SetNumber(tfrun.Declared, ids.exactKey(topic), value)
	_ = s.markers.SetNumber(tfrun.Declared, ids.clusterKey(topic), value)
}

// rateKey tells topics of the same name in different clusters apart. The bootstrap servers, which other markers rely
// on, may be unknown in the plan.
type rateKey struct {
	topic string
	id    string // of the topic or of its cluster
}

// topicIDs are the IDs of a topic and of its cluster. The first is empty if the cluster has no topic IDs.
type topicIDs struct{ topic, cluster string }

// idsOf returns the IDs in the cluster, or those in the state if the plan has no cluster.
func idsOf(c *clusterInfo, topic string, both planned) topicIDs {
	if c == nil {
		return both.priorIDs
	}
	return topicIDs{topic: c.snapshot.Topics[topic].ID, cluster: c.snapshot.ClusterID}
}

// exactKey differs even between clusters with the same ID, if they have topic IDs.
func (ids topicIDs) exactKey(name string) rateKey {
	return rateKey{name, cmp.Or(ids.topic, ids.cluster)}
}

// clusterKey still matches after the topic was recreated outside Terraform. For such a topic, clusters with the same ID
// cannot be told apart.
func (ids topicIDs) clusterKey(name string) rateKey { return rateKey{name, ids.cluster} }
