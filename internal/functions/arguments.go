// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Terraform does not check the structure of dynamic arguments, so this file does. Errors only name the nested
// attribute, because Terraform adds the argument's name.

func readClusterArgument(argument types.Dynamic) (reservation.Rule, topicconfig.Settings, error) {
	attributes, err := attributesOf("cluster", argument)
	if err != nil {
		return reservation.Rule{}, nil, err
	}
	name, given, err := stringOf("platform", attributes["platform"])
	if err != nil {
		return reservation.Rule{}, nil, err
	}

	p := platform.Default()
	if given {
		if p, err = platform.Named(name); err != nil {
			return reservation.Rule{}, nil, fmt.Errorf("platform: %w", err)
		}
	}
	used := append(reservation.Keys(), topicconfig.NumPartitions, topicconfig.DefaultReplicationFactor)
	defaults, err := settingsArgument("defaults", attributes["defaults"], used)
	if err != nil {
		return reservation.Rule{}, nil, err
	}
	return p.Reservation, defaults.Over(p.Defaults), nil
}

// readTopicArgument parses a topic, using defaults for omitted values.
func readTopicArgument(
	argument types.Dynamic,
	rule reservation.Rule,
	defaults topicconfig.Settings,
) (reservation.Input, error) {
	attributes, err := attributesOf("topic", argument)
	if err != nil {
		return reservation.Input{}, err
	}

	config, err := settingsArgument("config", attributes["config"], reservation.Keys())
	if err != nil {
		return reservation.Input{}, err
	}
	if invalid := config.Validate(); len(invalid) > 0 {
		return reservation.Input{}, fmt.Errorf("config: %w", invalid[0])
	}

	topic := reservation.Input{Settings: config.Over(defaults)}
	topic.Partitions, err = countArgument("partitions", attributes, topicconfig.NumPartitions, defaults)
	if err != nil {
		return reservation.Input{}, err
	}
	if !rule.CountsReplicas {
		return topic, nil
	}

	topic.ReplicationFactor, err = countArgument(
		"replication_factor", attributes, topicconfig.DefaultReplicationFactor, defaults)
	return topic, err
}

// countArgument returns a count from the topic or, if it is omitted, from the defaults.
func countArgument(
	name string,
	attributes map[string]attr.Value,
	defaultKey string,
	defaults topicconfig.Settings,
) (int64, error) {
	text, given, err := stringOf(name, attributes[name])
	if err != nil {
		return 0, err
	}

	asksForDefault := name == "replication_factor" && text == fmt.Sprint(tfvalue.ClusterDefault)
	if !given || asksForDefault {
		if text, given = defaults[defaultKey]; !given {
			return 0, fmt.Errorf("%s is missing: set it in the topic, or %q in the cluster's defaults",
				name, defaultKey)
		}
	}

	count, err := topicconfig.Settings{name: text}.Integer(name)
	if err != nil || count < 1 {
		return 0, fmt.Errorf("%s must be a whole number of at least 1, got %s", name, text)
	}
	return count, nil
}

// settingsArgument parses a map of settings, or an object with mixed value types. It ignores null elements.
// used are the settings on which the result depends.
func settingsArgument(name string, value attr.Value, used []string) (topicconfig.Settings, error) {
	settings := topicconfig.Settings{}
	if tfvalue.IsNull(value) {
		return settings, nil
	}

	elements, ok := elementsOf(value)
	if !ok {
		return nil, fmt.Errorf("%s must be a map of Kafka settings, such as { \"retention.bytes\" = 1073741824 }", name)
	}

	for _, key := range slices.Sorted(maps.Keys(elements)) {
		text, given, err := stringOf(fmt.Sprintf("%s[%q]", name, key), elements[key])
		if err != nil {
			return nil, err
		}
		if given {
			settings[key] = text
		}
	}

	if err := settings.CheckNames(used); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return settings, nil
}

func attributesOf(argument string, value types.Dynamic) (map[string]attr.Value, error) {
	if attributes, ok := elementsOf(value); ok {
		return attributes, nil
	}
	return nil, fmt.Errorf("must be an object that describes the %s, such as %s", argument, map[string]string{
		"topic":    "{ partitions = 3, replication_factor = 3, config = { \"retention.bytes\" = 1073741824 } }",
		"cluster":  "{ platform = \"kafka\" }",
		"settings": "{ config = { \"retention.ms\" = 259200000 }, throughput_bytes_per_second = 8192 }",
	}[argument])
}

// elementsOf returns the attributes of an object or the elements of a map.
func elementsOf(value attr.Value) (map[string]attr.Value, bool) {
	switch v := value.(type) {
	case types.Dynamic:
		return elementsOf(v.UnderlyingValue())
	case types.Object:
		return v.Attributes(), !v.IsNull()
	case types.Map:
		return v.Elements(), !v.IsNull()
	}

	return nil, false
}

// stringOf converts a string, number or boolean to a Kafka config value. given is false if it is null or absent.
func stringOf(name string, value attr.Value) (text string, given bool, err error) {
	if tfvalue.IsNull(value) {
		return "", false, nil
	}

	switch v := value.(type) {
	case types.Dynamic:
		return stringOf(name, v.UnderlyingValue())
	case types.String:
		return v.ValueString(), true, nil
	case types.Bool:
		return fmt.Sprint(v.ValueBool()), true, nil
	case types.Int64:
		return fmt.Sprint(v.ValueInt64()), true, nil
	case types.Number:
		return decimalText(v), true, nil
	}

	return "", false, fmt.Errorf("%s must be a string, a number or a boolean", name)
}

// decimalText prints a number in plain decimal digits, never with an exponent.
func decimalText(number types.Number) string {
	n := number.ValueBigFloat()
	if n.IsInt() {
		integer, _ := n.Int(nil)
		return integer.String()
	}
	text := n.Text('f', 20)
	return strings.TrimRight(text, "0")
}
