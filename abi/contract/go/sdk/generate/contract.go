// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// converter matches the name of a method that converts stored values.
var converter = regexp.MustCompile(`(?i)^Migrate.+V_*[0-9]+$`)

// directives returns the words after "//vt:" in a comment, and marks them as used.
func (g *generator) directives(comment *ast.CommentGroup) (words []string) {
	if comment == nil {
		return nil
	}
	for _, line := range comment.List {
		if word, ok := strings.CutPrefix(line.Text, "//vt:"); ok {
			words = append(words, strings.TrimSpace(word))
			g.usedDirectives[line] = true
		}
	}
	return words
}

// findContract returns the struct that is marked with //vt:contract.
func (g *generator) findContract() (contract *types.Named) {
	for _, file := range g.files {
		for _, declaration := range file.Decls {
			group, ok := declaration.(*ast.GenDecl)
			if !ok || group.Tok != token.TYPE {
				continue
			}
			for _, spec := range group.Specs {
				spec := spec.(*ast.TypeSpec)
				comment := cmp.Or(spec.Doc, group.Doc)
				for _, word := range g.directives(comment) {
					_, isStruct := spec.Type.(*ast.StructType)
					named, _ := g.info.Defs[spec.Name].Type().(*types.Named)
					if word != "contract" || contract != nil || !isStruct || named == nil || spec.TypeParams != nil {
						g.fail(spec.Pos(), "only one struct, without type parameters, may have a directive, which is //vt:contract")
					}
					contract = named
					g.description = description{Name: spec.Name.Name, Help: help(comment), Language: "go"}
				}
			}
		}
	}
	if contract == nil {
		g.fail(g.files[0].Name.Pos(), "mark the contract's struct with the comment //vt:contract")
	}
	return contract
}

// contract declares the storage and the methods.
func (g *generator) contract() {
	contract := g.findContract()
	fmt.Fprintf(&g.variables, "var _vtcontract %s\n", g.spell(contract))
	fields := contract.Underlying().(*types.Struct)
	for field := range fields.Fields() {
		if !isNamed(field.Type(), sdk, "Index") {
			g.storage(field)
		}
	}
	for i := range fields.NumFields() {
		if isNamed(fields.Field(i).Type(), sdk, "Index") {
			g.index(fields, i)
		}
	}
	for _, file := range g.files {
		for _, declaration := range file.Decls {
			function, ok := declaration.(*ast.FuncDecl)
			if !ok || function.Recv == nil || !function.Name.IsExported() {
				continue
			}
			signature := g.info.Defs[function.Name].Type().(*types.Signature)
			if receiver := signature.Recv().Type(); types.Identical(receiver, contract) ||
				types.Identical(receiver, types.NewPointer(contract)) {
				g.method(function, signature)
			}
		}
		g.checkDirectives(file)
	}
	fmt.Fprintf(&g.variables, "const _vtcallsBackWrite = %t\n",
		slices.ContainsFunc(g.description.Methods, func(e entry) bool { return e.Reentrant && !e.View }))
	g.write("_vtwire.CallsBackWrite = _vtcallsBackWrite")
}

// checkDirectives refuses a directive that would be ignored, which could leave a
// method open to everyone.
func (g *generator) checkDirectives(file *ast.File) {
	for _, comment := range file.Comments {
		for _, line := range comment.List {
			text := strings.TrimLeft(line.Text, "/* \t")
			if strings.HasPrefix(text, "vt:") && !g.usedDirectives[line] {
				g.fail(line.Pos(), "write a directive as //vt:name, directly above the contract, one of its exported methods or a variable")
			}
		}
	}
}

