// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The requests of a reassignment under the names that Kafka's documentation and its brokers' logs give
// them.
const (
	alterReassignments = "AlterPartitionReassignments"
	listReassignments  = "ListPartitionReassignments"
)

// reassignBatch is how many partitions one request moves: far below the 10,000 records that a controller
// writes at once (QuorumController.java, Apache Kafka 4.4).
const reassignBatch = 1000

// Move is what happens, or is to happen, to the replicas of one partition. The replicas are broker ids.
type Move struct {
	Partition int64
	// Target are the replicas in the end, the preferred leader first.
	Target []int64
	// Adding and Removing are what comes and what goes.
	Adding, Removing []int64
}

// String is a move in a line.
func (m Move) String() string {
	return fmt.Sprintf("partition %d: adding %v, removing %v", m.Partition, m.Adding, m.Removing)
}

// SetReplicationFactor gives every partition of a topic so many replicas, and waits, until the context
// ends, that they are in sync and the surplus is gone. It moves as little as possible.
//
// A reassignment of the topic that is under way and ends at the same number is joined, so that a run goes
// on where an interrupted one stopped; any other is somebody else's, and a [*MovingError]. A
// [*BrokersError] says that there are too few brokers, an [*UnfinishedError] that the wait ended before
// the move did.
func (c *Client) SetReplicationFactor(ctx context.Context, name string, factor int64) error {
	brokers, err := c.brokersFor(ctx, name, factor)
	if err != nil {
		return err
	}
	// Right after a change some partitions show no replicas.
	topic, err := c.awaitReplicas(ctx, name, func(replicas int) bool { return replicas > 0 })
	if err != nil {
		return err
	}
	moving, err := c.listMoves(ctx)
	if err != nil {
		return err
	}
	var foreign []Move
	for _, move := range moving[name] {
		if int64(len(move.Target)) != factor {
			foreign = append(foreign, move)
		}
		for i := range topic.Assignments {
			if topic.Assignments[i].Partition == move.Partition {
				topic.Assignments[i].Replicas = move.Target
			}
		}
	}
	if len(foreign) > 0 {
		return &MovingError{Topic: name, Moves: foreign}
	}
	moves := newMoves(topic.Assignments, brokers, int(factor))
	for batch := range slices.Chunk(moves, reassignBatch) {
		err := c.write(ctx, factor, func(ctx context.Context) error { return c.sendMoves(ctx, name, batch) })
		if err != nil {
			return err
		}
	}
	if len(moves)+len(moving[name]) == 0 {
		return nil
	}
	return c.awaitMoves(ctx, name, factor, append(moves, moving[name]...))
}

// newMoves are the moves that bring a topic to a replication factor.
func newMoves(partitions []Assignment, brokers []Broker, factor int) []Move {
	var moves []Move
	for i, target := range place(partitions, brokers, factor) {
		before := partitions[i].Replicas
		if !slices.Equal(before, target) {
			moves = append(moves, Move{
				Partition: partitions[i].Partition, Target: target,
				Adding: without(target, before), Removing: without(before, target),
			})
		}
	}
	return moves
}

// without are the elements of one list that are not in the other.
func without(list, other []int64) []int64 {
	return slices.DeleteFunc(slices.Clone(list), func(id int64) bool { return slices.Contains(other, id) })
}

// brokersFor reads which brokers there are now. Those that were there and are missing for a replication
// factor are waited for, for as long as a request may take: they restart.
func (c *Client) brokersFor(ctx context.Context, name string, factor int64) (brokers []Broker, err error) {
	ctx, cancel := c.within(ctx, c.config.RequestTimeout)
	defer cancel()
	err = c.retry(ctx, func() error {
		if brokers, err = c.liveBrokers(ctx); err != nil {
			return unlessRefused(err)
		}
		if there := int64(len(brokers)); there < factor {
			missing := &BrokersError{Topic: name, Wanted: factor, Brokers: there}
			if c.hadBrokers(factor) {
				return passing(missing)
			}
			return missing
		}
		return nil
	})
	return brokers, err
}

// awaitReplicas waits, for as long as a request may take, until the number of replicas of every partition
// is as it should be. Brokers trail the controller by moments only.
func (c *Client) awaitReplicas(
	ctx context.Context, name string, isRight func(replicas int) bool,
) (topic Topic, err error) {
	ctx, cancel := c.within(ctx, c.config.RequestTimeout)
	defer cancel()
	err = c.retry(ctx, func() error {
		if topic, err = c.lookupWhole(ctx, name); err != nil {
			return unlessRefused(err)
		}
		for _, partition := range topic.Assignments {
			if !isRight(len(partition.Replicas)) {
				return passing(fmt.Errorf("partition %d has the replicas %v, and nothing moves",
					partition.Partition, partition.Replicas))
			}
		}
		return nil
	})
	return topic, err
}

