// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
)

// Request names as they appear in Kafka's documentation and broker logs.
const (
	alterReassignments = "AlterPartitionReassignments"
	listReassignments  = "ListPartitionReassignments"
)

// reassignBatch is the number of partitions per request, well below the controller's limit of 10,000 records per
// operation (QuorumController.java, Apache Kafka 4.4).
const reassignBatch = 1000

// Replicas changes replication factors and reads running reassignments.
type Replicas struct {
	conn    *connection
	cluster *ClusterReader
	writer  *writer

	reassignments once[map[string][]Reassignment]
}

// Reassignment is a planned or running reassignment of one partition. Replicas are broker IDs.
type Reassignment struct {
	Partition int64
	// Target lists the final replicas, the preferred leader first.
	Target []int64
	// Adding and Removing are the differences from the original replicas.
	Adding, Removing []int64
}

func (m Reassignment) String() string {
	return fmt.Sprintf("partition %d: adding %v, removing %v", m.Partition, m.Adding, m.Removing)
}

// Assigner returns each partition's replicas for a replication factor, given the live brokers.
type Assigner func(partitions []placement.Assignment, brokers []placement.Broker, factor int) ([][]int64, error)

// SetReplicationFactor reassigns a topic's partitions as the assigner decides. It waits until the new replicas are
// in sync and the surplus ones are removed, or until ctx ends.
//
// It joins a running reassignment to the same factor, so an interrupted run can resume. Any other reassignment of the
// topic causes a [*ReassigningError]. It returns a [*BrokersError] if there are too few brokers, and an
// [*UnfinishedError] if the wait ends first.
func (r *Replicas) SetReplicationFactor(ctx context.Context, name string, factor int64, assign Assigner) error {
	brokers, err := r.brokersFor(ctx, name, factor)
	if err != nil {
		return err
	}

	// Right after a change some partitions show no replicas.
	topic, err := r.awaitReplicas(ctx, name, func(replicas int) bool { return replicas > 0 })
	if err != nil {
		return err
	}

	reassigning, err := r.listReassignments(ctx)
	if err != nil {
		return err
	}

	var foreign []Reassignment
	for _, reassignment := range reassigning[name] {
		if int64(len(reassignment.Target)) != factor {
			foreign = append(foreign, reassignment)
		}

		for i := range topic.Assignments {
			if topic.Assignments[i].Partition == reassignment.Partition {
				topic.Assignments[i].Replicas = reassignment.Target
			}
		}
	}

	if len(foreign) > 0 {
		return &ReassigningError{Topic: name, Reassignments: foreign}
	}

	targets, err := assign(topic.Assignments, brokers, int(factor))
	if err != nil {
		return err
	}

	reassignments := newReassignments(topic.Assignments, targets)
	for batch := range slices.Chunk(reassignments, reassignBatch) {
		err := r.writer.write(ctx, factor, func(ctx context.Context) error {
			return r.sendReassignments(ctx, name, batch)
		})
		if err != nil {
			return err
		}
	}

	if len(reassignments)+len(reassigning[name]) == 0 {
		return nil
	}

	return r.awaitReassignments(ctx, name, factor, append(reassignments, reassigning[name]...))
}

// newReassignments returns the reassignments that bring each partition to its target.
func newReassignments(partitions []placement.Assignment, targets [][]int64) []Reassignment {
	var reassignments []Reassignment
	for i, target := range targets {
		before := partitions[i].Replicas
		if !slices.Equal(before, target) {
			reassignments = append(reassignments, Reassignment{
				Partition: partitions[i].Partition, Target: target,
				Adding: without(target, before), Removing: without(before, target),
			})
		}
	}

	return reassignments
}

// without returns the elements of list that are not in other.
func without(list, other []int64) []int64 {
	return slices.DeleteFunc(slices.Clone(list), func(id int64) bool { return slices.Contains(other, id) })
}

