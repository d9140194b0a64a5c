// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package internal_test

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// A question such as "is it not Event Streams?" gives every new service Kafka's behavior without anyone deciding so.
func TestPlatforms_AreNeverCompared(t *testing.T) {
	t.Parallel()
	sources, err := testenv.Sources(t.Context())
	if err != nil || len(sources) == 0 {
		t.Fatalf("found %d files: %v", len(sources), err)
	}

	for file, source := range sources {
		if strings.HasPrefix(file, "internal/platform/") || strings.HasPrefix(file, "internal/kafkatest/") {
			continue
		}

		for _, found := range platformComparisons(t, source) {
			t.Errorf("%s has %s: add a field to platform.Platform instead", file, found)
		}
	}
}

func TestPlatforms_ComparisonsAreDetected(t *testing.T) {
	t.Parallel()
	for code, want := range map[string]bool{
		`_ = c.Platform.Name != "kafka"`:             true,
		`_ = name == "event_streams"`:                true,
		`_ = p.Title == other`:                       true,
		`switch settings.Platform.Name {}`:           true,
		`_ = platform.MSK`:                           true,
		`_ = strings.Contains(c.Platform.Name, "m")`: true,
		`_ = c.Platform.HasDisks`:                    false,
		`_ = platform.Default()`:                     false,
		`_ = fmt.Sprint(c.Platform.Title)`:           false,
	} {
		if got := platformComparisons(t, "package p\nfunc f() {"+code+"}"); (len(got) > 0) != want {
			t.Errorf("%s: %v", code, got)
		}
	}
}

var (
	particularPlatform = regexp.MustCompile(`^platform\.(Kafka|EventStreams|MSK|ApsaraMQ)`)
	platformIdentity   = regexp.MustCompile(`[pP]latform\.(Name|Title|Hosts)$|^p\.Title$`)
)

// platformComparisons finds what singles out a platform. The compiler already rejects == on the values themselves.
func platformComparisons(t *testing.T, source string) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}

	var found []string
	for node := range ast.Preorder(file) {
		var compared []ast.Expr
		switch n := node.(type) {
		case *ast.SelectorExpr:
			if text := types.ExprString(n); particularPlatform.MatchString(text) {
				found = append(found, text)
			}
		case *ast.BinaryExpr:
			if n.Op == token.EQL || n.Op == token.NEQ {
				compared = []ast.Expr{n.X, n.Y}
			}
		case *ast.SwitchStmt:
			compared = []ast.Expr{cmp.Or[ast.Expr](n.Tag, ast.NewIdent("true"))}
		case *ast.CaseClause:
			compared = n.List
		case *ast.CallExpr:
			if name := types.ExprString(n.Fun); strings.HasPrefix(name, "strings.") ||
				strings.HasPrefix(name, "slices.") {
				compared = n.Args
			}
		}

		for _, operand := range compared {
			text := types.ExprString(operand)
			if platformIdentity.MatchString(text) || slices.Contains(platform.Names(), strings.Trim(text, `"`)) {
				found = append(found, "a comparison with "+text)
			}
		}
	}
	return found
}
