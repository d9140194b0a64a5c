// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

type cluster struct {
	bootstrap string
	// requests returns the requests since its last call. Those of real brokers are not counted.
	requests func() (map[string]int, error)
	stop     func()
}

func startCluster() (cluster, error) {
	if !*real {
		return startFake()
	}

	brokers, err := kafkatest.NewReal(kafkatest.RealOptions{Nodes: 3})
	if err != nil {
		return cluster{}, err
	}
	return cluster{
		bootstrap: brokers.Bootstrap(),
		requests:  func() (map[string]int, error) { return nil, nil },
		stop:      func() { _ = brokers.Close() },
	}, nil
}

// startFake runs the fake cluster in a separate process, so that its work is not attributed to Terraform.
func startFake() (cluster, error) {
	fake := exec.Command(os.Args[0], serveFake, delay.String())
	fake.Stderr = os.Stderr
	in, inErr := fake.StdinPipe()
	out, outErr := fake.StdoutPipe()
	if err := errors.Join(inErr, outErr, fake.Start()); err != nil {
		return cluster{}, err
	}

	responses := json.NewDecoder(out)
	c := cluster{
		requests: func() (map[string]int, error) {
			var counts map[string]int
			_, err := fmt.Fprintln(in)
			err = errors.Join(err, responses.Decode(&counts))
			return counts, err
		},
		stop: func() { _ = errors.Join(in.Close(), fake.Wait()) },
	}
	err := responses.Decode(&c.bootstrap)
	return c, err
}

// serve runs the fake cluster until standard input is closed. For each input line, it prints the request counts since
// the previous one.
func serve(delay string) error {
	by, err := time.ParseDuration(delay)
	if err != nil {
		return err
	}

	fake, err := kafkatest.NewFake(kafkatest.FakeOptions{Delay: by})
	if err != nil {
		return err
	}
	defer fake.Close()

	out := json.NewEncoder(os.Stdout)
	err = out.Encode(fake.Bootstrap())
	for lines := bufio.NewScanner(os.Stdin); err == nil && lines.Scan(); fake.ForgetRequests() {
		err = out.Encode(fake.Requests())
	}
	return err
}
