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

// scratch has the variables of all packages that are declared with //vt:scratch.
var scratch = map[string]bool{}

// numbers has the watched variables and method values of all packages.
var numbers = map[any]int{}

func number(key any) (n int, isNew bool) {
	if isNew = numbers[key] == 0; isNew {
		numbers[key] = len(numbers) + 1
	}
	return numbers[key], isNew
}

// identify gives the same text for a variable in its source and in an import.
func (g *generator) identify(v types.Object) string {
	return fmt.Sprint(v.Pkg().Path(), " ", v.Name(), " ", g.positions.Position(v.Pos()).Line)
}

func (g *generator) findScratch(node ast.Node) bool {
	if group, ok := node.(*ast.GenDecl); ok && group.Tok == token.VAR {
		for _, spec := range group.Specs {
			spec := spec.(*ast.ValueSpec)
			for _, word := range append(g.directives(group.Doc), g.directives(spec.Doc)...) {
				if word != "scratch" {
					g.fail(spec.Pos(), "//vt:%s is unknown; a variable may be scratch", word)
				}
				for _, name := range spec.Names {
					scratch[g.identify(g.info.Defs[name])] = true
				}
			}
		}
	}
	return true
}

// A watcher adds calls of package watch to the files of a package. It adds no line
// before their ends, so that errors keep their places.
type watcher struct {
	*generator
	// atLoad has the code that may run while the contract is loaded.
	atLoad map[ast.Node]bool
	// path leads from the file to the present node.
	path       []ast.Node
	insertions []insertion
	appendix   string
}

type insertion struct {
	at   token.Pos
	text string
}

// watchVariables rewrites the files in which a call may change a lasting variable.
func (g *generator) watchVariables() {
	w := &watcher{generator: g, atLoad: map[ast.Node]bool{}}
	var roots []ast.Node
	for _, file := range g.files {
		ast.Inspect(file, g.findScratch)
		for _, declaration := range file.Decls {
			// The contract's package may call any function of another while it is loaded.
			if !runsInCalls(declaration) || g.pkg.Path() != g.module {
				roots = append(roots, declaration)
			}
		}
	}
	for _, node := range g.reach(roots...) {
		w.atLoad[node] = true
	}
	for _, file := range g.files {
		w.insertions, w.appendix = nil, ""
		if ast.Inspect(file, w.visit); w.insertions != nil {
			w.rewrite(file)
		}
	}
}

func runsInCalls(node ast.Node) bool {
	_, isLiteral := node.(*ast.FuncLit)
	f, isDeclared := node.(*ast.FuncDecl)
	return isLiteral || isDeclared && (f.Name.Name != "init" || f.Recv != nil)
}

func (w *watcher) insert(at token.Pos, format string, arguments ...any) {
	w.insertions = append(w.insertions, insertion{at, fmt.Sprintf(format, arguments...)})
}

func (w *watcher) rewrite(file *ast.File) {
	w.insert(file.Name.End(), `; import _vtwatch "vtchain/wire/watch"`)
	slices.SortStableFunc(w.insertions, func(a, b insertion) int { return cmp.Compare(a.at, b.at) })
	source := w.positions.File(file.Pos())
	text := append(must(os.ReadFile(source.Name())), "\n"+w.appendix...)
	for _, i := range slices.Backward(w.insertions) {
		text = slices.Insert(text, source.Offset(i.at), []byte(i.text)...)
	}
	must(0, os.WriteFile(source.Name(), text, 0o666))
}

func (w *watcher) visit(node ast.Node) bool {
	if node == nil {
		w.path = w.path[:len(w.path)-1]
		return true
	}
	switch x := node.(type) {
	case *ast.Ident:
		w.use(x, x)
	case *ast.SelectorExpr:
		if selection := w.info.Selections[x]; selection == nil {
			w.use(x, x.Sel)
			return false
		} else if call, ok := w.path[len(w.path)-1].(*ast.CallExpr); w.atLoad[x] &&
			selection.Kind() == types.MethodVal && (!ok || call.Fun != x) {
			w.methodValue(x)
		}
	case *ast.FuncLit:
		if w.atLoad[x] {
			w.closure(x)
		}
	}
	w.path = append(w.path, node)
	return true
}

