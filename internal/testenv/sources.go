// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package testenv

import (
	"context"
	"io/fs"
	"os"
	"strings"
)

// Sources returns the content of the module's Go files, except tests, by their slash-separated path in the module.
//
// Go's test cache only notices the files that a test process reads itself. A test that hands the source to another
// program, such as the compiler, must therefore call this function.
func Sources(ctx context.Context) (map[string]string, error) {
	root, err := moduleRoot(ctx)
	if err != nil {
		return nil, err
	}

	module, sources := os.DirFS(root), map[string]string{}
	err = fs.WalkDir(module, ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && path != "." && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}

		content, err := fs.ReadFile(module, path)
		sources[path] = string(content)
		return err
	})
	return sources, err
}