// brokersFor returns the live brokers. If the factor requires brokers that are in the snapshot but now missing, it
// waits up to the request timeout for them to restart.
func (r *Replicas) brokersFor(ctx context.Context, name string, factor int64) (brokers []placement.Broker, err error) {
	ctx, cancel := r.conn.WithRequestTimeout(ctx)
	defer cancel()

	err = r.conn.Retry(ctx, func() error {
		if brokers, err = r.conn.liveBrokers(ctx); err != nil {
			return retriableUnlessPermanent(err)
		}

		if live := int64(len(brokers)); live < factor {
			missing := &BrokersError{Topic: name, Wanted: factor, Brokers: live}
			if r.writer.hadBrokers(factor) {
				return conn.Retriable(missing)
			}
			return missing
		}
		return nil
	})

	return brokers, err
}

// awaitReplicas waits until every partition's replica count satisfies a condition. Brokers lag only briefly behind the
// controller, so the limit is the request timeout.
func (r *Replicas) awaitReplicas(
	ctx context.Context, name string, accept func(replicas int) bool,
) (topic Topic, err error) {
	ctx, cancel := r.conn.WithRequestTimeout(ctx)
	defer cancel()

	err = r.conn.Retry(ctx, func() error {
		if topic, err = r.cluster.lookupComplete(ctx, name); err != nil {
			return retriableUnlessPermanent(err)
		}

		for _, partition := range topic.Assignments {
			if !accept(len(partition.Replicas)) {
				return conn.Retriable(fmt.Errorf("partition %d has replicas %v and is not being reassigned",
					partition.Partition, partition.Replicas))
			}
		}
		return nil
	})

	return topic, err
}

// awaitReassignments waits until the topic's reassignments finish, and then elects the preferred leaders. last lists
// the reassignments that are running at the start.
func (r *Replicas) awaitReassignments(ctx context.Context, name string, factor int64, last []Reassignment) error {
	err := r.conn.Retry(ctx, func() error {
		reassigning, err := r.listReassignments(ctx)
		if err != nil {
			return retriableUnlessPermanent(err)
		}

		if last = reassigning[name]; len(last) > 0 {
			return conn.Retriable(errors.New("the reassignment is still in progress"))
		}
		return nil
	})

	var topic Topic
	if err == nil { // if the count stays wrong now, someone has canceled the reassignment
		topic, err = r.awaitReplicas(ctx, name, func(replicas int) bool { return int64(replicas) == factor })
	}
	if err != nil {
		return &UnfinishedError{Topic: name, Reassignments: last, Cause: err}
	}

	r.electPreferred(ctx, topic)
	return nil
}

// sendReassignments starts reassignments. It is idempotent.
func (r *Replicas) sendReassignments(ctx context.Context, name string, reassignments []Reassignment) error {
	request := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	request.TimeoutMillis = r.conn.timeoutMillis()
	topic := kmsg.NewAlterPartitionAssignmentsRequestTopic()
	topic.Topic = name
	for _, reassignment := range reassignments {
		partition := kmsg.NewAlterPartitionAssignmentsRequestTopicPartition()
		partition.Partition = int32(reassignment.Partition)
		for _, id := range reassignment.Target {
			partition.Replicas = append(partition.Replicas, int32(id))
		}
		topic.Partitions = append(topic.Partitions, partition)
	}

	request.Topics = append(request.Topics, topic)
	response, broker, err := conn.Request[*kmsg.AlterPartitionAssignmentsResponse](ctx, r.conn, request)
	if err == nil {
		err = newError(alterReassignments, name, response.ErrorCode, response.ErrorMessage, broker)
	}
	if err != nil {
		return err
	}

	for _, topic := range response.Topics {
		for _, partition := range topic.Partitions {
			err := newError(alterReassignments, name, partition.ErrorCode, partition.ErrorMessage, broker)
			if err != nil {
				return fmt.Errorf("partition %d: %w", partition.Partition, err)
			}
		}
	}

	return nil
}

