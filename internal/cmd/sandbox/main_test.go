// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"net"
	"strings"
	"testing"
)

// TestDocs_GettingStarted in package provider uses the running sandbox.
func TestRun_ReportsABusyPort(t *testing.T) {
	t.Parallel()
	busy, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = busy.Close() }()
	address, _ := busy.Addr().(*net.TCPAddr)

	var out strings.Builder
	err = run(t.Context(), address.Port, &out)

	if err == nil || !strings.Contains(err.Error(), address.String()) || !strings.Contains(err.Error(), "PORT=0") {
		t.Errorf("the error does not name the port and a way out: %v", err)
	}
	if out.Len() > 0 {
		t.Errorf("it printed variables for another program's port:\n%s", out.String())
	}
}
