// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

// sweepCause explains why the verdict on some plans differs from what their true peak suggests.
type sweepCause struct {
	name string
	// short and full are its exact numbers of plans among the first [shortSweep] and [fullSweep] cases. A bound with
	// room to spare would let the cause hide a new fault.
	short, full int
	// isIntended is set for a rule of docs/guides/storage-limit.md. Every other cause is a blind spot or a false alarm
	// in the reference.
	isIntended bool
	explains   func(m sweepMiss) bool
}

// sweepCauses are tried in order. Delete a cause when its fault is fixed.
var sweepCauses = map[sweepProbe][]*sweepCause{
	aboveTheLimit: {
		{
			name:  "the plan adds at most 1% to the peak, or only recreates the topic",
			short: 774, full: 7806, isIntended: true,
			explains: sweepMiss.hardlyGrows,
		},
		{
			name:  "a compacted topic gets new keys",
			short: 56, full: 474,
			explains: func(m sweepMiss) bool {
				return m.today.compacts && m.planned.declaredPercent < 100
			},
		},
		{
			name:  "segments fill together in a budget",
			short: 53, full: 568,
			explains: func(m sweepMiss) bool {
				return m.quota != diskQuota && m.lacksHalfASegment()
			},
		},
		{
			name:  "segments fill together in a compacted or changed topic",
			short: 6, full: 41,
			explains: func(m sweepMiss) bool {
				return (m.today.compacts || len(m.earlier)+len(m.edits) > 0) && m.lacksHalfASegment()
			},
		},
		{
			name:  "a short retention became unlimited less than a day ago",
			short: 0, full: 1,
			explains: func(m sweepMiss) bool {
				return m.today.ms == unlimited && m.today.bytes == unlimited && m.today.spanMs() <= day
			},
		},
		{
			name:  "a topic has less than three hours of records after its retention was raised",
			short: 0, full: 1,
			explains: func(m sweepMiss) bool {
				return len(m.earlier) > 0 && !m.gotPartitions() && m.today.spanMs() < 3*hour && m.earlierMs < 3*hour
			},
		},
		{
			name:  "partitions were added less than three hours ago",
			short: 2, full: 7,
			explains: func(m sweepMiss) bool {
				return m.gotPartitions() && m.earlierMs < 3*hour
			},
		},
		{
			name:  "old segments outlast a change to smaller ones",
			short: 3, full: 36,
			explains: func(m sweepMiss) bool {
				old := m.planned
				old.segmentMs = max(m.created.segmentMs, m.today.segmentMs)
				old.segmentBytes = max(m.created.segmentBytes, m.today.segmentBytes)
				without := m.peak - m.segmentsOf(old)
				return m.segmentsOf(old) > m.segmentsOf(m.planned) &&
					(!m.hasNeighbor && without <= m.peakWithoutPlan() || m.isRightFor(without))
			},
		},
		{
			name:  "the plan raises the replication factor in a budget",
			short: 1, full: 10,
			explains: func(m sweepMiss) bool {
				return m.quota != diskQuota && m.addsReplicas() && m.isRightFor(m.peak-m.segmentsOf(m.planned)/2)
			},
		},
		{
			name:  "a tainted topic declares a higher rate",
			short: 0, full: 14,
			explains: func(m sweepMiss) bool {
				return m.replaces() && m.raisesTraffic()
			},
		},
	},

	withRoom: {
		{
			name:  "a compacted topic has filled its size limit",
			short: 6, full: 38,
			explains: func(m sweepMiss) bool {
				return m.today.compacts && m.today.isAtSizeLimit()
			},
		},
		{
			name:  "the larger of the current and the planned size counts",
			short: 48, full: 516, isIntended: true,
			explains: func(m sweepMiss) bool {
				return m.isRightFor(m.peakWithoutPlan())
			},
		},
		{
			name:  "the replication factor rises together with more partitions or a lower retention",
			short: 1, full: 14,
			explains: func(m sweepMiss) bool {
				return m.addsReplicas() && (len(m.edits) > 1 || m.gotPartitions())
			},
		},
		{
			name:  "a compacted topic gets more partitions",
			short: 0, full: 8,
			explains: func(m sweepMiss) bool {
				return m.addsPartitions() && m.today.compacts && m.planned.outlastsAYear()
			},
		},
		{
			name:  "a topic at its size limit gets more partitions",
			short: 3, full: 66,
			explains: func(m sweepMiss) bool {
				return (m.addsPartitions() || m.gotPartitions()) && m.today.isAtSizeLimit()
			},
		},
		{
			name:  "a topic that keeps over a year gets more partitions and another retention",
			short: 0, full: 2,
			explains: func(m sweepMiss) bool {
				changesRetention := m.planned.ms != m.today.ms || m.planned.bytes != m.today.bytes
				return m.addsPartitions() && m.planned.outlastsAYear() && changesRetention
			},
		},
		{
			name:  "traffic counts twice after partitions were added",
			short: 0, full: 7,
			explains: func(m sweepMiss) bool {
				return m.gotPartitions() &&
					(m.today.compacts || m.today.tiered || m.replaces() || m.isRightFor(m.peak+m.segmentsOf(m.created)))
			},
		},
		{
			name:  "a topic that keeps over a year declares a higher rate",
			short: 0, full: 1,
			explains: func(m sweepMiss) bool {
				return m.raisesTraffic() && m.planned.outlastsAYear()
			},
		},
		{
			name:  "old and added partitions are taken to peak together",
			short: 0, full: 13,
			explains: func(m sweepMiss) bool {
				return m.quota == diskQuota && m.addsPartitions() && m.planned.keepsAtMostADay()
			},
		},
	},
}

func (p playedCase) hardlyGrows() bool {
	// A replacement with the same settings only makes the segments of all partitions roll together.
	same := p.planned
	same.generation, same.declaredPercent = p.today.generation, p.today.declaredPercent
	isSame := same == p.today.sweepConfig && !p.raisesTraffic()
	return !p.hasNeighbor && (isSame || p.peak <= 1.01*p.peakWithoutPlan())
}

// lacksHalfASegment reports whether the averages of the replicas that the plan does not grow explain a silent pass.
func (m sweepMiss) lacksHalfASegment() bool {
	growsOtherwise := m.hasNeighbor || m.addsPartitions() || m.addsReplicas() || m.raisesTraffic()
	return growsOtherwise && m.isRightFor(m.peak-m.segmentsOf(m.today.sweepConfig)/2)
}
