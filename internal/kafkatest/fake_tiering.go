// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// TierNewTopics makes the cluster enable tiered storage on each new topic that is not compacted, as some services do.
// The responses to validate-only requests then list all settings, so that they show this.
func (f *Fake) TierNewTopics() {
	isCompacted := func(config kmsg.CreateTopicsRequestTopicConfig) bool {
		return config.Name == topicconfig.CleanupPolicy && strings.Contains(*config.Value, "compact")
	}

	f.tiersNewTopics.Store(true)
	f.Cluster.ControlKey(int16(kmsg.CreateTopics), func(request kmsg.Request) (kmsg.Response, error, bool) {
		f.Cluster.KeepControl()
		create, ok := request.(*kmsg.CreateTopicsRequest)
		if !ok {
			return nil, nil, false
		}

		for i, topic := range create.Topics {
			if !slices.ContainsFunc(topic.Configs, isCompacted) {
				create.Topics[i].Configs = append(topic.Configs,
					kmsg.CreateTopicsRequestTopicConfig{Name: topicconfig.RemoteStorageEnable, Value: new("true")})
			}
		}
		return nil, nil, false
	})
}
