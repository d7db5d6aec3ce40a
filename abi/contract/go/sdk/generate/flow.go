// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// A step is a simple statement or a condition, and the steps that can run next.
// A step without a node only joins or parts ways. Paths that fail lead nowhere.
type step struct {
	node ast.Node
	next []*step
}

// A flow is the control flow graph of one function.
type flow struct {
	*effects
	signature *types.Signature
	steps     []*step
	// first starts the function, and end is where it returns without an error.
	first, end *step
	labels     map[string]*step
	// breaks and continues have their targets by label; "" is the innermost.
	breaks, continues map[string]*step
	// hasError is true in a branch that is only taken after an error.
	hasError bool
}

func (e *effects) flowOf(body *ast.BlockStmt, signature *types.Signature) *flow {
	if f := e.flows[body]; f != nil {
		return f
	}
	f := &flow{effects: e, signature: signature, end: &step{}}
	f.labels, f.breaks, f.continues = map[string]*step{}, map[string]*step{}, map[string]*step{}
	// A function that calls itself is taken to return.
	f.first, e.flows[body] = f.add(nil, f.end), f
	f.first = f.statement(body, f.end, "")
	slices.Reverse(f.steps)
	return f
}

// walk returns the steps that can run after start. A path ends where stops is true.
func walk(start *step, stops func(*step) bool) map[*step]bool {
	reached := map[*step]bool{}
	for todo := slices.Clone(start.next); len(todo) > 0; todo = todo[1:] {
		if s := todo[0]; !reached[s] {
			if reached[s] = true; !stops(s) {
				todo = append(todo, s.next...)
			}
		}
	}
	return reached
}

func (f *flow) add(node ast.Node, next ...*step) *step {
	s := &step{node, next}
	if node != nil {
		f.steps = append(f.steps, s)
	}
	return s
}

func (f *flow) label(name string) *step {
	if f.labels[name] == nil {
		f.labels[name] = f.add(nil)
	}
	return f.labels[name]
}

func (f *flow) list(statements []ast.Stmt, then *step) *step {
	for _, s := range slices.Backward(statements) {
		then = f.statement(s, then, "")
	}
	return then
}

// statement returns the first step of s, after which `then` runs.
func (f *flow) statement(s ast.Stmt, then *step, label string) *step {
	switch s := s.(type) {
	case nil:
		return then
	case *ast.BlockStmt:
		return f.list(s.List, then)
	case *ast.LabeledStmt:
		start := f.label(s.Label.Name)
		start.next = []*step{f.statement(s.Stmt, then, s.Label.Name)}
		return start
	case *ast.IfStmt:
		return f.statement(s.Init, f.add(s.Cond, f.branch(s.Cond, s.Body.List, then), f.statement(s.Else, then, "")), "")
	case *ast.ForStmt:
		test := f.add(nil)
		if s.Cond != nil {
			test = f.add(s.Cond, then)
		}
		test.next = append(test.next, f.loop(s.Body, f.statement(s.Post, test, ""), then, label))
		return f.statement(s.Init, test, "")
	case *ast.RangeStmt:
		// The step assigns the next item, which it takes from the range.
		test := f.add(nil, then)
		item := &ast.AssignStmt{Lhs: []ast.Expr{s.Key, s.Value}, Tok: token.RANGE, Rhs: []ast.Expr{s.X}}
		item.Lhs = slices.DeleteFunc(item.Lhs, func(x ast.Expr) bool { return x == nil })
		test.next = append(test.next, f.add(item, f.loop(s.Body, test, then, label)))
		return f.add(s.X, test)
	case *ast.SwitchStmt:
		return f.statement(s.Init, f.add(s.Tag, f.cases(s.Body, then, label)), "")
	case *ast.TypeSwitchStmt:
		return f.statement(s.Init, f.add(s.Assign, f.cases(s.Body, then, label)), "")
	case *ast.SelectStmt:
		return f.cases(s.Body, then, label)
	case *ast.BranchStmt:
		return f.target(s, then)
	case *ast.ReturnStmt:
		if f.returnsError(s) {
			return f.add(s)
		}
		return f.add(s, f.end)
	case *ast.ExprStmt:
		// An error that is dropped fails nothing.
		if f.info.Types[s.X].IsVoid() && f.alwaysFails(s.X) {
			return f.add(s)
		}
	}
	return f.add(s, then)
}

