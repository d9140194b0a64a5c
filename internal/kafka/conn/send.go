// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Sender sends a request, and returns the response and the name of the responding broker.
type Sender interface {
	Send(ctx context.Context, request kmsg.Request) (kmsg.Response, string, error)
}

// Request sends a request and returns the typed response and the name of the responding broker.
func Request[Response kmsg.Response](
	ctx context.Context, to Sender, request kmsg.Request,
) (Response, string, error) {
	var none Response
	result, broker, err := to.Send(ctx, request)
	if err != nil {
		return none, "", err
	}

	response, ok := result.(Response)
	if !ok {
		return none, "", UnexpectedResponse(request)
	}

	return response, broker, nil
}

// Send sends a request and returns the response and the name of the responding broker. It fails over to other
// brokers until the request timeout.
func (c *Connection) Send(ctx context.Context, request kmsg.Request) (kmsg.Response, string, error) {
	name := kmsg.NameForKey(request.Key())
	if err := c.awaitBootstrap(ctx); err != nil {
		if ctx.Err() != nil {
			return nil, "", fmt.Errorf("%s was not sent: %w", name, ctx.Err())
		}
		return nil, "", &UnreachableError{Request: name, Servers: c.config.Servers, Cause: err}
	}

	all, cancel := c.WithRequestTimeout(ctx)
	defer cancel()

	began := time.Now()
	var shard kgo.ResponseShard
	err := c.Retry(all, func() error {
		attempt, cancel := c.WithAttemptTimeout(all)
		defer cancel()

		silent := c.silent.count()
		shard = c.kgo.RequestSharded(attempt, request)[0]
		switch {
		case shard.Err == nil:
			return nil
		case errors.Is(ctx.Err(), context.Canceled):
			return fmt.Errorf("%s was interrupted: %w", name, ctx.Err())
		case isUnsupported(shard.Err):
			return &UnsupportedError{Request: name}
		}

		if !isTurnedAway(shard.Err) { // then it was not sent
			c.lost.note(request.Key())
		}
		cause := c.dialer.explain(shard.Meta, shard.Err)
		failed := &UnreachableError{Request: name, Servers: c.config.Servers, Cause: cause}
		if shard.Meta.Host != "" {
			failed.Broker = BrokerName(shard.Meta)
		}

		var connect *ConnectError // until a broker has been reached, each kind of failure has its own time limit
		reached := c.dialer.failure.reached.Load()
		exhausted := !reached && errors.As(failed, &connect) && c.retriesExhausted(connect, began)
		if exhausted || IsFinal(failed) {
			return failed
		}

		_, needsController := request.(kmsg.AdminRequest)
		if errors.Is(shard.Err, errSilent) && !needsController {
			return Retriable(failed) // the library may have drawn no other broker
		}

		c.refreshBrokers(all)
		if errors.Is(shard.Err, errSilent) || c.silent.count() == silent {
			c.silent.forget() // the others do not help, and a silent broker may have recovered
		}
		return Retriable(failed)
	})

	return shard.Resp, BrokerName(shard.Meta), err
}

// refreshBrokers updates the client library's metadata. With KRaft, it can name another broker as the controller.
func (c *Connection) refreshBrokers(ctx context.Context) {
	ctx, cancel := c.withTimeout(ctx, c.config.RequestTimeout/6)
	defer cancel()

	_, _ = OnlyBrokers().RequestWith(ctx, c.kgo) // the next attempt reports a failure
}

// BrokerName formats a broker for messages.
func BrokerName(meta kgo.BrokerMetadata) string {
	address := addressOf(meta.Host, meta.Port)
	if isSeed(meta) {
		return "the broker at " + address
	}
	return fmt.Sprintf("broker %d (%s)", meta.NodeID, address)
}

// isSeed reports whether a broker is a bootstrap server, which franz-go numbers outside the range of node IDs.
func isSeed(meta kgo.BrokerMetadata) bool { return meta.NodeID < 0 || meta.NodeID > 1<<30 }

func addressOf(host string, port int32) string {
	return net.JoinHostPort(host, strconv.Itoa(int(port)))
}
