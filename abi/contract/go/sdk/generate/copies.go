// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

var readMethods = []string{"Get", "Lookup", "Scan", "Select"}

// storedType returns the value type of x if x is a field that is storage, or nil.
func (e *effects) storedType(x ast.Expr) types.Type {
	t := e.info.TypeOf(x)
	if _, isField := x.(*ast.SelectorExpr); !isField || !e.info.Types[x].IsValue() ||
		!isNamed(t, sdk, "Cell") && !isNamed(t, sdk, "Map") && !isNamed(t, sdk, "Index") {
		return nil
	}
	arguments := typeArguments(t)
	return types.Unalias(arguments[len(arguments)-1])
}

// checkCopies refuses a method that reads structs by value and assigns to a field of
// one, but stores none. As with a Go map, that change is lost.
func (e *effects) checkCopies(method *ast.FuncDecl) {
	// These count the uses of storage by the type of its records.
	uses, reads := map[types.Type]int{}, map[types.Type]int{}
	nodes := e.reach(method.Body)
	for _, node := range nodes {
		if x, ok := node.(*ast.SelectorExpr); ok {
			if t := e.storedType(x); t != nil {
				uses[pointee(t)]++
			} else if t := e.storedType(x.X); t != nil && t == pointee(t) && slices.Contains(readMethods, x.Sel.Name) {
				reads[t]++
			}
		}
	}
	stored, own := map[types.Type]bool{}, e.ownVariables(nodes)
	for t := range uses {
		if uses[t] > reads[t] {
			addWithParts(stored, t)
		}
	}
	for _, node := range nodes {
		for _, target := range assigned(node) {
			for x, ok := target.(*ast.SelectorExpr); ok && !own[e.variableOf(x)]; x, ok = x.X.(*ast.SelectorExpr) {
				owner := types.Unalias(e.info.TypeOf(x.X))
				if t := pointee(owner); reads[t] > 0 && !stored[t] {
					e.report(true, x.Pos(), "UnstoredChange: "+method.Name.Name+" changes a copy of a stored "+e.show(t)+
						" and stores none; use Set or Entry, declare the storage with *"+e.show(t)+", or change a second variable")
				}
				if owner != pointee(owner) {
					break
				}
			}
		}
	}
}

// addWithParts adds a type to the set, and the types inside of it.
func addWithParts(set map[types.Type]bool, t types.Type) {
	if t = pointee(types.Unalias(t)); set[t] {
		return
	}
	set[t] = true
	switch u := t.Underlying().(type) {
	case *types.Slice:
		addWithParts(set, u.Elem())
	case *types.Struct:
		for field := range u.Fields() {
			addWithParts(set, field.Type())
		}
	}
}

// variableOf returns the variable a of a.b.c, or nil.
func (e *effects) variableOf(x ast.Expr) types.Object {
	if selector, ok := x.(*ast.SelectorExpr); ok {
		return e.variableOf(selector.X)
	}
	id, _ := x.(*ast.Ident)
	return e.info.ObjectOf(id)
}

// ownVariables finds the structs that are the contract's to change, because they
// start as a literal or as another variable.
func (e *effects) ownVariables(nodes []ast.Node) map[types.Object]bool {
	own := map[types.Object]bool{}
	for _, node := range nodes {
		if s, ok := node.(*ast.AssignStmt); ok && s.Tok == token.DEFINE && len(s.Lhs) == len(s.Rhs) {
			for i, value := range s.Rhs {
				switch value.(type) {
				case *ast.CompositeLit, *ast.Ident:
					variable := e.variableOf(s.Lhs[i])
					own[variable] = variable != nil && !isPointer(variable.Type())
				}
			}
		}
	}
	return own
}

// pointee returns what t points to, or t itself if it is no pointer.
func pointee(t types.Type) types.Type {
	if pointer, ok := t.(*types.Pointer); ok {
		return types.Unalias(pointer.Elem())
	}
	return t
}
