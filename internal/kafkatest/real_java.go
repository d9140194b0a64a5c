// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	installTimeout = 10 * time.Minute
	startTimeout   = 2 * time.Minute
	stopTimeout    = 20 * time.Second
)

//go:embed java
var javaFiles embed.FS

// installKafka returns the class path for a cluster: Kafka's jars, which Maven downloads, and our own classes. Both are
// kept in the user's cache directory, which is locked because other test processes share it.
func installKafka(opts RealOptions) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}

	root := filepath.Join(cache, "terraform-provider-kafkastorage")
	if err := os.MkdirAll(root, 0o755); err != nil {
		return "", err
	}

	unlock, err := lockFile(filepath.Join(root, "lock"))
	if err != nil {
		return "", err
	}
	defer unlock()

	home := filepath.Join(root, fmt.Sprintf("kafka-%s-%s-%x", opts.version(), opts.mode(), javaFilesHash()))
	if _, err := os.Stat(home); err != nil {
		if err := build(home, opts); err != nil {
			return "", err
		}
	}

	classPath := []string{
		filepath.Join(home, "java", "common"), filepath.Join(home, "classes"), filepath.Join(home, "lib", "*"),
	}

	return strings.Join(classPath, string(os.PathListSeparator)), nil
}

func javaFilesHash() []byte {
	hash := sha256.New()
	names, _ := fs.Glob(javaFiles, "java/*/*") // reading embedded files cannot fail
	for _, name := range names {
		text, _ := javaFiles.ReadFile(name)
		_, _ = hash.Write(text)
	}

	return hash.Sum(nil)[:6]
}

// build downloads the jars to home/lib and compiles our sources to home/classes. It creates home only on success.
func build(home string, opts RealOptions) error {
	dir, err := os.MkdirTemp(filepath.Dir(home), "partial-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()

	if err := os.CopyFS(dir, javaFiles); err != nil {
		return err
	}

	classifier := "test" // of the jar that contains LocalTieredStorage
	if opts.version() == realKafkaVersion {
		classifier = "test-fixtures"
	}

	arguments := []string{
		"-q", "-B", "-f", "java/" + opts.mode() + "/pom.xml", "dependency:copy-dependencies",
		"-DoutputDirectory=" + filepath.Join(dir, "lib"), "-Dkafka.version=" + opts.version(),
		"-Dtier.classifier=" + classifier,
	}
	if !opts.atLeast(2, 4) {
		arguments = append(arguments, "-Pbefore-2.4")
	}
	if err := runTool(dir, "mvn", arguments...); err != nil {
		return err
	}

	arguments = []string{"--release", "17", "-proc:none", "-d", "classes", "-cp", "lib/*"}
	for _, folder := range []string{"common", opts.mode()} {
		sources, _ := fs.Glob(javaFiles, "java/"+folder+"/*.java")
		arguments = append(arguments, sources...)
	}

	if err := runTool(dir, "javac", arguments...); err != nil {
		return err
	}

	return os.Rename(dir, home)
}

func runTool(dir, program string, arguments ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), installTimeout)
	defer cancel()

	command := exec.CommandContext(ctx, program, arguments...)
	command.Dir = dir
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", program, err, output[max(0, len(output)-4000):])
	}

	return nil
}

// javaArguments returns the JVM arguments for nodes with these property files. A test cluster is too short-lived to
// benefit from the optimizing compiler or a concurrent garbage collector.
func javaArguments(classPath string, opts RealOptions, cluster string, files []string) []string {
	arguments := []string{
		"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx384m",
		// Kafka only reads key sets from this allowlist.
		"-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file://" + filepath.Join(filepath.Dir(files[0]), "keys.json"),
		"-cp", classPath, "kafkastorage.Main",
	}

	if opts.ZooKeeper {
		return append(arguments, files...)
	}

	policy := "event_streams"
	if opts.Policy == "kafka" {
		policy = opts.Policy
	}

	return slices.Concat(arguments, []string{cluster, policy}, files)
}

// clusterID returns a random ID in Kafka's format: 16 bytes in URL-safe base64.
func clusterID() string {
	id := make([]byte, 16)
	_, _ = rand.Read(id) // never fails
	id[0] &= 0x3f        // start with a letter, because the storage tool would take a dash for an option
	return base64.RawURLEncoding.EncodeToString(id)
}

// realProcess is a Java process.
type realProcess struct {
	command *exec.Cmd
	input   io.Closer
	log     string
	done    chan struct{} // closed when the process has ended
}

func startRealProcess(arguments []string, dir string) (*realProcess, error) {
	p := &realProcess{
		command: exec.Command("java", arguments...), log: filepath.Join(dir, "log"), done: make(chan struct{}),
	}

	log, err := os.Create(p.log)
	if err != nil {
		return nil, err
	}
	defer func() { _ = log.Close() }()

	p.command.Dir, p.command.Stdout, p.command.Stderr = dir, log, log
	// The broker exits when this pipe closes, which happens even if the test process is killed.
	if p.input, err = p.command.StdinPipe(); err != nil {
		return nil, err
	}

	if err := p.command.Start(); err != nil {
		return nil, err
	}

	go func() {
		defer close(p.done)
		_ = p.command.Wait()
	}()

	return p, nil
}

// awaitReady waits until all nodes are ready and returns the port of the control server.
func (p *realProcess) awaitReady() (port string, err error) { return p.await(`READY (\d+)\n`, 1) }

// await waits until a pattern occurs n times in the log, and returns its first capture group.
func (p *realProcess) await(pattern string, n int) (group string, err error) {
	expression := regexp.MustCompile(pattern)
	err = poll(startTimeout, func() (bool, error) {
		log, err := os.ReadFile(p.log)
		if found := expression.FindAllSubmatch(log, n); len(found) == n {
			group = string(found[0][1])
			return true, nil
		}

		select {
		case <-p.done:
			return false, errors.New("the broker has exited")
		default:
			return false, err
		}
	})
	if err != nil {
		err = fmt.Errorf("waiting for %q: %w; end of the log:\n%s", pattern, err, p.tail())
	}

	return group, err
}

// stop closes the process's input to shut it down, and kills it after a timeout.
func (p *realProcess) stop() error {
	_ = p.input.Close()
	select {
	case <-p.done:
		return nil
	case <-time.After(stopTimeout):
		p.kill()
		return fmt.Errorf("the broker did not stop within %v and was killed", stopTimeout)
	}
}

func (p *realProcess) kill() {
	_ = p.command.Process.Kill()
	<-p.done
}

// tail returns the end of the log.
func (p *realProcess) tail() string {
	log, err := os.ReadFile(p.log)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(log)), "\n")
	return strings.Join(lines[max(0, len(lines)-60):], "\n")
}
