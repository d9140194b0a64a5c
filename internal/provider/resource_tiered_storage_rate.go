// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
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
	rate, isTopicPlanned := s.declaredRate(name)

	problems := s.limiter.checkTieredStorage(ctx, p.cluster, name, topic, tiers, rate)
	for i, found := range problems {
		isAboutTopic := found.Severity == problem.Error && found.Kind != problem.LimitExceeded
		if isAboutTopic && !isTopicPlanned && s.limiter.lacksRate(name) {
			problems[i].Detail += howToShowRate
		}
	}
	return p.report(problems)
}

// declaredRate returns the rate of a topic's own resource, or 0, and whether this process has planned that resource.
func (s *session) declaredRate(topic string) (bytesPerSecond int64, isPlanned bool) {
	switch rate := s.planned.of(topic).declaredRate; {
	case rate != nil:
		return *rate, true
	case s.phase.IsPlanning(): // a marker would be that of another plan
		return 0, false
	}
	return s.markers.Number(tfrun.Declared, topic), false
}

// markRate tells the apply which rate the plan has seen. It is called after the check, because without a reference the
// topic can be planned during that.
func (p *tieredStoragePlanner) markRate() {
	s, name := p.session, p.config.topic()
	rate, _ := s.declaredRate(name)
	if rate == 0 || creates(s.planned.of(name).topic) {
		s.markers.RemoveKind(tfrun.Declared, name)
		return
	}

	_ = s.markers.SetNumber(tfrun.Declared, name, rate) // few applies need it, and their error names the directory
}