// awaitMoves waits until nothing of the topic moves, and has the preferred leaders elected. last is what moves now.
func (c *Client) awaitMoves(ctx context.Context, name string, factor int64, last []Move) error {
	err := c.retry(ctx, func() error {
		moving, err := c.listMoves(ctx)
		if err != nil {
			return unlessRefused(err)
		}
		if last = moving[name]; len(last) > 0 {
			return passing(errors.New("replicas are still being moved"))
		}
		return nil
	})
	var topic Topic
	if err == nil { // a number that stays wrong now comes from somebody who has cancelled the move
		topic, err = c.awaitReplicas(ctx, name, func(replicas int) bool { return int64(replicas) == factor })
	}
	if err != nil {
		return &UnfinishedError{Topic: name, Moves: last, Cause: err}
	}
	c.electPreferred(ctx, topic)
	return nil
}

// sendMoves starts moves. Starting one that is under way already changes nothing.
func (c *Client) sendMoves(ctx context.Context, name string, moves []Move) error {
	request := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	request.TimeoutMillis = c.timeoutMillis()
	topic := kmsg.NewAlterPartitionAssignmentsRequestTopic()
	topic.Topic = name
	for _, move := range moves {
		partition := kmsg.NewAlterPartitionAssignmentsRequestTopicPartition()
		partition.Partition = int32(move.Partition)
		for _, id := range move.Target {
			partition.Replicas = append(partition.Replicas, int32(id))
		}
		topic.Partitions = append(topic.Partitions, partition)
	}
	request.Topics = append(request.Topics, topic)
	response, broker, err := answerTo[*kmsg.AlterPartitionAssignmentsResponse](ctx, c, request)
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

// listMoves lists what moves in the whole cluster now, by topic.
func (c *Client) listMoves(ctx context.Context) (map[string][]Move, error) {
	request := kmsg.NewPtrListPartitionReassignmentsRequest()
	request.TimeoutMillis = c.timeoutMillis()
	response, broker, err := answerTo[*kmsg.ListPartitionReassignmentsResponse](ctx, c, request)
	if err == nil {
		err = newError(listReassignments, "", response.ErrorCode, response.ErrorMessage, broker)
	}
	if err != nil {
		return nil, err
	}
	moves := map[string][]Move{}
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			removing := brokerIDs(p.RemovingReplicas)
			moves[topic.Topic] = append(moves[topic.Topic], Move{
				Partition: int64(p.Partition), Adding: brokerIDs(p.AddingReplicas), Removing: removing,
				// While a partition moves, its replicas are the old and the new ones together.
				Target: without(brokerIDs(p.Replicas), removing),
			})
		}
		slices.SortFunc(moves[topic.Topic], func(a, b Move) int { return int(a.Partition - b.Partition) })
	}
	return moves, nil
}

// Moves lists what moved in the whole cluster when it was first asked for, by topic. Like the snapshot it
// is read once per process.
func (c *Client) Moves(ctx context.Context) (map[string][]Move, error) {
	return c.moves.get(func() (map[string][]Move, error) { return c.listMoves(ctx) })
}

// electPreferred gives the lead to the preferred leaders. Kafka does the same within minutes, so an
// election that fails is no failure.
func (c *Client) electPreferred(ctx context.Context, topic Topic) {
	ctx, cancel := c.within(ctx, c.config.RequestTimeout)
	defer cancel()
	partitions := kadm.TopicsSet{}
	for _, partition := range topic.Assignments {
		partitions.Add(topic.Name, int32(partition.Partition))
	}
	_, _ = kadm.NewClient(c.kgo).ElectLeaders(ctx, kadm.ElectPreferredReplica, partitions)
}

// MovingError means that partitions move to a number of replicas that nobody here asked for.
type MovingError struct {
	Topic string
	// Moves are the partitions that move.
	Moves []Move
}

func (e *MovingError) Error() string {
	return fmt.Sprintf("topic %q is being reassigned: %s", e.Topic, movesText(e.Moves))
}

// BrokersError means that there are fewer brokers than replicas are wanted.
type BrokersError struct {
	Topic string
	// Wanted is the number of replicas, Brokers that of brokers.
	Wanted, Brokers int64
}

// Error gives both numbers.
func (e *BrokersError) Error() string {
	return fmt.Sprintf("topic %q: %d replicas need as many brokers, and there are %d", e.Topic, e.Wanted, e.Brokers)
}

// UnfinishedError means that the wait for a reassignment ended before it did. The cluster goes on with it.
type UnfinishedError struct {
	Topic string
	// Moves are the partitions that still moved when last seen.
	Moves []Move
	// Cause is why the wait ended.
	Cause error
}