// listReassignments returns all running reassignments, by topic.
func (r *Replicas) listReassignments(ctx context.Context) (map[string][]Reassignment, error) {
	request := kmsg.NewPtrListPartitionReassignmentsRequest()
	request.TimeoutMillis = r.conn.timeoutMillis()
	response, broker, err := conn.Request[*kmsg.ListPartitionReassignmentsResponse](ctx, r.conn, request)
	if err == nil {
		err = newError(listReassignments, "", response.ErrorCode, response.ErrorMessage, broker)
	}
	if err != nil {
		return nil, err
	}

	reassignments := map[string][]Reassignment{}
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			removing := brokerIDs(p.RemovingReplicas)
			reassignments[topic.Topic] = append(reassignments[topic.Topic], Reassignment{
				Partition: int64(p.Partition), Adding: brokerIDs(p.AddingReplicas), Removing: removing,
				// During a reassignment, Replicas contains both the old and the new replicas.
				Target: without(brokerIDs(p.Replicas), removing),
			})
		}
		slices.SortFunc(reassignments[topic.Topic],
			func(a, b Reassignment) int { return int(a.Partition - b.Partition) })
	}

	return reassignments, nil
}

// Reassignments returns the reassignments that were running at the first call, by topic.
func (r *Replicas) Reassignments(ctx context.Context) (map[string][]Reassignment, error) {
	return r.reassignments.get(func() (map[string][]Reassignment, error) { return r.listReassignments(ctx) })
}

// electPreferred triggers a preferred leader election. Errors are ignored because Kafka does the same within minutes.
func (r *Replicas) electPreferred(ctx context.Context, topic Topic) {
	ctx, cancel := r.conn.WithRequestTimeout(ctx)
	defer cancel()

	partitions := kadm.TopicsSet{}
	for _, partition := range topic.Assignments {
		partitions.Add(topic.Name, int32(partition.Partition))
	}

	_, _ = kadm.NewClient(r.conn.Library()).ElectLeaders(ctx, kadm.ElectPreferredReplica, partitions)
}

// ReassigningError means that a running reassignment conflicts with the requested change.
type ReassigningError struct {
	Topic         string
	Reassignments []Reassignment
}

func (e *ReassigningError) Error() string {
	return fmt.Sprintf("topic %q is being reassigned: %s", e.Topic, describeReassignments(e.Reassignments))
}

// BrokersError means that the replication factor exceeds the number of brokers.
type BrokersError struct {
	Topic string
	// Wanted is the replication factor, and Brokers the number of live brokers.
	Wanted, Brokers int64
}

func (e *BrokersError) Error() string {
	return fmt.Sprintf("topic %q: replication factor %d exceeds the %d live brokers", e.Topic, e.Wanted, e.Brokers)
}

// UnfinishedError means that the client stopped waiting for a reassignment. The cluster continues it.
type UnfinishedError struct {
	Topic string
	// Reassignments are the reassignments that were still running at the last check.
	Reassignments []Reassignment
	Cause         error
}

func (e *UnfinishedError) Error() string {
	return fmt.Sprintf("topic %q: the reassignment has not finished (%s): %v",
		e.Topic, describeReassignments(e.Reassignments), e.Cause)
}

func (e *UnfinishedError) Unwrap() error { return e.Cause }

func describeReassignments(reassignments []Reassignment) string {
	var texts []string
	for _, m := range reassignments {
		texts = append(texts, m.String())
	}
	return strings.Join(texts, "; ")
}

// ValidateReplicas checks the permission for [Replicas.SetReplicationFactor] by sending an empty reassignment.
func (r *Replicas) ValidateReplicas(ctx context.Context, name string) error {
	return r.writer.validate(ctx, 1, func(ctx context.Context) error { return r.sendReassignments(ctx, name, nil) })
}