func (g *generator) storage(field *types.Var) {
	at := field.Pos()
	isMap := isNamed(field.Type(), sdk, "Map")
	if !isMap && !isNamed(field.Type(), sdk, "Cell") {
		g.fail(at, "the field %s would be lost after each call; make it a vt.Cell or a vt.Map", field.Name())
	}
	arguments := types.Unalias(field.Type()).(*types.Named).TypeArgs()
	value := g.value(arguments.At(arguments.Len()-1), asValue, at)
	// A stored pointer is never nil, so it has the form of what it points to.
	e, codecs := entry{Name: camelCase(field.Name()), Value: strings.TrimSuffix(value.name, "?")}, "&"+value.variable
	if isMap {
		key := g.key(arguments.At(0), at)
		e.Key, codecs = key.parts, "&"+key.variable+", "+codecs
	}
	g.add(&g.description.Storage, e, at)
	g.write("_vtcontract.%s.Bind(%q, %s)", field.Name(), e.Name, codecs)
}

// fieldOf returns the field of a struct, or nil if there is none or t is no struct.
func fieldOf(t types.Type, name string) *types.Var {
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			if field.Name() == name {
				return field
			}
		}
	}
	return nil
}

func typeArguments(t types.Type) []types.Type {
	return slices.Collect(types.Unalias(t).(*types.Named).TypeArgs().Types())
}

// index declares the contract's field number i, which is a vt.Index.
func (g *generator) index(contract *types.Struct, i int) {
	field := contract.Field(i)
	words := strings.Split(reflect.StructTag(contract.Tag(i)).Get("vt"), ",")
	if len(words) < 2 || len(words) > 6 || words[0] != "index" && words[0] != "unique" {
		g.fail(field.Pos(), "an Index needs the tag `vt:\"index,MAP,FIELD,...\"` or `vt:\"unique,...\"`, with at most four fields")
	}
	entries, arguments := fieldOf(contract, words[1]), typeArguments(field.Type())
	if entries == nil || !isNamed(entries.Type(), sdk, "Map") ||
		!slices.EqualFunc(typeArguments(entries.Type()), arguments, types.Identical) {
		g.fail(field.Pos(), "the contract has no Map %s with the key and the value of this Index", words[1])
	}
	x := index{Name: camelCase(field.Name()), Unique: words[0] == "unique"}
	value := types.Unalias(arguments[1])
	isShared := isReference(value)
	checkPart := func(t types.Type) {
		g.keyPart(g.value(pointee(types.Unalias(t)), asValue, field.Pos()), field.Pos())
		isShared = isShared || g.isShared(t)
	}
	if len(words) == 2 {
		checkPart(value)
	}
	for _, name := range words[2:] {
		part := fieldOf(pointee(value), name)
		if part == nil {
			g.fail(field.Pos(), "%s has no field %s", g.show(value), name)
		}
		checkPart(part.Type())
		x.Fields = append(x.Fields, camelCase(name))
	}
	storage := g.description.Storage
	e := &storage[slices.IndexFunc(storage, func(e entry) bool { return e.Name == camelCase(words[1]) })]
	e.Indexes = append(e.Indexes, x)
	g.write("_vtcontract.%s.Bind(%q, &_vtcontract.%s, %t)", field.Name(), x.Name, words[1], isShared)
}

func (g *generator) method(function *ast.FuncDecl, signature *types.Signature) {
	at := function.Name.Pos()
	e := entry{Name: camelCase(function.Name.Name), Help: help(function.Doc)}
	flags := map[string]*bool{"view": &e.View, "payable": &e.Payable, "reentrant": &e.Reentrant, "internal": &e.Internal}
	for _, word := range g.directives(function.Doc) {
		if flags[word] == nil {
			g.fail(at, "//vt:%s is unknown; a method may be view, payable, reentrant or internal", word)
		}
		*flags[word] = true
	}
	if !e.View && !converter.MatchString(function.Name.Name) {
		g.writers = append(g.writers, function)
	}
	if e.Reentrant {
		g.write("_vtwire.CallsBackRead = true")
	}
	r := asMessage
	if e.Internal && converter.MatchString(function.Name.Name) {
		r = asValue
	}
	var arguments []string
	for parameter := range signature.Params().Variables() {
		c := g.value(parameter.Type(), r, parameter.Pos())
		g.add(&e.Params, entry{Name: camelCase(parameter.Name()), Type: c.name}, parameter.Pos())
		arguments = append(arguments, c.variable+".Read()")
	}
	call := "_vtcontract." + function.Name.Name + "(" + strings.Join(arguments, ", ")
	if signature.Variadic() {
		call += "..."
	}
	body := g.body(call+")", signature.Results(), r, &e, at)
	g.add(&g.description.Methods, e, at)
	g.write("_vtwire.Methods = append(_vtwire.Methods, _vtwire.Method{Name: %q, Place: %q,", e.Name, g.place(at))
	g.write("Run: func() (_vterr error) { %s; return }})", body)
}

