// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tftest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// source is the provider's address in a configuration.
const source = "kafkastorage/kafkastorage"

const module = "github.com/kafkastorage/terraform-provider-kafkastorage"

// Sandbox is a temporary directory in which the demo and the benchmark run Terraform. It contains the configuration and
// the provider executable.
type Sandbox struct {
	Dir string
	env []string
}

// NewSandbox creates the directory; the caller removes Dir. env replaces the ambient variables.
func NewSandbox(env ...string) (*Sandbox, error) {
	if _, err := testenv.TerraformVersion(); err != nil {
		return nil, fmt.Errorf("%w; run this through make, which provides Terraform", err)
	}
	dir, err := os.MkdirTemp("", "kafkastorage-")
	if err != nil {
		return nil, err
	}
	w := &Sandbox{Dir: dir, env: slices.DeleteFunc(os.Environ(), testenv.IsAmbient)}
	config := filepath.Join(dir, "terraform.tfrc")
	w.env = append(w.env, "CHECKPOINT_DISABLE=1", "TF_CLI_CONFIG_FILE="+config)
	w.env = append(w.env, env...)
	return w, os.WriteFile(config, fmt.Appendf(nil,
		"provider_installation {\n  dev_overrides {\n    %q = %q\n  }\n  direct {}\n}\n", source,
		filepath.ToSlash(dir)), 0o600)
}

// Provider is where Terraform looks for the provider's executable.
func (w *Sandbox) Provider() string {
	name := filepath.Join(w.Dir, "terraform-provider-kafkastorage")
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	return name
}

// BuildProvider builds the provider from this module's source.
func BuildProvider(ctx context.Context, file string) error {
	if _, err := testenv.Sources(ctx); err != nil { // so that a change of the provider invalidates cached test results
		return err
	}

	command := exec.CommandContext(ctx, "go", "build", "-buildvcs=false", "-o", file, module)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("building the provider: %w\n%s", err, output)
	}
	return nil
}

// Terraform runs a command and returns its exit code. A non-zero exit code is not an error.
func (w *Sandbox) Terraform(ctx context.Context, args ...string) (stdout, stderr string, code int, err error) {
	command := exec.CommandContext(ctx, "terraform", args...)
	command.Dir, command.Env = w.Dir, w.env
	var out, failures bytes.Buffer
	command.Stdout, command.Stderr = &out, &failures
	// A terminal's Ctrl-C reaches Terraform too, and a second signal would make it leave its provider behind.
	command.Cancel = func() error { return nil }
	command.WaitDelay = 30 * time.Second
	err = command.Run()
	var exit *exec.ExitError
	if ctx.Err() != nil || errors.As(err, &exit) && exit.Exited() {
		err = ctx.Err()
	}
	return out.String(), failures.String(), command.ProcessState.ExitCode(), err
}
