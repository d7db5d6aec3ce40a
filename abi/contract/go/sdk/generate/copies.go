// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/types"
	"slices"
)

var (
	readMethods     = []string{"Get", "Lookup", "Scan", "Select"}
	effectFunctions = []string{"Emit", "Transfer", "Call", "CallFor", "CallWith", "Schedule", "Cancel"}
)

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

// checkCopies finds a method that reads structs by value and assigns to a field of
// one, but stores none. As with a Go map, that change is lost. It may be meant for
// a payment or an event, so only a method without any effect is refused.
func (e *effects) checkCopies(method *ast.FuncDecl) {
	// These count the uses of storage by the type of its records.
	uses, reads := map[types.Type]int{}, map[types.Type]int{}
	hasEffect := false
	nodes := e.reach(method.Body)
	for _, node := range nodes {
		if x, ok := node.(*ast.SelectorExpr); ok {
			if t := e.storedType(x); t != nil {
				uses[pointee(t)]++
			} else if t := e.storedType(x.X); t != nil && t == pointee(t) && slices.Contains(readMethods, x.Sel.Name) {
				reads[t]++
			}
		} else if id, ok := node.(*ast.Ident); ok {
			hasEffect = hasEffect || slices.Contains(effectFunctions, e.sdkFunction(id))
		}
	}
	for t := range uses {
		hasEffect = hasEffect || uses[t] > reads[t]
	}
	for _, node := range nodes {
		for _, target := range assigned(node) {
			for x, ok := target.(*ast.SelectorExpr); ok; x, ok = x.X.(*ast.SelectorExpr) {
				owner := types.Unalias(e.info.TypeOf(x.X))
				if t := pointee(owner); reads[t] > 0 && reads[t] == uses[t] {
					e.report(!hasEffect, x.Pos(), "UnstoredChange: "+method.Name.Name+" changes a copy of a stored "+e.show(t)+
						" and stores none; use Set or Entry, or declare the storage with *"+e.show(t))
				}
				if owner != pointee(owner) {
					break
				}
			}
		}
	}
}

// pointee returns what t points to, or t itself if it is no pointer.
func pointee(t types.Type) types.Type {
	if pointer, ok := t.(*types.Pointer); ok {
		return types.Unalias(pointer.Elem())
	}
	return t
}
