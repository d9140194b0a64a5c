// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

package conn

import (
	"io"
	"path/filepath"
	"syscall"
	"testing"
)

// Opening a named pipe blocks until it has a writer, so this test hangs if anything but a login reads the file.
func TestTokenFile_IsOnlyReadToAuthenticate(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "token")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatal(err)
	}

	const server = "127.0.0.1:9092"
	c := must[*Connection](t)(New(Config{
		Servers: []string{server}, SASL: &SASL{Mechanism: OAuthBearer, OAuth: OAuth{TokenFile: pipe}},
	}))
	defer c.Close()

	if detail := c.dialer.connectError(server, io.EOF).Detail; detail != "EOF" {
		t.Errorf("the error says %q", detail)
	}
}
