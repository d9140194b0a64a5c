// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"reflect"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// How is a kind of network fault.
type How int

// The network faults.
const (
	// CutBefore closes the connection before the cluster receives the request.
	CutBefore How = iota + 1
	// CutAfter closes the connection after the request is executed, so only the response is lost.
	CutAfter
	// Delay delays the response.
	Delay
	// Stall delays the request, and so all later ones on its connection.
	Stall
	// Ignore discards the request and keeps the connection open.
	Ignore
)

// Disturbance is a network fault, after which the client cannot know whether its request was executed.
type Disturbance struct {
	// Request is the name of the request, such as CreateTopics. If it is empty, all requests are affected.
	Request string
	// Broker, if set, restricts the fault to the broker at this address.
	Broker string
	// Topic, if set, restricts the fault to requests that name this topic.
	Topic string
	// ValidateOnly restricts the fault to validate-only requests, and Writes to all others.
	Writes, ValidateOnly bool
	// Searches restricts the fault to ListOffsets requests that search by timestamp.
	Searches bool
	How      How
	// By is the duration of a Delay or a Stall.
	By time.Duration
	// Skip is the number of matching requests to let through first.
	Skip int
	// Times is the number of requests to affect. 0 affects all until the fault is removed.
	Times int
	// OnHit, unless it is nil, is called before the cluster receives an affected request.
	OnHit func()
}

// Disturb installs a network fault. The returned function removes it and reports how many requests it affected.
func (f *Fake) Disturb(tb testing.TB, d Disturbance) (remove func() (hits int)) {
	tb.Helper()
	return f.wire.disturb(tb, d)
}

const anyRequest = -1

// DeliverLate executes the last request that a fault has affected, as a network that held it back would.
func (f *Fake) DeliverLate(tb testing.TB) {
	tb.Helper()
	f.wire.mu.Lock()
	address, frame := f.wire.lastAddress, f.wire.lastFrame
	f.wire.mu.Unlock()

	conn, err := f.Dial(tb.Context(), "tcp", address)
	if err != nil {
		tb.Fatal(err)
	}
	defer func() { _ = conn.Close() }()

	_, writeErr := conn.Write(frame)
	_, readErr := conn.Read(make([]byte, 1))
	if err := errors.Join(writeErr, readErr); err != nil {
		tb.Fatal(err)
	}
}

// wire intercepts a fake cluster's connections to inject faults and complete responses.
type wire struct {
	// complete adds the fields that Kafka returns and kfake omits.
	complete func(address string, request kmsg.Request, response kmsg.Response) (changed bool)
	// memory is nil for TCP.
	memory *kfake.VirtualNetwork

	mu   sync.Mutex
	list []*disturbance
	// The last request that a fault has affected, and its broker.
	lastFrame   []byte
	lastAddress string
}

type disturbance struct {
	Disturbance
	key        int16
	seen, hits int
	removed    bool
}

// disturb installs a fault, which ends with the test at the latest.
func (w *wire) disturb(tb testing.TB, d Disturbance) (remove func() (hits int)) {
	tb.Helper()
	added := &disturbance{Disturbance: d, key: anyRequest}
	if d.Request != "" {
		added.key = int16(requestKey(tb, d.Request))
	}

	w.mu.Lock()
	defer w.mu.Unlock()
	w.list = append(w.list, added)

	remove = func() int {
		w.mu.Lock()
		defer w.mu.Unlock()
		added.removed = true
		return added.hits
	}
	tb.Cleanup(func() { remove() })
	return remove
}

// faultFor returns the fault for a request frame, or nil.
func (w *wire) faultFor(address string, frame []byte) *disturbance {
	w.mu.Lock()
	defer w.mu.Unlock()

	key := int16(binary.BigEndian.Uint16(frame[4:]))
	for _, d := range w.list {
		isUsedUp := d.Times > 0 && d.hits == d.Times
		isAddressed := (d.key == anyRequest || d.key == key) && (d.Broker == "" || d.Broker == address)
		if d.removed || !isAddressed || isUsedUp || !containsString(frame, d.Topic) {
			continue
		}

		request := parse(frame)
		if request != nil && !matchesMode(request, d.Writes, d.ValidateOnly) || d.Searches && searches(request) == 0 {
			continue
		}

		if d.seen++; d.seen <= d.Skip {
			continue
		}
		d.hits++
		w.lastAddress, w.lastFrame = address, frame
		return d
	}

	return nil
}

// containsString reports whether a frame contains a length-prefixed string, in the compact or the classic encoding.
func containsString(frame []byte, text string) bool {
	return text == "" || bytes.Contains(frame, append([]byte{byte(len(text) + 1)}, text...)) ||
		bytes.Contains(frame, append([]byte{0, byte(len(text))}, text...))
}

// parse decodes a request frame. It returns nil for an unknown or malformed request.
func parse(frame []byte) kmsg.Request {
	reader := kbin.Reader{Src: frame[4:]}
	key, version := reader.Int16(), reader.Int16()
	reader.Int32() // correlation ID
	reader.NullableString()
	request := kmsg.RequestForKey(key)
	if request == nil {
		return nil
	}

	request.SetVersion(version)
	if request.IsFlexible() {
		kmsg.SkipTags(&reader)
	}
	if request.ReadFrom(reader.Src) != nil {
		return nil
	}

	return request
}

// validateOnly reports whether a request has a ValidateOnly flag that is set.
func validateOnly(request kmsg.Request) bool {
	flag := reflect.ValueOf(request).Elem().FieldByName("ValidateOnly")
	return flag.IsValid() && flag.Bool()
}

