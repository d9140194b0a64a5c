// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// lostResponses records when a request last got no response, although it may have been executed.
type lostResponses struct {
	last, creation atomic.Int64 // Unix milliseconds, for any request and for CreateTopics
}

// OnBrokerE2E is called by the client library after each request. Bootstrap servers are ignored, because the first
// response cancels the requests to the others.
func (l *lostResponses) OnBrokerE2E(meta kgo.BrokerMetadata, key int16, e2e kgo.BrokerE2E) {
	if e2e.BytesWritten > 0 && e2e.Err() != nil && !isSeed(meta) {
		l.note(key)
	}
}

func (l *lostResponses) note(key int16) {
	now := time.Now().UnixMilli()
	l.last.Store(now)
	if key == kmsg.CreateTopics.Int16() {
		l.creation.Store(now)
	}
}

// LastLostResponse returns when a request last got no response, although it may have been executed.
func (c *Connection) LastLostResponse() time.Time { return time.UnixMilli(c.lost.last.Load()) }

// HasLostCreationSince reports whether that has happened to a CreateTopics request since the given time.
func (c *Connection) HasLostCreationSince(since time.Time) bool {
	return c.lost.creation.Load() >= since.UnixMilli()
}
