// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// errSilent is the reason why the client does not connect to a broker.
var errSilent = errors.New("the broker did not respond earlier in this run")

// localRequests are those that a broker answers without waiting for the controller or for remote storage.
var localRequests = []kmsg.Key{
	kmsg.ApiVersions, kmsg.SASLHandshake, kmsg.SASLAuthenticate, kmsg.Metadata, kmsg.DescribeCluster,
	kmsg.DescribeConfigs, kmsg.DescribeLogDirs, kmsg.DescribeACLs, kmsg.DescribeClientQuotas,
	kmsg.DescribeUserSCRAMCredentials, kmsg.ListGroups,
}

// silentBrokers disconnects from a broker that keeps a connection attempt or a local request waiting, and does not dial
// it again. The client library would keep sending to such a broker. After a failed dial, it moves on at once if any
// broker can answer, and [singleWait] keeps it from waiting for a leader or coordinator.
type silentBrokers struct {
	patience time.Duration
	brokers  func() int // the number of brokers in the metadata
	log      *eventLog

	mu      sync.Mutex
	silent  []string                                // addresses
	found   int                                     // how often a broker has been added to silent
	open    map[net.Conn]string                     // the address of each connection
	pending map[kgo.BrokerMetadata][]pendingRequest // oldest first
}

// pendingRequest has not been answered yet. Its timer is nil unless the broker has no reason to keep it waiting.
type pendingRequest struct {
	key   kmsg.Key
	timer *time.Timer
}

func (r pendingRequest) mayTakeLong() bool { return !slices.Contains(localRequests, r.key) }

func (r pendingRequest) stop() {
	if r.timer != nil {
		r.timer.Stop()
	}
}

// watch wraps the function that opens connections.
func (s *silentBrokers) watch(dial dialFunc) dialFunc {
	s.open, s.pending = map[net.Conn]string{}, map[kgo.BrokerMetadata][]pendingRequest{}

	return func(ctx context.Context, network, address string) (net.Conn, error) {
		if s.contains(address) {
			return nil, &net.OpError{Op: "dial", Net: network, Err: errSilent}
		}

		began := time.Now()
		conn, err := dial(ctx, network, address)
		if err != nil {
			if time.Since(began) >= s.patience {
				s.add(address)
			}
			return nil, err
		}

		s.mu.Lock()
		defer s.mu.Unlock()
		s.open[conn] = address
		return conn, nil
	}
}

// OnBrokerWrite is called by the client library after it has tried to send a request. A broker handles the requests of
// a connection in order, so one that is busy with a search or a forwarded request of ours is not silent.
func (s *silentBrokers) OnBrokerWrite(meta kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, _ error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	request := pendingRequest{key: kmsg.Key(key)}
	if !request.mayTakeLong() && !slices.ContainsFunc(s.pending[meta], pendingRequest.mayTakeLong) {
		request.timer = time.AfterFunc(s.patience, func() { s.add(addressOf(meta.Host, meta.Port)) })
	}
	s.pending[meta] = append(s.pending[meta], request)
}

// OnBrokerE2E is called by the client library once after each OnBrokerWrite, however the request ends. No other hook
// is: a request on a closed connection is never read, and its write can be reported after the disconnection.
func (s *silentBrokers) OnBrokerE2E(meta kgo.BrokerMetadata, key int16, _ kgo.BrokerE2E) {
	s.mu.Lock()
	defer s.mu.Unlock()

	pending := s.pending[meta]
	if i := slices.IndexFunc(pending, func(r pendingRequest) bool { return r.key == kmsg.Key(key) }); i >= 0 {
		pending[i].stop()
		s.pending[meta] = slices.Delete(pending, i, i+1)
	}
}

// OnBrokerDisconnect is called by the client library when it closes a connection.
func (s *silentBrokers) OnBrokerDisconnect(_ kgo.BrokerMetadata, conn net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.open, conn)
}

// add gives up on a broker, unless it is the last one.
func (s *silentBrokers) add(address string) {
	brokers := s.brokers()

	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.Contains(s.silent, address) || len(s.silent)+1 >= brokers {
		return
	}

	s.silent = append(s.silent, address)
	s.found++
	s.log.write(context.Background(), slog.LevelWarn, "Skipping a silent broker", "address", address)
	for conn, to := range s.open {
		if to == address {
			go func() { _ = conn.Close() }() // with TLS, this writes to the broker
		}
	}
}

func (s *silentBrokers) contains(address string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Contains(s.silent, address)
}

// count returns how often a broker has been found silent.
func (s *silentBrokers) count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.found
}

// forget gives all brokers another chance.
func (s *silentBrokers) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.silent = nil
}
