// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// resourcePair is topic "t" and its tiered storage resource. A number that is 0 is omitted.
type resourcePair struct {
	partitions, days, limitGiB, bytesPerSecond int64

	hasTieredResource, isDisabled bool
	localDays, localGiB           int64
	allowsDeletion, createsFirst  bool
	// topicArgument is the reference to the topic, or its name.
	topicArgument string
}

func orNull(number int64) string {
	if number == 0 {
		return "null"
	}
	return fmt.Sprint(number)
}

func (p resourcePair) String() string {
	text := topic("t", int(p.partitions), fmt.Sprintf(`throughput_bytes_per_second = %s
  config = { "retention.ms" = %d, "retention.bytes" = %s }`,
		orNull(p.bytesPerSecond), p.days*dayMs, orNull(p.limitGiB<<30)))
	if !p.hasTieredResource {
		return text
	}

	return text + tiered(p.topicArgument, fmt.Sprintf(`enabled = %t
  local_retention_ms = %s
  local_retention_bytes = %s
  delete_remote_data_on_disable = %t
  lifecycle { create_before_destroy = %t }`,
		!p.isDisabled, orNull(p.localDays*dayMs), orNull(p.localGiB<<30), p.allowsDeletion, p.createsFirst))
}

// another returns one of the choices that differs from the current value.
func another(random *rand.Rand, current int64, choices ...int64) int64 {
	for {
		if next := oneOf(random, choices...); next != current {
			return next
		}
	}
}

func (p *resourcePair) editTopic(random *rand.Rand) {
	switch random.IntN(4) {
	case 0:
		p.partitions += 3
	case 1:
		p.days = another(random, p.days, 7, 14, 60)
	case 2:
		p.limitGiB = another(random, p.limitGiB, 0, 200, 900)
	default:
		p.bytesPerSecond = another(random, p.bytesPerSecond, 0, 50_000, 2_000_000)
	}
}

func (p *resourcePair) editTieredResource(random *rand.Rand) {
	switch choice := random.IntN(8); {
	case !p.hasTieredResource, choice == 0:
		p.hasTieredResource = !p.hasTieredResource
	case choice == 1:
		p.isDisabled = !p.isDisabled
	case choice <= 3:
		p.localGiB = another(random, p.localGiB, 0, 8, 150)
	default:
		p.localDays = another(random, p.localDays, 0, 1, 3, 6)
	}
}

// edited changes one or both resources, and returns the flags for the plan. Without a reference, Terraform applies two
// changes in any order, so only one resource changes.
func (p resourcePair) edited(random *rand.Rand) (next resourcePair, flags []string) {
	choice := random.IntN(8)
	if choice <= 1 || choice == 2 && p.topicArgument == reference {
		p.editTopic(random)
	}
	if choice >= 2 && choice <= 6 {
		p.editTieredResource(random)
	}
	if choice >= 6 && p.hasTieredResource {
		flags = []string{"-replace=" + tieredT}
	}
	if random.IntN(6) == 0 {
		flags = append(flags, "-refresh=false")
	}
	return p, flags
}

// pairCluster has three disks of 1 TiB, of which another topic fills a part. Topic "t" gets 18 GiB a day, or nothing.
func pairCluster(t *testing.T, otherGiB int64, hasRecords bool) *kafkatest.Fake {
	t.Helper()
	steady := func(name string, partitions int32, storedBytes int64) kafkatest.FakeTraffic {
		return kafkatest.FakeTraffic{
			Topic: name, Partitions: partitions, Retention: 7 * 24 * time.Hour,
			StoredBytes: storedBytes, BytesPerDay: storedBytes / 7, LastDayBytes: storedBytes / 7,
		}
	}

	fake := kafkatest.StartFake(t, tieredFake())
	topics := []kafkatest.FakeTraffic{steady("other", 6, otherGiB<<30)}
	if hasRecords {
		topics = append(topics, steady("t", 3, 7*18<<30))
	} else {
		fake.CreateTopic(t, "t", 3, nil)
	}

	if err := fake.SimulateTraffic(1<<40, topics); err != nil {
		t.Fatal(err)
	}
	return fake
}

// expectRejectedByAGuard fails unless every error is about storage or data loss, because all edits are valid. Whether
// the guard is right takes an oracle of sizes and losses, which the tests of the limit and of the consent have.
func expectRejectedByAGuard(t *testing.T, planned tftest.Result) {
	t.Helper()
	guards := []string{
		titleLimit, titleUnbounded, titleUndeclared, titleMayRunOut, titleAboveLimit, titleUnknownGrowth,
		titleLargeFirstLimit, titleNotAllowed, titleConsent,
	}
	for line := range strings.Lines(planned.Text) {
		title, isError := strings.CutPrefix(strings.TrimSpace(line), "Error: ")
		title, _, _ = strings.Cut(title, ` for topic "`)
		if isError && !slices.Contains(guards, title) {
			t.Errorf("the plan fails for another reason: %s", line)
		}
	}
}

// Each cluster gets a series of random plans. Terraform is the judge. KAFKASTORAGE_CASES sets the number of plans.
func TestApply_RandomPlansThatPassApply(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	const plansPerCluster, budget = 5, "\ncapacity_bytes = 3298534883328"
	quotas := []string{
		`enforcement = "strict"`, `enforcement = "error"` + budget, `enforcement = "strict"` + budget,
		`enforcement = "error"`, `enforcement = "strict"` + budget + "\naccounting = \"measured\"",
	}

	clusters := max(1, tftest.CasesOr(4*plansPerCluster)/plansPerCluster)
	var rejections atomic.Int64
	t.Cleanup(func() {
		t.Logf("%d of %d plans are rejected", rejections.Load(), clusters*plansPerCluster)
		if int(rejections.Load()) > clusters*plansPerCluster*2/3 {
			t.Error("too few plans pass")
		}
	})

	for seed := range clusters {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			random, hasRecords := rand.New(rand.NewPCG(1, uint64(seed))), seed%3 == 2
			fake := pairCluster(t, oneOf[int64](random, 100, 500, 860), hasRecords)
			w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), fmt.Sprintf(
				"adopt_existing = true\ndata_loss_protection = %t\nstorage_quota {\n%s\n}",
				random.IntN(3) == 0, quotas[seed%len(quotas)])))

			applied := resourcePair{
				partitions: 3, days: 7, bytesPerSecond: oneOf[int64](random, 0, 50_000, 50_000, 50_000),
				hasTieredResource: true, localDays: 1, localGiB: oneOf[int64](random, 0, 0, 0, 8),
				allowsDeletion: seed%4 >= 2, createsFirst: seed%2 == 1,
				topicArgument: oneOf(random, reference, reference, reference, `"t"`),
			}
			w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
			w.ApplyConfig(applied.String())
			delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")

			for range plansPerCluster {
				next, flags := applied.edited(random)
				w.Write(next.String())
				planned, passes := w.SavePlan(flags...)
				t.Logf("from\n%sto\n%swith %v passes: %t\n%s", applied, next, flags, passes, planned.Text)

				planned.Omits(t, "bug in the provider", "Error: Invalid", "Error: Unsupported")
				if !passes {
					expectRejectedByAGuard(t, planned)
					rejections.Add(1)
					continue
				}

				w.ExpectSavedPlanToApply()
				applied = next
			}
		})
	}
}
