// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// These are the numbers of clusters with and without -short. They are fixed, because the reference states the result.
const fewClusters, allClusters = 18, 360

func TestWholeClusters_PeakWhereTheyCount(t *testing.T) {
	t.Parallel()
	playClusters(t, fewClusters)
}

// playClusters plays whole clusters with ordinary settings for a year, and returns their peaks. If the provider counts
// the fullest disk at exactly 85%, steady traffic must never fill a disk, and hardly any cluster may stay below 80%.
func playClusters(t *testing.T, clusters uint64) map[trafficShape][]float64 {
	t.Helper()
	peaks := map[trafficShape][]float64{}
	var overcounted uint64
	for seed := range clusters {
		c := drawCluster(seed)
		percent := 85 * c.peak() / c.counted()
		peaks[c.shape] = append(peaks[c.shape], percent)

		if c.shape == steadyTraffic && percent >= 100 {
			t.Errorf("seed %d has steady traffic, and peaks at %.0f%%", seed, percent)
		}
		if percent < 80 {
			overcounted++
		}
	}

	t.Logf("%d of %d clusters peak below 80%%", overcounted, clusters)
	if overcounted > clusters*2/100 {
		t.Error("more than 2% of the clusters peak below 80%")
	}
	return peaks
}

func TestWholeClusters_MatchTheReference(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	peaks := playClusters(t, allClusters)

	expectInReference(t, fmt.Sprint(allClusters, " clusters"))
	for _, shape := range trafficShapes[1:] {
		expectInReference(t,
			fmt.Sprintf("%s days deviate by about %.0f%%", strings.ToLower(shape.name), 100*shape.spread))
	}
	for _, shape := range trafficShapes {
		sorted, n := slices.Sorted(slices.Values(peaks[shape])), len(peaks[shape])
		expectInReference(t, fmt.Sprintf("| %s | %.0f%% | %.0f%% | %.0f%% | %d |",
			shape.name, sorted[n/2], sorted[n*95/100], sorted[n-1], safeLimit(sorted)))
	}
}

// safeLimit is the highest multiple of five, up to the default, at which 19 of 20 clusters never fill a disk. The peaks
// are those at a limit of 85%, in ascending order.
func safeLimit(peaks []float64) int {
	highest := peaks[len(peaks)-len(peaks)/20-1]

	limit := 85
	for highest*float64(limit)/85 >= 100 {
		limit -= 5
	}
	return limit
}

// clusterSettings has the settings from which each kind of cluster draws its topics: Kafka's defaults, a mix, and
// mostly tiered topics. A repeated row is drawn more often.
func clusterSettings() [][]sweepConfig {
	kept := func(ms, bytes, segmentMs, segmentBytes int64) sweepConfig {
		return sweepConfig{
			replicas: 3, ms: ms, bytes: bytes, segmentMs: segmentMs, segmentBytes: segmentBytes,
			localMs: likeTotal, localBytes: likeTotal,
		}
	}
	days := func(n int64) sweepConfig { return kept(n*day, unlimited, 7*day, gib) }
	tiered := func(total, local int64) sweepConfig {
		c := days(total)
		c.tiered, c.localMs = true, local*day
		return c
	}

	return [][]sweepConfig{
		{days(7)},
		{
			days(1), days(3), days(7), days(7), days(14), days(30),
			kept(3*day, unlimited, day, gib),
			kept(7*day, gib, 7*day, 512*mib),
			kept(30*day, 10*gib, 7*day, 256*mib),
		},
		{tiered(30, 1), tiered(30, 1), tiered(90, 2), tiered(365, 3), days(2), days(7)},
	}
}

// wholeCluster is what the provider reads from a cluster, and what its disks are really going to store.
type wholeCluster struct {
	*fixture
	shape trafficShape
	disks []hourlySizes
}

// drawCluster alternates between the settings, the shapes, and topics that were created together or one by one.
func drawCluster(seed uint64) *wholeCluster {
	r := rand.New(rand.NewPCG(17, seed))
	configs, isCreatedTogether := clusterSettings()[seed%3], seed/3%2 == 0
	shape := trafficShapes[seed/6%3]
	drawCreation := func() float64 { return r.Float64() * (clusterNow - 3*24) }

	brokers, topics := pick(r, 3, 3, 6), pick(r, 20, 60, 150)
	medianPerDay, skew := pick(r, 30*mib, 100*mib, 300*mib, gib, 3*gib), pick(r, 0.001, 0.03, 0.2)
	launch, hourOfWeek := drawCreation(), r.IntN(7*24)

	c := &wholeCluster{newFixture(int64(brokers), 1<<50), shape, make([]hourlySizes, brokers)}
	for i := range topics {
		config, curve := pick(r, configs...), drawCurve(r, shape, hourOfWeek)
		config.partitions = pick[int64](r, 1, 3, 6, 10, 10, 12, 15, 24, 50)
		perDay := min(float64(medianPerDay)*math.Exp(2*r.NormFloat64()), float64(300*gib))

		created, firstBroker := drawCreation(), r.IntN(brokers)
		if isCreatedTogether {
			created = launch
		}

		var logs curveTopic
		for range config.partitions {
			perHour := perDay / 24 / float64(config.partitions) * math.Exp(skew*r.NormFloat64())
			logs = append(logs, &curveLog{curve: curve, created: created, bytesPerHour: 1000 + perHour})
		}
		c.add(fmt.Sprint("t", i), config, logs, firstBroker)
	}
	return c
}

// add plays a topic, and places its replicas round-robin.
func (c *wholeCluster) add(name string, config sweepConfig, logs curveTopic, firstBroker int) {
	c.Topics[name] = config.state()
	for id, l := range logs {
		l.play(config)
		sizes := l.sizes()

		var disks []int
		for replica := range int(config.replicas) {
			disk := (firstBroker + id + replica) % len(c.disks)
			disks = append(disks, disk)
			for i := range sizes {
				c.disks[disk][i] += sizes[i]
			}
		}
		c.addPartition(name, disks, int64(sizes[0]), measurement.Offsets{})
	}
	c.readOffsets(name, config, logs)
}

func (c *wholeCluster) peak() (bytes float64) {
	for i := range c.disks {
		bytes = max(bytes, slices.Max(c.disks[i][:]))
	}
	return bytes
}

func (c *wholeCluster) counted() (bytes float64) {
	ledger, _ := c.plan(measured)
	for _, fill := range ledger.Overview(nil, storagelimit.NoDisks).Fills {
		bytes = max(bytes, float64(fill.Peak))
	}
	return bytes
}
