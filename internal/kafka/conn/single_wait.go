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
// use it as soon as it is back, unless the failed dials themselves have taken as long as the wait. They then skip the
// broker until another request has reached it.
type singleWait struct {
	patience time.Duration

	mu      sync.Mutex
	outages map[string]outage // by address
}

// outage sums up the failed dials of an address since the last successful one.
type outage struct {
	since   time.Time
	dialing time.Duration
	last    error
}

type singleWaitKey struct{}

// withSingleWait marks a read. Other requests keep the library's retries, because a plan cannot do without them.
func withSingleWait(ctx context.Context) context.Context {
	return context.WithValue(ctx, singleWaitKey{}, true)
}

// watch wraps the function that opens connections.
func (w *singleWait) watch(dial dialFunc) dialFunc {
	w.outages = map[string]outage{}

	return func(ctx context.Context, network, address string) (net.Conn, error) {
		waitsOnce := ctx.Value(singleWaitKey{}) != nil
		if known := w.outageOf(address); waitsOnce && known.dialing > w.patience {
			return nil, finalDialError{known.last}
		}

		began := time.Now()
		conn, err := dial(ctx, network, address)
		if err == nil {
			w.noteSuccess(address)
			return conn, nil
		}
		if ctx.Err() != nil { // the caller has given up, which says nothing about the broker
			return nil, err
		}

		lasted := w.noteFailure(address, began, err)
		if waitsOnce && (lasted >= w.patience || errors.Is(err, errSilent)) {
			return nil, finalDialError{err}
		}
		return nil, err
	}
}

func (w *singleWait) outageOf(address string) outage {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.outages[address]
}

func (w *singleWait) noteSuccess(address string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.outages, address)
}

// noteFailure returns how long the outage has lasted.
func (w *singleWait) noteFailure(address string, began time.Time, err error) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()

	known, isKnown := w.outages[address]
	if !isKnown {
		known.since = began
	}
	if took := time.Since(began); took < w.patience { // a longer dial is left to [silentBrokers]
		known.dialing, known.last = known.dialing+took, err
	}

	w.outages[address] = known
	return time.Since(known.since)
}

// finalDialError is a failed dial that the client library does not repeat on the same broker. The library has no option
// for that, and RetryTimeoutFn would also end the retries that a leader election needs. It does take EPERM for final
// (isPermanentDialErr, franz-go v1.22.5), so this error matches EPERM, but keeps the failure's text and causes.
type finalDialError struct{ error }

func (e finalDialError) Unwrap() error { return e.error }

func (finalDialError) Is(target error) bool { return target == syscall.EPERM }
