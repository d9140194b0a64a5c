// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"
)

// sample is the measurement of one Terraform command.
type sample struct {
	wall, cpu time.Duration
	memory    int64 // of the largest provider process, in bytes
	requests  map[string]int
}

// measureProvider runs a provider process and appends a line with its CPU time and peak memory to a file.
func measureProvider(usage, binary string) error {
	provider := exec.Command(binary)
	provider.Stdin, provider.Stdout, provider.Stderr = os.Stdin, os.Stdout, os.Stderr
	failed := provider.Run()
	used, ok := provider.ProcessState.SysUsage().(*syscall.Rusage)
	if !ok {
		return failed
	}

	file, err := os.OpenFile(usage, os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	_, err = fmt.Fprintln(file, int64(provider.ProcessState.UserTime()+provider.ProcessState.SystemTime()), used.Maxrss)
	return errors.Join(failed, err, file.Close())
}

// readUsage aggregates the lines that [measureProvider] wrote.
func (s *sample) readUsage(file string) error {
	usage, err := os.Open(file)
	if err != nil {
		return err
	}
	defer func() { _ = usage.Close() }()

	for {
		var cpu, memory int64
		_, err := fmt.Fscanln(usage, &cpu, &memory)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}

		if runtime.GOOS != "darwin" { // getrusage(2) reports KiB, except on macOS
			memory *= 1024
		}

		s.cpu += time.Duration(cpu)
		s.memory = max(s.memory, memory)
	}
}
