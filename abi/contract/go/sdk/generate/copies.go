// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// A loaded value came from storage. Variables that share its memory share this.
type loaded struct {
	storage string
	at      token.Pos
}

// copies checks one function for changes to loaded values that nothing stores.
// Go copies structs freely, so the SDK cannot notice them while a contract runs.
// A change is accepted if any later statement could store it.
type copies struct {
	*effects
	function *ast.FuncDecl
	holders  map[types.Object]*loaded
	path     []ast.Node
}

func (e *effects) checkCopies(function *ast.FuncDecl) {
	c := &copies{effects: e, function: function, holders: map[types.Object]*loaded{}}
	ast.Inspect(function.Body, func(node ast.Node) bool {
		if node == nil {
			c.path = c.path[:len(c.path)-1]
			return true
		}
		c.path = append(c.path, node)
		for _, target := range e.changed(node) {
			c.check(target)
		}
		c.track(node)
		return true
	})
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

// origin returns the loaded value that x is a part of, or nil.
func (c *copies) origin(x ast.Expr) (value *loaded, result int) {
	call, ok := base(x).(*ast.CallExpr)
	if !ok {
		id, _ := base(x).(*ast.Ident)
		return c.holders[c.info.Uses[id]], 0
	}
	if storage, result := c.readBy(call); storage != "" {
		return &loaded{storage, call.Pos()}, result
	}
	// A function that reads a value and returns its type is taken to return it.
	if f, _ := c.callee(call); f != nil && f.Pkg() == c.pkg {
		for _, node := range c.reach(call.Fun) {
			if storage, _ := c.readBy(node); storage != "" && types.Identical(c.firstResult(node.(ast.Expr)), c.firstResult(call)) {
				return &loaded{storage, call.Pos()}, 0
			}
		}
	}
	return nil, 0
}

func (c *copies) hold(variable ast.Expr, value *loaded) {
	if id, ok := variable.(*ast.Ident); ok && c.info.ObjectOf(id) != nil && c.variable(id) == nil {
		c.holders[c.info.ObjectOf(id)] = value
	}
}

// track follows loaded values into variables.
func (c *copies) track(node ast.Node) {
	switch node := node.(type) {
	case *ast.RangeStmt:
		value, _ := c.origin(node.X)
		c.hold(node.Value, value)
	case *ast.ValueSpec:
		if len(node.Values) > 0 {
			c.assign([]ast.Expr{node.Names[0]}, node.Values[0])
		}
	case *ast.AssignStmt:
		for i, x := range node.Rhs {
			c.assign(node.Lhs[i:], x)
		}
	}
}

func (c *copies) assign(variables []ast.Expr, x ast.Expr) {
	if call, ok := x.(*ast.CallExpr); ok && types.ExprString(call.Fun) == "append" &&
		len(call.Args) > 0 && types.ExprString(base(call.Args[0])) == types.ExprString(variables[0]) {
		c.check(variables[0])
		return
	}
	value, result := c.origin(x)
	// Assigning a struct to a second variable is how one asks for a scratch copy.
	if _, isVariable := base(x).(*ast.Ident); isVariable && value != nil && !isReference(c.info.TypeOf(x)) {
		value = nil
	}
	if result < len(variables) {
		c.hold(variables[result], value)
	}
}

// following returns all that can run after the current node, and whether the call
// is sure to fail there.
func (c *copies) following(value *loaded) (nodes []ast.Node, fails bool) {
	for node := range ast.Preorder(c.function.Body) {
		switch node.(type) {
		case *ast.DeferStmt, *ast.FuncLit:
			nodes = append(nodes, node)
		case *ast.LabeledStmt:
			return []ast.Node{c.function.Body}, false
		}
	}
	at := c.path[len(c.path)-1]
	for _, node := range slices.Backward(c.path) {
		var statements []ast.Stmt
		switch node := node.(type) {
		case *ast.FuncLit:
			return []ast.Node{c.function.Body}, false
		case *ast.BlockStmt:
			statements = node.List
		case *ast.CaseClause:
			statements = node.Body
		case *ast.ForStmt, *ast.RangeStmt:
			if value.at < node.Pos() {
				nodes = append(nodes, node)
			}
		case *ast.IfStmt, *ast.SwitchStmt, *ast.CallExpr, *ast.AssignStmt, *ast.ReturnStmt:
			// A call that makes the change may store it, and so may what uses its result.
			if _, isCall := at.(*ast.CallExpr); isCall && !c.isInBlockOf(node) {
				nodes = append(nodes, node)
			}
		}
		for _, statement := range statements {
			if statement.Pos() < at.End() {
				continue
			}
			nodes = append(nodes, statement)
			if exit, ok := statement.(*ast.ReturnStmt); ok {
				return nodes, len(exit.Results) > 0 && c.isError(exit.Results[len(exit.Results)-1])
			}
		}
	}
	return nodes, false
}

// isError reports whether x is a named error, or one that is made on the spot.
func (c *copies) isError(x ast.Expr) bool {
	if call, ok := x.(*ast.CallExpr); ok {
		f, _ := c.callee(call)
		return f != nil && slices.Contains([]string{"(*vtchain/wire.Error).With", "errors.New", "fmt.Errorf"}, f.FullName())
	}
	pointer, ok := c.info.TypeOf(x).(*types.Pointer)
	return ok && isNamed(pointer.Elem(), "vtchain/wire", "Error")
}

// isInBlockOf reports whether a block lies between a node of the path and its end.
func (c *copies) isInBlockOf(node ast.Node) bool {
	return slices.ContainsFunc(c.path[slices.Index(c.path, node):], func(node ast.Node) bool {
		_, ok := node.(*ast.BlockStmt)
		return ok
	})
}

// writes returns the storages that the nodes write, or lend to a function.
func (c *copies) writes(nodes []ast.Node) (storages []string) {
	for _, node := range c.reach(slices.Clone(nodes)...) {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			continue
		}
		lent := slices.Clone(call.Args)
		if f, receiver := c.callee(call); receiver != nil && slices.Contains([]string{"Set", "TrySet", "Delete"}, f.Name()) {
			lent = append(lent, receiver)
		}
		for _, x := range lent {
			if storage := c.storageOf(x); storage != "" {
				storages = append(storages, storage)
			}
		}
	}
	return storages
}

