// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package tftest runs the Terraform CLI against the built provider. It shows what terraform-plugin-testing cannot:
// warnings, command-line options, signals and separate provider processes for plan and apply.
package tftest

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// commandTimeout bounds one terraform command.
const commandTimeout = 2 * time.Minute

// Exit codes of Terraform. Plans run with -detailed-exitcode.
const (
	Success   = 0
	Failure   = 1
	NoChanges = 0
	Changes   = 2
)

var providerDir string

// ProviderDir builds the provider once per test process and returns the directory of the executable.
var ProviderDir = sync.OnceValues(func() (string, error) {
	var err error
	if providerDir, err = os.MkdirTemp("", "kafkastorage-provider-"); err != nil {
		return "", err
	}

	executable := filepath.Join(providerDir, "terraform-provider-kafkastorage")
	return providerDir, BuildProvider(context.Background(), executable)
})

// Workspace is a temporary directory with a configuration, in which a test runs Terraform.
type Workspace struct {
	T   *testing.T
	Dir string
	Env map[string]string
	// Header is prepended to every configuration, and usually contains the provider block.
	Header string

	terraform string // the program to run
}

// NewWorkspace writes a configuration into a new temporary directory.
func NewWorkspace(t *testing.T, configuration string) *Workspace {
	t.Helper()
	testenv.RequireTerraform(t)
	provider, err := ProviderDir()
	if err != nil {
		t.Fatal(err)
	}
	w := &Workspace{T: t, Dir: t.TempDir(), Env: map[string]string{}, terraform: "terraform"}
	rc := filepath.Join(t.TempDir(), "terraformrc")
	override := fmt.Sprintf("provider_installation {\n  dev_overrides {\n    %q = %q\n  }\n  direct {}\n}\n",
		source, provider)
	if err := os.WriteFile(rc, []byte(override), 0o600); err != nil {
		t.Fatal(err)
	}
	w.Env["TF_CLI_CONFIG_FILE"] = rc
	// As in terraform-plugin-testing: making keys for each provider process takes a third of a command's time.
	w.Env["TF_DISABLE_PLUGIN_TLS"] = "1"
	w.Write(configuration)
	return w
}

// WithProvider returns a workspace with the given [Workspace.Header].
func WithProvider(t *testing.T, head string) *Workspace {
	t.Helper()
	w := NewWorkspace(t, head)
	w.Header = head
	return w
}

// RequiredProviders is the block that declares the provider in a module.
const RequiredProviders = `terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}
`

// Write replaces the configuration.
func (w *Workspace) Write(configuration string) {
	w.T.Helper()
	content := []byte(RequiredProviders + w.Header + configuration)
	if err := os.WriteFile(filepath.Join(w.Dir, "main.tf"), content, 0o600); err != nil {
		w.T.Fatal(err)
	}
}

// Process is a running command.
type Process struct {
	Command *exec.Cmd
	output  bytes.Buffer
	Done    chan struct{}
}

// Start starts a terraform command and does not wait for it.
func (w *Workspace) Start(arguments ...string) *Process {
	w.T.Helper()
	return w.StartProgram(w.terraform, arguments...)
}

// StartProgram starts any program in the workspace's directory and environment.
func (w *Workspace) StartProgram(name string, arguments ...string) *Process {
	w.T.Helper()
	testenv.RequireTools(w.T, name)
	ctx, cancel := context.WithTimeout(w.T.Context(), commandTimeout)
	r := &Process{Command: exec.CommandContext(ctx, name, arguments...), Done: make(chan struct{})}
	r.Command.Dir = w.Dir
	r.Command.Env = os.Environ()
	for _, name := range slices.Sorted(maps.Keys(w.Env)) {
		r.Command.Env = append(r.Command.Env, name+"="+w.Env[name])
	}
	r.Command.Stdout, r.Command.Stderr = &r.output, &r.output
	if err := r.Command.Start(); err != nil {
		w.T.Fatal(err)
	}
	go func() {
		defer cancel()
		defer close(r.Done)
		_ = r.Command.Wait() // the state is in ProcessState
	}()
	return r
}

// Wait waits for the end of the command.
func (r *Process) Wait() Result {
	<-r.Done
	return Result{Code: r.Command.ProcessState.ExitCode(), Text: plain(r.output.String())}
}

// Run runs a command, whatever its exit code.
func (w *Workspace) Run(arguments ...string) Result {
	w.T.Helper()
	return w.Start(arguments...).Wait()
}

