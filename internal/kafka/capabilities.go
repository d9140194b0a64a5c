// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Capabilities are the cluster-wide facts that version and tiered storage rules depend on. Anything that the cluster
// does not report is left unknown.
type Capabilities struct {
	// Version is the release of the broker that responded. During a rolling upgrade, other brokers may be older.
	Version topicconfig.Version
	// ZooKeeper is set only for Kafka 3.9 in ZooKeeper mode, the last release that supports it.
	ZooKeeper bool
	// KRaft is set if the broker reports a metadata.version, as all KRaft brokers do from 3.3 on.
	KRaft bool
	// Lacks follows from the requests that the broker supports, so it is also known if the version is not.
	Lacks []plan.Feature
	// TieredStorage is a broker's remote.log.storage.system.enable. The controller's value is the decisive one, but no
	// request reads it, and the two should match.
	TieredStorage topicconfig.Support
	// CheckIntervalMs and TaskIntervalMs are the intervals of the retention check and the remote copy task, or 0 if
	// unknown.
	CheckIntervalMs, TaskIntervalMs int64
}

// Broker settings (ServerLogConfigs.java and RemoteLogManagerConfig.java, Apache Kafka 4.4).
const (
	tieringEnable   = "remote.log.storage.system.enable"
	checkIntervalMs = "log.retention.check.interval.ms"
	taskIntervalMs  = "remote.log.manager.task.interval.ms"
)

// Capabilities returns the cluster's capabilities. They are read once per process, with two requests in addition to the
// snapshot. A failed request leaves its fields unknown; the only error is the caller's cancellation.
func (c *ClusterReader) Capabilities(ctx context.Context) (Capabilities, error) {
	return c.capabilities.get(func() (Capabilities, error) {
		value, err := c.readCapabilities(ctx)
		if isCancelled(err) {
			return Capabilities{}, err
		}
		return value, nil
	})
}

// readCapabilities reads a broker's version and settings, while the snapshot is taken. Any error other than a
// cancellation comes with a usable, partial result.
func (c *ClusterReader) readCapabilities(ctx context.Context) (Capabilities, error) {
	metadata, err := c.firstMetadata(ctx)
	if err != nil {
		return Capabilities{}, err
	}

	var (
		requests               sync.WaitGroup
		versions               *kmsg.ApiVersionsResponse
		values                 map[string]string
		versionsErr, valuesErr error
	)
	requests.Go(func() {
		versions, _, versionsErr = conn.Request[*kmsg.ApiVersionsResponse](ctx, c.conn, kmsg.NewPtrApiVersionsRequest())
	})
	requests.Go(func() {
		values, valuesErr = c.brokerSettings(ctx, metadata, tieringEnable, checkIntervalMs, taskIntervalMs)
	})
	snapshot, err := c.Snapshot(ctx)
	requests.Wait()
	if err != nil {
		return Capabilities{}, err
	}

	known := versionOf(versions, snapshot.Declared)
	known.Lacks = missingFeatures(versions)
	switch values[tieringEnable] {
	case "true":
		known.TieredStorage = topicconfig.SupportOn
	case "false":
		known.TieredStorage = topicconfig.SupportOff
	}

	known.CheckIntervalMs = firstNumber(0, values[checkIntervalMs])
	known.TaskIntervalMs = firstNumber(0, values[taskIntervalMs])
	return known, errors.Join(versionsErr, valuesErr)
}

// brokerSettings reads the named broker settings, or all of them if no name is given. It returns an [*Error] if the
// broker rejects the request, and nil if the cluster reports no broker settings. Only a broker itself can describe its
// settings, and all brokers should agree, so an unresponsive one is skipped after one attempt.
func (c *ClusterReader) brokerSettings(
	ctx context.Context, snapshot *Snapshot, names ...string,
) (values map[string]string, err error) {
	for i, broker := range snapshot.Brokers {
		to := c.conn.Broker(broker.ID)
		if i+1 == len(snapshot.Brokers) {
			to = c.conn // which waits for the last broker, and explains a failure
		}

		values, err = describeBroker(ctx, to, broker, names)
		var unreachable *conn.UnreachableError
		if !errors.As(err, &unreachable) || ctx.Err() != nil {
			break
		}
	}

	return values, err
}

