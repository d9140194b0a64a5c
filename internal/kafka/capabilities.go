// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Capabilities are what the rules of tiered storage need to know of the cluster as a
// whole. What the cluster does not tell is unknown, never guessed.
type Capabilities struct {
	// Version is the release line of the broker that answered: while brokers are
	// upgraded, others may still be older.
	Version topicconfig.Version
	// ZooKeeper says that the cluster runs 3.9, the last version with ZooKeeper, in that mode.
	ZooKeeper bool
	// KRaft is set if the broker reports a metadata.version, as all KRaft brokers do from 3.3 on.
	KRaft bool
	// TieredStorage is remote.log.storage.system.enable as a broker shows it. What
	// counts is the controller's file, which no request reads; the two are meant to
	// be the same.
	TieredStorage topicconfig.Support
	// CheckIntervalMs and TaskIntervalMs are how often a broker looks for what to
	// delete, and for what to copy; 0 where it does not tell.
	CheckIntervalMs, TaskIntervalMs int64
}

// The broker settings that tell (ServerLogConfigs.java and
// RemoteLogManagerConfig.java, Apache Kafka 4.4).
const (
	tieringEnable   = "remote.log.storage.system.enable"
	checkIntervalMs = "log.retention.check.interval.ms"
	taskIntervalMs  = "remote.log.manager.task.interval.ms"
)

// Capabilities returns what the cluster can do, and asks if nobody has: two requests beside the snapshot, for
// all callers. Where an answer fails, its part is unknown and stays so: the error is the caller's own
// cancellation.
func (c *Client) Capabilities(ctx context.Context) (Capabilities, error) {
	return c.capabilities.get(func() (Capabilities, error) {
		value, err := c.readCapabilities(ctx)
		if isCancelled(err) {
			return Capabilities{}, err
		}
		return value, nil
	})
}

// readCapabilities asks a broker for its version and one for its settings. Only a
// cancellation matters to its caller; any other error means that it knows less.
func (c *Client) readCapabilities(ctx context.Context) (Capabilities, error) {
	snapshot, err := c.Snapshot(ctx)
	if err != nil {
		return Capabilities{}, err
	}

	known, err := c.readVersion(ctx, snapshot.Declared)
	if isCancelled(err) {
		return Capabilities{}, err
	}

	values, err := c.brokerSettings(ctx, snapshot, tieringEnable, checkIntervalMs, taskIntervalMs)
	switch values[tieringEnable] {
	case "true":
		known.TieredStorage = topicconfig.SupportOn
	case "false":
		known.TieredStorage = topicconfig.SupportOff
	}
	known.CheckIntervalMs = firstNumber(0, values[checkIntervalMs])
	known.TaskIntervalMs = firstNumber(0, values[taskIntervalMs])
	return known, err
}

// brokerSettings reads settings of a broker, by name; without a name, all. A broker
// that does not show them answers with an [*Error]; nil is a cluster that tells of none.
// Only the broker itself can be asked, so one that hangs is left for the next after one
// attempt's time: all are meant to say the same.
func (c *Client) brokerSettings(
	ctx context.Context, snapshot *Snapshot, names ...string,
) (values map[string]string, err error) {
	for i, broker := range snapshot.Brokers {
		within, cancel := ctx, context.CancelFunc(func() {})
		if i+1 < len(snapshot.Brokers) {
			within, cancel = c.within(ctx, c.config.RequestTimeout/3)
		}
		values, err = c.settingsOf(within, broker, names)
		cancel()
		var unreachable *UnreachableError
		if !errors.As(err, &unreachable) || ctx.Err() != nil {
			break
		}
	}
	return values, err
}

// settingsOf reads settings of one broker.
func (c *Client) settingsOf(ctx context.Context, of Broker, names []string) (map[string]string, error) {
	request := kmsg.NewPtrDescribeConfigsRequest()
	resource := kmsg.NewDescribeConfigsRequestResource()
	resource.ResourceType = kmsg.ConfigResourceTypeBroker
	resource.ResourceName = strconv.FormatInt(of.ID, 10)
	resource.ConfigNames = slices.Clone(names)
	request.Resources = append(request.Resources, resource)
	response, broker, err := answerTo[*kmsg.DescribeConfigsResponse](ctx, c, request)
	if err != nil {
		return nil, err
	}
	if len(response.Resources) != 1 {
		return nil, nil // a service that leaves its brokers out knows nothing of them
	}
	shown := response.Resources[0]
	if err := newError("DescribeConfigs", "", shown.ErrorCode, shown.ErrorMessage, broker); err != nil {
		return nil, err
	}
	values := map[string]string{}
	for _, config := range shown.Configs {
		if config.Value != nil && !config.IsSensitive {
			values[config.Name] = *config.Value
		}
	}
	return values, nil
}

