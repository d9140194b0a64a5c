// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package server

import (
	"cmp"
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// idleFramework responds to the calls that end a wait.
type idleFramework struct{ frameworkServer }

func (idleFramework) StopProvider(
	context.Context, *tfprotov6.StopProviderRequest,
) (*tfprotov6.StopProviderResponse, error) {
	return nil, nil
}

func (idleFramework) ApplyResourceChange(
	context.Context, *tfprotov6.ApplyResourceChangeRequest,
) (*tfprotov6.ApplyResourceChangeResponse, error) {
	return nil, nil
}

// call serves a call that does some work.
func (s server) call(ctx context.Context, work func(context.Context)) {
	_, _ = serve(ctx, s, func(ctx context.Context, _ int) (*struct{}, error) {
		work(ctx)
		return nil, nil
	}, 0)
}

// The time is virtual. One call waits from 0 ms on, and the rest of each case begins at 100 ms.
func TestActivity_EndsTheWait(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	calls := func(n int, each, pause time.Duration) func(context.Context, server) {
		return func(ctx context.Context, s server) {
			for range n {
				s.call(ctx, func(context.Context) { time.Sleep(each) })
				time.Sleep(pause)
			}
		}
	}

	for name, test := range map[string]struct {
		meanwhile        func(context.Context, server)
		canceledAt, want time.Duration
		// The call that stops waiting first can unblock further resources, so its end counts as activity.
		mayTakeAnotherLull bool
	}{
		"no other call":            {meanwhile: calls(0, 0, 0), want: 500 * ms},
		"ten calls with pauses":    {meanwhile: calls(10, 0, 400*ms), want: (100 + 9*400 + 500) * ms},
		"a slow call":              {meanwhile: calls(1, 7000*ms, 0), want: (100 + 7000 + 500) * ms},
		"a pause that is too long": {meanwhile: calls(2, 0, 501*ms), want: (100 + 500) * ms},
		"endless calls":            {meanwhile: calls(100, time.Second, 0), want: time.Minute},
		"cancellation":             {meanwhile: calls(1, time.Second, 0), canceledAt: 200 * ms, want: 200 * ms},
		"another waiting call": {
			meanwhile: func(ctx context.Context, s server) { s.call(ctx, s.activity.AwaitLull) },
			want:      (100 + 500) * ms, mayTakeAnotherLull: true,
		},
		"an interrupt": {
			meanwhile: func(ctx context.Context, s server) { _, _ = s.StopProvider(ctx, nil) }, want: 100 * ms,
		},
		"the first write": {
			meanwhile: func(ctx context.Context, s server) { _, _ = s.ApplyResourceChange(ctx, nil) }, want: 100 * ms,
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, began := server{frameworkServer: idleFramework{}, activity: NewActivity()}, time.Now()
			ctx, cancel := context.WithTimeout(t.Context(), cmp.Or(test.canceledAt, time.Hour))
			defer cancel()

			var others sync.WaitGroup
			defer others.Wait()
			others.Go(func() {
				time.Sleep(100 * ms)
				test.meanwhile(ctx, s)
			})

			s.call(ctx, s.activity.AwaitLull)
			waited := time.Since(began)
			if waited != test.want && (!test.mayTakeAnotherLull || waited != test.want+500*ms) {
				t.Errorf("%s: waited %v, want %v", name, waited, test.want)
			}
		})
	}
}

// The time is virtual. The error waits from 0 ms on, and the warning from 100 ms on. After the warning, Terraform plans
// a resource that refers to it, which takes 200 ms.
func TestActivity_ErrorOutwaitsAWarning(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond

	for name, test := range map[string]struct{ interruptedAt, warningEnds, errorEnds time.Duration }{
		"no interrupt":                   {time.Hour, (100 + 500) * ms, (600 + 200 + 500) * ms},
		"an interrupt while both wait":   {300 * ms, 300 * ms, 300 * ms},
		"an interrupt after the warning": {700 * ms, (100 + 500) * ms, 700 * ms},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, began := server{frameworkServer: idleFramework{}, activity: NewActivity()}, time.Now()
			defer time.AfterFunc(test.interruptedAt, func() { _, _ = s.StopProvider(t.Context(), nil) }).Stop()

			var warningEnded time.Duration
			var warning sync.WaitGroup
			warning.Go(func() {
				time.Sleep(100 * ms)
				s.call(t.Context(), s.activity.AwaitFirstLull)
				warningEnded = time.Since(began)
				s.call(t.Context(), func(context.Context) { time.Sleep(200 * ms) })
			})

			s.call(t.Context(), s.activity.AwaitLull)
			errorEnded := time.Since(began)
			warning.Wait()

			if warningEnded != test.warningEnds || errorEnded != test.errorEnds {
				t.Errorf("%s: the warning ended at %v and the error at %v, want %v and %v",
					name, warningEnded, errorEnded, test.warningEnds, test.errorEnds)
			}
		})
	}
}
