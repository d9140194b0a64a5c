// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

// Command bench is what `make bench` runs: it measures plan, apply and destroy of many topics with the provider of this
// source, with other builds beside it, and with terraform_data in place of topics, which shows what Terraform itself
// takes. For example:
//
//	make bench ARGS='-topics 500 -rounds 3 -provider old=/path/to/terraform-provider-kafkastorage'
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

var (
	topics      = flag.Int("topics", 1000, "number of topics, each with 3 partitions and 3 replicas")
	rounds      = flag.Int("rounds", 1, "how often to measure; the round with the median time is printed")
	parallelism = flag.Int("parallelism", 10, "Terraform's option of that name")
	delay       = flag.Duration("delay", 0, "network delay of the fake cluster, such as 20ms")
	real        = flag.Bool("real", false, "start three real brokers, which takes Java and Maven")
)

// builds are what is measured: providers by name, and terraform_data without one.
var builds = []struct{ name, binary string }{{name: "terraform_data"}, {name: "this source"}}

// phases are the commands that are measured, in order.
var phases = []struct {
	name string
	args []string
}{
	{"first plan", []string{"plan", "-out=plan"}},
	{"apply", []string{"apply", "plan"}},
	{"no-op plan", []string{"plan", "-detailed-exitcode"}},
	{"destroy", []string{"destroy", "-auto-approve"}},
}

// sample is one command, measured.
type sample struct {
	wall, cpu time.Duration
	memory    int64 // of the largest provider process, in bytes
	requests  map[string]int
}

// The first argument of the processes that bench starts of itself.
const (
	serveFake   = "serve-fake"
	runProvider = "run-provider"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	var err error
	switch {
	case len(os.Args) == 3 && os.Args[1] == serveFake:
		err = serve(os.Args[2])
	case len(os.Args) > 3 && os.Args[1] == runProvider:
		err = measureProvider(os.Args[2], os.Args[3])
	default:
		err = bench(ctx)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func bench(ctx context.Context) error {
	dir, err := os.MkdirTemp("", "kafkastorage-bench-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	flag.Func("provider", "NAME=BINARY of another build to measure; may be repeated", func(value string) error {
		name, binary, _ := strings.Cut(value, "=")
		binary, err := filepath.Abs(binary)
		builds = append(builds, struct{ name, binary string }{name, binary})
		return err
	})
	flag.Parse()
	builds[1].binary = filepath.Join(dir, "provider")
	if err := tftest.BuildProvider(ctx, builds[1].binary); err != nil {
		return err
	}

	env := []string{"KAFKASTORAGE_TLS_ENABLED=false"}
	requests := func() (map[string]int, error) { return nil, nil } // nobody counts those of real brokers
	if *real {
		cluster, err := kafkatest.NewReal(kafkatest.RealOptions{Nodes: 3})
		if err != nil {
			return err
		}
		defer func() { _ = cluster.Close() }()
		env = append(env, "KAFKASTORAGE_BOOTSTRAP_SERVERS="+cluster.Bootstrap())
	} else {
		bootstrap, counts, stop, err := startFake()
		if err != nil {
			return err
		}
		defer stop()
		requests = counts
		env = append(env, "KAFKASTORAGE_BOOTSTRAP_SERVERS="+bootstrap)
	}

	samples := map[string][]sample{} // by phase and build
	for round := range *rounds {
		for _, build := range builds {
			fmt.Fprintf(os.Stderr, "round %d of %d: %s\n", round+1, *rounds, build.name)
			if err := measure(ctx, env, build.name, build.binary, requests, samples); err != nil {
				return fmt.Errorf("%s: %w", build.name, err)
			}
		}
	}
	report(samples)
	return nil
}

// startFake starts the fake cluster in a process of its own, so that its work is not taken for Terraform's. requests
// returns the requests since its last call.
func startFake() (bootstrap string, requests func() (map[string]int, error), stop func(), err error) {
	fake := exec.Command(os.Args[0], serveFake, delay.String())
	fake.Stderr = os.Stderr
	in, _ := fake.StdinPipe()   // fails only where
	out, _ := fake.StdoutPipe() // it was called before
	if err := fake.Start(); err != nil {
		return "", nil, nil, err
	}
	answers := json.NewDecoder(out)
	requests = func() (counts map[string]int, err error) {
		_, err = fmt.Fprintln(in)
		return counts, errors.Join(err, answers.Decode(&counts))
	}
	return bootstrap, requests, func() { _ = in.Close(); _ = fake.Wait() }, answers.Decode(&bootstrap)
}

// serve runs the fake cluster until standard input ends. Each line there is answered with the requests since the last.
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

// measureProvider runs a provider for Terraform and appends what it took to a file: a line for each process.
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

// measure runs all phases with one build, in a workspace of its own.
func measure(
	ctx context.Context, env []string, name, binary string,
	requests func() (map[string]int, error), samples map[string][]sample,
) error {
	w, err := tftest.NewSandbox(env...)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(w.Dir) }()
	self, err := os.Executable()
	if err != nil {
		return err
	}
	usage := filepath.Join(w.Dir, "usage")
	script := fmt.Sprintf("#!/bin/sh\nexec %q %s %q %q\n", self, runProvider, usage, binary)
	if err := os.WriteFile(w.Provider(), []byte(script), 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(w.Dir, "main.tf"), []byte(configuration(binary != "")), 0o600); err != nil {
		return err
	}
	for _, phase := range phases {
		if _, err := requests(); err != nil {
			return err
		}
		if err := os.WriteFile(usage, nil, 0o600); err != nil {
			return err
		}
		options := []string{phase.args[0], "-no-color", "-input=false", fmt.Sprint("-parallelism=", *parallelism)}
		begin := time.Now()
		stdout, stderr, code, err := w.Terraform(ctx, append(options, phase.args[1:]...)...)
		s := sample{wall: time.Since(begin)}
		if err != nil || code != 0 {
			return fmt.Errorf("%s: %v, exit code %d\n%s%s", phase.name, err, code, stdout, stderr)
		}
		if s.requests, err = requests(); err != nil {
			return err
		}
		if err := s.readUsage(usage); err != nil {
			return err
		}
		samples[phase.name+name] = append(samples[phase.name+name], s)
	}
	return nil
}

