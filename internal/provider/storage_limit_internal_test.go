// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestMessages_StorageLimiter(t *testing.T) {
	t.Parallel()
	s := testSession(t, providerconfig.Settings{})
	var all []problem.Problem
	s.settings.Quota = quota.Settings{Accounting: quota.Measured, Enforcement: quota.Error}
	all = append(all, s.limiter.deferToApply(types.StringUnknown())...)
	all = append(all, s.limiter.checkDisks(quota.Disks{}, nil)...)
	all = append(
		all,
		s.limiter.checkDisks(quota.Disks{Brokers: map[int64]quota.Disk{1: {}}, Silent: []int64{2, 3}}, nil)...)
	all = append(all, s.limiter.checkDisks(quota.Disks{}, context.DeadlineExceeded)...)
	s.settings.Platform = reservation.ApsaraMQ
	all = append(all, s.limiter.checkDisks(quota.Disks{}, context.DeadlineExceeded)...)
	kafkatest.Messages(t, "Storage limiter", all)
}

// Sizes drift, so an apply that has begun is not refused for them. But a topic whose settings were not known at plan
// is checked here first, so it does not pass in silence.
func TestMeasured_OnlyWarnsAfterTheFirstWrite(t *testing.T) {
	t.Parallel()
	limits := quota.Settings{Accounting: quota.Measured, Enforcement: quota.Error, LimitPercent: 85}
	s := testSession(t, providerconfig.Settings{Quota: limits})
	full := quota.Disks{Brokers: map[int64]quota.Disk{1: {TotalBytes: 100, UsedBytes: 100}}}
	measured, limit := (&plan.Cluster{}).Measure(full, nil, limits)
	s.limiter.accounts = &accounts{Cluster: measured, limit: limit, ledger: quota.NewLedger(limit, nil)}
	topic := []plan.State{{Settings: topicconfig.Settings{"retention.ms": "-1"}, BytesPerSecond: 1}}
	for _, severity := range []problem.Severity{problem.Error, problem.Warning} {
		_, problems := s.limiter.book(t.Context(), &cluster{}, "b", topic)
		if len(problems) != 1 || problems[0].Severity != severity {
			t.Errorf("want severity %d: %+v", severity, problems)
		}
		refused := severity == problem.Error
		if strings.Contains(fmt.Sprint(problems), "To apply anyway") != refused {
			t.Errorf("refused %v: %+v", refused, problems)
		}
		s.reporter.recordChange(t.Context(), "created", "a")
	}
	if got := s.limiter.enforcementOf(true); got != quota.Off {
		t.Errorf("the data source: %s", got)
	}
}
