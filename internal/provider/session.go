// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-log/tflog"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/accounts"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// session is the state that all calls to one configured provider share: the client, the cluster snapshot and the
// changes planned so far. It is safe for concurrent use.
type session struct {
	settings  providerconfig.Settings
	terraform tfrun.Terraform
	client    *kafka.Client // nil if the bootstrap servers are missing or unknown

	phase    *tfrun.Phase
	changes  *tfrun.ChangeLog
	drafts   *tfrun.Drafts
	markers  *tfrun.Markers
	reporter *tfrun.Reporter

	topics *nameUse // of kafkastorage_topic
	tiers  *nameUse // of kafkastorage_topic_tiered_storage

	guard     *topicGuard
	removals  *protectedRemovals
	limiter   *storageLimiter
	validator *brokerValidator
	loss      *lossChecker
	accounts  *accounts.Managers
	reported  *reportedTopics // nil unless the process ends with a report

	viewMu sync.Mutex
	view   *view

	mu      sync.Mutex
	cluster *clusterInfo

	planned byTopic[planned]
	pool    topicconfig.Pool[string] // for the settings in planned; only used during its updates

	handovers sync.Map // a *handover by topic name
}

// planned is what the topic resource and the tiered storage resource have planned for one topic.
type planned struct {
	topic     *plan.Change
	tiers     *plan.TieredStorageChange
	isDeleted bool
	// declaredRate is throughput_bytes_per_second, or 0. It is nil until the topic resource is planned.
	declaredRate *int64
	// priorIDs are those in the state. They are only set if the plan has no cluster.
	priorIDs topicIDs

	tieredKey         string // a setting of the tiered storage resource that the topic's config lists, or ""
	hasTieredResource bool
}

// newSession creates a session. It does not connect to the cluster.
func newSession(settings providerconfig.Settings, version string, terraform tfrun.Terraform) (*session, error) {
	var client *kafka.Client
	if !settings.Unknown && len(settings.Kafka.Servers) > 0 {
		settings.Kafka.Version = version
		options := kafka.Options{TopicPrefix: settings.TopicPrefix, ServiceSettings: settings.Platform.OwnSettings}

		var err error
		if client, err = kafka.New(settings.Kafka, options); err != nil {
			return nil, err
		}
	}
	return sessionWith(client, settings, terraform), nil
}

func sessionWith(client *kafka.Client, settings providerconfig.Settings, terraform tfrun.Terraform) *session {
	run := tfrun.New(settings, terraform)
	s := &session{
		settings: settings, terraform: terraform, client: client,
		phase: run.Phase, changes: run.Changes, drafts: run.Drafts, markers: run.Markers, reporter: run.Reporter,
		topics: &nameUse{}, tiers: &nameUse{}, pool: topicconfig.Pool[string]{},
	}

	s.guard = &topicGuard{settings: settings, client: client, phase: run.Phase, markers: run.Markers, topics: s.topics}
	s.removals = &protectedRemovals{unknown: map[string]string{}}
	s.limiter = &storageLimiter{
		settings: settings, client: client, changes: run.Changes, repeats: &run.Reporter.Repeats, topics: s.topics,
	}
	s.validator = &brokerValidator{settings: settings, client: client}
	s.loss = &lossChecker{settings: settings, client: client}
	s.accounts = accounts.NewManagers(settings, client, run, s.clusterFacts)
	return s
}

// collectReport makes the session keep what a report shows.
func (s *session) collectReport() {
	s.reported, s.limiter.isReported = newReportedTopics(), true
}

// forCall returns the session for one call. Nothing tells a process that serves several runs where one of them ends, so
// each of its calls starts afresh.
func (s *session) forCall() *session {
	if s == nil || s.client == nil || !s.terraform.SharesProcess() {
		return s
	}
	return sessionWith(s.client.Fresh(), s.settings, s.terraform)
}

// Accounts implements [accounts.ProviderData].
func (s *session) Accounts() *accounts.Managers { return s.forCall().accounts }

func (s *session) clusterFacts(ctx context.Context) (accounts.ClusterFacts, error) {
	c, err := s.open(ctx)
	if err != nil {
		return accounts.ClusterFacts{}, err
	}

	facts := accounts.ClusterFacts{Version: c.Capabilities.Version, Validates: validates(s.settings, c)}
	if !facts.Validates {
		facts.NotValidated = s.validator.notValidated(nil)
	}
	return facts, nil
}

