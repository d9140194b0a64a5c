// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// RealOptions describe a real cluster.
type RealOptions struct {
	// Version is a release of Apache Kafka, such as "4.1.1". The default is the first of [RealVersions].
	Version string
	// ZooKeeper runs the brokers in ZooKeeper mode, by default on [ZooKeeperVersion]. Such a cluster supports neither
	// Policy nor Tiered, and Security adds only [ListenerSASL], with PLAIN and SCRAM.
	ZooKeeper bool
	// Nodes is the number of brokers, by default 1. In KRaft, each is also a controller.
	Nodes int
	// Policy selects the reserved storage rule to enforce after [Real.SetCapacity]: "event_streams" (each partition
	// counts once, 90%), "kafka" (each replica counts, 85%) or none. "min_insync" requires min.insync.replicas to be
	// 2, a rule that the provider does not know.
	Policy string
	// EventStreamsDefaults gives topics the defaults of an Event Streams instance.
	EventStreamsDefaults bool
	// Tiered enables tiered storage in a local directory. Segments are copied and deleted within seconds.
	Tiered bool
	// Racks are the racks of the nodes, in order.
	Racks []string
	// Security adds TLS and SASL listeners, an authorizer and users. See [Real.Security].
	Security bool
	// Relayed puts a relay in front of each broker, which can shrink its disk and disturb requests. See [Relay].
	Relayed bool
	// Config contains broker properties for all nodes. They take precedence over all other options.
	Config map[string]string
}

const realKafkaVersion = "4.4.0"

// RealVersions returns the KRaft releases for version-dependent tests, newest first. Each is a 40 MB download.
func RealVersions() []string { return []string{realKafkaVersion, "4.1.1", "3.9.2"} }

func (o RealOptions) version() string {
	if o.ZooKeeper {
		return cmp.Or(o.Version, ZooKeeperVersion())
	}
	return cmp.Or(o.Version, realKafkaVersion)
}

// mode returns the directory below java that has the cluster's sources.
func (o RealOptions) mode() string {
	if o.ZooKeeper {
		return "zookeeper"
	}
	return "kraft"
}

func (o RealOptions) nodes() int { return max(1, o.Nodes) }

// Real is a running cluster of Apache Kafka.
type Real struct {
	// Relay is nil unless the cluster is [RealOptions.Relayed].
	Relay *Relay

	opts     RealOptions
	dir      string
	brokers  []string
	control  string // URL of the control server
	process  *realProcess
	security *RealSecurity

	settling      sync.Mutex // guards configMarkers
	configMarkers int        // how often awaitConfigs has run
}

// StartReal starts a cluster for one test.
func StartReal(tb testing.TB, opts RealOptions) *Real {
	tb.Helper()
	testenv.RequireJava(tb)
	r, err := NewReal(opts)
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}
	tb.Cleanup(func() {
		r.logWhenFailed(tb)
		if err := r.Close(); err != nil {
			tb.Errorf("kafkatest: %v", err)
		}
	})

	r.Settle(tb)
	return r
}

// NewReal starts a cluster and waits until all nodes are ready. The caller must close it.
func NewReal(opts RealOptions) (*Real, error) {
	r, err := startReal(opts)
	if err != nil && strings.Contains(err.Error(), "Address already in use") {
		return startReal(opts) // another cluster chose the same port
	}
	return r, err
}

func startReal(opts RealOptions) (_ *Real, err error) {
	classPath, err := installKafka(opts)
	if err != nil {
		return nil, err
	}

	r := &Real{opts: opts}
	if opts.Relayed {
		r.Relay = newRelay()
	}
	if r.dir, err = os.MkdirTemp("", "kafkatest-"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			_ = r.Close()
		}
	}()

	files, err := r.configure()
	if err != nil {
		return nil, err
	}

	if r.process, err = startRealProcess(javaArguments(classPath, opts, clusterID(), files), r.dir); err != nil {
		return nil, err
	}

	port, err := r.process.awaitReady()
	if err != nil {
		return nil, err
	}

	r.control = "http://127.0.0.1:" + port
	if opts.Tiered || opts.Config["remote.log.storage.system.enable"] == "true" {
		// Until then, a broker can neither copy segments nor shut down.
		_, err = r.process.await("Initialized topic-based RLMM (resources) successfully", opts.nodes())
	}

	return r, err
}

