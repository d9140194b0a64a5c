// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"bytes"
	"net"
	"sync"
	"time"
)

type listenFunc func(network, address string) (net.Listener, error)

// withLatency adds latency to a server's responses.
func withLatency(listen listenFunc, by time.Duration) listenFunc {
	if by == 0 {
		return listen
	}

	return func(network, address string) (net.Listener, error) {
		listener, err := listen(network, address)
		return &delayedListener{Listener: listener, by: by}, err
	}
}

type delayedListener struct {
	net.Listener
	by time.Duration
}

// Accept wraps each connection.
func (l *delayedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}

	return newDelayedConn(conn, l.by), nil
}

type delayedFrame struct {
	due  time.Time
	data []byte
}

// delayedConn delays what is written without blocking the writer.
type delayedConn struct {
	net.Conn
	by     time.Duration
	frames chan delayedFrame
	once   sync.Once
	closed chan struct{}
}

func newDelayedConn(conn net.Conn, by time.Duration) *delayedConn {
	c := &delayedConn{Conn: conn, by: by, frames: make(chan delayedFrame, 100), closed: make(chan struct{})}
	go c.send()
	return c
}

// Write queues a frame.
func (c *delayedConn) Write(p []byte) (int, error) {
	select {
	case c.frames <- delayedFrame{due: time.Now().Add(c.by), data: bytes.Clone(p)}:
		return len(p), nil
	case <-c.closed:
		return 0, net.ErrClosed
	}
}

func (c *delayedConn) send() {
	for {
		select {
		case frame := <-c.frames:
			time.Sleep(time.Until(frame.due))
			if _, err := c.Conn.Write(frame.data); err != nil {
				_ = c.Close()
			}
		case <-c.closed:
			return
		}
	}
}

// Close closes the connection.
func (c *delayedConn) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Conn.Close()
}
