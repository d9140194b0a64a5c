// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command demo shows a plan that exceeds the storage limit, corrects it and applies it. It runs examples/quickstart
// with real Terraform against a fake cluster, and exits with code 1 if a step has an unexpected result.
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
	"strings"
	"syscall"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// teams is the number of other teams, with 14 topics each. That leaves room for any two of the quickstart's three
// topics, so the plan fails in any order.
const teams = 9

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, ".", os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

// run runs the demo. root is the module's root directory.
func run(ctx context.Context, root string, out io.Writer) error {
	cluster, err := startCluster()
	if err != nil {
		return err
	}
	defer cluster.Close()

	const report = "report.md"
	w, err := tftest.NewSandbox("KAFKASTORAGE_REPORT_FILE=" + report)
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

	fmt.Fprintf(out, `An IBM Event Streams instance of 2 TB has %d topics of %d teams. Topics may reserve 90%% of it.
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
	if err := os.Remove(filepath.Join(w.Dir, report)); err != nil { // it has the rejected plan
		return err
	}
	if err := show(ctx, w, out, planLines, "plan", "-out=plan"); err != nil {
		return err
	}

	fmt.Fprintf(out, "3. With KAFKASTORAGE_REPORT_FILE=%s, the plan has written a report for its reviewers\n\n", report)
	markdown, err := os.ReadFile(filepath.Join(w.Dir, report))
	if err != nil {
		return err
	}
	quote(out, "cat "+report, string(markdown))

	fmt.Fprint(out, "4. The apply creates the topics\n\n")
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

// copyQuickstart copies the configuration and sets its variables. It names each file, because the folder may also have
// a user's variables and state, which lead to that user's cluster.
func copyQuickstart(root, dir, bootstrap string) error {
	for _, name := range []string{"main.tf", "outputs.tf", "variables.tf"} {
		content, err := os.ReadFile(filepath.Join(root, "examples", "quickstart", name))
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			return err
		}
	}

	variables, err := json.Marshal(map[string]any{
		"bootstrap_servers": strings.Split(bootstrap, ","), "tls_enabled": false, "capacity_bytes": int64(2e12),
	})
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "demo.auto.tfvars.json"), variables, 0o600)
}

var (
	suggestedSize  = regexp.MustCompile(`"retention\.bytes"\s+=\s+"(\d+)`)
	configuredSize = regexp.MustCompile(`"retention\.bytes" = .*`)
)

// correct sets the retention.bytes of all topics to the value that the error suggests.
func correct(file, diagnostic string, out io.Writer) error {
	suggested := suggestedSize.FindStringSubmatch(diagnostic)
	if suggested == nil {
		return errors.New("the error does not name a size that fits")
	}

	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}

	corrected := `"retention.bytes" = ` + suggested[1]
	fmt.Fprintf(out, "  main.tf, in each topic\n  - %s\n  + %s\n\n", configuredSize.Find(content), corrected)
	return os.WriteFile(file, configuredSize.ReplaceAllLiteral(content, []byte(corrected)), 0o600)
}

var (
	planLines  = regexp.MustCompile(`(?m)^ +(# kafkastorage_topic|\+ reserv).*$|^Plan: .*$`)
	applyLines = regexp.MustCompile(`(?m)^kafkastorage_topic.* Creation complete .*$|^Apply complete!.*$|^\w+ = \d.*$`)
)

// show runs a command that must succeed, and prints the matching lines of its output.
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

// quote prints a command and its output.
func quote(out io.Writer, command, text string) {
	text = strings.ReplaceAll(strings.Trim(text, "\n"), "\n", "\n  | ")
	fmt.Fprintf(out, "  $ %s\n  | %s\n\n", command, text)
}
