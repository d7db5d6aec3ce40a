// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

// A held value is a copy that stands for a key in storage. Go copies structs
// freely, so the SDK cannot notice changes to one while a contract runs. Instead,
// the build looks for a path from a change to a successful end without a store.
type held struct {
	*flow
	storage string
	// key is the source text of the key, or "" if it is unknown.
	key string
	// bound is the step from which the variable holds the value.
	bound *step
	// variables has that variable, and then those that share its memory.
	variables []types.Object
	// isHelper is true if the function's caller may store its result.
	isHelper bool
}

var converter = regexp.MustCompile(`^Migrate.+V[0-9]+$`)

// checkCopies checks a function and its closures, unless only views use it.
func (e *effects) checkCopies(function *ast.FuncDecl) {
	object, isForWrites := e.info.Defs[function.Name], false
	for method, isView := range e.isView {
		isForWrites = isForWrites || !isView && slices.Contains(e.reach(method.Body), ast.Node(function.Body))
	}
	if !isForWrites {
		return
	}
	// The node stores what a converter returns.
	isHelper := !e.isMethod(function) || converter.MatchString(function.Name.Name)
	for _, used := range e.info.Uses {
		isHelper = isHelper || used == object
	}
	e.checkFlow(e.flowOf(function.Body, object.Type().(*types.Signature)), isHelper)
	for node := range ast.Preorder(function.Body) {
		if closure, ok := node.(*ast.FuncLit); ok {
			e.checkFlow(e.flowOf(closure.Body, e.info.TypeOf(closure).(*types.Signature)), true)
		}
	}
}

// checkFlow finds the values that a function reads or stores, and checks each.
func (e *effects) checkFlow(f *flow, isHelper bool) {
	for _, s := range f.steps {
		ast.Inspect(s.node, func(node ast.Node) bool {
			h := held{flow: f, bound: s, isHelper: isHelper}
			for _, target := range e.changed(node) {
				if h.storage, _, _ = e.origin(target); h.storage != "" && !h.isPassedOn(s, node) {
					h.report(target.Pos(), false)
				}
			}
			variables, values := assignment(node)
			for i, x := range values {
				var result int
				if h.storage, h.key, result = e.origin(x); h.storage != "" {
					h.check(receiverOf(node, variables, i+result))
				}
			}
			if call, ok := node.(*ast.CallExpr); ok {
				var isSet bool
				if h.storage, h.key, isSet = e.writtenBy(call); isSet {
					h.check(call.Args[len(call.Args)-1])
				}
			}
			_, isClosure := node.(*ast.FuncLit)
			return !isClosure
		})
	}
}

// assignment returns both sides of an assignment or of a declaration.
func assignment(node ast.Node) (variables, values []ast.Expr) {
	switch node := node.(type) {
	case *ast.AssignStmt:
		return node.Lhs, node.Rhs
	case *ast.ValueSpec:
		for _, name := range node.Names {
			variables = append(variables, name)
		}
		return variables, node.Values
	}
	return nil, nil
}

func isRange(node ast.Node) bool {
	statement, ok := node.(*ast.AssignStmt)
	return ok && statement.Tok == token.RANGE
}

// receiverOf returns the variable that receives a result, or nil.
func receiverOf(node ast.Node, variables []ast.Expr, result int) ast.Expr {
	if isRange(node) {
		result = 1
	}
	if result >= len(variables) {
		return nil
	}
	return variables[result]
}

// isStatement reports whether the node is all of the step, so that no result of it is used.
func isStatement(s *step, node ast.Node) bool {
	if statement, ok := s.node.(*ast.ExprStmt); ok {
		return statement.X == node
	}
	_, isCall := node.(*ast.CallExpr)
	return !isCall && s.node == node
}

// storageOf returns the name of the Cell or the Map that x is or selects from.
func (e *effects) storageOf(x ast.Expr) string {
	t := e.info.TypeOf(x)
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	if !slices.ContainsFunc([]string{"Cell", "Map", "Index", "Query"}, func(name string) bool { return isNamed(t, sdk, name) }) {
		return ""
	}
	switch x := x.(type) {
	case *ast.SelectorExpr:
		return cmp.Or(e.indexed[x.Sel.Name], x.Sel.Name)
	case *ast.UnaryExpr:
		return e.storageOf(x.X)
	case *ast.CallExpr:
		if _, receiver := e.callee(x); receiver != nil {
			return e.storageOf(receiver)
		}
	}
	return types.ExprString(x)
}

