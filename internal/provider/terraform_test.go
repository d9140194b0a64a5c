// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// commandTimeout bounds one terraform command.
const commandTimeout = 2 * time.Minute

// builtProvider is the provider as users run it, built once per test process.
var builtProvider = sync.OnceValues(func() (string, error) {
	folder, err := os.MkdirTemp("", "kafkastorage-provider-")
	if err != nil {
		return "", err
	}
	cleanups = append(cleanups, func() error { return os.RemoveAll(folder) })
	build := exec.Command("go", "build", "-o", filepath.Join(folder, "terraform-provider-kafkastorage"), ".")
	build.Dir = filepath.Join("..", "..")
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building the provider: %w\n%s", err, output)
	}
	return folder, nil
})

// cleanups run after all tests.
var cleanups []func() error

// workspace is a folder with a configuration, and the terraform binary in it. Each
// command starts the built provider as processes of their own, as users have it:
// what plugin-testing cannot show (warnings, options, processes) is seen here.
type workspace struct {
	t      *testing.T
	folder string
	env    map[string]string
	// head comes before every configuration that is written: the provider block, mostly.
	head string
}

// newWorkspace writes a configuration into a folder of its own.
func newWorkspace(t *testing.T, configuration string) *workspace {
	t.Helper()
	provider, err := builtProvider()
	if err != nil {
		t.Fatal(err)
	}
	w := &workspace{t: t, folder: t.TempDir(), env: map[string]string{}}
	rc := filepath.Join(t.TempDir(), "terraformrc")
	override := fmt.Sprintf("provider_installation {\n  dev_overrides {\n    %q = %q\n  }\n  direct {}\n}\n",
		"kafkastorage/kafkastorage", provider)
	if err := os.WriteFile(rc, []byte(override), 0o600); err != nil {
		t.Fatal(err)
	}
	w.env["TF_CLI_CONFIG_FILE"] = rc
	w.env["CHECKPOINT_DISABLE"] = "1"
	// As in terraform-plugin-testing: making keys for each provider process takes a third of a command's time.
	w.env["TF_DISABLE_PLUGIN_TLS"] = "1"
	w.write(configuration)
	return w
}

// on is a workspace whose configurations all begin with head.
func on(t *testing.T, head string) *workspace {
	t.Helper()
	w := newWorkspace(t, head)
	w.head = head
	return w
}

// requiresProvider is what a module needs to find the provider.
const requiresProvider = `terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}
`

// write replaces the configuration.
func (w *workspace) write(configuration string) {
	w.t.Helper()
	content := []byte(requiresProvider + w.head + configuration)
	if err := os.WriteFile(filepath.Join(w.folder, "main.tf"), content, 0o600); err != nil {
		w.t.Fatal(err)
	}
}

// running is a command that has not ended.
type running struct {
	command *exec.Cmd
	output  bytes.Buffer
	ended   chan struct{}
}

// start starts a terraform command and does not wait for it.
func (w *workspace) start(arguments ...string) *running {
	w.t.Helper()
	return w.startProgram("terraform", arguments...)
}

// startProgram starts any command where terraform would run.
func (w *workspace) startProgram(name string, arguments ...string) *running {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(w.t.Context(), commandTimeout)
	r := &running{command: exec.CommandContext(ctx, name, arguments...), ended: make(chan struct{})}
	r.command.Dir = w.folder
	r.command.Env = os.Environ()
	for _, name := range slices.Sorted(maps.Keys(w.env)) {
		r.command.Env = append(r.command.Env, name+"="+w.env[name])
	}
	r.command.Stdout, r.command.Stderr = &r.output, &r.output
	if err := r.command.Start(); err != nil {
		w.t.Fatal(err)
	}
	go func() {
		defer cancel()
		defer close(r.ended)
		_ = r.command.Wait() // the state is in ProcessState
	}()
	return r
}

// outcome is what a command came to.
type outcome struct {
	code int
	text string
}

// outcome waits for the end of the command.
func (r *running) outcome() outcome {
	<-r.ended
	return outcome{code: r.command.ProcessState.ExitCode(), text: plain(r.output.String())}
}

// run runs a command, whatever its exit code.
func (w *workspace) run(arguments ...string) outcome {
	w.t.Helper()
	return w.start(arguments...).outcome()
}

// must runs a command that has to end with the given code.
func (w *workspace) must(code int, arguments ...string) outcome {
	w.t.Helper()
	got := w.run(arguments...)
	if got.code != code {
		w.t.Fatalf("terraform %s: exit %d, want %d\n%s", strings.Join(arguments, " "), got.code, code, got.text)
	}
	return got
}

// plan plans; code 0 is no change, 1 an error, 2 a change.
func (w *workspace) plan(code int, more ...string) outcome {
	w.t.Helper()
	return w.must(code, append([]string{"plan", "-no-color", "-input=false", "-detailed-exitcode"}, more...)...)
}

