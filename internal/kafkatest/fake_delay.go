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

	c := &delayedConn{Conn: conn, by: l.by, responses: make(chan delayedResponse, 100), closed: make(chan struct{})}
	go c.send()
	return c, nil
}

type delayedResponse struct {
	due  time.Time
	data []byte
}

// delayedConn delays responses without blocking the server.
type delayedConn struct {
	net.Conn
	by        time.Duration
	responses chan delayedResponse
	once      sync.Once
	closed    chan struct{}
}

// Write queues a response.
func (c *delayedConn) Write(p []byte) (int, error) {
	select {
	case c.responses <- delayedResponse{due: time.Now().Add(c.by), data: bytes.Clone(p)}:
		return len(p), nil
	case <-c.closed:
		return 0, net.ErrClosed
	}
}

func (c *delayedConn) send() {
	for {
		select {
		case response := <-c.responses:
			time.Sleep(time.Until(response.due))
			if _, err := c.Conn.Write(response.data); err != nil {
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
