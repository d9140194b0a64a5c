// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func TestTurn_OnlyBlocksOnceABrokerHasThrottled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &Connection{throttles: throttles{turn: make(chan struct{}, 1)}}
		blocksSecondWrite := func() bool {
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			defer cancel()

			c.NewTurn().Await(ctx)
			c.NewTurn().Await(ctx)
			return ctx.Err() != nil
		}

		if blocksSecondWrite() {
			t.Error("writes take turns although no broker has throttled")
		}
		c.throttles.OnBrokerThrottle(kgo.BrokerMetadata{}, time.Second, true)
		if !blocksSecondWrite() {
			t.Error("two writes have the turn")
		}
	})
}
