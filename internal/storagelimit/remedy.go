// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

// remedy is the fix in a message about storage or partitions. [Ledger.describeRemedy] words it.
type remedy struct {
	action action
	// topics are those that it changes.
	topics []*booking
	// options are the alternatives of an action that sets values.
	options []option
	// edits are those of the first option, or of the undo. They have been booked, and have passed.
	edits []*booking
	// sharing is an existing topic that has a value which the remedy lowers elsewhere, or nil.
	sharing *position

	// The other fields describe a cap. reverted topics have more than its value today, and keep that.
	reverted []position
	// spared topics stay as planned, although they exceed the value.
	spared []*booking
	// areAll is set if the cap was searched for all topics that grow, and hasTiered if some of those are tiered.
	areAll, hasTiered bool
}

// action is what a remedy asks for.
type action int

const (
	editTopic action = iota
	capTopics
	limitSizes // of topics that have no size limit
	undoChanges
	lowerRetentionFirst // is the only one that is not booked
)

// option is one way to fit. All of its assignments apply.
type option struct {
	assignments []assignment
	edits       []*booking
}

// assignment is a value for one setting of one topic.
type assignment struct {
	position
	value int64
}

// offering returns the remedy that lets one topic choose among some options, or nil if there are none.
func offering(b *booking, options []option) *remedy {
	if len(options) == 0 {
		return nil
	}
	return &remedy{action: editTopic, topics: []*booking{b}, options: options, edits: options[0].edits}
}

// topic returns nil unless the remedy is about a single topic, as opposed to a cap that only one topic exceeds.
func (r *remedy) topic() *booking {
	if r == nil || r.action == capTopics || len(r.topics) != 1 {
		return nil
	}
	return r.topics[0]
}

func (p position) owner() *booking { return p.booking }

// bookingsOf returns the topics of some positions or assignments.
func bookingsOf[T interface{ owner() *booking }](positions []T) (bookings []*booking) {
	for _, p := range positions {
		bookings = append(bookings, p.owner())
	}
	return bookings
}
