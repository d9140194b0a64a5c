// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"encoding/binary"
	"io"
	"net"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Relay forwards the connections to real brokers. A small volume would need root, so the relay makes the brokers'
// disks look small instead. All other answers are the brokers' own.
type Relay struct {
	wire      *wire
	listeners []net.Listener

	mu                    sync.Mutex
	diskBytes, otherBytes int64
}

func newRelay() *Relay {
	r := &Relay{}
	r.wire = &wire{complete: func(_ string, _ kmsg.Request, response kmsg.Response) bool { return r.shrink(response) }}
	return r
}

// SetDisks sets the size of every disk, and of the files on it that are not Kafka's. A size of 0 shows the real disks.
func (r *Relay) SetDisks(size, otherFiles int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.diskBytes, r.otherBytes = size, otherFiles
}

// Disturb is like [Fake.Disturb].
func (r *Relay) Disturb(tb testing.TB, d Disturbance) (remove func() (hits int)) {
	tb.Helper()
	return r.wire.disturb(tb, d)
}

// shrink replaces the volume of each log directory in a response.
func (r *Relay) shrink(response kmsg.Response) (changed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()

	described, ok := response.(*kmsg.DescribeLogDirsResponse)
	if !ok || r.diskBytes == 0 {
		return false
	}

	for i, dir := range described.Dirs {
		used := r.otherBytes
		for _, topic := range dir.Topics {
			for _, partition := range topic.Partitions {
				used += partition.Size
			}
		}
		described.Dirs[i].TotalBytes, described.Dirs[i].UsableBytes = r.diskBytes, max(0, r.diskBytes-used)
	}
	return true
}

// serve relays to a broker, and returns the address that the broker must advertise.
func (r *Relay) serve(broker string) (string, error) {
	listener, err := r.wire.listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	r.listeners = append(r.listeners, listener)

	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go forward(client, broker)
		}
	}()
	return listener.Addr().String(), nil
}

func (r *Relay) close() {
	for _, listener := range r.listeners {
		_ = listener.Close()
	}
}

// forward copies a connection in both directions. [wireConn] needs each response in a single write.
func forward(client net.Conn, address string) {
	defer func() { _ = client.Close() }()
	broker, err := net.Dial("tcp", address)
	if err != nil {
		return
	}

	go func() {
		_, _ = io.Copy(broker, client)
		_ = broker.Close()
	}()

	for {
		var size uint32
		if binary.Read(broker, binary.BigEndian, &size) != nil {
			return
		}

		frame := make([]byte, 4+size)
		binary.BigEndian.PutUint32(frame, size)
		if _, err := io.ReadFull(broker, frame[4:]); err != nil {
			return
		}
		if _, err := client.Write(frame); err != nil {
			return
		}
	}
}
