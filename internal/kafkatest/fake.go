// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// FakeOptions describe a fake cluster.
type FakeOptions struct {
	// Brokers is the number of brokers; 0 means 3.
	Brokers int
	// ClusterID replaces kfake's constant cluster ID.
	ClusterID string
	// Version is a release such as "3.8", whose requests and, with Config, tiered settings the cluster is limited to.
	Version string
	// Config are broker settings, such as log.segment.bytes, as far as kfake knows them.
	Config map[string]string
	// Shown are further broker settings, without any effect.
	Shown map[string]string
	// Rights switch access control on: every client has these and no others.
	Rights []Right
	// Users are the passwords of those who may log in, by PLAIN or SCRAM-SHA-512, and may do everything.
	Users map[string]string
	// BareCreations leaves the new topic's settings out of the answer to its creation, as Kafka did before 2.4.
	BareCreations bool
	// Settings are topic settings beside those of Kafka 4.4, or in place of them.
	Settings map[string]FakeSetting
	// Delay is how late each answer comes, as over a network.
	Delay time.Duration
	// Options are further options of kfake.
	Options []kfake.Opt
}

// EventStreamsFake has the defaults of IBM Event Streams, as far as kfake knows them.
func EventStreamsFake() FakeOptions {
	return FakeOptions{Config: map[string]string{
		"log.retention.bytes":        "1073741824",
		"log.segment.bytes":          "536870912",
		"log.retention.ms":           "86400000",
		"default.replication.factor": "3",
	}}
}

// Fake is a cluster inside the process. It answers Kafka's protocol, but refuses hardly any request: for that, a test
// needs a real broker.
type Fake struct {
	// Cluster is franz-go's fake itself.
	Cluster *kfake.Cluster

	brokerConfig  map[string]string
	topicSettings map[string]FakeSetting
	wire          *wire

	mu       sync.Mutex
	requests []Request
	messages map[int16]string // of brokers, by the error code that they go with
	disks    *FakeDisks
}

// StartFake starts a fake cluster and closes it with the test.
func StartFake(tb testing.TB, options FakeOptions) *Fake {
	tb.Helper()
	fake, err := NewFake(options)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(fake.Close)
	return fake
}

// NewFake starts a fake cluster; the caller closes it.
func NewFake(options FakeOptions) (*Fake, error) {
	if options.Brokers == 0 {
		options.Brokers = 3
	}
	wire := &wire{}
	opts := append([]kfake.Opt{
		kfake.NumBrokers(options.Brokers), kfake.DefaultNumPartitions(1),
		kfake.ListenFn(late(wire.listen, options.Delay)),
	}, options.Options...)
	if options.ClusterID != "" {
		opts = append(opts, kfake.ClusterID(options.ClusterID))
	}
	if options.Rights != nil {
		acls, err := aclsOf(options.Rights)
		if err != nil {
			return nil, err
		}
		// The user's name is Kafka's own wildcard for principals.
		opts = append(opts, kfake.EnableACLs(), kfake.User("PLAIN", "*", "unused", acls...))
	}
	if len(options.Users) > 0 {
		opts = append(opts, kfake.EnableSASL())
	}
	for user, password := range options.Users {
		opts = append(opts, kfake.Superuser("PLAIN", user, password), kfake.Superuser("SCRAM-SHA-512", user, password))
	}
	settings := maps.Clone(options.Settings)
	if options.Version != "" {
		requests := kversion.FromString("v" + options.Version)
		if requests == nil {
			return nil, fmt.Errorf("%q is no version of Kafka", options.Version)
		}
		opts = append(opts, kfake.MaxVersions(requests))
		version, err := topicconfig.ParseVersion(options.Version)
		if err != nil {
			version = topicconfig.Version{Major: 1} // 0.x, older than any setting that has come since
		}
		if settings == nil {
			settings = map[string]FakeSetting{}
		}
		for _, key := range slices.Concat(topicconfig.TieredKeys(), []string{topicconfig.RemoteLogDeleteOnDisable}) {
			if since := topicconfig.KeySince(key); version.Before(since.Major, since.Minor) {
				settings[key] = FakeSetting{Absent: true}
			}
		}
	}
	if len(options.Config) > 0 {
		opts = append(opts, kfake.BrokerConfigs(options.Config))
	}
	cluster, err := kfake.NewCluster(opts...)
	if err != nil {
		return nil, fmt.Errorf("starting a fake cluster: %w", err)
	}
	f := &Fake{
		Cluster: cluster, brokerConfig: options.Config, topicSettings: settings, wire: wire,
		messages: map[int16]string{},
	}
	wire.complete = func(request kmsg.Request, response kmsg.Response) bool {
		completed := !options.BareCreations && f.completeCreate(request, response)
		shown := completeDescribe(options.Shown, request, response)
		return f.addWords(response) || f.completeDisks(response) || completed || shown
	}
	// A control for one kind of request runs before this one, so one that answers has to note its requests itself.
	cluster.Control(func(request kmsg.Request) (kmsg.Response, error, bool) {
		cluster.KeepControl()
		f.note(request)
		return nil, nil, false
	})
	if len(options.Config) > 0 || len(options.Settings) > 0 {
		cluster.ControlKey(int16(kmsg.DescribeConfigs), f.describeConfigs)
	}
	return f, nil
}

