// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tfrun

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
)

// MarkerKind is what a plan has found out about an existing object.
type MarkerKind string

const (
	// Replaced objects belong to a resource that the plan replaces.
	Replaced MarkerKind = "replaced"
	// Transferred objects are in two resources' states after an interrupted apply.
	Transferred MarkerKind = "transferred"
	// Respelled objects are planned as they are in the state, although their configuration is written differently.
	Respelled MarkerKind = "respelled"
	// Declared objects have a number in the configuration of a resource that the apply may not plan again.
	Declared MarkerKind = "declared"
)

// Markers tell an apply what its plan has found out, where the private state cannot. Each is a file in Terraform's data
// directory.
//
// For example, Terraform applies a create_before_destroy replacement by planning the new resource again, in a new
// process and without the prior or private state. That request equals the plan of a new resource that would overwrite
// someone else's password. One must pass and the other must fail. If the marker is lost, the replacement fails and
// nothing is overwritten.
//
// A provider cannot identify a plan. A marker therefore names the cluster, the state and the kind of change, so that a
// discarded plan's marker allows nothing that the same state could not do by replacing the resource.
type Markers struct {
	dir string
	// servers is empty while the provider configuration is unknown.
	servers []string
	state   string
	// earlier has the markers that earlier processes have left.
	earlier map[string]bool
	added   sync.Map
}

func loadMarkers(servers []string) *Markers {
	dataDir := cmp.Or(os.Getenv("TF_DATA_DIR"), ".terraform")
	markers := &Markers{
		dir:     filepath.Join(dataDir, "kafkastorage-replacements"),
		earlier: map[string]bool{},
		servers: servers,
		state:   identifyState(dataDir),
	}

	entries, _ := os.ReadDir(markers.dir) // the directory only exists if a plan has left a marker
	for _, entry := range entries {
		markers.earlier[entry.Name()] = true
	}
	return markers
}

// identifyState returns the selected workspace and a hash of the backend's configuration, as terraform init and
// terraform workspace have recorded them. Either file is missing if the default applies.
func identifyState(dataDir string) string {
	selected, _ := os.ReadFile(filepath.Join(dataDir, "environment"))
	workspace := cmp.Or(os.Getenv("TF_WORKSPACE"), strings.TrimSpace(string(selected)), "default")

	var initialized struct {
		Backend struct {
			Type   string
			Config map[string]any
		}
	}
	text, _ := os.ReadFile(filepath.Join(dataDir, "terraform.tfstate"))
	_ = json.Unmarshal(text, &initialized)

	// The other settings include credentials, which may differ between the jobs of a pipeline.
	location := []any{initialized.Backend.Type}
	for _, key := range []string{"address", "bucket", "container_name", "key", "path", "prefix", "secret_suffix"} {
		location = append(location, initialized.Backend.Config[key])
	}
	return fmt.Sprintf("%q %#v", workspace, location)
}

func (m *Markers) name(kind MarkerKind, key any) string { return m.nameAt(m.servers, kind, key) }

func (m *Markers) nameAt(servers []string, kind MarkerKind, key any) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %s %s %#v", servers, m.state, kind, key)))
}

// Has reports whether an earlier process has marked the object.
func (m *Markers) Has(kind MarkerKind, key any) bool {
	return len(m.earlier) > 0 && m.earlier[m.name(kind, key)]
}

// Add marks an object. A failure is only a warning, because most replacements destroy first and need no marker.
func (m *Markers) Add(kind MarkerKind, key any) []problem.Problem {
	if m.Has(kind, key) {
		return nil
	}

	err := m.write(m.name(kind, key), nil)
	if err == nil {
		return nil
	}

	return []problem.Problem{problem.Warnf("", "Replacement cannot be recorded",
		"With create_before_destroy, the apply will take this replacement for a new resource and fail: %s\n"+
			"Set TF_DATA_DIR to a writable directory, run terraform init, and plan again.",
		problem.Sentence(err)).Shared()}
}

// SetNumber marks an object with a number, which replaces that of any earlier plan. 0 removes the marker.
func (m *Markers) SetNumber(kind MarkerKind, key any, number int64) error {
	m.remove(m.nameAt(nil, kind, key))
	if number == 0 {
		m.RemoveKind(kind, key)
		return nil
	}
	return m.write(m.name(kind, key), strconv.AppendInt(nil, number, 10))
}

// Number returns the number with which an earlier process has marked the object, or 0. That process need not have known
// the cluster. If both kinds of marker exist, the one without a cluster is newer.
func (m *Markers) Number(kind MarkerKind, key any) int64 {
	for _, name := range []string{m.nameAt(nil, kind, key), m.name(kind, key)} {
		if !m.earlier[name] {
			continue
		}
		if text, err := os.ReadFile(filepath.Join(m.dir, name)); err == nil { // an unreadable marker counts as lost
			number, _ := strconv.ParseInt(string(text), 10, 64)
			return number
		}
	}
	return 0
}

func (m *Markers) write(name string, content []byte) error {
	m.added.Store(name, true)
	if err := os.MkdirAll(m.dir, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(m.dir, name), content, 0o600)
}

// Retract deletes an object's markers if this process has added them.
func (m *Markers) Retract(key any) {
	for _, kind := range []MarkerKind{Replaced, Transferred} {
		if !m.Has(kind, key) {
			m.RemoveKind(kind, key)
		}
	}
}

// Remove deletes the markers of an object's replacement or transfer for later processes.
func (m *Markers) Remove(key any) {
	m.RemoveKind(Replaced, key)
	m.RemoveKind(Transferred, key)
}

// RemoveKind deletes one marker for later processes.
func (m *Markers) RemoveKind(kind MarkerKind, key any) { m.remove(m.name(kind, key)) }

func (m *Markers) remove(name string) {
	if _, added := m.added.LoadAndDelete(name); added || m.earlier[name] {
		_ = os.Remove(filepath.Join(m.dir, name)) // another resource may have removed it
	}
}

// LostMarkerHint ends an error that also appears if an apply lacks the markers of its plan.
const LostMarkerHint = "If this apply replaces the resource, it lacks the .terraform directory of its plan. Plan and " +
	"apply again in one directory."

// IsReplacementCreate reports whether this call plans the create half of a replacement. Terraform plans a
// replacement twice, first with the prior state, and passes the first call's private state to the second.
func IsReplacementCreate(ctx context.Context, req resource.ModifyPlanRequest, private server.PrivateState) bool {
	const key = "planned" // the private state only rejects reserved keys and invalid JSON

	if !req.State.Raw.IsNull() && !req.Plan.Raw.IsNull() {
		_ = private.SetKey(ctx, key, []byte("true"))
		return false
	}

	mark, _ := private.GetKey(ctx, key)
	_ = private.SetKey(ctx, key, nil)
	return mark != nil && req.State.Raw.IsNull() // the marker of an update is saved in the state
}