// readVersion returns the capabilities that follow from a broker's ApiVersions response. If the request fails, the
// version is the one that the declared topic settings imply.
func (c *Client) readVersion(ctx context.Context, declared map[string]topicconfig.Type) (Capabilities, error) {
	floor := versionFromSettings(declared)
	response, _, err := answerTo[*kmsg.ApiVersionsResponse](ctx, c, kmsg.NewPtrApiVersionsRequest())
	if err != nil || response.ErrorCode != 0 {
		return Capabilities{Version: floor}, err
	}

	for _, feature := range response.SupportedFeatures {
		if version := versionFromLevel(feature.MaxVersion); feature.Name == "metadata.version" && version.Known() {
			return Capabilities{Version: version, KRaft: true}, nil
		}
	}

	version, zooKeeper := versionFromAnswer(response, floor)
	return Capabilities{Version: version, ZooKeeper: zooKeeper}, nil
}

// versionFromAnswer reads what a broker supports. Its highest level of metadata.version belongs
// to one release line. Brokers before 3.3 and those with ZooKeeper name none; they are known by
// the requests that they serve, unless those are some service's own selection. That, and what
// several versions share, is settled by what the cluster declares: a topic setting is no older
// than the release that brought it, which is the floor.
func versionFromAnswer(
	response *kmsg.ApiVersionsResponse, floor topicconfig.Version,
) (version topicconfig.Version, zooKeeper bool) {
	supported := kversion.FromApiVersionsResponse(response)
	guess := versionFromGuess(supported.VersionGuess())

	// Only requests between brokers tell 3.3 from 3.4, and the library ignores those (LeaderAndIsr v7, KIP-866).
	if version, _ := supported.LookupMaxKeyVersion(kmsg.LeaderAndISR.Int16()); version == 6 && guess.AtLeast(3, 4) {
		guess = topicconfig.Version{Major: 3, Minor: 3}
	}

	// Kafka 3.0 to 3.5 list tiered storage settings on topics that set them, without supporting the feature.
	if guess.AtLeast(floor.Major, floor.Minor) || guess.AtLeast(3, 0) && guess.Before(3, 6) {
		return guess, guess == topicconfig.Version{Major: 3, Minor: 9}
	}
	return floor, false
}

// firstLevels are the first levels of metadata.version that each release brought
// (MetadataVersion.java, Apache Kafka 4.4, where each level bears its release). A
// broker supports the levels up to its own release's last one.
var firstLevels = []struct {
	level   int16
	version topicconfig.Version
}{
	{31, topicconfig.Version{Major: 4, Minor: 4}},
	{30, topicconfig.Version{Major: 4, Minor: 3}},
	{28, topicconfig.Version{Major: 4, Minor: 2}},
	{26, topicconfig.Version{Major: 4, Minor: 1}},
	{22, topicconfig.Version{Major: 4, Minor: 0}},
	{21, topicconfig.Version{Major: 3, Minor: 9}},
	{20, topicconfig.Version{Major: 3, Minor: 8}},
	{15, topicconfig.Version{Major: 3, Minor: 7}},
	{12, topicconfig.Version{Major: 3, Minor: 6}},
	{9, topicconfig.Version{Major: 3, Minor: 5}},
	{8, topicconfig.Version{Major: 3, Minor: 4}},
	{4, topicconfig.Version{Major: 3, Minor: 3}},
}

// versionFromLevel is the release of a level; of one beyond the table the last that
// the table knows.
func versionFromLevel(level int16) topicconfig.Version {
	for _, first := range firstLevels {
		if level >= first.level {
			return first.version
		}
	}
	return topicconfig.Version{}
}

// versionFromGuess reads the client library's guess from the requests that a broker
// serves: "v3.2", or "at least v4.4". All other wordings stand for a selection of
// requests that no release serves, and the release that they name may be far off.
func versionFromGuess(guess string) topicconfig.Version {
	number, ok := strings.CutPrefix(strings.TrimPrefix(guess, "at least "), "v")
	if !ok {
		return topicconfig.Version{}
	}
	version, _ := topicconfig.ParseVersion(number)
	return version
}

// versionFromSettings is the release that brought the newest of the declared topic
// settings which tell one (TopicConfig.java of Apache Kafka 3.6, 3.9 and 4.4).
func versionFromSettings(declared map[string]topicconfig.Type) topicconfig.Version {
	for _, since := range []struct {
		key     string
		version topicconfig.Version
	}{
		{topicconfig.RemoteCopyLagMs, topicconfig.Version{Major: 4, Minor: 4}},
		{topicconfig.RemoteLogCopyDisable, topicconfig.Version{Major: 3, Minor: 9}},
		{topicconfig.LocalRetentionMs, topicconfig.Version{Major: 3, Minor: 6}},
	} {
		if _, ok := declared[since.key]; ok {
			return since.version
		}
	}
	return topicconfig.Version{}
}
