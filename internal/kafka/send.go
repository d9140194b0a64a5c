// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// opening is the first contact with the cluster: one for all requests of the process.
type opening struct {
	once sync.Once
	done chan struct{}
	// failed is why no server answers; set before done is closed.
	failed error
}

// open looks for a bootstrap server that answers. A cluster that is still starting is waited for;
// the last tenth of the time is for telling the failure in time.
func (c *Client) open() {
	defer close(c.opening.done)
	ctx, cancel := context.WithTimeout(c.kgo.Context(), c.config.RequestTimeout/10*9)
	defer cancel()
	began := time.Now()
	c.opening.failed = c.retry(ctx, func() error {
		failed := c.race(ctx)
		if failed == nil {
			return nil
		}
		if c.outOfPatience(failed, began) {
			return failed
		}
		return passing(failed)
	})
}

// outOfPatience reports whether a failure has lasted longer than it is worth to try again.
func (c *Client) outOfPatience(failed *ConnectError, began time.Time) bool {
	return time.Since(began) >= c.config.RequestTimeout/100*time.Duration(failed.patience)
}

// race asks all bootstrap servers at once and keeps to the first that answers. The client library would ask one
// after the other, and come back to one that hangs for ever. What it returns is nil, or the failure that is
// worth the longest wait, unless one is final.
func (c *Client) race(ctx context.Context) *ConnectError {
	ctx, cancel := context.WithTimeout(ctx, c.config.RequestTimeout/2)
	defer cancel()
	type answer struct {
		server string
		err    error
	}
	servers := c.kgo.SeedBrokers() // in the order of the configuration
	answers := make(chan answer, len(servers))
	for i, server := range servers {
		go func() {
			_, err := server.Request(ctx, onlyBrokers()) // which needs a login, unlike ApiVersions
			answers <- answer{c.config.Servers[i], err}
		}()
	}
	var worst *ConnectError
	for range servers {
		answer := <-answers
		if answer.err == nil {
			_ = c.kgo.UpdateSeedBrokers(answer.server) // it was a good address before
			return nil
		}
		failed := c.connectError(answer.server, answer.err)
		if worst == nil || failed.patience == 0 || worst.patience > 0 && failed.patience > worst.patience {
			worst = failed
		}
	}
	return worst
}

// onlyBrokers asks for the brokers and for no topic.
func onlyBrokers() *kmsg.MetadataRequest {
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{}
	return request
}

// opened waits for the first contact.
func (c *Client) opened(ctx context.Context) error {
	c.opening.once.Do(func() { go c.open() })
	select {
	case <-c.opening.done:
		return c.opening.failed
	case <-ctx.Done():
		return ctx.Err()
	}
}

// send issues one request and says which broker answered. A broker that gives no answer leaves time
// for another one: an attempt takes a third of the time at most.
func (c *Client) send(ctx context.Context, request kmsg.Request) (kmsg.Response, string, error) {
	name := kmsg.NameForKey(request.Key())
	if err := c.opened(ctx); err != nil {
		if ctx.Err() != nil {
			return nil, "", fmt.Errorf("%s was not sent: %w", name, ctx.Err())
		}
		return nil, "", &UnreachableError{Request: name, Servers: c.config.Servers, Cause: err}
	}
	all, cancel := c.within(ctx, c.config.RequestTimeout)
	defer cancel()
	began := time.Now()
	var shard kgo.ResponseShard
	err := c.retry(all, func() error {
		attempt, cancel := c.within(all, c.config.RequestTimeout/3)
		defer cancel()
		shard = c.kgo.RequestSharded(attempt, request)[0]
		switch {
		case shard.Err == nil:
			return nil
		case errors.Is(ctx.Err(), context.Canceled):
			return fmt.Errorf("%s was interrupted: %w", name, ctx.Err())
		case isUnsupported(shard.Err):
			return &UnsupportedError{Request: name}
		}
		c.lost.note()
		failed := &UnreachableError{Request: name, Servers: c.config.Servers, Cause: c.explain(shard.Meta, shard.Err)}
		if shard.Meta.Host != "" {
			failed.Broker = brokerName(shard.Meta)
		}
		var connect *ConnectError // where no broker has been there at all, it is as with the first contact
		hopeless := !c.failure.reached.Load() && errors.As(failed, &connect) && c.outOfPatience(connect, began)
		if hopeless || isFinalFailure(failed) {
			return failed
		}
		c.learn(all)
		return passing(failed)
	})
	return shard.Resp, brokerName(shard.Meta), err
}