func describeBroker(
	ctx context.Context, to conn.Sender, of placement.Broker, names []string,
) (map[string]string, error) {
	request := kmsg.NewPtrDescribeConfigsRequest()
	resource := kmsg.NewDescribeConfigsRequestResource()
	resource.ResourceType = kmsg.ConfigResourceTypeBroker
	resource.ResourceName = strconv.FormatInt(of.ID, 10)
	resource.ConfigNames = slices.Clone(names)
	request.Resources = append(request.Resources, resource)
	response, broker, err := conn.Request[*kmsg.DescribeConfigsResponse](ctx, to, request)
	if err != nil {
		return nil, err
	}
	if len(response.Resources) != 1 {
		return nil, nil // some hosted services hide their brokers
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

// missingFeatures returns the features whose requests a broker does not list.
func missingFeatures(response *kmsg.ApiVersionsResponse) (missing []plan.Feature) {
	if response == nil || response.ErrorCode != 0 {
		return nil
	}

	supported := kversion.FromApiVersionsResponse(response)
	for _, needed := range []struct {
		feature plan.Feature
		request kmsg.Key
		version int16
	}{
		{plan.SettingChanges, kmsg.IncrementalAlterConfigs, 0},
		{plan.Reassignments, kmsg.AlterPartitionAssignments, 0},
		{plan.DefaultCounts, kmsg.CreateTopics, 4},
	} {
		if latest, has := supported.LookupMaxKeyVersion(needed.request.Int16()); !has || latest < needed.version {
			missing = append(missing, needed.feature)
		}
	}
	return missing
}

// versionOf returns the capabilities that follow from a broker's ApiVersions response. Without one, the version is the
// one that the declared topic settings imply.
func versionOf(response *kmsg.ApiVersionsResponse, declared map[string]topicconfig.Type) Capabilities {
	floor := versionFromSettings(declared)
	if response == nil || response.ErrorCode != 0 {
		return Capabilities{Version: floor}
	}

	for _, feature := range response.SupportedFeatures {
		if version := versionFromLevel(feature.MaxVersion); feature.Name == "metadata.version" && version.Known() {
			return Capabilities{Version: version, KRaft: true}
		}
	}

	version, zooKeeper := versionFromAPIs(response, floor)
	return Capabilities{Version: version, ZooKeeper: zooKeeper}
}

// versionFromAPIs identifies a broker that reports no metadata.version, as with ZooKeeper or before 3.3, by the
// requests that it supports. If those match no release, as on many hosted services, or an implausibly old one, the
// result is floor: the oldest release that has all of the cluster's topic settings.
func versionFromAPIs(
	response *kmsg.ApiVersionsResponse, floor topicconfig.Version,
) (version topicconfig.Version, zooKeeper bool) {
	supported := kversion.FromApiVersionsResponse(response)
	guess := versionFromGuess(supported.VersionGuess())

	// Only requests between brokers tell 3.3 from 3.4, and the library ignores those (LeaderAndIsr v7, KIP-866).
	if version, _ := supported.LookupMaxKeyVersion(kmsg.LeaderAndISR.Int16()); version == 6 && guess.AtLeast(3, 4) {
		guess = topicconfig.Version{Major: 3, Minor: 3}
	}

	// Kafka 3.0 to 3.5 list tiered storage settings on topics that set them, without supporting the feature.
	listsTooMany := guess.AtLeast(3, 0) && guess.Before(3, 6)
	if guess.AtLeast(floor.Major, floor.Minor) || listsTooMany {
		return guess, guess == topicconfig.Version{Major: 3, Minor: 9}
	}

	return floor, false
}

// firstLevels maps the first metadata.version level of each release to that release (MetadataVersion.java, Apache Kafka
// 4.4). A broker supports all levels up to the last one of its own release.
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

// versionFromLevel returns the release of a metadata.version level. Newer levels map to the latest known release.
func versionFromLevel(level int16) topicconfig.Version {
	for _, first := range firstLevels {
		if level >= first.level {
			return first.version
		}
	}
	return topicconfig.Version{}
}

// versionFromGuess parses the client library's version guess, such as "v3.2" or "at least v4.4". Any other form means
// that the supported requests match no release, so the version in it is unreliable.
func versionFromGuess(guess string) topicconfig.Version {
	number, ok := strings.CutPrefix(strings.TrimPrefix(guess, "at least "), "v")
	if !ok {
		return topicconfig.Version{}
	}
	version, _ := topicconfig.ParseVersion(number)
	return version
}

// versionFromSettings returns the oldest release that has the declared topic settings (TopicConfig.java of Apache Kafka
// 3.6, 3.9 and 4.4).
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
