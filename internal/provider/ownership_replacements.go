// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"github.com/hashicorp/terraform-plugin-log/tflog"
)

// replacementMarkers tell an apply which objects belong to resources that its plan replaces.
//
// When Terraform applies a create_before_destroy replacement, it first plans the new resource again, in a new process
// and without the prior or private state. That request equals the plan of a new resource that would overwrite someone
// else's password. One must pass and the other must fail, so the plan leaves an empty file for each object in
// Terraform's data directory. If the file is lost, the replacement fails and nothing is overwritten.
type replacementMarkers struct {
	dir     string
	servers []string
	// earlier has the markers that earlier processes have left.
	earlier map[string]bool
	added   sync.Map
}

func loadReplacementMarkers(servers []string) *replacementMarkers {
	markers := &replacementMarkers{
		dir:     filepath.Join(cmp.Or(os.Getenv("TF_DATA_DIR"), ".terraform"), "kafkastorage-replacements"),
		servers: servers,
		earlier: map[string]bool{},
	}

	entries, _ := os.ReadDir(markers.dir) // the directory exists only after a replacement
	for _, entry := range entries {
		markers.earlier[entry.Name()] = true
	}
	return markers
}

func (m *replacementMarkers) name(key any) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %#v", m.servers, key)))
}

// has reports whether an earlier process has marked the object.
func (m *replacementMarkers) has(key any) bool {
	return len(m.earlier) > 0 && m.earlier[m.name(key)]
}

// add marks an object. A failure is only logged, because most replacements destroy first and need no marker.
func (m *replacementMarkers) add(ctx context.Context, key any) {
	if m.has(key) {
		return
	}

	m.added.Store(key, true)
	err := os.MkdirAll(m.dir, 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(m.dir, m.name(key)), nil, 0o600)
	}
	if err != nil {
		tflog.Warn(ctx, "Cannot record the planned replacement", map[string]any{"error": err.Error()})
	}
}

// retract deletes a marker if this process has added it.
func (m *replacementMarkers) retract(key any) {
	if !m.has(key) {
		m.remove(key)
	}
}

// remove deletes a marker for later processes.
func (m *replacementMarkers) remove(key any) {
	if _, added := m.added.LoadAndDelete(key); added || m.has(key) {
		_ = os.Remove(filepath.Join(m.dir, m.name(key))) // another resource may have removed it
	}
}