// seeds are the servers that the client library turns to first.
type seeds struct {
	sync.Mutex
	current []string
}

// learn asks who is there, and makes the live brokers the servers to turn to. A change ends what is
// under way at the old ones, so it is made only where there is one.
func (c *Client) learn(ctx context.Context) {
	ctx, cancel := c.within(ctx, c.config.RequestTimeout/6)
	defer cancel()
	response, err := onlyBrokers().RequestWith(ctx, c.kgo)
	if err != nil {
		return
	}
	var live []string
	for _, broker := range response.Brokers {
		live = append(live, addressOf(broker.Host, broker.Port))
	}
	slices.Sort(live)
	c.seeds.Lock()
	defer c.seeds.Unlock()
	if !slices.Equal(live, c.seeds.current) {
		c.seeds.current = live
		_ = c.kgo.UpdateSeedBrokers(live...) // the addresses are Kafka's own
	}
}

// throttles knows until when brokers want no more requests. The client library keeps all requests of
// a connection back for that time (KIP-219), reads too; a deadline that did not know of it would end
// while a request has not even been sent.
type throttles struct {
	until atomic.Int64 // Unix milliseconds
}

// OnBrokerThrottle is called by the client library after an answer that asks to wait.
func (t *throttles) OnBrokerThrottle(_ kgo.BrokerMetadata, interval time.Duration, afterResponse bool) {
	if afterResponse { // else the broker has waited itself
		t.until.Store(max(t.until.Load(), time.Now().Add(interval).UnixMilli()))
	}
}

// pass waits until brokers take requests again; false says that the context has ended before.
func (t *throttles) pass(ctx context.Context) bool {
	select {
	case <-time.After(time.Until(time.UnixMilli(t.until.Load()))):
		return true
	case <-ctx.Done():
		return false
	}
}

// within bounds a context by the time that a request may take, not counting what a quota holds it back.
func (c *Client) within(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, timeout+max(0, time.Until(time.UnixMilli(c.throttles.until.Load()))))
}

// brokerName is how messages name a broker.
func brokerName(meta kgo.BrokerMetadata) string {
	address := addressOf(meta.Host, meta.Port)
	if isSeed(meta) {
		return "the broker at " + address
	}
	return fmt.Sprintf("broker %d (%s)", meta.NodeID, address)
}

// isSeed reports whether a broker is known as a bootstrap server only: franz-go numbers those outside the range of
// node ids.
func isSeed(meta kgo.BrokerMetadata) bool { return meta.NodeID < 0 || meta.NodeID > 1<<30 }

// addressOf is how a broker's address is written.
func addressOf(host string, port int32) string {
	return net.JoinHostPort(host, strconv.Itoa(int(port)))
}

// isFinalFailure reports whether no other broker and no later try would help: a wrong login, for example.
func isFinalFailure(err error) bool {
	var failed *ConnectError
	return errors.Is(err, kgo.ErrClientClosed) || errors.As(err, &failed) && failed.patience == 0
}

// The pauses between two tries: the first, and the longest.
const (
	firstPause   = 50 * time.Millisecond
	longestPause = time.Second
)

// passingError marks an error that another try may cure.
type passingError struct{ error }

func (e passingError) Unwrap() error { return e.error }

// passing marks an error for [retry].
func passing(err error) error { return passingError{err} }

// gaveUpError is the last answer before the time was over, or before the caller gave up. Its text is that
// answer's: it says more than the deadline does.
type gaveUpError struct{ last, cause error }

func (e *gaveUpError) Error() string   { return e.last.Error() }
func (e *gaveUpError) Unwrap() []error { return []error{e.last, e.cause} }

// unlessRefused marks an error as passing, unless the cluster has said no or nobody waits any more.
func unlessRefused(err error) error {
	var answer *Error
	if err == nil || isCancelled(err) || errors.As(err, &answer) && !isRetriable(err) || isFinalFailure(err) {
		return err
	}
	return passing(err)
}

// retry calls try until it returns nil or an error that is not marked as passing, or until the context ends,
// with growing pauses.
func (c *Client) retry(ctx context.Context, try func() error) error {
	for pause := firstPause; ; pause = min(2*pause, longestPause) {
		err := try()
		var passes passingError
		if !errors.As(err, &passes) {
			return err
		}
		c.log.write(ctx, slog.LevelDebug, "Trying again", "pause", pause, "reason", err)
		select {
		case <-time.After(pause/2 + rand.N(pause)):
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return &gaveUpError{last: passes.error, cause: context.Cause(ctx)}
		}
	}
}
