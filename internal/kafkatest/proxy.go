// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"slices"
	"testing"
)

// PrivateHost is the host name that [ListenerPrivate] advertises. No DNS server resolves it (RFC 6761).
const PrivateHost = "broker.invalid"

// ProxyOptions configure a SOCKS5 server.
type ProxyOptions struct {
	// Hosts are the host names and IPv4 addresses that the proxy accepts. It maps all of them to 127.0.0.1.
	Hosts []string
	// Username and Password are required from clients if Username is set.
	Username, Password string
}

// Protocol constants from RFC 1928 and RFC 1929.
const (
	socksVersion         = 5
	socksPasswordVersion = 1
	socksMethodNone      = 0
	socksMethodPassword  = 2
	socksMethodRejected  = 0xff
	socksAddressIPv4     = 1
	socksSuccess         = 0
	socksFailure         = 1
	socksHostUnreachable = 4
)

// StartProxy starts a SOCKS5 server for one test and returns its address.
func StartProxy(tb testing.TB, options ProxyOptions) string {
	tb.Helper()

	return Serve(tb, func(conn net.Conn) {
		client := socksClient{conn}
		if client.authenticate(options) {
			client.forward(options.Hosts)
		}
	})
}

// Serve accepts TCP connections on a loopback port until the test ends, and returns the address.
func Serve(tb testing.TB, handle func(net.Conn)) string {
	tb.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { _ = listener.Close() })

	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go func() {
				defer func() { _ = conn.Close() }()
				handle(conn)
			}()
		}
	}()

	return listener.Addr().String()
}

// socksClient is an accepted connection. A failed read yields zeros, which fail the handshake.
type socksClient struct{ net.Conn }

func (c socksClient) next(n int) []byte {
	data := make([]byte, n)
	_, _ = io.ReadFull(c, data)
	return data
}

// field reads a value that is prefixed with its length.
func (c socksClient) field() []byte { return c.next(int(c.next(1)[0])) }

func (c socksClient) reply(data ...byte) { _, _ = c.Write(data) }

func (c socksClient) authenticate(options ProxyOptions) bool {
	method := byte(socksMethodNone)
	if options.Username != "" {
		method = socksMethodPassword
	}
	if c.next(1)[0] != socksVersion || !slices.Contains(c.field(), method) {
		c.reply(socksVersion, socksMethodRejected)
		return false
	}

	c.reply(socksVersion, method)
	if method == socksMethodNone {
		return true
	}

	_, username, password := c.next(1), c.field(), c.field()
	if string(username) != options.Username || string(password) != options.Password {
		c.reply(socksPasswordVersion, socksFailure)
		return false
	}

	c.reply(socksPasswordVersion, socksSuccess)
	return true
}

// forward serves a CONNECT request.
func (c socksClient) forward(hosts []string) {
	respond := func(status byte) { c.reply(socksVersion, status, 0, socksAddressIPv4, 0, 0, 0, 0, 0, 0) }

	var host string
	if addressType := c.next(4)[3]; addressType == socksAddressIPv4 {
		host = net.IP(c.next(net.IPv4len)).String()
	} else {
		host = string(c.field())
	}
	port := binary.BigEndian.Uint16(c.next(2))
	if !slices.Contains(hosts, host) {
		respond(socksHostUnreachable)
		return
	}

	target, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		respond(socksFailure)
		return
	}

	respond(socksSuccess)
	go func() {
		_, _ = io.Copy(target, c)
		_ = target.Close()
	}()
	_, _ = io.Copy(c, target)
}