// Close stops the cluster and removes its files.
func (r *Real) Close() error {
	var err error
	if r.process != nil {
		err = r.process.stop()
	}
	if r.Relay != nil {
		r.Relay.close()
	}
	_ = os.RemoveAll(r.dir)
	return err
}

func (r *Real) logWhenFailed(tb testing.TB) {
	tb.Helper()
	if tb.Failed() {
		tb.Logf("end of the broker's log:\n%s", r.process.tail())
	}
}

// shared holds the clusters that the tests of this process share, keyed by their options.
var shared struct {
	sync.Mutex
	starts map[string]func() (*Real, error)
}

// SharedReal returns the process-wide cluster for these options, in the state that the last test left (see
// [Real.Reset]). The package's TestMain must stop it with [M].
func SharedReal(tb testing.TB, opts RealOptions) *Real {
	tb.Helper()
	testenv.RequireJava(tb)
	key := fmt.Sprintf("%+v", opts)
	shared.Lock()
	if shared.starts == nil {
		shared.starts = map[string]func() (*Real, error){}
	}

	start := shared.starts[key]
	if start == nil {
		start = sync.OnceValues(func() (*Real, error) { return NewReal(opts) })
		shared.starts[key] = start
	}

	shared.Unlock()
	r, err := start()
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}
	tb.Cleanup(func() { r.logWhenFailed(tb) })

	r.Settle(tb)
	return r
}

// M runs a package's tests and then stops the shared clusters. It also works with goleak.VerifyTestMain.
type M struct {
	*testing.M
}

// Run runs the tests and returns their exit code.
func (m M) Run() int {
	defer func() {
		for _, start := range shared.starts {
			if r, err := start(); err == nil {
				_ = r.Close()
			}
		}
	}()

	return m.M.Run()
}

// Main implements TestMain for a package that shares clusters: os.Exit(kafkatest.Main(m)).
func Main(m *testing.M) int { return M{M: m}.Run() }

// Bootstrap returns the brokers' addresses, separated by commas.
func (r *Real) Bootstrap() string { return strings.Join(r.brokers, ",") }

// Admin returns a client that is closed when the test ends.
func (r *Real) Admin(tb testing.TB) *kadm.Client {
	tb.Helper()
	return kadm.NewClient(newClient(tb, r.brokers))
}

// newClient caches metadata for only 10 ms. With the default of several seconds, tests would read stale data.
func newClient(tb testing.TB, servers []string, options ...kgo.Opt) *kgo.Client {
	tb.Helper()
	options = append(options, kgo.SeedBrokers(servers...), kgo.MetadataMinAge(10*time.Millisecond))
	client, err := kgo.NewClient(options...)
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}
	tb.Cleanup(client.Close)
	return client
}

// configure picks ports and writes a property file for each node.
func (r *Real) configure() (files []string, err error) {
	nodes := r.opts.nodes()
	ports, err := freePorts(nodes * (2 + len(securityListeners)))
	if err != nil {
		return nil, err
	}

	for n := range nodes {
		broker := fmt.Sprintf("127.0.0.1:%d", ports[n])
		properties := sharedProperties(r.opts)
		properties["listeners"] = "PLAINTEXT://" + broker
		if broker, err = r.advertise(broker); err != nil {
			return nil, err
		}

		properties["advertised.listeners"] = "PLAINTEXT://" + broker
		if r.opts.ZooKeeper {
			properties["broker.id"] = strconv.Itoa(n + 1)
			properties["zookeeper.session.timeout.ms"] = "60000" // must not expire on a busy machine
		} else {
			addKRaftProperties(properties, n, ports[nodes:2*nodes])
		}

		properties["log.dirs"] = filepath.Join(r.dir, fmt.Sprintf("data-%d", n+1))
		if n < len(r.opts.Racks) {
			properties["broker.rack"] = r.opts.Racks[n]
		}
		if r.opts.Tiered {
			maps.Copy(properties, tieredProperties(r.tierFolder()))
		}
		if r.opts.Security {
			// All nodes read the files that the last one writes.
			r.security, err = secure(r.opts, properties, ports[2*nodes+n*len(securityListeners):], r.dir)
			if err != nil {
				return nil, err
			}
		}

		maps.Copy(properties, r.opts.Config)
		file := filepath.Join(r.dir, fmt.Sprintf("node-%d.properties", n+1))
		if err := os.WriteFile(file, propertyText(properties), 0o600); err != nil {
			return nil, err
		}
		files, r.brokers = append(files, file), append(r.brokers, broker)
	}

	return files, nil
}

