// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

func TestFigures_AreUpToDate(t *testing.T) {
	t.Parallel()

	folder := testenv.Copy(t, "docs/images")
	drawn := figures()
	files, err := os.ReadDir(folder)
	if err != nil || len(files) != len(drawn) {
		t.Errorf("%d files, want %d (%v)", len(files), len(drawn), err)
	}
	for name, svg := range drawn {
		if committed, err := os.ReadFile(filepath.Join(folder, name)); err != nil || string(committed) != svg {
			t.Errorf("%s is out of date: run make figures (%v)", name, err)
		}
	}
}
