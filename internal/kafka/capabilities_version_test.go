// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// The levels are from MetadataVersion.java of Apache Kafka 4.4. Future levels map to the latest known release.
func TestVersionFromLevel_MapsLevelsToReleases(t *testing.T) {
	releases := map[string][]int16{
		"unknown": {0, 1, 3},
		"3.3":     {4, 7}, "3.4": {8}, "3.5": {9, 11}, "3.6": {12, 14}, "3.7": {15, 19}, "3.8": {20}, "3.9": {21},
		"4.0": {22, 25}, "4.1": {26, 27}, "4.2": {28, 29}, "4.3": {30}, "4.4": {31, 33, 34, 99},
	}

	for want, levels := range releases {
		for _, level := range levels {
			if got := versionFromLevel(level); got.String() != want {
				t.Errorf("level %d: got %v, want %s", level, got, want)
			}
		}
	}
}

// A broker that supports the requests of 3.9 and reports no metadata.version runs with ZooKeeper.
func TestVersionFromAPIs_IdentifiesZooKeeperBrokers(t *testing.T) {
	for _, want := range []string{"2.2", "2.4", "2.7", "3.3", "3.4", "3.6", "3.8", "3.9"} {
		versions := kversion.FromString("v" + want)
		response := kmsg.NewPtrApiVersionsResponse()
		versions.EachMaxKeyVersion(func(key, version int16) {
			response.ApiKeys = append(response.ApiKeys,
				kmsg.ApiVersionsResponseApiKey{ApiKey: key, MaxVersion: version})
		})

		version, zooKeeper := versionFromAPIs(response, topicconfig.Version{})
		if version.String() != want || zooKeeper != (want == "3.9") {
			t.Errorf("got %s, %t; want %s", version, zooKeeper, want)
		}
	}
}
