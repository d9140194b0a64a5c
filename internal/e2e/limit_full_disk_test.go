// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Other files fill one of five disks of 1,000 GiB to 88%. Each replica of a new topic has 2 GiB.
func TestLimit_WarnsAboutADiskThatKafkaMayChoose(t *testing.T) {
	t.Parallel()
	options := tieredFake()
	options.Brokers = 5
	fake := kafkatest.StartFake(t, options)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1000 << 30, UsedOn: map[int32]int64{3: 880 << 30}})

	const arguments = "replication_factor = 2\nthroughput_bytes_per_second = 10000"
	planned := topic("t", 3, arguments) + tiered(reference, oneDayLocally) +
		topic("u", 3, arguments+"\ndepends_on = ["+topicT+"]")
	for _, enforcement := range []string{"error", "strict"} {
		w := limitedWorkspace(t, fake, "kafka", fmt.Sprintf("enforcement = %q", enforcement))
		code, messages := planInFull(w, planned)
		if code != tftest.Success || len(messages) != 1 || messages[0].Summary != titleFullDisk {
			t.Fatalf("%s: %+v", enforcement, messages)
		}
		tftest.Result{Text: messages[0].Detail}.Contains(t, "on broker 3", "89% full", "are not topics")
	}
}