// Error lists what is still under way.
func (e *UnfinishedError) Error() string {
	return fmt.Sprintf("topic %q: the reassignment has not finished (%s): %v", e.Topic, movesText(e.Moves), e.Cause)
}

func (e *UnfinishedError) Unwrap() error { return e.Cause }

// movesText joins moves for an error's own text.
func movesText(moves []Move) string {
	var texts []string
	for _, m := range moves {
		texts = append(texts, m.String())
	}
	return strings.Join(texts, "; ")
}

// place computes the replicas that give every partition so many, and moves as little as possible: a
// partition that has too few keeps all of its own, one that has too many gets none, and one that has the
// right number stays as it is. There must be enough brokers. The same input gives the same output.
func place(partitions []Assignment, brokers []Broker, factor int) [][]int64 {
	p := placement{racks: map[int64]string{}, load: map[int64]int{}, leads: map[int64]int{}}
	for _, broker := range brokers {
		p.brokers = append(p.brokers, broker.ID)
		p.racks[broker.ID] = broker.Rack
	}
	slices.Sort(p.brokers)
	for _, partition := range partitions {
		for i, id := range partition.Replicas {
			p.load[id]++
			if i == 0 {
				p.leads[id]++
			}
		}
	}
	var lists [][]int64
	for _, partition := range partitions {
		list := slices.Clone(partition.Replicas)
		for len(list) < factor {
			list = append(list, p.newcomer(list))
			p.load[list[len(list)-1]]++
		}
		for len(list) > factor {
			leaver := p.leaver(partition, list)
			list = slices.DeleteFunc(list, func(id int64) bool { return id == leaver })
			p.load[leaver]--
		}
		if len(partition.Replicas) != factor {
			p.spreadLeaders(partition, list)
		}
		lists = append(lists, list)
	}
	return lists
}

// placement counts what the brokers have of a topic.
type placement struct {
	brokers []int64
	racks   map[int64]string
	load    map[int64]int // replicas
	leads   map[int64]int // preferred leaders
}

// newcomer picks the broker for one more replica: from the rack that the partition uses least, then the one
// with the fewest replicas, then the next in the circle after the partition's first, which differs from
// topic to topic.
func (p *placement) newcomer(list []int64) int64 {
	start := 0
	if len(list) > 0 {
		start = slices.Index(p.brokers, list[0])
	}
	distance := func(id int64) int { return (slices.Index(p.brokers, id) - start + len(p.brokers)) % len(p.brokers) }
	return slices.MinFunc(without(p.brokers, list), func(a, b int64) int {
		return cmp.Or(p.inRackOf(a, list)-p.inRackOf(b, list), p.load[a]-p.load[b], distance(a)-distance(b))
	})
}

// leaver picks the replica to drop: first what is dead or not in sync, then from the rack that the partition
// uses most, the leader last, then from the broker with the most replicas.
func (p *placement) leaver(partition Assignment, list []int64) int64 {
	stays := func(yes bool) int {
		if yes {
			return 1
		}
		return 0
	}
	return slices.MinFunc(list, func(a, b int64) int {
		return cmp.Or(
			stays(p.isInSync(partition, a))-stays(p.isInSync(partition, b)),
			p.inRackOf(b, list)-p.inRackOf(a, list),
			stays(a == partition.Leader)-stays(b == partition.Leader),
			p.load[b]-p.load[a],
			slices.Index(list, b)-slices.Index(list, a),
		)
	})
}

// spreadLeaders puts another replica first where its broker is the preferred leader of fewer partitions.
// That moves no data.
func (p *placement) spreadLeaders(partition Assignment, list []int64) {
	if len(partition.Replicas) > 0 {
		p.leads[partition.Replicas[0]]--
	}
	able := func(id int64) bool { // what is new will be in sync in the end
		return p.isInSync(partition, id) || !slices.Contains(partition.Replicas, id)
	}
	first := 0
	for i, id := range list {
		if able(id) && (!able(list[first]) || p.leads[id] < p.leads[list[first]]) {
			first = i
		}
	}
	list[0], list[first] = list[first], list[0]
	p.leads[list[0]]++
}

// inRackOf counts the replicas of a list that share a broker's rack. A broker without a rack shares that
// with all others without one.
func (p *placement) inRackOf(id int64, list []int64) int {
	n := 0
	for _, other := range list {
		if p.racks[other] == p.racks[id] {
			n++
		}
	}
	return n
}

// isInSync reports whether a replica is alive and in sync.
func (p *placement) isInSync(partition Assignment, id int64) bool {
	return slices.Contains(p.brokers, id) && slices.Contains(partition.InSync, id)
}
