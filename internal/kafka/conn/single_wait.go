// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"errors"
	"net"
	"sync"
	"syscall"
	"time"
)

// singleWait lets the reads in [ReadDirect] wait once for a leader or coordinator that cannot be dialed, because it may
// restart or be replaced. The client library would wait again in every read. Later reads still dial the broker, so they
// use it as soon as it is back.
type singleWait struct {
	patience time.Duration

	mu           sync.Mutex
	failingSince map[string]time.Time // by address
}

type singleWaitKey struct{}

// withSingleWait marks a read. Other requests keep the library's retries, because a plan cannot do without them.
func withSingleWait(ctx context.Context) context.Context {
	return context.WithValue(ctx, singleWaitKey{}, true)
}

// watch wraps the function that opens connections.
func (w *singleWait) watch(dial dialFunc) dialFunc {
	w.failingSince = map[string]time.Time{}

	return func(ctx context.Context, network, address string) (net.Conn, error) {
		began := time.Now()
		conn, err := dial(ctx, network, address)
		if err == nil {
			w.noteSuccess(address)
			return conn, nil
		}

		hasWaited := w.noteFailure(address, began) >= w.patience || errors.Is(err, errSilent)
		if hasWaited && ctx.Value(singleWaitKey{}) != nil {
			return nil, finalDialError{err}
		}
		return nil, err
	}
}

func (w *singleWait) noteSuccess(address string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.failingSince, address)
}

// noteFailure returns for how long all dials of an address have failed.
func (w *singleWait) noteFailure(address string, began time.Time) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()

	if _, isFailing := w.failingSince[address]; !isFailing {
		w.failingSince[address] = began
	}
	return time.Since(w.failingSince[address])
}

// finalDialError is a failed dial that the client library does not repeat on the same broker. The library has no option
// for that, and RetryTimeoutFn would also end the retries that a leader election needs. It does take EPERM for final
// (isPermanentDialErr, franz-go v1.22.5), so this error matches EPERM, but keeps the text and the causes of the failure.
type finalDialError struct{ error }

func (e finalDialError) Unwrap() error { return e.error }

func (finalDialError) Is(target error) bool { return target == syscall.EPERM }
