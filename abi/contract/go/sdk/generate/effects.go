// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"slices"
)

// effects finds code whose effect would be lost at the end of a call.
type effects struct {
	*generator
	reported  map[string]bool
	isRefused bool
}

func (g *generator) checkEffects() {
	e := &effects{generator: g, reported: map[string]bool{}}
	for _, file := range g.files {
		ast.Inspect(file, e.checkDropped)
	}
	for _, method := range g.writers {
		e.checkCopies(method)
	}
	if e.isRefused {
		os.Exit(1)
	}
}

// report prints an error or a warning, once.
func (e *effects) report(isError bool, at token.Pos, text string) {
	out := os.Stderr
	if !isError {
		out, text = os.Stdout, "warning: "+text
	}
	if line := e.place(at) + ": " + text; !e.reported[line] {
		e.reported[line], e.isRefused = true, e.isRefused || isError
		fmt.Fprintln(out, line)
	}
}

// callee returns the function of a call, or nil.
func (e *effects) callee(call *ast.CallExpr) *types.Func {
	id, _ := call.Fun.(*ast.Ident)
	if selector, ok := call.Fun.(*ast.SelectorExpr); ok {
		id = selector.Sel
	}
	if f, ok := e.info.Uses[id].(*types.Func); ok && f.Pkg() != nil {
		return f.Origin()
	}
	return nil
}

// reach returns all nodes below the given ones and in the functions that they use.
func (g *generator) reach(roots ...ast.Node) (nodes []ast.Node) {
	for i := 0; i < len(roots); i++ {
		for node := range ast.Preorder(roots[i]) {
			nodes = append(nodes, node)
			id, _ := node.(*ast.Ident)
			if f, ok := g.info.Uses[id].(*types.Func); ok && f.Pkg() == g.pkg {
				for _, declaration := range g.named[id.Name] {
					if !slices.Contains(roots, ast.Node(declaration.Body)) {
						roots = append(roots, declaration.Body)
					}
				}
			}
		}
	}
	return nodes
}

func isReference(t types.Type) bool {
	switch t.Underlying().(type) {
	case *types.Pointer, *types.Slice, *types.Map:
		return true
	}
	return false
}

func isPointer(t types.Type) bool {
	_, ok := t.Underlying().(*types.Pointer)
	return ok
}

func assigned(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.AssignStmt:
		return node.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{node.X}
	}
	return nil
}

// checkDropped finds calls that do nothing.
func (e *effects) checkDropped(node ast.Node) bool {
	call, _ := node.(*ast.CallExpr)
	statement, isDropped := node.(*ast.ExprStmt)
	if isDropped {
		call, _ = statement.X.(*ast.CallExpr)
	}
	if call == nil {
		return true
	}
	f := e.callee(call)
	switch t := cmp.Or(e.info.TypeOf(call), types.Type(types.Typ[types.Invalid])); {
	case f == nil:
	case f.FullName() == "time.AfterFunc":
		e.report(true, call.Pos(), "no time passes in a call, so this function would never run; use vt.Schedule")
	case isDropped && f.FullName() == "(*vtchain/wire.Error).With":
		e.report(true, call.Pos(), "this error is dropped; return it")
	case isDropped && (isNamed(t, sdk, "Query") || isNamed(t, "iter", "Seq2") && f.Pkg().Path() == sdk):
		e.report(true, call.Pos(), f.Name()+" changes nothing; use its result")
	case isDropped && isNamed(t, sdk, "Amount") && f.Pkg().Path() == sdk && f.Name() != "Get":
		e.report(false, call.Pos(), f.Name()+" returns a new amount, which is dropped here")
	}
	return true
}
