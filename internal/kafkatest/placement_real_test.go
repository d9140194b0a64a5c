// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafkatest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// Kafka's own placers run 300 times on each of 2,000 random layouts. A third have no racks, and a third equal ones.
func TestRealPlacers_StayWithinThePredictedSpread(t *testing.T) {
	testenv.SkipShort(t)
	testenv.RequireJava(t)
	for mode, version := range map[string]string{"kraft": realKafkaVersion, "zookeeper": "3.9.2"} {
		random := rand.New(rand.NewPCG(4, 1))
		var input strings.Builder
		var spreads []map[int64]placement.Range
		for range 2000 {
			brokers, racks := randomLayout(random)
			added := placement.NewPartitions{
				Existing: max(0, random.Int64N(20)-10), Count: 1 + random.Int64N(48),
				Factor: 1 + random.Int64N(int64(min(len(brokers), 4))), MayUseZooKeeper: mode == "zookeeper",
			}
			spreads = append(spreads, placement.Spread(brokers, added))
			fmt.Fprintln(&input, added.Existing, added.Count, added.Factor, strings.Join(racks, " "))
		}

		var reached int
		layouts := strings.Split(input.String(), "\n")
		for i, line := range runPlacer(t, mode, version, input.String(), len(spreads)) {
			isReached := false
			for id, word := range strings.Fields(line) {
				got, _ := strconv.ParseInt(word, 10, 64)
				most := spreads[i][int64(id)].Most
				if isReached = isReached || got == most; got > most {
					t.Errorf("%s, %s: broker %d got %d replicas, but the bound is %d", mode, layouts[i], id, got, most)
				}
			}
			if isReached {
				reached++
			}
		}

		t.Logf("%s: a broker reached its bound in %d of %d layouts", mode, reached, len(spreads))
		if reached < len(spreads)/2 {
			t.Errorf("%s: the bound is too wide", mode)
		}
	}
}

func randomLayout(random *rand.Rand) (brokers []placement.Broker, racks []string) {
	count, rackCount := 1+random.IntN(12), 2+random.IntN(4)
	rackOf := func(int) string { return fmt.Sprint(random.IntN(rackCount)) }
	switch random.IntN(3) {
	case 0:
		rackOf = func(int) string { return "-" }
	case 1:
		count, rackOf = rackCount*(1+random.IntN(4)), func(id int) string { return fmt.Sprint(id % rackCount) }
	}

	for id := range count {
		racks = append(racks, rackOf(id))
		brokers = append(brokers, placement.Broker{ID: int64(id), Rack: racks[id]})
	}
	return brokers, racks
}

func runPlacer(t *testing.T, mode, version, input string, layouts int) []string {
	t.Helper()
	classPath, err := installKafka(RealOptions{Version: version})
	if err != nil {
		t.Fatal(err)
	}

	command := exec.CommandContext(t.Context(), "java", "-cp", classPath, "java/tools/Placers.java", mode)
	command.Stdin, command.Stderr = strings.NewReader(input), os.Stderr
	output, err := command.Output()
	lines := strings.Split(strings.TrimSpace(string(output)), "\n")
	if err != nil || len(lines) != layouts {
		t.Fatalf("%d lines: %v", len(lines), err)
	}
	return lines
}
