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
	functions []*ast.FuncDecl
	// named finds functions by name alone, which covers calls through interfaces.
	named map[string][]*ast.FuncDecl
	// changes has the variables that a function changes a part of.
	changes   map[types.Object]bool
	reported  map[string]bool
	isRefused bool
}

func (g *generator) checkEffects() {
	e := &effects{generator: g, named: map[string][]*ast.FuncDecl{}}
	e.changes, e.reported = map[types.Object]bool{}, map[string]bool{}
	for _, file := range g.files {
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil {
				e.functions = append(e.functions, f)
				e.named[f.Name.Name] = append(e.named[f.Name.Name], f)
			}
		}
		ast.Inspect(file, e.checkDropped)
	}
	// A function may pass its parameter on to one that changes it.
	for count := -1; count != len(e.changes); {
		count = len(e.changes)
		for _, f := range e.functions {
			for node := range ast.Preorder(f) {
				for _, target := range e.changed(node) {
					if id, ok := base(target).(*ast.Ident); ok {
						e.changes[e.info.Uses[id]] = true
					}
				}
			}
		}
	}
	for _, f := range e.functions {
		if isView, isMethod := g.isView[f]; isMethod {
			e.checkVariables(f)
			if !isView && !converter.MatchString(f.Name.Name) {
				e.checkCopies(f)
			}
		}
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

// base strips fields, subscripts and pointer operations from an expression.
func base(x ast.Expr) ast.Expr {
	switch x := ast.Unparen(x).(type) {
	case *ast.SelectorExpr:
		return base(x.X)
	case *ast.IndexExpr:
		return base(x.X)
	case *ast.SliceExpr:
		return base(x.X)
	case *ast.StarExpr:
		return base(x.X)
	case *ast.UnaryExpr:
		return base(x.X)
	default:
		return x
	}
}

// callee returns the function of a call, or nil, and the receiver of a method.
func (e *effects) callee(call *ast.CallExpr) (f *types.Func, receiver ast.Expr) {
	id, _ := call.Fun.(*ast.Ident)
	if selector, ok := call.Fun.(*ast.SelectorExpr); ok {
		id, receiver = selector.Sel, selector.X
	}
	if f, _ = e.info.Uses[id].(*types.Func); f == nil || f.Pkg() == nil {
		return nil, nil
	}
	if f.Signature().Recv() == nil {
		receiver = nil
	}
	return f.Origin(), receiver
}

// reach returns all nodes below the given ones and in the functions that they use.
func (e *effects) reach(roots ...ast.Node) (nodes []ast.Node) {
	for i := 0; i < len(roots); i++ {
		for node := range ast.Preorder(roots[i]) {
			nodes = append(nodes, node)
			id, _ := node.(*ast.Ident)
			if f, ok := e.info.Uses[id].(*types.Func); ok && f.Pkg() == e.pkg {
				for _, declaration := range e.named[id.Name] {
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

func assigned(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.AssignStmt:
		return node.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{node.X}
	}
	return nil
}

// changed returns the values of which a statement or a call changes a part.
func (e *effects) changed(node ast.Node) (targets []ast.Expr) {
	for _, target := range assigned(node) {
		if target != base(target) {
			targets = append(targets, target)
		}
	}
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return targets
	}
	f, receiver := e.callee(call)
	if f == nil {
		if id, ok := call.Fun.(*ast.Ident); ok && e.info.Types[id].IsBuiltin() &&
			slices.Contains([]string{"clear", "copy", "delete"}, id.Name) {
			return call.Args[:1]
		}
		return nil
	}
	signature := f.Signature()
	if slices.Contains(inPlace, f.FullName()) {
		return call.Args[:1]
	}
	if own := signature.Recv(); own != nil && isReference(own.Type()) && (e.changes[own] ||
		f.Pkg().Path() == "math/big" && signature.Results().Len() > 0 && types.Identical(signature.Results().At(0).Type(), own.Type())) {
		targets = append(targets, receiver)
	}
	for i := range min(len(call.Args), signature.Params().Len()) {
		if parameter := signature.Params().At(i); isReference(parameter.Type()) && e.changes[parameter] {
			targets = append(targets, call.Args[i])
		}
	}
	return targets
}

// inPlace lists the functions of the library that change their first argument.
var inPlace = []string{
	"slices.Reverse", "slices.Sort", "slices.SortFunc", "slices.SortStableFunc",
	"sort.Ints", "sort.Slice", "sort.SliceStable", "sort.Strings",
}

// checkVariables refuses a method that changes a package variable.
func (e *effects) checkVariables(method *ast.FuncDecl) {
	for _, node := range e.reach(method.Body) {
		for _, target := range slices.Concat(assigned(node), e.changed(node)) {
			id, _ := base(target).(*ast.Ident)
			if v, ok := e.info.Uses[id].(*types.Var); ok && v.Parent() == e.pkg.Scope() {
				e.report(true, target.Pos(), v.Name()+" is reset for every call, so this change would be lost; "+
					"keep it in a vt.Cell or a vt.Map, or use a local variable")
			}
		}
	}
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
	f, _ := e.callee(call)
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
