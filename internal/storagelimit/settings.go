// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// Enforcement is what happens when growth would exceed the limit.
type Enforcement string

// The enforcements, the strictest first.
const (
	// Error fails the plan.
	Error Enforcement = "error"
	// Warn lets the plan pass with a warning.
	Warn Enforcement = "warn"
	// Off says nothing.
	Off Enforcement = "off"
)

// Enforcements returns every enforcement, the strictest first.
func Enforcements() []Enforcement {
	return []Enforcement{Error, Warn, Off}
}

// WeakerThan says that e lets pass what other would refuse or report.
func (e Enforcement) WeakerThan(other Enforcement) bool {
	return slices.Index(Enforcements(), e) > slices.Index(Enforcements(), other)
}

// Accounting is what is compared with the limit.
type Accounting string

// The accountings.
const (
	// Reserved counts what the settings of all topics let them hold.
	Reserved Accounting = "reserved"
	// Measured counts what is on the brokers' disks, and the expected growth of a plan.
	Measured Accounting = "measured"
)

// Accountings returns every accounting.
func Accountings() []Accounting {
	return []Accounting{Reserved, Measured}
}

// Settings are storage_quota as the user set it. The zero Settings enforce nothing.
type Settings struct {
	// CapacityBytes is the storage of the instance; 0 is not known.
	CapacityBytes int64
	// LimitPercent is the part of the storage that may be used, 1 to 100.
	LimitPercent int64
	// Enforcement is what happens beyond the limit.
	Enforcement Enforcement
	// Accounting is what is compared with the limit; "" is [Reserved].
	Accounting Accounting
	// MaxPartitions limits the partitions of all counted topics, without replicas. 0 is no limit.
	MaxPartitions int64
	// MaxReplicasPerBroker limits the replicas on each broker, of all topics. 0 is no limit.
	MaxReplicasPerBroker int64
}

// HasCapacity says whether the capacity is set.
func (s Settings) HasCapacity() bool {
	return s.CapacityBytes > 0
}

// CanMeasure reports whether the size of the disks is configured or reported.
func (s Settings) CanMeasure(disks measurement.Disks) bool {
	return s.HasCapacity() || len(disks.Brokers) > 0
}

// LimitsStorage reports whether there is a limit in bytes.
func (s Settings) LimitsStorage() bool {
	return s.HasCapacity() || s.Accounting == Measured
}

// LimitsPartitions reports whether there is a limit on partitions or replicas.
func (s Settings) LimitsPartitions() bool {
	return s.MaxPartitions > 0 || s.MaxReplicasPerBroker > 0
}

// HasLimit reports whether there is any limit.
func (s Settings) HasLimit() bool {
	return s.LimitsStorage() || s.LimitsPartitions()
}

// Enforced says whether there is a limit that refuses, or at least warns.
func (s Settings) Enforced() bool {
	return s.HasLimit() && s.Enforcement != Off
}
