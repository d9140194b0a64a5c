// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"errors"
	"net"
	"testing"
	"testing/synctest"
	"time"
)

// Three servers take turns at a source that fails after four seconds, so the last one runs out of time. The dialer
// stands in for the source, because virtual time does not pass while a goroutine waits for a mutex.
func TestBootstrap_ReportsTheFirstPermanentFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		own, late := &TokenError{Reason: "exit status 1"}, &TokenError{Reason: "deadline exceeded"}
		turns := map[string]struct {
			after time.Duration
			err   error
		}{"b1:9098": {10 * time.Second, late}, "b2:9098": {4 * time.Second, own}, "b3:9098": {8 * time.Second, own}}

		c := must[*Connection](t)(New(Config{
			Servers: []string{"b1:9098", "b2:9098", "b3:9098"},
			Dial: func(_ context.Context, _, address string) (net.Conn, error) {
				time.Sleep(turns[address].after) // advances the fake clock
				return nil, turns[address].err
			},
		}))
		defer c.Close()

		if err := c.awaitBootstrap(t.Context()); !errors.Is(err, own) {
			t.Error(err)
		}
	})
}