// readBy returns the storage whose value a call returns, and which result that is.
func (e *effects) readBy(node ast.Node) (storage string, result int) {
	call, ok := node.(*ast.CallExpr)
	if !ok {
		return "", 0
	}
	if f, receiver := e.callee(call); receiver != nil && f.Pkg().Path() == sdk {
		if result, ok := map[string]int{"Get": 0, "Lookup": 0, "Scan": 1, "All": 1, "First": 1, "Page": 1}[f.Name()]; ok {
			return e.storageOf(receiver), result
		}
	}
	return "", 0
}

func (e *effects) firstResult(x ast.Expr) types.Type {
	t := e.info.TypeOf(x)
	if results, ok := t.(*types.Tuple); ok && results.Len() > 0 {
		t = results.At(0).Type()
	}
	if pointer, ok := t.(*types.Pointer); ok {
		return pointer.Elem()
	}
	return t
}

func keyOf(arguments []ast.Expr) string {
	if len(arguments) == 0 {
		return "cell"
	}
	return "key " + types.ExprString(arguments[0])
}

// origin returns the storage and the key that x is read from, and which result it is.
func (e *effects) origin(x ast.Expr) (storage, key string, result int) {
	call, ok := base(x).(*ast.CallExpr)
	if !ok {
		return "", "", 0
	}
	if storage, result = e.readBy(call); storage != "" {
		if result == 0 {
			key = keyOf(call.Args)
		}
		return storage, key, result
	}
	// A function that reads a value and returns its type is taken to return it.
	if f, _ := e.callee(call); f != nil && f.Pkg() == e.pkg {
		for _, node := range e.reach(call.Fun) {
			if storage, _ := e.readBy(node); storage != "" && types.Identical(e.firstResult(node.(ast.Expr)), e.firstResult(call)) {
				return storage, "", 0
			}
		}
	}
	return "", "", 0
}

// writtenBy returns the storage and the key that a call of the SDK sets or deletes.
func (e *effects) writtenBy(call *ast.CallExpr) (storage, key string, isSet bool) {
	f, receiver := e.callee(call)
	if receiver == nil || f.Pkg().Path() != sdk {
		return "", "", false
	}
	switch f.Name() {
	case "Set", "TrySet":
		return e.storageOf(receiver), keyOf(call.Args[:len(call.Args)-1]), true
	case "Delete":
		return e.storageOf(receiver), keyOf(call.Args), false
	}
	return "", "", false
}

// writes returns the storages that a call writes or is lent, also through the
// functions that it calls. A storage is true unless it is only deleted from.
func (e *effects) writes(call *ast.CallExpr) map[string]bool {
	storages := map[string]bool{}
	if _, isVariable := e.info.ObjectOf(identifier(call.Fun)).(*types.Var); isVariable {
		// A function value may store its argument.
		storages["?"] = true
	}
	for _, node := range append(e.reach(call.Fun), call) {
		if call, ok := node.(*ast.CallExpr); ok {
			storage, _, isSet := e.writtenBy(call)
			storages[storage] = storages[storage] || isSet
			for _, x := range call.Args {
				storages[e.storageOf(x)] = true
			}
		}
	}
	delete(storages, "")
	return storages
}

func identifier(x ast.Expr) *ast.Ident {
	id, _ := x.(*ast.Ident)
	return id
}

// holds reports whether x is one of the variables, or a part of one.
func (h *held) holds(x ast.Expr) bool {
	return slices.Contains(h.variables, h.info.ObjectOf(identifier(base(x))))
}

// findAliases adds the variables that point into the value. Assigning a struct to
// a second variable makes no alias: it is how one asks for a scratch copy.
func (h *held) findAliases() {
	for count := 0; count != len(h.variables); {
		count = len(h.variables)
		for _, s := range h.steps {
			for node := range ast.Preorder(s.node) {
				variables, values := assignment(node)
				for i, x := range values {
					to := identifier(receiverOf(node, variables, i))
					if to == nil || to.Name == "_" || !h.holds(x) || h.holds(to) || !isReference(h.info.TypeOf(x)) {
						continue
					}
					if _, isBasic := h.info.TypeOf(to).Underlying().(*types.Basic); !isBasic {
						h.variables = append(h.variables, h.info.ObjectOf(to))
					}
				}
			}
		}
	}
}