// body returns the statements that make a call and deliver its results.
func (g *generator) body(call string, results *types.Tuple, r role, e *entry, at token.Pos) string {
	count := results.Len()
	fails := count > 0 && types.Identical(results.At(count-1).Type(), types.Universe.Lookup("error").Type())
	switch {
	case count == 0:
		return call
	case count == 1 && fails:
		return "_vterr = " + call
	case count > 2 || count == 2 && !fails:
		g.fail(at, "a method returns at most one value, and then an error; put several values into a struct")
	}
	c := g.value(results.At(0).Type(), r, at)
	e.Returns = c.name
	if !fails {
		return fmt.Sprintf("_vtwire.Finish(&%s, %s)", c.variable, call)
	}
	return fmt.Sprintf("_vtit, _vterr := %s; if _vterr == nil { _vtwire.Finish(&%s, _vtit) }", call, c.variable)
}

// visit finds the events, the errors and the types that calls exchange.
func (g *generator) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.GoStmt:
		g.fail(node.Pos(), "a contract cannot start goroutines")
	case *ast.Ident:
		switch g.sdkFunction(node) {
		case "Emit":
			g.event(g.info.Instances[node].TypeArgs.At(0), node.Pos())
		case "CallFor", "CallWith":
			if t := g.info.Instances[node].TypeArgs.At(0); !isNamed(t, sdk, "Nothing") {
				g.exchange(t, node.Pos())
			}
		}
	case *ast.CallExpr:
		g.call(node)
	}
	return true
}

// sdkFunction returns the name of the function of package vt that e refers to.
func (g *generator) sdkFunction(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.IndexExpr:
		return g.sdkFunction(e.X)
	case *ast.SelectorExpr:
		return g.sdkFunction(e.Sel)
	case *ast.Ident:
		if f, ok := g.info.Uses[e].(*types.Func); ok && f.Pkg() != nil && f.Pkg().Path() == sdk {
			return f.Name()
		}
	}
	return ""
}

func (g *generator) call(call *ast.CallExpr) {
	switch g.sdkFunction(call.Fun) {
	case "NewError":
		value := g.info.Types[call.Args[0]].Value
		if value == nil {
			g.fail(call.Pos(), "the name of an error must be a constant")
		}
		if name := constant.StringVal(value); !contains(g.description.Errors, name) {
			g.add(&g.description.Errors, entry{Name: name}, call.Pos())
		}
	case "Call", "CallFor", "CallWith", "Schedule", "Match", "From", "To":
		fixed := g.info.TypeOf(call.Fun).(*types.Signature).Params().Len() - 1
		for _, argument := range call.Args[min(fixed, len(call.Args)):] {
			if value := g.info.Types[argument]; !value.IsNil() {
				g.exchange(types.Default(value.Type), argument.Pos())
			}
		}
	}
}

// exchange lets calls to other contracts find the codec of a type.
func (g *generator) exchange(t types.Type, at token.Pos) {
	line := fmt.Sprintf("_vtwire.Values = append(_vtwire.Values, &%s)", g.value(t, asMessage, at).variable)
	if !strings.Contains(g.setup.String(), line) {
		g.write("%s", line)
	}
}