// searches returns the number of partitions that a request searches by timestamp.
func searches(request kmsg.Request) (count int) {
	if list, ok := request.(*kmsg.ListOffsetsRequest); ok {
		for _, topic := range list.Topics {
			for _, partition := range topic.Partitions {
				if partition.Timestamp >= 0 {
					count++
				}
			}
		}
	}
	return count
}

// listen opens an intercepting listener for the cluster.
func (w *wire) listen(network, address string) (net.Listener, error) {
	listen := net.Listen
	if w.memory != nil {
		listen = w.memory.Listen
	}

	listener, err := listen(network, address)
	if err != nil {
		return nil, err
	}
	return &wireListener{Listener: listener, wire: w}, nil
}

func (w *wire) dial(ctx context.Context, network, address string) (net.Conn, error) {
	if w.memory == nil {
		return new(net.Dialer).DialContext(ctx, network, address)
	}

	conn, err := w.memory.DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return newDelayedConn(conn, 0), nil // like TCP, it accepts a request while the broker is busy
}

type wireListener struct {
	net.Listener
	wire *wire
}

// Accept wraps each connection.
func (l *wireListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}

	return &wireConn{
		Conn: conn, wire: l.wire, address: l.Addr().String(), closed: make(chan struct{}),
		hits: map[uint32]*disturbance{}, writes: map[uint32]kmsg.Request{},
	}, nil
}

// maxFrame exceeds the size of any test request. A connection that starts with a larger length, as TLS does, is closed,
// as by a broker.
const maxFrame = 64 << 20

// wireConn buffers whole requests so that it can apply faults to them or their responses.
type wireConn struct {
	net.Conn
	wire    *wire
	address string // of the broker

	ahead bytes.Buffer // read but not yet delivered

	closeOnce sync.Once
	closed    chan struct{}

	mu     sync.Mutex
	hits   map[uint32]*disturbance // by correlation ID
	writes map[uint32]kmsg.Request
}

// Close closes the connection and interrupts any delay.
func (c *wireConn) Close() error {
	c.closeOnce.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

func (c *wireConn) wait(duration time.Duration) {
	select {
	case <-time.After(duration):
	case <-c.closed:
	}
}

// Read delivers a request unless a fault closes the connection first.
func (c *wireConn) Read(p []byte) (int, error) {
	for c.ahead.Len() == 0 {
		if err := c.readFrame(); err != nil {
			return 0, err
		}
	}

	return c.ahead.Read(p)
}

// readFrame buffers the next request.
func (c *wireConn) readFrame() error {
	var length [4]byte
	if _, err := io.ReadFull(c.Conn, length[:]); err != nil {
		return err
	}

	size := binary.BigEndian.Uint32(length[:])
	if size > maxFrame || size < 8 {
		return errors.Join(fmt.Errorf("invalid request size %d", size), c.Close())
	}

	frame := make([]byte, 4+size)
	copy(frame, length[:])
	if _, err := io.ReadFull(c.Conn, frame[4:]); err != nil {
		return err
	}

	d := c.wire.faultFor(c.address, frame)
	if d != nil && d.OnHit != nil {
		d.OnHit()
	}

	switch {
	case d == nil:
	case d.How == CutBefore:
		return errors.Join(io.EOF, c.Close())
	case d.How == Ignore:
		return nil
	case d.How == Stall:
		c.wait(d.By)
	default:
		c.mu.Lock()
		c.hits[binary.BigEndian.Uint32(frame[8:])] = d
		c.mu.Unlock()
	}

	if request := parse(frame); needsCompletion(request) {
		c.mu.Lock()
		c.writes[binary.BigEndian.Uint32(frame[8:])] = request
		c.mu.Unlock()
	}

	c.ahead.Write(frame)
	return nil
}

// needsCompletion reports whether kfake's response to a request may need to be completed.
func needsCompletion(request kmsg.Request) bool {
	switch r := request.(type) {
	case *kmsg.CreateTopicsRequest, *kmsg.CreatePartitionsRequest, *kmsg.IncrementalAlterConfigsRequest,
		*kmsg.DescribeLogDirsRequest, *kmsg.ListOffsetsRequest:
		return true
	case *kmsg.DescribeConfigsRequest:
		return len(r.Resources) > 0 && r.Resources[0].ResourceType == kmsg.ConfigResourceTypeBroker
	}

	return false
}

// Write delivers a response. kfake writes each response in a single call.
func (c *wireConn) Write(p []byte) (int, error) {
	if len(p) < 8 {
		return c.Conn.Write(p)
	}

	id := binary.BigEndian.Uint32(p[4:])
	c.mu.Lock()
	d, write := c.hits[id], c.writes[id]
	delete(c.hits, id)
	delete(c.writes, id)
	c.mu.Unlock()
	if d != nil && d.How == CutAfter {
		return 0, errors.Join(io.ErrClosedPipe, c.Close())
	}
	if d != nil && d.How == Delay {
		c.wait(d.By)
	}

	if write != nil {
		if _, err := c.Conn.Write(c.wire.completed(c.address, write, p)); err != nil {
			return 0, err
		}
		return len(p), nil
	}

	return c.Conn.Write(p)
}

// completed returns a response frame with the missing fields added.
func (w *wire) completed(address string, request kmsg.Request, frame []byte) []byte {
	response := request.ResponseKind()
	header := 8 // size and correlation ID
	if response.IsFlexible() {
		header++ // no tags
	}
	if response.ReadFrom(frame[header:]) != nil || !w.complete(address, request, response) {
		return frame
	}

	complete := response.AppendTo(bytes.Clone(frame[:header]))
	binary.BigEndian.PutUint32(complete, uint32(len(complete)-4))
	return complete
}