// uses reports whether the node reads the field of the value, or any part if field is "".
func (h *held) uses(root ast.Node, field string) (found bool) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			if other := h.fieldOf(node); field != "" && other != "" && other != field {
				return false
			}
		case *ast.ReturnStmt:
			found = found || h.returnsByName(node)
		case *ast.Ident:
			found = found || h.holds(node)
		}
		return true
	})
	return found
}

func (h *held) returnsByName(s *ast.ReturnStmt) bool {
	return len(s.Results) == 0 && slices.ContainsFunc(slices.Collect(h.signature.Results().Variables()),
		func(result *types.Var) bool { return slices.Contains(h.variables, types.Object(result)) })
}

// fieldOf returns the field of the first variable that x is a part of, or "".
func (h *held) fieldOf(x ast.Expr) string {
	for node := range ast.Preorder(x) {
		if selector, ok := node.(*ast.SelectorExpr); ok && base(x) == selector.X && h.info.Uses[identifier(selector.X)] == h.variables[0] {
			if _, isField := h.info.Uses[selector.Sel].(*types.Var); isField {
				return selector.Sel.Name
			}
		}
	}
	return ""
}

// carries reports whether the whole value is in x.
func (h *held) carries(x ast.Expr) bool {
	switch x := ast.Unparen(x).(type) {
	case *ast.Ident:
		return h.holds(x)
	case *ast.StarExpr:
		return h.carries(x.X)
	case *ast.UnaryExpr:
		return h.carries(x.X)
	case *ast.SliceExpr:
		return h.carries(x.X)
	case *ast.IndexExpr:
		_, isRecord := h.info.TypeOf(x).Underlying().(*types.Struct)
		return isRecord && h.carries(x.X)
	case *ast.KeyValueExpr:
		return h.carries(x.Value)
	case *ast.CompositeLit:
		return slices.ContainsFunc(x.Elts, h.carries)
	case *ast.CallExpr:
		return slices.ContainsFunc(h.operands(x), func(operand ast.Expr) bool {
			return h.carries(operand) && (types.ExprString(x.Fun) == "append" || h.info.Types[x.Fun].IsType() ||
				types.Identical(h.firstResult(operand), h.firstResult(x)))
		})
	}
	return false
}

func (h *held) operands(call *ast.CallExpr) []ast.Expr {
	if _, receiver := h.callee(call); receiver != nil {
		return append([]ast.Expr{receiver}, call.Args...)
	}
	return call.Args
}

// has reports whether the step has a node that passes the test.
func has[N ast.Node](s *step, test func(N) bool) bool {
	if s.node == nil {
		return false
	}
	for node := range ast.Preorder(s.node) {
		if node, ok := node.(N); ok && test(node) {
			return true
		}
	}
	return false
}

// isPassedOn reports whether a call that changes a value without a variable stores
// it, or has a result that may be stored.
func (h *held) isPassedOn(s *step, change ast.Node) bool {
	return has(s, func(call *ast.CallExpr) bool {
		return len(h.writes(call)) > 0 && (call == change || !isStatement(s, change))
	}) ||
		!isStatement(s, change) && (h.isHelper || h.writesAfter(s))
}

// stores reports whether the step stores the whole value anywhere, or the field
// in the storage that it came from.
func (h *held) stores(s *step, field string) bool {
	return has(s, func(call *ast.CallExpr) bool {
		storages := h.writes(call)
		return len(storages) > 0 && slices.ContainsFunc(h.operands(call), h.carries) || storages[h.storage] && h.uses(call, field)
	})
}

// moves reports whether the step passes the whole value to another variable or to the caller.
func (h *held) moves(s *step) bool {
	return has(s, func(node ast.Node) bool {
		if exit, ok := node.(*ast.ReturnStmt); ok {
			return h.isHelper && (h.returnsByName(exit) || slices.ContainsFunc(exit.Results, h.carries))
		}
		variables, values := assignment(node)
		for i, x := range values {
			if to := receiverOf(node, variables, i); h.carries(x) && to != nil && !h.holds(to) && types.ExprString(to) != "_" {
				return true
			}
		}
		return false
	})
}