// isPassedOn reports whether the nodes use the changed part, or all of the value.
func (c *copies) isPassedOn(nodes []ast.Node, target ast.Expr, value *loaded) (found bool) {
	variable, field := base(target), ""
	for node := range ast.Preorder(target) {
		if selector, ok := node.(*ast.SelectorExpr); ok && selector.X == variable {
			field = selector.Sel.Name
		}
	}
	for _, root := range nodes {
		ast.Inspect(root, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.SelectorExpr:
				_, isField := c.info.Uses[node.Sel].(*types.Var)
				return field == "" || !isField || node.Sel.Name == field || types.ExprString(node.X) != types.ExprString(variable)
			case *ast.ReturnStmt:
				found = found || len(node.Results) == 0 && c.function.Type.Results != nil
			case *ast.Ident:
				found = found || c.holders[c.info.Uses[node]] == value
			}
			return true
		})
	}
	return found
}

// isCalled reports whether the package itself uses the function.
func (c *copies) isCalled() bool {
	for _, object := range c.info.Uses {
		if object == c.info.Defs[c.function.Name] {
			return true
		}
	}
	return !c.isMethod(c.function)
}

// isForViews reports whether no method that may change storage uses the function.
func (c *copies) isForViews() bool {
	for method, isView := range c.isView {
		if !isView && slices.Contains(c.reach(method.Body), ast.Node(c.function.Body)) {
			return false
		}
	}
	return true
}

func (c *copies) check(target ast.Expr) {
	value, _ := c.origin(target)
	if value == nil {
		return
	}
	nodes, fails := c.following(value)
	storages := c.writes(nodes)
	if fails || slices.Contains(storages, value.storage) || c.isForViews() {
		return
	}
	_, isVariable := base(target).(*ast.Ident)
	_, isStatement := c.path[len(c.path)-2].(*ast.ExprStmt)
	_, isCall := c.path[len(c.path)-1].(*ast.CallExpr)
	isUsed := isVariable && c.isPassedOn(nodes, target, value) || isCall && !isStatement
	if !isUsed || len(storages) == 0 && !c.isCalled() {
		c.refuse(target.Pos(), "UnstoredChange: this changes a copy of a value in %s, and nothing stores it. Store it with Set, or change a copy of your own. %s",
			value.storage, wayOut)
	}
}