// advertise returns the address at which clients reach a broker.
func (r *Real) advertise(broker string) (string, error) {
	if r.Relay == nil {
		return broker, nil
	}
	return r.Relay.serve(broker)
}

// addKRaftProperties makes the node with this index a combined broker and controller.
func addKRaftProperties(properties map[string]string, index int, controllerPorts []int) {
	var voters []string
	for i, port := range controllerPorts {
		voters = append(voters, fmt.Sprintf("%d@127.0.0.1:%d", i+1, port))
	}

	properties["node.id"] = strconv.Itoa(index + 1)
	properties["process.roles"] = "broker,controller"
	properties["listeners"] += fmt.Sprintf(",CONTROLLER://127.0.0.1:%d", controllerPorts[index])
	properties["listener.security.protocol.map"] += ",CONTROLLER:PLAINTEXT"
	properties["controller.listener.names"] = "CONTROLLER"
	properties["controller.quorum.voters"] = strings.Join(voters, ",")
	properties["controller.quorum.append.linger.ms"] = "2" // every write waits this long to be batched
}

// sharedProperties minimize resource usage. They change no topic defaults unless the options ask for it.
func sharedProperties(opts RealOptions) map[string]string {
	properties := map[string]string{
		"inter.broker.listener.name":               "PLAINTEXT",
		"listener.security.protocol.map":           "PLAINTEXT:PLAINTEXT",
		"auto.create.topics.enable":                "false",
		"offsets.topic.replication.factor":         "1",
		"offsets.topic.num.partitions":             "1",
		"transaction.state.log.replication.factor": "1",
		"transaction.state.log.num.partitions":     "1",
		"transaction.state.log.min.isr":            "1",
		"group.initial.rebalance.delay.ms":         "0",
		"num.network.threads":                      "2",
		"num.io.threads":                           "4",
		"log.cleaner.dedupe.buffer.size":           "4194304", // the default of 128 MiB does not fit into our heap
		"log.cleaner.backoff.ms":                   "500",     // retention of compacted topics depends on the cleaner
		"log.initial.task.delay.ms":                "500",     // by default, the first retention check runs after 30 s
		"log.retention.check.interval.ms":          "1000",
	}

	if opts.EventStreamsDefaults {
		maps.Copy(properties, map[string]string{
			"log.retention.bytes":        strconv.Itoa(1 << 30),
			"log.segment.bytes":          strconv.Itoa(512 << 20),
			"log.index.size.max.bytes":   strconv.Itoa(10 << 20),
			"log.retention.ms":           strconv.Itoa(24 * 60 * 60 * 1000),
			"default.replication.factor": strconv.Itoa(min(3, opts.nodes())),
			"min.insync.replicas":        strconv.Itoa(min(2, opts.nodes())),
		})
	}

	if rule := map[string]string{
		"event_streams": "ReservedStorage", "kafka": "ReservedStorage", "min_insync": "MinInsync",
	}[opts.Policy]; rule != "" {
		properties["create.topic.policy.class.name"] = "kafkastorage." + rule + "CreatePolicy"
		properties["alter.config.policy.class.name"] = "kafkastorage." + rule + "AlterPolicy"
	}

	return properties
}

// propertyText encodes Java properties. Only backslashes need escaping in values.
func propertyText(properties map[string]string) []byte {
	var text []byte
	for _, key := range slices.Sorted(maps.Keys(properties)) {
		text = fmt.Appendf(text, "%s=%s\n", key, strings.ReplaceAll(properties[key], `\`, `\\`))
	}
	return text
}

// poll polls with exponential backoff until the condition is met or the timeout expires.
func poll(timeout time.Duration, ask func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()

	for pause := 2 * time.Millisecond; ; pause = min(2*pause, 100*time.Millisecond) {
		met, err := ask()
		if err != nil || met {
			return err
		}

		select {
		case <-ctx.Done():
			return fmt.Errorf("gave up after %v", timeout)
		case <-time.After(pause):
		}
	}
}