// configure extracts the session from the provider data. There is none during validation, for which Terraform does not
// configure the provider.
func configure(data any, into **session) {
	if shared, ok := data.(*session); ok {
		*into = shared.forCall()
	}
}

// open returns the cluster snapshot, which is taken once for each process.
func (s *session) open(ctx context.Context) (*clusterInfo, error) {
	if s.client == nil {
		return nil, tfrun.ErrNoServers
	}

	began := time.Now()
	capabilities, err := s.client.Cluster.Capabilities(ctx) // takes the snapshot meanwhile
	if err != nil {
		return nil, fmt.Errorf("reading the cluster: %w", err)
	}
	snapshot, err := s.client.Cluster.Snapshot(ctx)
	if err != nil {
		return nil, fmt.Errorf("reading the cluster: %w", err)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cluster == nil {
		s.cluster = newClusterInfo(s.settings, snapshot, capabilities)
		tflog.Info(ctx, "Cluster read", map[string]any{
			"cluster_id": snapshot.ClusterID, "version": capabilities.Version.String(),
			"brokers": len(snapshot.Brokers), "topics": len(snapshot.Topics), "unreadable": len(snapshot.Unreadable),
			"took": time.Since(began).Round(time.Millisecond).String(),
		})
	}
	return s.cluster, nil
}

// find looks a topic up in the snapshot. A topic that the principal may not read is an error, not a missing topic.
func (s *session) find(ctx context.Context, c *clusterInfo, name string) (kafka.Topic, bool, diag.Diagnostics) {
	if topic, ok := c.snapshot.Topics[name]; ok {
		return topic, true, nil
	}
	if err, hidden := c.snapshot.Unreadable[name]; hidden {
		return kafka.Topic{}, false, diag.Diagnostics{unreadable(s.settings, name, err)}
	}
	return kafka.Topic{}, false, s.confirmMissing(ctx, name)
}

// confirmMissing returns an error unless every broker agrees that the topic does not exist.
func (s *session) confirmMissing(ctx context.Context, name string) diag.Diagnostics {
	err := s.client.Cluster.Lookup(ctx, name)
	if err == nil {
		err = errors.New("it was created while the cluster was read; run again")
	}
	if !kafka.IsUnknownTopic(err) {
		return diag.Diagnostics{unreadable(s.settings, name, err)}
	}

	broker := s.client.Cluster.BrokerWith(ctx, name)
	if broker == "" {
		return nil
	}
	return diag.Diagnostics{diag.NewErrorDiagnostic("Brokers have inconsistent metadata", fmt.Sprintf(
		"Topic %q is on %s, but is missing from another broker's metadata. Plan again when the brokers have caught up.",
		name, broker))}
}

// findNow looks a topic up for a data source. If the view lacks it, it may have been created by another provider.
func (s *session) findNow(ctx context.Context, v *view, name string) (kafka.Topic, bool, diag.Diagnostics) {
	if topic, ok := v.snapshot.Topics[name]; ok {
		return topic, true, nil
	}
	if err, hidden := v.snapshot.Unreadable[name]; hidden {
		return kafka.Topic{}, false, diag.Diagnostics{unreadable(s.settings, name, err)}
	}

	topic, err := s.client.Cluster.Reread(ctx, name)
	if err != nil && !kafka.IsUnknownTopic(err) {
		return topic, false, diag.Diagnostics{unreadable(s.settings, name, err)}
	}
	return topic, err == nil, nil
}

// isReassigning reports whether a reassignment of the topic is in progress. If the request fails, it returns false.
func (s *session) isReassigning(ctx context.Context, topic string) bool {
	reassignments, err := s.client.Replicas.Reassignments(ctx)
	return err == nil && len(reassignments[topic]) > 0
}

// checkOwner rejects a setting that both resources of a topic manage, because each would undo the other.
func (p planned) checkOwner(topic string) []problem.Problem {
	if p.tieredKey == "" || !p.hasTieredResource {
		return nil
	}

	return []problem.Problem{problem.Errorf(p.tieredKey, "Tiered storage setting is managed by two resources",
		"Topic %q has %s in its config, but a kafkastorage_topic_tiered_storage also manages that setting, "+
			"even if it omits the argument. Move the setting to that resource.\n"+
			"To manage it in config instead, replace the tiered storage resource with:\n"+
			"  removed {\n    from = kafkastorage_topic_tiered_storage.NAME\n"+
			"    lifecycle {\n      destroy = false\n    }\n  }\n%s", topic, p.tieredKey, problem.RemovedEntryCaveat)}
}
