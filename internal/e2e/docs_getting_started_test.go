// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

package e2e_test

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

var (
	// A block's caption is the line before it.
	guideBlock   = regexp.MustCompile("(?ms)(?:^([^\n]*:)\n\n)?^```(\\w+)\n(.*?)^```$")
	savedAs      = regexp.MustCompile("as `([\\w.]+)`:$")
	colors       = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	trailing     = regexp.MustCompile(`(?m) +$`)
	localAddress = regexp.MustCompile(`127\.0\.0\.1:\d+`)
)

// Follows the guide from top to bottom, with an empty home directory and no CLI configuration. Each output must be in
// that of the commands before it, character by character.
func TestDocs_GettingStarted(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	testenv.RequireTerraform(t)
	testenv.RequireTools(t, "bash", "make")

	blocks := guideBlock.FindAllStringSubmatch(docs("guides/getting-started.md"), -1)
	r := &reader{t: t, home: t.TempDir(), dir: t.TempDir()}
	commands := blocks[0][3]
	if !strings.Contains(commands, "make install") { // after make registry; a test cannot rely on a release
		commands = "make install\n" + commands
	}
	r.startSandbox(commands)

	for _, block := range blocks[1:] {
		caption, language, text := block[1], block[2], localAddress.ReplaceAllString(block[3], r.address)
		switch language {
		case "shell":
			r.run(text)
		case "text":
			if !strings.Contains(r.seen, text) {
				t.Fatalf("the guide shows:\n%s\nbut the reader sees:\n%s", text, r.seen)
			}
		case "hcl":
			r.save(savedAs.FindStringSubmatch(caption)[1], text)
		case "diff":
			removed, added, _ := strings.Cut(strings.TrimPrefix(text, "-"), "\n+")
			r.save("main.tf", strings.Replace(readText(filepath.Join(r.dir, "main.tf")), removed+"\n", added, 1))
		default:
			t.Fatalf("a reader cannot follow a block in %s", language)
		}
	}
}

// Runs the installation guide's commands in a root module, and then installs the provider from nothing but their files.
func TestDocs_LockFileForAnotherSystem(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	testenv.RequireTools(t, "make")
	blocks := blocksOf(docs("guides/installation.md"), "shell")
	commands := blocks[slices.IndexFunc(blocks, func(block string) bool { return strings.Contains(block, " lock ") })]

	w := tftest.NewWorkspace(t, "")
	w.Env["CLONE"], w.Env["TF_CLI_CONFIG_FILE"] = must(filepath.Abs(root)), os.DevNull
	w.Env["MAKEFLAGS"] = "-s flags=-buildvcs=false CGO_ENABLED=" + os.Getenv("CGO_ENABLED") // reuses the build cache

	// The guide's runner is Linux, and this test's is whatever it runs on.
	here := strings.NewReplacer("linux", runtime.GOOS, "amd64", runtime.GOARCH)
	if got := w.StartProgram("bash", "-ec", here.Replace(commands)).Wait(); got.Code != tftest.Success {
		t.Fatal(got.Text)
	}
	w.MustRun(tftest.Success, "init", "-lockfile=readonly")
}

// reader is someone with two terminals.
type reader struct {
	t         *testing.T
	home, dir string
	// address is the sandbox's. It differs from the guide's, so that the test can run beside a sandbox.
	address string
	// exports are the variables that the second terminal has set, and seen is the last output.
	exports, seen string
}

// startSandbox runs commands in the clone until they wait for Ctrl-C, which they get when the test ends.
func (r *reader) startSandbox(commands string) {
	shell := exec.Command("bash", "-ec", commands) //nolint:noctx // the cleanup interrupts it, as a reader would
	// These build flags and settings reuse the build cache of the other tests.
	shell.Env = append(os.Environ(), "MAKEFLAGS=-s PORT=0 flags=-buildvcs=false GOBIN="+r.home+
		" CGO_ENABLED="+os.Getenv("CGO_ENABLED")+" PLUGIN_DIR="+filepath.Join(r.home, ".terraform.d", "plugins"))
	shell.Dir, shell.Stderr, shell.SysProcAttr = root, r.t.Output(), &syscall.SysProcAttr{Setpgid: true}
	lines := bufio.NewScanner(must(shell.StdoutPipe()))
	if err := shell.Start(); err != nil {
		r.t.Fatal(err)
	}

	r.t.Cleanup(func() {
		if err := syscall.Kill(-shell.Process.Pid, syscall.SIGINT); err != nil {
			r.t.Error(err)
		}
		_ = shell.Wait() // make reports the interrupt
	})

	for !strings.Contains(r.seen, "Ctrl-C") {
		if !lines.Scan() {
			r.t.Fatalf("the sandbox has ended (read error: %v):\n%s", lines.Err(), r.seen)
		}
		r.seen += lines.Text() + "\n"
	}
	r.address = localAddress.FindString(r.seen)
}

// run runs commands in the second terminal. The next output decides whether they had to succeed.
func (r *reader) run(commands string) {
	if strings.HasPrefix(commands, "export ") {
		r.exports += commands
		return
	}

	shell := exec.CommandContext(r.t.Context(), "bash", "-ec", r.exports+commands)
	shell.Dir, shell.Env = r.dir, append(os.Environ(), "HOME="+r.home)
	output, err := shell.CombinedOutput()
	r.seen = trailing.ReplaceAllString(colors.ReplaceAllString(string(output), ""), "")
	if code := shell.ProcessState.ExitCode(); code != tftest.Success && code != tftest.Failure {
		r.t.Fatalf("%v\n%s", err, r.seen)
	}
}

func (r *reader) save(name, content string) {
	if err := os.WriteFile(filepath.Join(r.dir, name), []byte(content), 0o600); err != nil {
		r.t.Fatal(err)
	}
}
