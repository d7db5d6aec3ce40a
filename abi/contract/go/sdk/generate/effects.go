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
	"strings"
)

const wayOut = "`stored_values = copies` under [contract] in contract.ini turns this check off."

// effects finds code whose effect would be lost at the end of a call.
type effects struct {
	*generator
	isChecked bool
	functions []*ast.FuncDecl
	// named finds functions by name alone, which covers calls through interfaces.
	named map[string][]*ast.FuncDecl
	// changes has the variables that a function changes a part of.
	changes  map[types.Object]bool
	flows    map[*ast.BlockStmt]*flow
	refusals []string
	warnings []string
}

func (g *generator) checkEffects() {
	e := &effects{generator: g, isChecked: os.Getenv("VTCHAIN_STORED_VALUES") != "copies"}
	e.named, e.changes = map[string][]*ast.FuncDecl{}, map[types.Object]bool{}
	e.flows = map[*ast.BlockStmt]*flow{}
	g.write("_vtwire.IsChecked = %t", e.isChecked)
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
	e.checkVariables()
	for _, f := range e.functions {
		if e.isChecked && !g.isView[f] {
			e.checkCopies(f)
		}
	}
	if len(e.refusals) > 0 {
		exit(strings.Join(e.refusals, "\n"))
	}
}

func (e *effects) refuse(at token.Pos, format string, arguments ...any) {
	if line := e.place(at) + ": " + fmt.Sprintf(format, arguments...); !slices.Contains(e.refusals, line) {
		e.refusals = append(e.refusals, line)
	}
}

func (e *effects) warn(at token.Pos, text string) {
	if line := e.place(at) + ": warning: " + text; !slices.Contains(e.warnings, line) {
		e.warnings = append(e.warnings, line)
		fmt.Println(line)
	}
}

// object refuses a statement, or only warns under `stored_values = copies`.
func (e *effects) object(at token.Pos, text string) {
	if e.isChecked {
		e.refuse(at, "%s", text)
	} else {
		e.warn(at, text)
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

// variable returns the package variable that x is a part of, or nil.
func (e *effects) variable(x ast.Expr) types.Object {
	id, _ := base(x).(*ast.Ident)
	if v, ok := e.info.Uses[id].(*types.Var); ok && v.Parent() == e.pkg.Scope() {
		return v
	}
	return nil
}

// mayChange returns the package variables that a node changes or lends.
func (e *effects) mayChange(node ast.Node) (variables []types.Object) {
	targets := slices.Clone(assigned(node))
	switch node := node.(type) {
	case *ast.UnaryExpr:
		if node.Op == token.AND {
			targets = append(targets, node.X)
		}
	case *ast.CallExpr:
		if _, receiver := e.callee(node); receiver != nil {
			targets = append(targets, receiver)
		}
		targets = append(targets, e.changed(node)...)
	}
	for _, target := range targets {
		variables = append(variables, e.variable(target))
	}
	return variables
}

// checkVariables refuses a package variable that one method changes for another
// to read. Any other change may be meant for one call, and gets a warning.
func (e *effects) checkVariables() {
	var order []types.Object
	changedAt := map[types.Object]token.Pos{}
	methods := slices.DeleteFunc(slices.Clone(e.functions), func(f *ast.FuncDecl) bool { return !e.isMethod(f) })
	mayChange := make([]map[types.Object]bool, len(methods))
	for i, method := range methods {
		mayChange[i] = map[types.Object]bool{}
		for _, node := range e.reach(method.Body) {
			for _, v := range e.mayChange(node) {
				mayChange[i][v] = true
			}
			for _, target := range slices.Concat(assigned(node), e.changed(node)) {
				if v := e.variable(target); v != nil && changedAt[v] == token.NoPos {
					order, changedAt[v] = append(order, v), target.Pos()
				}
			}
		}
	}
	for i, method := range methods {
		for node := range ast.Preorder(method.Body) {
			id, _ := node.(*ast.Ident)
			if v := e.info.Uses[id]; e.isChecked && changedAt[v] != token.NoPos && !mayChange[i][v] {
				e.refuse(changedAt[v], "%s is reset for every call, so %s at %s never sees this change. Keep it in a vt.Cell or a vt.Map. %s",
					v.Name(), method.Name, e.place(id.Pos()), wayOut)
			}
		}
	}
	for _, v := range order {
		e.warn(changedAt[v], v.Name()+" is reset for every call; only storage lasts")
	}
}

func (e *effects) isMethod(f *ast.FuncDecl) bool {
	_, ok := e.isView[f]
	return ok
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
		e.object(call.Pos(), "no time passes in a call, so this function would never run; use vt.Schedule")
	case isDropped && f.FullName() == "(*vtchain/wire.Error).With":
		e.object(call.Pos(), "this error is dropped; return it")
	case isDropped && (isNamed(t, sdk, "Query") || isNamed(t, "iter", "Seq2") && f.Pkg().Path() == sdk):
		e.object(call.Pos(), f.Name()+" changes nothing; use its result")
	case isDropped && isNamed(t, sdk, "Amount") && f.Pkg().Path() == sdk && f.Name() != "Get":
		e.warn(call.Pos(), f.Name()+" returns a new amount, which is dropped here")
	}
	return true
}
