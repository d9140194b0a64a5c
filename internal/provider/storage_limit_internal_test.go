// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

func TestMessages_StorageLimiter(t *testing.T) {
	t.Parallel()
	s := testSession(t, providerconfig.Settings{})
	var all []problem.Problem
	s.settings.Quota = quota.Settings{Accounting: quota.Measured, Enforcement: quota.Error}
	all = append(all, s.limiter.deferToApply(types.StringUnknown())...)
	all = append(all, s.limiter.diskProblems(quota.Disks{}, nil, quota.Error)...)
	all = append(
		all,
		s.limiter.diskProblems(quota.Disks{Brokers: map[int64]quota.Disk{1: {}}, Silent: []int64{2, 3}}, nil, quota.Error)...)
	all = append(all, s.limiter.diskProblems(quota.Disks{}, context.DeadlineExceeded, quota.Error)...)
	s.settings.Platform = reservation.ApsaraMQ
	all = append(all, s.limiter.diskProblems(quota.Disks{}, context.DeadlineExceeded, quota.Error)...)
	kafkatest.Messages(t, "Storage limiter", all)
}
