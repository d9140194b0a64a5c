// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command demo is what `make demo` runs: a plan over the storage limit is refused, corrected and applied. Terraform and
// the provider are real, the cluster is a fake one, and the configuration is examples/quickstart. Where a step does not
// come out as told, the demo stops with exit code 1.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// teams each have 14 topics on the cluster. Of the quickstart's three topics any two fit beside them, and all three do
// not, in whatever order Terraform plans them.
const teams = 10

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, ".", os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

// run does it all. root is the folder of this module.
func run(ctx context.Context, root string, out io.Writer) error {
	cluster, err := startCluster()
	if err != nil {
		return err
	}
	defer cluster.Close()
	w, err := tftest.NewSandbox()
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(w.Dir) }()
	fmt.Fprint(out, "Building the provider. The first time, this takes a minute or two.\n\n")
	if err := tftest.BuildProvider(ctx, w.Provider()); err != nil {
		return err
	}
	if err := copyQuickstart(root, w.Dir, cluster.Bootstrap()); err != nil {
		return err
	}

	fmt.Fprintf(out, `An IBM Event Streams instance of 2 TiB has %d topics of %d teams. Topics may reserve 90 %% of it.
Another team plans three more, with the configuration in examples/quickstart.

1. The plan is rejected before anything is changed

`, 14*teams, teams)
	stdout, stderr, code, err := w.Terraform(ctx, "plan", "-no-color", "-input=false")
	if err != nil || code != 1 {
		return fmt.Errorf("terraform plan should fail, but exited with %d: %w\n%s%s", code, err, stdout, stderr)
	}
	quote(out, "terraform plan", stderr)

	fmt.Fprint(out, "2. With the size that the error suggests, the plan passes\n\n")
	if err := correct(filepath.Join(w.Dir, "main.tf"), stderr, out); err != nil {
		return err
	}
	if err := show(ctx, w, out, planLines, "plan", "-out=plan"); err != nil {
		return err
	}

	fmt.Fprint(out, "3. The apply creates the topics\n\n")
	return show(ctx, w, out, applyLines, "apply", "plan")
}

func startCluster() (*kafkatest.Fake, error) {
	cluster, err := kafkatest.NewFake(kafkatest.EventStreamsFake())
	for n := 0; err == nil && n < 14*teams; n++ {
		name := fmt.Sprintf("team-%d.events-%d", n%teams+1, n/teams+1)
		err = cluster.Cluster.CreateTopic(name, 6, map[string]string{"retention.bytes": "1610612736"})
	}
	return cluster, err
}

// copyQuickstart copies the configuration and gives its variables their values.
func copyQuickstart(root, dir, bootstrap string) error {
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(root, "examples", "quickstart"))); err != nil {
		return err
	}
	variables, err := json.Marshal(map[string]any{
		"bootstrap_servers": strings.Split(bootstrap, ","), "tls_enabled": false, "capacity_bytes": int64(2 << 40),
	})
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "demo.auto.tfvars.json"), variables, 0o600)
}

var (
	refusedTopic = regexp.MustCompile(`with kafkastorage_topic\.this\["([^"]+)"\]`)
	offeredSize  = regexp.MustCompile(`"retention\.bytes" = "?(\d+)`)
	writtenSize  = regexp.MustCompile(`"retention\.bytes" = .*`)
)

// correct gives the refused topic the size that the error offers.
func correct(file, refusal string, out io.Writer) error {
	topic, offered := refusedTopic.FindStringSubmatch(refusal), offeredSize.FindStringSubmatch(refusal)
	if topic == nil || offered == nil {
		return errors.New("the error does not name a topic and a size that fits")
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	start := strings.Index(string(content), strconv.Quote(topic[1])+" = {")
	at := writtenSize.FindIndex(content[max(0, start):])
	if start < 0 || at == nil {
		return fmt.Errorf("%s sets no size for %s", file, topic[1])
	}
	before, old, after := content[:start+at[0]], content[start+at[0]:start+at[1]], content[start+at[1]:]
	corrected := fmt.Sprintf(`"retention.bytes" = %s`, offered[1])
	fmt.Fprintf(out, "  main.tf, %s\n  - %s\n  + %s\n\n", topic[1], old, corrected)
	return os.WriteFile(file, fmt.Appendf(nil, "%s%s%s", before, corrected, after), 0o600)
}

var (
	planLines  = regexp.MustCompile(`(?m)^ +(# kafkastorage_topic|\+ reserv).*$|^Plan: .*$`)
	applyLines = regexp.MustCompile(`(?m)^kafkastorage_topic.* Creation complete .*$|^Apply complete!.*$|^\w+ = \d.*$`)
)

// show runs a command that should succeed, and prints those of its lines that the story is about.
func show(
	ctx context.Context, w *tftest.Sandbox, out io.Writer, lines *regexp.Regexp, command, plan string,
) error {
	stdout, stderr, code, err := w.Terraform(ctx, command, "-no-color", "-input=false", plan)
	if err != nil || code != 0 {
		return fmt.Errorf("terraform %s exited with %d: %w\n%s%s", command, code, err, stdout, stderr)
	}
	quote(out, "terraform "+command+" "+plan, strings.Join(lines.FindAllString(stdout, -1), "\n"))
	return nil
}

// quote prints a command and what Terraform printed.
func quote(out io.Writer, command, text string) {
	text = strings.ReplaceAll(strings.Trim(text, "\n"), "\n", "\n  | ")
	fmt.Fprintf(out, "  $ %s\n  | %s\n\n", command, text)
}
