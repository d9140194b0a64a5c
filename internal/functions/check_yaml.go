// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/function"
	"go.yaml.in/yaml/v3"
)

type checkYAMLFunction struct{ functionBase }

func newCheckYAMLFunction() function.Function {
	return checkYAMLFunction{functionBase{"check_yaml"}}
}

func (checkYAMLFunction) Definition(
	_ context.Context,
	_ function.DefinitionRequest,
	resp *function.DefinitionResponse,
) {
	resp.Definition = function.Definition{
		Summary: "Reject YAML in which one value would silently replace another",
		MarkdownDescription: "Returns YAML text unchanged, or fails if `yamldecode` would silently drop a value: a " +
			"map has a key twice, or a merge (`<<`) sets a key that the map already has. In a file of topics, that " +
			"can shorten a retention or revoke access. A key may follow a merge to override it, but two merged " +
			"maps may not share a key, even with the same value.\n\n" +
			"The error names the two lines of one such mistake. Syntax errors are left to `yamldecode`. Keys are " +
			"compared as text, so quote those that YAML would read as numbers or booleans, such as `1.10` or `on`.",
		Parameters: []function.Parameter{
			function.StringParameter{Name: "text", MarkdownDescription: "The content of the file."},
		},
		Return: function.StringReturn{},
	}
}

func (checkYAMLFunction) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	var text string
	if resp.Error = req.Arguments.Get(ctx, &text); resp.Error != nil {
		return
	}

	if err := checkYAML(text); err != nil {
		resp.Error = function.NewFuncError(err.Error())
		return
	}
	resp.Error = resp.Result.Set(ctx, text)
}

func checkYAML(text string) error {
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(text), &document); err != nil {
		return nil //nolint:nilerr // yamldecode reports where the mistake is, and this parser where its block begins
	}
	return yamlChecker{merged: map[*yaml.Node][]string{}}.checkNode(&document)
}

// mergeKey also merges if it is quoted, as in yamldecode.
const mergeKey = "<<"

// yamlChecker checks one document.
type yamlChecker struct {
	// merged has the keys of each map that has been merged, so that a chain of merges is followed only once.
	merged map[*yaml.Node][]string
}

// checkNode checks every map at or below a node. It follows no alias, because the anchor is checked where it stands.
func (c yamlChecker) checkNode(node *yaml.Node) error {
	if err := c.checkKeys(node); err != nil {
		return err
	}

	for _, child := range node.Content {
		if err := c.checkNode(child); err != nil {
			return err
		}
	}
	return nil
}

// checkKeys rejects a key that a later key or merge replaces. Contrary to YAML, yamldecode lets the merge win.
func (c yamlChecker) checkKeys(node *yaml.Node) error {
	ownLines, mergeLines := map[string]int{}, map[string]int{}
	for key, value := range entriesOf(node) {
		if key.Value != mergeKey {
			if line, isSet := ownLines[key.Value]; isSet {
				return fmt.Errorf("%q is in line %d and again in line %d. Combine the two", key.Value, line, key.Line)
			}
			ownLines[key.Value] = key.Line
			continue
		}

		for name, at := range c.mergedBy(value) {
			if line, isSet := ownLines[name]; isSet {
				return fmt.Errorf("<< in line %d would replace %q of line %d. Put << first", key.Line, name, line)
			}
			if line, isSet := mergeLines[name]; isSet {
				return fmt.Errorf("<< sets %q in line %d and again in line %d. Merge only one of the two maps, and "+
					"write out the keys that you need from the other", name, line, at)
			}
			mergeLines[name] = at
		}
	}
	return nil
}

// mergedBy yields each key that a merge sets, with the line of its map. OpenTofu 1.12 also merges a list of maps.
func (c yamlChecker) mergedBy(value *yaml.Node) iter.Seq2[string, int] {
	return func(yield func(name string, line int) bool) {
		sources := []*yaml.Node{value}
		if list := resolveAlias(value); list.Kind == yaml.SequenceNode {
			sources = list.Content
		}

		for _, source := range sources {
			for _, name := range c.keysOf(resolveAlias(source)) {
				if !yield(name, source.Line) {
					return
				}
			}
		}
	}
}

// keysOf returns the distinct keys of a map, including those of its own merges.
func (c yamlChecker) keysOf(node *yaml.Node) []string {
	if names, isKnown := c.merged[node]; isKnown {
		return names
	}
	c.merged[node] = nil // ends the recursion if the map merges itself

	var names []string
	for key, value := range entriesOf(node) {
		if key.Value != mergeKey {
			names = append(names, key.Value)
			continue
		}
		for name := range c.mergedBy(value) {
			names = append(names, name)
		}
	}

	slices.Sort(names)
	c.merged[node] = slices.Compact(names)
	return c.merged[node]
}

// entriesOf yields the keys and values of a map, and nothing for other nodes. yamldecode itself rejects a key that is
// not a scalar.
func entriesOf(node *yaml.Node) iter.Seq2[*yaml.Node, *yaml.Node] {
	return func(yield func(key, value *yaml.Node) bool) {
		if node.Kind != yaml.MappingNode {
			return
		}

		for entry := range slices.Chunk(node.Content, 2) {
			if entry[0].Kind == yaml.ScalarNode && !yield(entry[0], entry[1]) {
				return
			}
		}
	}
}

func resolveAlias(node *yaml.Node) *yaml.Node {
	if node.Kind == yaml.AliasNode {
		return node.Alias
	}
	return node
}
