// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// FakeSetting describes how the fake reports a topic setting.
type FakeSetting struct {
	// Type is a config type such as BOOLEAN, or empty.
	Type string
	// Default applies to topics without an override.
	Default string
	// Unlike a broker, the fake returns the values of Sensitive settings, so that tests can detect leaks.
	Sensitive, ReadOnly bool
	// Own reports the setting as an override on every topic, as some services do for settings that they manage.
	Own bool
	// Absent removes a setting that Kafka 4.4 has.
	Absent bool
}

// removed lists the settings in package topicconfig that Kafka 4.4 no longer has.
var removed = []string{"message.downconversion.enable", "message.format.version"}

// describeConfigs describes topics like Kafka 4.4: every setting appears under its topic-level name and inherits the
// broker's value. kfake reports a changed broker setting only under its broker-level name, so topics would not inherit
// it. Requests that include brokers are left to kfake.
//
// It is installed only if the fake has custom settings, because its responses bypass kfake's faults and ACLs.
func (f *Fake) describeConfigs(request kmsg.Request) (kmsg.Response, error, bool) {
	f.Cluster.KeepControl()
	describe, ok := request.(*kmsg.DescribeConfigsRequest)
	if !ok {
		return nil, nil, false
	}

	for _, resource := range describe.Resources {
		if resource.ResourceType != kmsg.ConfigResourceTypeTopic {
			return nil, nil, false
		}
	}

	f.note(request)
	infos := map[string]*kfake.TopicInfo{}
	f.Cluster.SleepControl(func() { // the cluster is blocked while a control function runs
		for _, resource := range describe.Resources {
			infos[resource.ResourceName] = f.Cluster.TopicInfo(resource.ResourceName)
		}
	})

	response, ok := describe.ResponseKind().(*kmsg.DescribeConfigsResponse)
	if !ok {
		return nil, nil, false
	}

	for _, resource := range describe.Resources {
		result := kmsg.NewDescribeConfigsResponseResource()
		result.ResourceType, result.ResourceName = resource.ResourceType, resource.ResourceName
		if info := infos[resource.ResourceName]; info == nil {
			result.ErrorCode = kerr.UnknownTopicOrPartition.Code
		} else {
			result.Configs = f.topicConfigs(info)
		}
		response.Resources = append(response.Resources, result)
	}

	return response, nil, true
}

// configTypes maps our types to Kafka's.
var configTypes = map[topicconfig.Type]kmsg.ConfigType{
	topicconfig.String: kmsg.ConfigTypeString, topicconfig.List: kmsg.ConfigTypeList,
	topicconfig.Bool: kmsg.ConfigTypeBoolean, topicconfig.Int: kmsg.ConfigTypeInt,
	topicconfig.Long: kmsg.ConfigTypeLong, topicconfig.Double: kmsg.ConfigTypeDouble,
}

// topicConfigs lists a topic's settings with their sources.
func (f *Fake) topicConfigs(info *kfake.TopicInfo) []kmsg.DescribeConfigsResponseResourceConfig {
	static := topicconfig.FromBroker(f.brokerConfig)
	values := static.Over(topicconfig.KafkaDefaults())
	sources := map[string]kmsg.ConfigSource{}
	for _, key := range removed {
		delete(values, key)
	}

	for key, setting := range f.topicSettings {
		values[key] = setting.Default
		if setting.Own {
			sources[key] = kmsg.ConfigSourceDynamicTopicConfig
		}
	}

	for key := range static {
		sources[key] = kmsg.ConfigSourceStaticBrokerConfig
	}

	for key, value := range info.Configs {
		if value != nil {
			values[key] = *value
			sources[key] = kmsg.ConfigSourceDynamicTopicConfig
		}
	}

	var configs []kmsg.DescribeConfigsResponseResourceConfig
	for _, key := range values.Keys() {
		config := kmsg.NewDescribeConfigsResponseResourceConfig()
		config.Name, config.Value, config.Source = key, kmsg.StringPtr(values[key]), sources[key]
		if config.Source == 0 {
			config.Source = kmsg.ConfigSourceDefaultConfig
		}

		if spec, known := topicconfig.SpecOf(key); known {
			config.ConfigType = configTypes[spec.Type]
		}

		if setting, ours := f.topicSettings[key]; ours {
			if setting.Absent {
				continue
			}
			config.ConfigType, _ = kmsg.ParseConfigType(setting.Type)
			config.ReadOnly, config.IsSensitive = setting.ReadOnly, setting.Sensitive
		}
		configs = append(configs, config)
	}

	return configs
}

// completeCreate adds all settings and their sources to a CreateTopics response, as Kafka has done since 2.4 (KIP-525);
// kfake returns only the overrides. Validate-only responses are left alone, because without custom settings the fake's
// topics have kfake's defaults, which differ from Kafka's. [Fake.TierNewTopics] needs them complete.
func (f *Fake) completeCreate(request kmsg.Request, response kmsg.Response) bool {
	create, ok := response.(*kmsg.CreateTopicsResponse)
	if !ok || create.Version < 5 || validateOnly(request) && !f.tiersNewTopics.Load() {
		return false
	}

	for i := range create.Topics {
		topic := &create.Topics[i]
		if topic.ErrorCode != 0 {
			continue
		}

		info := &kfake.TopicInfo{Configs: map[string]*string{}}
		for _, own := range topic.Configs {
			info.Configs[own.Name] = own.Value
		}

		topic.Configs = nil
		for _, config := range f.topicConfigs(info) {
			complete := kmsg.NewCreateTopicsResponseTopicConfig()
			complete.Name, complete.Value, complete.Source = config.Name, config.Value, int8(config.Source)
			complete.ReadOnly, complete.IsSensitive = config.ReadOnly, config.IsSensitive
			topic.Configs = append(topic.Configs, complete)
		}
	}

	return true
}

// completeDescribe adds the requested extra settings to the description of a broker.
func completeDescribe(shown map[string]string, request kmsg.Request, response kmsg.Response) (changed bool) {
	describe, isDescribe := request.(*kmsg.DescribeConfigsRequest)
	result, ok := response.(*kmsg.DescribeConfigsResponse)
	if !ok || !isDescribe || len(shown) == 0 {
		return false
	}

	names := map[string][]string{}
	for _, resource := range describe.Resources {
		names[resource.ResourceName] = resource.ConfigNames
	}

	for i := range result.Resources {
		resource := &result.Resources[i]
		if resource.ResourceType != kmsg.ConfigResourceTypeBroker || resource.ErrorCode != 0 {
			continue
		}

		for name, value := range shown {
			if wanted := names[resource.ResourceName]; wanted == nil || slices.Contains(wanted, name) {
				config := kmsg.NewDescribeConfigsResponseResourceConfig()
				config.Name, config.Value = name, kmsg.StringPtr(value)
				config.Source = kmsg.ConfigSourceStaticBrokerConfig
				resource.Configs = append(resource.Configs, config)
				changed = true
			}
		}
	}

	return changed
}
