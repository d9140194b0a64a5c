// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// tieredBroker has the settings of a broker with tiered storage and default intervals (RemoteLogManagerConfig.java and
// ServerLogConfigs.java, Apache Kafka 4.4).
var tieredBroker = map[string]string{
	"remote.log.storage.system.enable":    "true",
	"remote.log.manager.task.interval.ms": "30000",
	"log.retention.check.interval.ms":     "300000",
}

func TestCapabilities_AreReadOnce(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Shown: tieredBroker})
	client := opened(t, fake, 10*time.Second)
	want := kafka.Capabilities{
		Version:       topicconfig.Version{Major: 4, Minor: 4}, // the version that the fake imitates
		KRaft:         true,
		TieredStorage: topicconfig.SupportOn, CheckIntervalMs: 300000, TaskIntervalMs: 30000,
	}

	var group sync.WaitGroup
	for range 50 {
		group.Go(func() {
			got, err := client.Cluster.Capabilities(deadline(t, 20*time.Second))
			if diff := cmp.Diff(want, got); err != nil || diff != "" {
				t.Error(err, diff)
			}
		})
	}
	group.Wait()
	if n := fake.Requests()["DescribeConfigs"]; n != 1 {
		t.Errorf("%d requests", n)
	}
}

// Planning must not require permission to read broker settings.
func TestCapabilities_UnreportedValuesAreUnknown(t *testing.T) {
	noCluster := kafkatest.PermissionsOn("*", "DESCRIBE", "DESCRIBE_CONFIGS")
	for want, options := range map[topicconfig.Support]kafkatest.FakeOptions{
		topicconfig.SupportOff:     {Shown: map[string]string{"remote.log.storage.system.enable": "false"}},
		topicconfig.SupportUnknown: {Shown: tieredBroker, Permissions: noCluster},
	} {
		client := connect(t, kafkatest.StartFake(t, options), 10*time.Second)
		got, err := client.Cluster.Capabilities(deadline(t, 20*time.Second))
		if err != nil || got.TieredStorage != want || got.TaskIntervalMs != 0 || got.Version.Major != 4 {
			t.Errorf("%+v, %v", got, err)
		}
	}
}

// The highest metadata.version level identifies the release. Many services report no level and match no release; their
// version is inferred from the topic settings, if possible.
func TestCapabilities_Version(t *testing.T) {
	lag := []string{"remote.copy.lag.ms", "remote.copy.lag.bytes"}
	disable := slices.Concat(lag, []string{"remote.log.copy.disable", "remote.log.delete.on.disable"})
	tier := slices.Concat(disable, []string{"remote.storage.enable", "local.retention.ms", "local.retention.bytes"})
	for _, c := range []struct {
		want   string
		serves *kversion.Versions
		lacks  []string
	}{
		{"3.3", kversion.V3_3_0(), nil},
		{"3.9", kversion.V3_9_0(), nil},
		{"4.3", kversion.V4_3_0(), nil},
		{"4.4", kversion.V3_2_0(), []string{"no.such.setting"}},
		{"3.9", kversion.V3_2_0(), lag},
		{"3.6", kversion.V3_2_0(), disable},
		{"unknown", kversion.V3_2_0(), tier},
	} {
		settings := map[string]kafkatest.FakeSetting{}
		for _, key := range c.lacks {
			settings[key] = kafkatest.FakeSetting{Absent: true}
		}

		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
			Settings: settings, Options: []kfake.Opt{kfake.MaxVersions(c.serves)},
		})

		fake.CreateTopic(t, "a", 1, nil) // the declared settings come from existing topics
		got, err := connect(t, fake, 10*time.Second).Cluster.Capabilities(deadline(t, 20*time.Second))
		if err != nil || got.Version.String() != c.want || got.ZooKeeper {
			t.Errorf("got %+v, want %s: %v", got, c.want, err)
		}
	}
}