// releases reports whether the step deletes the key, or stores another value under
// it. Keys are compared as text, and an unknown key may be any that is deleted.
func (h *held) releases(s *step) bool {
	return has(s, func(call *ast.CallExpr) bool {
		storage, key, isSet := h.writtenBy(call)
		if storage == "" {
			isSet, isWritten := h.writes(call)[h.storage]
			return isWritten && !isSet
		}
		if isSet {
			return storage == h.storage && key == h.key && !h.uses(call.Args[len(call.Args)-1], "")
		}
		return storage == h.storage && (key == h.key || h.key == "")
	})
}

// replaces reports whether the step gives the variable another value.
func (h *held) replaces(s *step) bool {
	variables, values := assignment(s.node)
	return s == h.bound || !slices.ContainsFunc(values, h.carries) &&
		slices.ContainsFunc(variables, func(x ast.Expr) bool { return h.info.ObjectOf(identifier(x)) == h.variables[0] })
}

// changes returns the parts of the value that the node changes.
func (h *held) changes(node ast.Node) []ast.Expr {
	targets := slices.Clone(h.changed(node))
	variables, values := assignment(node)
	for i, x := range values {
		if call, ok := x.(*ast.CallExpr); ok && !isRange(node) && types.ExprString(call.Fun) == "append" && h.holds(call.Args[0]) {
			targets = append(targets, variables[i])
		}
	}
	return slices.DeleteFunc(targets, func(x ast.Expr) bool { return !h.holds(x) })
}

// check follows each change of the value in the variable.
func (h held) check(variable ast.Expr) {
	object, ok := h.info.ObjectOf(identifier(variable)).(*types.Var)
	if !ok || h.variable(variable) != nil {
		return
	}
	h.variables = []types.Object{object}
	h.findAliases()
	// A closure may run at any time, and so may a deferred call that gets a pointer.
	isLate := func(node ast.Node) bool {
		later, isDeferred := node.(*ast.DeferStmt)
		_, isClosure := node.(*ast.FuncLit)
		return (isClosure || isDeferred && slices.ContainsFunc(h.operands(later.Call), func(x ast.Expr) bool {
			return h.holds(x) && (isReference(h.info.TypeOf(x)) || !slices.Contains(later.Call.Args, x))
		})) && h.uses(node, "")
	}
	for _, s := range h.steps {
		if has(s, func(node ast.Node) bool { return isLate(node) && h.stores(&step{node: node}, "") }) {
			return
		}
	}
	ends := func(s *step) bool { return h.replaces(s) || h.releases(s) }
	reached := walk(h.bound, ends)
	for _, s := range h.steps {
		for node := range ast.Preorder(s.node) {
			for _, target := range h.changes(node) {
				if reached[s] && !ends(s) {
					h.checkChange(s, node, target)
				}
			}
		}
	}
}

func (h *held) checkChange(at *step, change ast.Node, target ast.Expr) {
	field := h.fieldOf(target)
	if _, isCall := change.(*ast.CallExpr); isCall && (h.stores(at, field) || h.moves(at)) {
		return
	}
	// A value that has moved is not followed, so any later write may store it.
	isSaved := func(s *step) bool {
		return h.stores(s, field) || h.releases(s) || h.moves(s) && (h.isHelper || h.writesAfter(s))
	}
	var isLost, isStored bool
	for s := range walk(at, func(s *step) bool { return isSaved(s) || h.replaces(s) }) {
		if isSaved(s) {
			isStored = true
		} else if s == h.end || h.replaces(s) {
			isLost = true
		}
	}
	// The result of a call may tell whether it has changed anything.
	if isLost && (!isStored || isStatement(at, change)) {
		h.report(target.Pos(), isStored)
	}
}

// writesAfter reports whether a later step writes any storage.
func (h *held) writesAfter(start *step) bool {
	for s := range walk(start, func(*step) bool { return false }) {
		if has(s, func(call *ast.CallExpr) bool { return len(h.writes(call)) > 0 }) {
			return true
		}
	}
	return false
}

func (h *held) report(at token.Pos, isPartial bool) {
	problem := "nothing stores it. Store it with Set"
	if isPartial {
		problem = "the call can succeed without storing it. Store it with Set on every path"
	}
	h.refuse(at, "UnstoredChange: this changes a copy of a value in %s, and %s, or change a copy of your own. %s",
		h.storage, problem, wayOut)
}