// apply plans and applies.
func (w *workspace) apply(code int, more ...string) outcome {
	w.t.Helper()
	return w.must(code, append([]string{"apply", "-no-color", "-input=false", "-auto-approve"}, more...)...)
}

// destroy destroys everything.
func (w *workspace) destroy(code int, more ...string) outcome {
	w.t.Helper()
	return w.apply(code, append([]string{"-destroy"}, more...)...)
}

// settle applies a configuration and plans again, which must find nothing to do and
// have nothing to say.
func (w *workspace) settle(configuration string) {
	w.t.Helper()
	w.write(configuration)
	w.apply(0)
	w.plan(0).silent(w.t, "Warning")
}

// refuse plans a configuration that is refused with one error: its title, and more texts.
func (w *workspace) refuse(configuration, title string, texts ...string) outcome {
	w.t.Helper()
	w.write(configuration)
	got := w.plan(1)
	got.says(w.t, append(texts, "Error: "+title)...)
	if n := got.count("Error:"); n != 1 {
		w.t.Errorf("%d errors:\n%s", n, got.text)
	}
	return got
}

// taint marks a resource for replacement.
func (w *workspace) taint(address string) {
	w.t.Helper()
	w.must(0, "taint", "-no-color", address)
}

// importTopic imports topic "t" to the address that [topic] gives it.
func (w *workspace) importTopic(name string) {
	w.t.Helper()
	w.must(0, "import", "-no-color", "-input=false", topicT, name)
}

// show decodes a saved plan or, without an argument, the state.
func (w *workspace) show(into any, file ...string) {
	w.t.Helper()
	got := w.must(0, append([]string{"show", "-json"}, file...)...)
	text := got.text[strings.Index(got.text, "{"):]
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber() // 64-bit numbers must arrive to the last digit
	if err := decoder.Decode(into); err != nil {
		w.t.Fatalf("decoding terraform show: %v\n%s", err, text)
	}
}

// state is the part of `terraform show -json` that these tests look at.
type state struct {
	Values struct {
		Outputs    map[string]struct{ Value any }
		RootModule struct {
			Resources []struct {
				Address string
				Tainted bool
				Values  map[string]any
			}
		} `json:"root_module"`
	}
}

// stateOf returns a resource's values in the state, or nil where it is not there.
func (w *workspace) stateOf(address string) map[string]any {
	w.t.Helper()
	var s state
	w.show(&s)
	for _, resource := range s.Values.RootModule.Resources {
		if resource.Address == address {
			return resource.Values
		}
	}
	return nil
}

// holds asserts values of a resource in the state, as JSON.
func (w *workspace) holds(address string, want map[string]string) {
	w.t.Helper()
	values := w.stateOf(address)
	got := pickJSON(values, slices.Collect(maps.Keys(want))...)
	if !maps.Equal(got, want) {
		w.t.Errorf("%s in the state: %v, want %v", address, got, want)
	}
}

// outputs applies and returns what the outputs hold.
func (w *workspace) outputs() map[string]any {
	w.t.Helper()
	w.apply(0)
	var s state
	w.show(&s)
	values := map[string]any{}
	for name, output := range s.Values.Outputs {
		values[name] = output.Value
	}
	return values
}

// pickJSON keeps some keys, as text.
func pickJSON(values map[string]any, keys ...string) map[string]string {
	picked := map[string]string{}
	for _, key := range keys {
		text, err := json.Marshal(values[key])
		if err != nil {
			text = []byte(err.Error())
		}
		picked[key] = string(text)
	}
	return picked
}

var (
	overrideWarning = regexp.MustCompile(
		`(?s)Warning: Provider development overrides are in effect.*?published\s+releases\.\s*`,
	)
	margin = regexp.MustCompile(`(?m)^[│╷╵] ?`)
	blanks = regexp.MustCompile(`\s+`)
)

// plain drops the frame that Terraform draws around diagnostics, and the warning
// about the development build that every command prints.
func plain(text string) string {
	text = margin.ReplaceAllString(text, "")
	return overrideWarning.ReplaceAllString(text, "")
}

// flat is the text with every run of blanks as one, because Terraform wraps lines.
func (o outcome) flat() string {
	return blanks.ReplaceAllString(o.text, " ")
}

// says asserts that every text is in the output, however it was wrapped.
func (o outcome) says(t *testing.T, texts ...string) {
	t.Helper()
	flat := o.flat()
	for _, text := range texts {
		if !strings.Contains(flat, blanks.ReplaceAllString(text, " ")) {
			t.Errorf("the output does not say %q:\n%s", text, o.text)
		}
	}
}

// silent asserts that none of the texts is in the output.
func (o outcome) silent(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(o.flat(), text) {
			t.Errorf("the output says %q:\n%s", text, o.text)
		}
	}
}

// count counts a text in the output.
func (o outcome) count(text string) int {
	return strings.Count(o.flat(), text)
}