// use marks an expression that may change a package variable.
func (w *watcher) use(x ast.Expr, id *ast.Ident) {
	v, ok := w.info.Uses[id].(*types.Var)
	if !ok || !w.isOwn(v.Pkg()) || v.Parent() != v.Pkg().Scope() || scratch[w.identify(v)] ||
		!slices.ContainsFunc(w.path, runsInCalls) || w.onlyReads(x) {
		return
	}
	n, isNew := number(v)
	if isNew {
		w.appendix += fmt.Sprintf("func init() { _vtwatch.Add(%d, %q, &%[2]s) }\n", n, types.ExprString(x))
	}
	w.insert(x.Pos(), "(*_vtwatch.Use(%d, %q, &", n, w.place(x.Pos()))
	w.insert(x.End(), "))")
}

// onlyReads reports whether the code around a variable certainly leaves it as it
// is. That keeps tables and errors free of gas.
func (w *watcher) onlyReads(x ast.Expr) bool {
	for _, parent := range slices.Backward(w.path) {
		switch p := parent.(type) {
		case *ast.ParenExpr, *ast.StarExpr:
			x = p.(ast.Expr)
			continue
		case *ast.IndexExpr:
			if p.X == x {
				x = p
				continue
			}
		case *ast.SelectorExpr:
			if w.info.Selections[p].Kind() == types.FieldVal {
				x = p
				continue
			} else if w.takesAddress(p) {
				return false
			}
		case *ast.UnaryExpr:
			if p.Op == token.AND {
				return false
			}
		case *ast.SliceExpr:
			if p.X == x {
				return !w.mayShare(p)
			}
		case *ast.CallExpr:
			if id, ok := p.Fun.(*ast.Ident); ok && w.info.Types[id].IsBuiltin() && (id.Name == "len" || id.Name == "cap") {
				return true
			}
		case *ast.RangeStmt:
			_, isChannel := w.info.TypeOf(x).Underlying().(*types.Chan)
			return p.X == x && !isChannel && !w.mayShare(p.Key) && !w.mayShare(p.Value)
		}
		return !slices.Contains(assigned(parent), x) && !w.mayShare(x)
	}
	return false
}

// takesAddress reports whether x.M stands for (&x).M.
func (w *watcher) takesAddress(method *ast.SelectorExpr) bool {
	receiver := w.info.Uses[method.Sel].(*types.Func).Signature().Recv().Type()
	return isPointer(receiver) && w.info.Types[method.X].Addressable() && !isPointer(w.info.TypeOf(method.X))
}

// mayShare reports whether a copy of the value lets code change the original.
func (w *watcher) mayShare(x ast.Expr) bool {
	t := w.info.TypeOf(x)
	if withOk, ok := t.(*types.Tuple); ok {
		t = withOk.At(0).Type()
	}
	// By convention, an error does not change.
	isError := t == types.Universe.Lookup("error").Type() || isNamed(pointee(t), "vtchain/wire", "Error")
	return t != nil && !isError && w.includes(t, func(t types.Type) bool {
		_, isChannel := t.Underlying().(*types.Chan)
		return isReference(t) || isChannel || types.IsInterface(t) || w.isText(t)
	})
}

// closure watches the variables that a function literal captures.
func (w *watcher) closure(literal *ast.FuncLit) {
	var captured []*types.Var
	additions := ""
	for node := range ast.Preorder(literal.Body) {
		id, _ := node.(*ast.Ident)
		v, ok := w.info.Uses[id].(*types.Var)
		if !ok || v.IsField() || v.Parent() == v.Pkg().Scope() || literal.Pos() <= v.Pos() && v.Pos() < literal.End() ||
			scratch[w.identify(v)] || slices.Contains(captured, v) {
			continue
		}
		n, _ := number(v)
		captured, additions = append(captured, v), additions+fmt.Sprintf(", _vtwatch.Add(%d, %q, &%[2]s)", n, v.Name())
		w.insert(literal.Body.Lbrace+1, "_vtwatch.Use(%d, %q, 0);", n, w.place(id.Pos()))
	}
	if captured != nil {
		w.insert(literal.Pos(), "_vtwatch.Closure(")
		w.insert(literal.End(), "%s)", additions)
	}
}

// methodValue watches the receiver that a function such as counter.Next keeps.
func (w *watcher) methodValue(x *ast.SelectorExpr) {
	if id, ok := x.X.(*ast.Ident); ok && scratch[w.identify(w.info.Uses[id])] {
		return
	}
	n, _ := number(x)
	w.insert(x.Pos(), "_vtwatch.Receiver(%d, %q, %q, ", n, "the receiver of "+x.Sel.Name, w.place(x.Pos()))
	if w.takesAddress(x) {
		w.insert(x.Pos(), "&")
	}
	w.insert(x.X.End(), ")")
}
