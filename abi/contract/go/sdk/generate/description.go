// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// description is the interface of docs/contract-abi.md.
type description struct {
	Name     string  `json:"name"`
	Help     string  `json:"help,omitempty"`
	Language string  `json:"language"`
	Types    []entry `json:"types,omitempty"`
	Storage  []entry `json:"storage,omitempty"`
	Methods  []entry `json:"methods,omitempty"`
	Events   []entry `json:"events,omitempty"`
	Errors   []entry `json:"errors,omitempty"`
}

// An entry is any named object of the interface.
type entry struct {
	Name      string   `json:"name"`
	Help      string   `json:"help,omitempty"`
	Type      string   `json:"type,omitempty"`
	Fields    []entry  `json:"fields,omitzero"`
	Values    []string `json:"values,omitempty"`
	Key       []string `json:"key,omitempty"`
	Value     string   `json:"value,omitempty"`
	Indexes   []index  `json:"indexes,omitempty"`
	Params    []entry  `json:"params,omitempty"`
	Returns   string   `json:"returns,omitempty"`
	View      bool     `json:"view,omitempty"`
	Payable   bool     `json:"payable,omitempty"`
	Reentrant bool     `json:"reentrant,omitempty"`
	Internal  bool     `json:"internal,omitempty"`
}

// An index of a map.
type index struct {
	Name   string   `json:"name"`
	Fields []string `json:"fields,omitempty"`
	Unique bool     `json:"unique,omitempty"`
}

var validName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]{0,47}$`)

func contains(list []entry, name string) bool {
	return slices.ContainsFunc(list, func(e entry) bool { return e.Name == name })
}

// add appends an entry, whose name must be valid and new.
func (g *generator) add(list *[]entry, e entry, at token.Pos) {
	if !validName.MatchString(e.Name) {
		g.fail(at, "%q is no name for the chain, which takes 1 to 48 ASCII letters, digits and underscores", e.Name)
	}
	if contains(*list, e.Name) {
		g.fail(at, "the name %s is used twice on the chain; rename one", e.Name)
	}
	*list = append(*list, e)
}

// camelCase turns BalanceOf into balanceOf, ID into id and URLPath into urlPath.
func camelCase(name string) string {
	end := strings.IndexFunc(name, func(c rune) bool { return c < 'A' || c > 'Z' })
	if end < 0 {
		end = len(name)
	} else if end > 1 && unicode.IsLower(rune(name[end])) {
		end--
	}
	return strings.ToLower(name[:end]) + name[end:]
}

// help returns the first paragraph of a comment on one line.
func help(comment *ast.CommentGroup) string {
	paragraph, _, _ := strings.Cut(comment.Text(), "\n\n")
	return strings.Join(strings.Fields(paragraph), " ")
}
