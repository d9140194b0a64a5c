// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// Checks the names in all examples, including those that Terraform does not: attributes of objects, import identities
// (up to 1.11) and list blocks (up to 1.13).
func TestDocs_NamesMatchSchemas(t *testing.T) {
	t.Parallel()
	texts := map[string]string{}
	for _, page := range pages() {
		texts[page] = strings.Join(blocksOf(readText(page), "terraform"), "\n")
	}

	examples := must(fs.Sub(must(testenv.Repository()), "examples"))
	if err := fs.WalkDir(examples, ".", func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, ".tf") || strings.HasSuffix(path, ".hcl") {
			texts[path] = string(must(fs.ReadFile(examples, path)))
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}

	schemas := currentContract(t)
	for path, text := range texts {
		file, problems := hclsyntax.ParseConfig([]byte(text), path, hcl.InitialPos)
		if problems.HasErrors() {
			t.Error(problems)
			continue
		}
		for _, block := range file.Body.(*hclsyntax.Body).Blocks { //nolint:forcetypeassert // ParseConfig returns it
			for _, wrong := range schemas.compareBlock(block, text) {
				t.Errorf("%s: %s", path, wrong)
			}
		}
	}
}

var ourKind = regexp.MustCompile(`\bkafkastorage_\w+`)

func (o contract) compareBlock(block *hclsyntax.Block, text string) (wrong []string) {
	switch path := strings.Join(append([]string{block.Type}, block.Labels...), "."); {
	case path == "provider.kafkastorage":
		return o.compare("provider", block.Body)
	case block.Type == "import":
		to, identity := block.Body.Attributes["to"], block.Body.Attributes["identity"]
		if identity != nil {
			kind := ourKind.Find(to.Expr.Range().SliceBytes([]byte(text)))
			return o.compare("identity."+string(kind), identity.Expr)
		}
	case block.Type == "list":
		for _, config := range block.Body.Blocks {
			wrong = append(wrong, o.compare("list."+block.Labels[0], config.Body)...)
		}
	case ourKind.MatchString(path):
		return o.compare(block.Type+"."+block.Labels[0], block.Body)
	}

	return wrong
}

// metaArguments are defined by Terraform, not by a schema.
var metaArguments = []string{"alias", "count", "depends_on", "for_each", "lifecycle", "provider"}

// compare returns the unknown and the missing required arguments of a block or value.
func (o contract) compare(path string, node hclsyntax.Node) (wrong []string) {
	inner := map[string]hclsyntax.Node{}
	switch node := node.(type) {
	case *hclsyntax.Body:
		for name, attribute := range node.Attributes {
			inner[name] = attribute.Expr
		}
		for _, block := range node.Blocks {
			inner[block.Type] = block.Body
		}
	case *hclsyntax.ObjectConsExpr:
		for _, item := range node.Items {
			if key, problems := item.KeyExpr.Value(nil); !problems.HasErrors() { // skips computed keys
				inner[key.AsString()] = item.ValueExpr
			}
		}
	case *hclsyntax.TupleConsExpr:
		for i, element := range node.Exprs {
			inner[strconv.Itoa(i)] = element
		}
	default:
		return nil
	}

	for name, value := range inner {
		at := path + "." + name
		if _, each := o[path+".*"]; each {
			at = path + ".*"
		}
		if words := o[at]; !slices.Contains(words, "argument") {
			if !slices.Contains(metaArguments, name) {
				wrong = append(wrong, at+" is not an argument")
			}
		} else if strings.HasPrefix(words[0], "object-") || strings.HasPrefix(words[0], "block-") {
			wrong = append(wrong, o.compare(at, value)...)
		}
	}

	for at, words := range o {
		name, below := strings.CutPrefix(at, path+".")
		if below && !strings.Contains(name, ".") && slices.Contains(words, "required") && inner[name] == nil {
			wrong = append(wrong, at+" is missing")
		}
	}
	return wrong
}
