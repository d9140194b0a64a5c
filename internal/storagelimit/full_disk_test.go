// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// warnFullDisk returns the warnings about a full disk for one change.
func (f *fixture) warnFullDisk(planned storagelimit.Proposal) []problem.Problem {
	ledger, _ := f.plan(measured, planned)
	return storagelimit.Checker{Ledger: ledger, Repeats: &problem.Repeats{}}.CheckFullDisk(planned.Topic)
}

// oneFullDisk has five disks of 1,000 MiB, of which broker 3 stores the given amount.
func oneFullDisk(mebibytes int64) *fixture {
	return newFixture(5, 1000*mib).placed("hot", topic(1, 1, day, unlimited), mebibytes*mib, 3)
}

func TestCheckFullDisk_NamesADiskThatMayGetNewPartitions(t *testing.T) {
	t.Parallel()
	added := func(partitions, replicas int64) storagelimit.Proposal {
		return change("new", topic(partitions, replicas, day, unlimited), 10)
	}

	// The first of the broker's two log directories has four replicas, and is at 88%.
	twoDirs := func() *fixture {
		return newFixture(1, 1000*mib, 1000*mib).placed("hot", topic(4, 1, day, unlimited), 220*mib, 0, 0, 0, 0)
	}
	cordoned := oneFullDisk(880).edit(func(f *fixture) { f.Disks.Dirs[3].Cordoned = true })
	withOld := func() *fixture { return oneFullDisk(880).placed("old", topic(1, 1, day, unlimited), mib, 0) }

	// Broker 0 has received 300 MiB in two days, which makes 900 MiB in six.
	filling := newFixture(5, 1000*mib).with("hot", topic(1, 1, 6*day, unlimited), 300*mib, 2*day)

	for name, test := range map[string]struct {
		cluster *fixture
		change  storagelimit.Proposal
		want    string
	}{
		"a new topic":                    {oneFullDisk(880), added(3, 1), "broker 3, which is expected to be 89% full"},
		"more partitions":                {withOld(), change("old", topic(2, 1, day, unlimited), 10), "broker 3"},
		"the fullest of two":             {oneFullDisk(900).resize(1, 1000*mib, 860*mib), added(3, 1), "broker 3"},
		"a disk that is still filling":   {filling, added(3, 1), "broker 0"},
		"a disk within its limit":        {oneFullDisk(840), added(3, 1), ""},
		"a replica on every broker":      {oneFullDisk(880), added(1, 5), ""},
		"a cordoned disk":                {cordoned, added(3, 1), ""},
		"the provider chooses":           {withOld(), change("old", topic(1, 2, day, unlimited), 10), ""},
		"the other directory takes four": {twoDirs(), added(4, 1), ""},
		"it cannot take a fifth":         {twoDirs(), added(5, 1), `"/data/0" of broker 0`},
	} {
		t.Run(name, func(t *testing.T) {
			_, detail := verdict(test.cluster.warnFullDisk(test.change))
			if !strings.Contains(detail, test.want) || test.want == "" && detail != "" {
				t.Errorf("%q, want %q", detail, test.want)
			}
		})
	}
}
