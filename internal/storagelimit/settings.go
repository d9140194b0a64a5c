// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Enforcement is what happens when growth would exceed the limit.
type Enforcement string

// The enforcement levels, strictest first.
const (
	// Strict fails the plan, and also fails one that grows something and would pass with a warning.
	Strict Enforcement = "strict"
	// Error fails the plan.
	Error Enforcement = "error"
	// Warn lets the plan pass with a warning.
	Warn Enforcement = "warn"
	// Off disables the check.
	Off Enforcement = "off"
)

// Enforcements returns all enforcement levels, strictest first.
func Enforcements() []Enforcement {
	return []Enforcement{Strict, Error, Warn, Off}
}

// WeakerThan reports whether e is less strict than other.
func (e Enforcement) WeakerThan(other Enforcement) bool {
	return slices.Index(Enforcements(), e) > slices.Index(Enforcements(), other)
}

// severity is that of a change that exceeds a limit.
func (e Enforcement) severity() problem.Severity {
	if e.WeakerThan(Error) {
		return problem.Warning
	}
	return problem.Error
}

// Tighten returns the problems of a change that grows. Strict enforcement turns its warnings into errors.
func (e Enforcement) Tighten(problems []problem.Problem) []problem.Problem {
	if e != Strict {
		return problems
	}

	problems = slices.Clone(problems)
	for i, p := range problems {
		if p.Severity == problem.Warning {
			problems[i].Severity, problems[i].Bypass = problem.Error, howToRelax
		}
	}
	return problems
}

// Failing returns the level that fails what e objects to.
func (e Enforcement) Failing() Enforcement {
	if e.WeakerThan(Error) {
		return Error
	}
	return e
}

// Relax returns what e leaves of the problems that [Enforcement.Failing] has found.
func (e Enforcement) Relax(problems []problem.Problem) []problem.Problem {
	switch e {
	case Off:
		return nil
	case Warn:
		problems = slices.Clone(problems)
		for i, p := range problems {
			problems[i].Severity = max(p.Severity, problem.Warning)
		}
	case Strict, Error:
	}
	return problems
}

// Accounting is the method of counting storage.
type Accounting string

// The accounting methods.
const (
	// Reserved counts reservations, and the expected size of topics without a size limit.
	Reserved Accounting = "reserved"
	// Measured counts the expected size of every topic.
	Measured Accounting = "measured"
)

// Accountings returns all accounting methods.
func Accountings() []Accounting {
	return []Accounting{Reserved, Measured}
}

// Settings is the storage_quota block. The zero value enforces nothing.
type Settings struct {
	// CapacityBytes is the configured capacity, or 0 if it is not set.
	CapacityBytes int64
	// LimitPercent is the usable percentage of the capacity, from 1 to 100.
	LimitPercent int64
	// DiskLimitPercent is the usable percentage of each log directory, from 1 to 100.
	DiskLimitPercent int64
	Enforcement      Enforcement
	// Accounting is [Reserved] if it is empty.
	Accounting Accounting
	// MaxPartitions limits the partitions of all counted topics, without replicas. 0 is no limit.
	MaxPartitions int64
	// MaxReplicasPerBroker limits the replicas on each broker, of all topics. 0 is no limit.
	MaxReplicasPerBroker int64
}

// Observing returns the settings with which the same storage is measured, and nothing is enforced.
func (s Settings) Observing() Settings {
	return Settings{
		Accounting: Measured, Enforcement: Off,
		CapacityBytes: s.CapacityBytes, LimitPercent: s.LimitPercent, DiskLimitPercent: s.DiskLimitPercent,
	}
}

// HasCapacity reports whether capacity_bytes is set.
func (s Settings) HasCapacity() bool {
	return s.CapacityBytes > 0
}

// HasBudget reports whether there is a limit on the total of the counted topics.
func (s Settings) HasBudget() bool {
	return s.HasCapacity() || s.MaxPartitions > 0
}

// DefaultDiskLimitPercent is the default of disk_limit_percent. Beside a budget, it only keeps the disks from filling.
func (s Settings) DefaultDiskLimitPercent(p platform.Platform) int64 {
	if !s.HasCapacity() {
		return s.LimitPercent
	}
	if purges := p.StorageOf(nil, 0).Cleanup.PurgePercent; purges > 0 {
		return purges
	}
	return max(s.LimitPercent, almostFullPercent)
}

// UsesDisks reports whether the limit depends on what the brokers' disks store.
func (s Settings) UsesDisks(p platform.Platform) bool {
	return s.Accounting == Measured || s.HasCapacity() && p.HasDisks
}

// lowestPercent is how full the limits let a disk get.
func (s Settings) lowestPercent() int64 {
	if s.HasCapacity() {
		return min(s.LimitPercent, s.DiskLimitPercent)
	}
	return s.DiskLimitPercent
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

// Enforced reports whether there is a limit that causes errors or warnings.
func (s Settings) Enforced() bool {
	return s.HasLimit() && s.Enforcement != Off
}

// Limit is how much storage all topics together may use. The zero Limit is no limit.
type Limit struct {
	// Bytes is the largest total that passes.
	Bytes int64
	// CapacityBytes is the storage of which the limit is a percentage.
	CapacityBytes int64
}

// Exists reports whether there is a limit.
func (l Limit) Exists() bool { return l.CapacityBytes > 0 }

// Budget is limit_percent of capacity_bytes.
func (s Settings) Budget() Limit {
	return Limit{Bytes: percentOf(s.CapacityBytes, s.LimitPercent), CapacityBytes: s.CapacityBytes}
}