func (f *flow) target(s *ast.BranchStmt, then *step) *step {
	name := ""
	if s.Label != nil {
		name = s.Label.Name
	}
	switch s.Tok {
	case token.BREAK:
		return f.breaks[name]
	case token.CONTINUE:
		return f.continues[name]
	case token.GOTO:
		return f.label(name)
	}
	return then
}

func (f *flow) loop(body *ast.BlockStmt, again, then *step, label string) *step {
	defer func(b, c *step) { f.breaks[""], f.continues[""] = b, c }(f.breaks[""], f.continues[""])
	f.breaks[""], f.breaks[label], f.continues[""], f.continues[label] = then, then, again, again
	return f.list(body.List, again)
}

func (f *flow) cases(body *ast.BlockStmt, then *step, label string) *step {
	defer func(b *step) { f.breaks[""] = b }(f.breaks[""])
	f.breaks[""], f.breaks[label] = then, then
	choice, below, otherwise := f.add(nil), then, []*step{then}
	for _, clause := range slices.Backward(body.List) {
		switch clause := clause.(type) {
		case *ast.CommClause:
			below, otherwise = f.statement(clause.Comm, f.list(clause.Body, then), ""), nil
		case *ast.CaseClause:
			after := then
			if n := len(clause.Body); n > 0 {
				if jump, ok := clause.Body[n-1].(*ast.BranchStmt); ok && jump.Tok == token.FALLTHROUGH {
					after = below
				}
			}
			if clause.List == nil {
				below, otherwise = f.list(clause.Body, after), nil
			} else {
				below = f.add(&ast.CaseClause{List: clause.List}, f.branch(clause.List[0], clause.Body, after))
			}
		}
		choice.next = append(choice.next, below)
	}
	choice.next = append(choice.next, otherwise...)
	return choice
}

// branch returns the first step of statements that run if the condition holds.
func (f *flow) branch(condition ast.Expr, statements []ast.Stmt, then *step) *step {
	defer func(before bool) { f.hasError = before }(f.hasError)
	for node := range ast.Preorder(condition) {
		switch x := node.(type) {
		case *ast.BinaryExpr:
			f.hasError = f.hasError || x.Op == token.NEQ && isError(f.info.TypeOf(x.X)) && f.info.Types[x.Y].IsNil()
		case *ast.CallExpr:
			f.hasError = f.hasError || f.calls(x, "errors.Is", "errors.As")
		}
	}
	return f.list(statements, then)
}

func isError(t types.Type) bool { return t == types.Universe.Lookup("error").Type() }

func (e *effects) calls(call *ast.CallExpr, names ...string) bool {
	f, _ := e.callee(call)
	return f != nil && slices.Contains(names, f.FullName())
}

func (f *flow) returnsError(s *ast.ReturnStmt) bool {
	results := f.signature.Results()
	if results.Len() == 0 || !isError(results.At(results.Len()-1).Type()) {
		return false
	}
	if len(s.Results) == 0 {
		return f.hasError
	}
	x := s.Results[len(s.Results)-1]
	if f.info.Types[x].IsNil() {
		return false
	}
	_, isTuple := f.info.TypeOf(x).(*types.Tuple)
	return f.hasError || f.variable(x) != nil || f.alwaysFails(x) || !isTuple && !types.IsInterface(f.info.TypeOf(x))
}

// alwaysFails reports whether x is a call that is sure to panic or to return an error.
func (e *effects) alwaysFails(x ast.Expr) bool {
	call, ok := x.(*ast.CallExpr)
	if !ok {
		return false
	}
	callee, _ := e.callee(call)
	for _, declaration := range e.functions {
		if callee != nil && e.info.Defs[declaration.Name] == callee {
			f := e.flowOf(declaration.Body, callee.Signature())
			return !walk(&step{next: []*step{f.first}}, func(*step) bool { return false })[f.end]
		}
	}
	return types.ExprString(call.Fun) == "panic" || e.calls(call, "(*vtchain/wire.Error).With", "errors.New", "fmt.Errorf")
}