// Right allows one operation, by Kafka's own name for it: on a topic, on all topics ("*"), or on the cluster ("").
type Right struct {
	Operation string
	Topic     string
}

// RightsOn lists operations on one topic.
func RightsOn(topic string, operations ...string) []Right {
	var rights []Right
	for _, operation := range operations {
		rights = append(rights, Right{Operation: operation, Topic: topic})
	}
	return rights
}

func aclsOf(rights []Right) ([]kfake.ACL, error) {
	var acls []kfake.ACL
	for _, right := range rights {
		operation, err := kmsg.ParseACLOperation(right.Operation)
		if err != nil {
			return nil, fmt.Errorf("%q is no operation: %w", right.Operation, err)
		}
		acl := kfake.ACL{
			Resource: kmsg.ACLResourceTypeTopic, Name: right.Topic, Pattern: kmsg.ACLResourcePatternTypeLiteral,
			Operation: operation, Allow: true,
		}
		if right.Topic == "" {
			acl.Resource, acl.Name = kmsg.ACLResourceTypeCluster, "kafka-cluster"
		}
		acls = append(acls, acl)
	}
	return acls, nil
}

// Close ends the cluster.
func (f *Fake) Close() { f.Cluster.Close() }

// Bootstrap returns the brokers' addresses, separated by commas.
func (f *Fake) Bootstrap() string { return strings.Join(f.Cluster.ListenAddrs(), ",") }

// Leave takes a broker out of the cluster, as a restart does for a while. The last one is the controller and stays.
func (f *Fake) Leave(tb testing.TB, id int32) {
	tb.Helper()
	if err := f.Cluster.RemoveNode(id); err != nil {
		tb.Fatal(err)
	}
}

// CreateTopic creates a topic behind Terraform's back.
func (f *Fake) CreateTopic(tb testing.TB, name string, partitions int32, settings map[string]string) {
	tb.Helper()
	if err := f.Cluster.CreateTopic(name, partitions, settings); err != nil {
		tb.Fatal(err)
	}
}

// Has reports whether a topic exists.
func (f *Fake) Has(name string) bool { return f.Cluster.TopicInfo(name) != nil }

// Partitions returns how many partitions a topic has; 0 where there is no such topic.
func (f *Fake) Partitions(name string) int { return len(f.Cluster.PartitionInfos(name)) }

// Overrides returns the settings that a topic itself sets; nil where there is no such topic.
func (f *Fake) Overrides(name string) map[string]string {
	info := f.Cluster.TopicInfo(name)
	if info == nil {
		return nil
	}
	overrides := map[string]string{}
	for key, value := range info.Configs {
		if value != nil {
			overrides[key] = *value
		}
	}
	return overrides
}

// Alter sets settings of a topic, as an operator with another tool would.
func (f *Fake) Alter(ctx context.Context, topic string, settings map[string]string) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(f.Cluster.ListenAddrs()...))
	if err != nil {
		return err
	}
	defer client.Close()
	return (&RealClient{admin: kadm.NewClient(client)}).Alter(ctx, topic, RealChange{Set: settings})
}

// Request is a request that a fake cluster has received.
type Request struct {
	// Name is Kafka's name of it.
	Name string
	// ValidateOnly means that it was to change nothing.
	ValidateOnly bool
	// Topics are the topics that it names, other resources included.
	Topics []string
	// Partitions is how many partitions a creation asks for, and Settings the names of the settings that it gives.
	Partitions int
	Settings   []string
}

func (f *Fake) note(request kmsg.Request) {
	noted := Request{Name: kmsg.NameForKey(request.Key()), ValidateOnly: validateOnly(request)}
	add := func(topic *string) {
		if topic != nil {
			noted.Topics = append(noted.Topics, *topic)
		}
	}
	switch r := request.(type) {
	case *kmsg.CreateTopicsRequest:
		for _, topic := range r.Topics {
			add(&topic.Topic)
			noted.Partitions += int(topic.NumPartitions)
			for _, config := range topic.Configs {
				noted.Settings = append(noted.Settings, config.Name)
			}
		}
	case *kmsg.CreatePartitionsRequest:
		for _, topic := range r.Topics {
			add(&topic.Topic)
		}
	case *kmsg.DeleteTopicsRequest:
		noted.Topics = slices.Clone(r.TopicNames)
		for _, topic := range r.Topics {
			add(topic.Topic)
		}
	case *kmsg.MetadataRequest:
		for _, topic := range r.Topics {
			add(topic.Topic)
		}
	case *kmsg.IncrementalAlterConfigsRequest:
		for _, resource := range r.Resources {
			add(&resource.ResourceName)
		}
	case *kmsg.DescribeConfigsRequest:
		for _, resource := range r.Resources {
			add(&resource.ResourceName)
		}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.requests = append(f.requests, noted)
}

// Received returns the requests since the last [Fake.ForgetRequests], in order, without ApiVersions, which opens every
// connection.
func (f *Fake) Received() []Request {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(f.requests), func(r Request) bool { return r.Name == "ApiVersions" })
}

// Requests counts them by name.
func (f *Fake) Requests() map[string]int {
	counts := map[string]int{}
	for _, request := range f.Received() {
		counts[request.Name]++
	}
	return counts
}

// ForgetRequests starts counting anew.
func (f *Fake) ForgetRequests() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.requests = nil
}
