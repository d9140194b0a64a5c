// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// topicSpec has a topic's partitions, replication factor, retention.ms and retention.bytes.
type topicSpec struct{ partitions, replicas, ms, bytes int64 }

// randomPlan has existing and planned topics.
type randomPlan struct {
	live, planned map[string]topicSpec
	stored        map[string]int64 // of one replica
}

const (
	diskBytes        = int64(10_000_000_000)
	segmentBytes     = 2_000_000
	indexBytes       = 200_000
	existingReplicas = 3 // replicas of each live topic
	limitPercent     = 85
	unlimited        = int64(1) << 60
)

func randomTopicSpec(random *rand.Rand, replicas int64) topicSpec {
	pick := func(of ...int64) int64 { return of[random.IntN(len(of))] }
	return topicSpec{
		1 + random.Int64N(4), replicas, pick(1000, 2000, 4000, 10_000, -1),
		pick(-1, -1, 20_000_000, 200_000_000),
	}
}

// redraw draws a new plan for the same existing topics.
func (p *randomPlan) redraw(random *rand.Rand) {
	p.planned = map[string]topicSpec{}
	for range 1 + random.IntN(6) {
		name, replicas := string(rune('a'+random.IntN(12))), 1+random.Int64N(3)
		live, isLive := p.live[name]
		if isLive {
			replicas = existingReplicas
		}
		topic := randomTopicSpec(random, replicas)
		topic.partitions = max(topic.partitions, live.partitions)
		p.planned[name] = topic
	}
}

// maxBytes returns the maximum size that size-based retention allows.
func (a topicSpec) maxBytes() int64 {
	if a.bytes < 0 {
		return unlimited
	}
	return a.partitions * a.replicas * (a.bytes + segmentBytes)
}

// reserved is an independent oracle for reserved accounting, with the capacity of one disk. It returns the title of the
// error, or "".
func (p *randomPlan) reserved() string {
	reserves := func(a topicSpec) int64 {
		return a.maxBytes() + a.partitions*a.replicas*2*indexBytes*(a.bytes/segmentBytes+1)
	}
	peak, grows := int64(0), false
	for name, topic := range p.live {
		if topic.bytes < 0 {
			peak += p.stored[name] * existingReplicas
		} else if _, isAsked := p.planned[name]; !isAsked {
			peak += reserves(topic)
		}
	}

	for name, after := range p.planned {
		before, isLive := p.live[name]
		switch {
		case after.bytes < 0 && (!isLive || before.bytes >= 0 || after.partitions > before.partitions):
			return titleUnbounded
		case isLive && before.bytes < 0 && after.partitions > before.partitions:
			growth := max(0, reserves(after)-p.stored[name]*existingReplicas)
			peak, grows = peak+growth, grows || growth > 0
		case isLive && before.bytes < 0:
		case !isLive:
			peak, grows = peak+reserves(after), true
		default:
			peak, grows = peak+max(reserves(before), reserves(after)), grows || reserves(after) > reserves(before)
		}
	}

	if grows && peak > diskBytes*limitPercent/100 {
		return titleLimit
	}
	return ""
}

func (a topicSpec) settings() map[string]string {
	return map[string]string{
		"retention.ms": fmt.Sprint(a.ms), "retention.bytes": fmt.Sprint(a.bytes),
		"segment.bytes": fmt.Sprint(segmentBytes), "segment.index.bytes": fmt.Sprint(indexBytes),
	}
}

// Terraform plans topics concurrently and in any order. The result must depend only on their sum.
func TestRandomPlans_MatchOracle(t *testing.T) {
	testenv.SkipShort(t)
	t.Setenv("KAFKASTORAGE_CAPACITY_BYTES", fmt.Sprint(diskBytes))
	const clusters, plans = 10, 30
	rejections := 0
	for cluster := range uint64(clusters) {
		random := rand.New(rand.NewPCG(22, cluster))
		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
		p := &randomPlan{live: map[string]topicSpec{}, stored: map[string]int64{}}
		for i := range 8 {
			name, topic := string(rune('a'+i)), randomTopicSpec(random, existingReplicas)
			p.live[name], p.stored[name] = topic, random.Int64N(500_000_000)
			fake.CreateTopic(t, name, int32(topic.partitions), topic.settings())
		}

		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: diskBytes, Topics: p.stored}) // only the sum decides
		states := importedStates(t, fake, slices.Collect(maps.Keys(p.live)))
		for range plans {
			p.redraw(random)
			want := p.reserved()
			if got := rejectionOf(t, fake, states, p.planned); got != want {
				t.Errorf("cluster %d: rejected with %q, by the sum with %q: %+v", cluster, got, want, p)
			}
			if want != "" {
				rejections++
			}
		}
	}

	if rejections < 30 || rejections > clusters*plans-30 {
		t.Errorf("%d of %d plans are rejected, so the sample is too one-sided", rejections, clusters*plans)
	}
}

// rejectionOf plans topics concurrently, as Terraform does, and returns the title of the error, or "". A topic without
// a size limit takes precedence, because the plan then has no sum. Warnings depend on write rates, which the oracle
// lacks; the simulations of storagelimit judge them.
func rejectionOf(
	t *testing.T, fake *kafkatest.Fake, states map[string]*tfprotov6.DynamicValue, planned map[string]topicSpec,
) (title string) {
	t.Helper()
	server, schema := connected(t, fake)
	must(server.StopProvider(t.Context(), nil)) // the verdict must not need the wait for the rest of the plan

	var (
		calls sync.WaitGroup
		mu    sync.Mutex
	)

	for name, topic := range planned {
		request := planRequest(t, schema.ResourceSchemas[topicKind], states[name], name, topic)
		calls.Go(func() {
			response, err := server.PlanResourceChange(t.Context(), request)
			mu.Lock()
			defer mu.Unlock()

			if err != nil {
				t.Error(err)
				return
			}

			for _, reported := range response.Diagnostics {
				if reported.Severity != tfprotov6.DiagnosticSeverityError {
					continue
				}
				if title != titleUnbounded {
					title = reported.Summary
				}
				if reported.Summary != titleLimit && reported.Summary != titleUnbounded {
					t.Errorf("%s: %s: %s", name, reported.Summary, reported.Detail)
				}
			}
		})
	}

	calls.Wait()
	return title
}