func configuration(provider bool) string {
	if !provider {
		return fmt.Sprintf("resource \"terraform_data\" \"this\" {\n  count = %d\n  input = count.index\n}\n", *topics)
	}
	return fmt.Sprintf(`
terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}

resource "kafkastorage_topic" "this" {
  count              = %d
  name               = "bench-%d-${count.index}"
  partitions         = 3
  replication_factor = 3
  config             = { "retention.bytes" = "1073741824", "retention.ms" = "86400000" }
}
`, *topics, time.Now().UnixNano()) // a new name each time: deleted topics take their time
}

// readUsage adds up what the provider's processes have written.
func (s *sample) readUsage(file string) error {
	usage, err := os.Open(file)
	if err != nil {
		return err
	}
	defer func() { _ = usage.Close() }()
	for {
		var cpu, memory int64
		if _, err := fmt.Fscanln(usage, &cpu, &memory); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if runtime.GOOS != "darwin" { // where getrusage(2) counts bytes and not KiB
			memory *= 1024
		}
		s.cpu += time.Duration(cpu)
		s.memory = max(s.memory, memory)
	}
}

func report(samples map[string][]sample) {
	fmt.Printf("%d topics, median of %d\n", *topics, *rounds)
	fmt.Printf("%-11s %-16s %9s %14s %10s  %s\n", "", "", "wall", "provider CPU", "memory", "requests")
	for _, phase := range phases {
		for _, build := range builds {
			all := samples[phase.name+build.name]
			slices.SortFunc(all, func(a, b sample) int { return int(a.wall - b.wall) })
			s := all[len(all)/2]
			var kinds []string
			for _, kind := range slices.Sorted(maps.Keys(s.requests)) {
				kinds = append(kinds, fmt.Sprint(s.requests[kind], " ", kind))
			}
			fmt.Printf("%-11s %-16s %7.1f s %12.1f s %6d MiB  %s\n", phase.name, build.name,
				s.wall.Seconds(), s.cpu.Seconds(), s.memory>>20, strings.Join(kinds, ", "))
		}
	}
}
