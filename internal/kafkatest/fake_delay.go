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

// late adds latency to a server's responses.
func late(listen listenFunc, by time.Duration) listenFunc {
	if by == 0 {
		return listen
	}

	return func(network, address string) (net.Listener, error) {
		listener, err := listen(network, address)
		return &lateListener{Listener: listener, by: by}, err
	}
}

type lateListener struct {
	net.Listener
	by time.Duration
}

// Accept wraps each connection.
func (l *lateListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}

	c := &lateConn{Conn: conn, by: l.by, answers: make(chan lateAnswer, 100), closed: make(chan struct{})}
	go c.send()
	return c, nil
}

type lateAnswer struct {
	due  time.Time
	data []byte
}

// lateConn delays responses without blocking the server.
type lateConn struct {
	net.Conn
	by      time.Duration
	answers chan lateAnswer
	once    sync.Once
	closed  chan struct{}
}

// Write queues a response.
func (c *lateConn) Write(p []byte) (int, error) {
	select {
	case c.answers <- lateAnswer{due: time.Now().Add(c.by), data: bytes.Clone(p)}:
		return len(p), nil
	case <-c.closed:
		return 0, net.ErrClosed
	}
}

func (c *lateConn) send() {
	for {
		select {
		case answer := <-c.answers:
			time.Sleep(time.Until(answer.due))
			if _, err := c.Conn.Write(answer.data); err != nil {
				_ = c.Close()
			}
		case <-c.closed:
			return
		}
	}
}

// Close closes the connection.
func (c *lateConn) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Conn.Close()
}
