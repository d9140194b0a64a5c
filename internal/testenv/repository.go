// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package testenv

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
)

// Repository returns the files that Git tracks, with their current content. Tests read folders through it, so that a
// developer's variables, states and notes do not reach them. In a source archive, it returns all files.
var Repository = sync.OnceValues(func() (fs.FS, error) {
	root, err := moduleRoot(context.Background())
	if err != nil {
		return nil, err
	}

	if _, err := os.Stat(filepath.Join(root, ".git")); errors.Is(err, fs.ErrNotExist) {
		return os.DirFS(root), nil
	}
	return trackedFiles(root)
})

// Copy copies a folder of the [Repository] into a temporary directory, and returns that directory.
func Copy(tb testing.TB, folder string) string {
	tb.Helper()
	repository, err := Repository()
	if err != nil {
		tb.Fatal(err)
	}
	files, err := fs.Sub(repository, folder)
	if err != nil {
		tb.Fatal(err)
	}

	dir := tb.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		tb.Fatal(err)
	}
	return dir
}

func moduleRoot(ctx context.Context) (string, error) {
	output, err := exec.CommandContext(ctx, "go", "env", "GOMOD").Output()
	if err != nil {
		return "", fmt.Errorf("finding the module: %w", err)
	}
	return filepath.Dir(strings.TrimSpace(string(output))), nil
}

func trackedFiles(root string) (fs.FS, error) {
	git := exec.Command("git", "-C", root, "ls-files", "-z")
	git.Stderr = os.Stderr
	names, err := git.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", git, err)
	}

	files := fstest.MapFS{}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(names), "\x00"), "\x00") {
		path := filepath.Join(root, name)
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) { // its deletion is not committed yet
			continue
		}
		if err != nil {
			return nil, err
		}

		content, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		files[name] = &fstest.MapFile{Data: content, Mode: info.Mode()}
	}
	return files, nil
}