// MustRun runs a command that has to end with the given code.
func (w *Workspace) MustRun(code int, arguments ...string) Result {
	w.T.Helper()
	got := w.Run(arguments...)
	if got.Code != code {
		w.T.Fatalf("terraform %s: exit %d, want %d\n%s", strings.Join(arguments, " "), got.Code, code, got.Text)
	}
	return got
}

// Plan runs a plan that must end with NoChanges, Changes or Failure.
func (w *Workspace) Plan(code int, more ...string) Result {
	w.T.Helper()
	return w.MustRun(code, append([]string{"plan", "-no-color", "-input=false", "-detailed-exitcode"}, more...)...)
}

// Apply plans and applies.
func (w *Workspace) Apply(code int, more ...string) Result {
	w.T.Helper()
	return w.MustRun(code, append([]string{"apply", "-no-color", "-input=false", "-auto-approve"}, more...)...)
}

// Destroy destroys everything.
func (w *Workspace) Destroy(code int, more ...string) Result {
	w.T.Helper()
	return w.Apply(code, append([]string{"-destroy"}, more...)...)
}

// Converge applies a configuration, and asserts that the next plan has neither changes nor warnings.
func (w *Workspace) Converge(configuration string) {
	w.T.Helper()
	w.Write(configuration)
	w.Apply(Success)
	w.Plan(NoChanges).Omits(w.T, "Warning")
}

// SavePlan plans into the file "saved", and returns the output and whether the plan has passed.
func (w *Workspace) SavePlan(flags ...string) (planned Result, passes bool) {
	w.T.Helper()
	planned = w.Run(append([]string{"plan", "-no-color", "-input=false", "-out=saved"}, flags...)...)
	return planned, planned.Code == Success
}

// ExpectSavedPlanToApply asserts what a plan that passes promises: its apply succeeds, and the next plan is empty. The
// apply is another process, in which the provider only sees the resources that change. It returns the apply's output.
func (w *Workspace) ExpectSavedPlanToApply() Result {
	w.T.Helper()
	applied := w.Apply(Success, "saved")
	w.Plan(NoChanges)
	return applied
}

// ExpectError asserts that the plan of a configuration fails with exactly one error, which has the title and texts.
func (w *Workspace) ExpectError(configuration, title string, texts ...string) Result {
	w.T.Helper()
	w.Write(configuration)
	got := w.Plan(Failure)
	got.Contains(w.T, append(texts, "Error: "+title)...)
	if n := got.Count("Error:"); n != 1 {
		w.T.Errorf("%d errors:\n%s", n, got.Text)
	}
	return got
}

// Taint marks a resource for replacement.
func (w *Workspace) Taint(address string) {
	w.T.Helper()
	w.MustRun(Success, "taint", "-no-color", address)
}

// WriteFiles writes files into the folder of the configuration.
func (w *Workspace) WriteFiles(files map[string]string) {
	w.T.Helper()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(w.Dir, name), []byte(content), 0o600); err != nil {
			w.T.Fatal(err)
		}
	}
}

// ConvergeWithWarnings applies a configuration, and asserts that the next plan has no changes.
func (w *Workspace) ConvergeWithWarnings(configuration string) {
	w.T.Helper()
	w.Write(configuration)
	w.Apply(Success)
	w.Plan(NoChanges)
}

// ApplyConfig replaces the configuration and applies it successfully.
func (w *Workspace) ApplyConfig(configuration string, flags ...string) Result {
	w.T.Helper()
	w.Write(configuration)
	return w.Apply(Success, flags...)
}

// ExpectPlan plans a changed configuration and asserts that the output contains the texts. The plan must fail if the
// first text starts with "Error: ". Without texts, it must have no warnings.
func (w *Workspace) ExpectPlan(configuration string, texts ...string) Result {
	w.T.Helper()
	if len(texts) > 0 && strings.HasPrefix(texts[0], "Error: ") {
		return w.ExpectError(configuration, strings.TrimPrefix(texts[0], "Error: "), texts[1:]...)
	}

	w.Write(configuration)
	got := w.Plan(Changes)
	got.Contains(w.T, texts...)
	if len(texts) == 0 {
		got.Omits(w.T, "Warning")
	}
	return got
}

// For returns the same workspace for use in a sequential subtest.
func (w *Workspace) For(t *testing.T) *Workspace {
	shared := *w
	shared.T = t
	return &shared
}
