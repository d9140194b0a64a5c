// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// IsFinal reports whether neither a retry nor another broker can help, as with wrong credentials.
func IsFinal(err error) bool {
	var failed *ConnectError
	return errors.Is(err, kgo.ErrClientClosed) || errors.As(err, &failed) && failed.retryPercent == 0
}

// The initial and the maximum backoff between attempts.
const (
	firstPause   = 50 * time.Millisecond
	longestPause = time.Second
)

// backoff returns the pause after a number of failures, with jitter.
func backoff(failures int) time.Duration {
	pause := min(firstPause<<min(max(failures-1, 0), 10), longestPause)
	return pause/2 + rand.N(pause)
}

// retriableError marks an error as retriable.
type retriableError struct{ error }

func (e retriableError) Unwrap() error { return e.error }

// Retriable marks an error as retriable for [Connection.Retry].
func Retriable(err error) error { return retriableError{err} }

// gaveUpError wraps the last error and the context's error. It prints only the former, which is more informative.
type gaveUpError struct{ last, cause error }

func (e *gaveUpError) Error() string   { return e.last.Error() }
func (e *gaveUpError) Unwrap() []error { return []error{e.last, e.cause} }

// Retry calls try with exponential backoff until it returns nil or an error not marked as retriable, or ctx ends.
func (c *Connection) Retry(ctx context.Context, try func() error) error {
	for failures := 1; ; failures++ {
		err := try()
		var marked retriableError
		if !errors.As(err, &marked) {
			return err
		}

		pause := backoff(failures)
		c.log.write(ctx, slog.LevelDebug, "Retrying", "pause", pause, "reason", err)
		select {
		case <-time.After(pause):
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return &gaveUpError{last: marked.error, cause: context.Cause(ctx)}
		}
	}
}
