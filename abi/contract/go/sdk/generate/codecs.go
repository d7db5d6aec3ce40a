// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

const sdk = "vtchain/vt"

// maxDepth is how deep the node lets a value nest.
const maxDepth = 32

// A role is what a type is used as. A struct is written differently in each.
type role int

const (
	// asValue is the form in storage. It has all fields and ignores their tags, so
	// that no change of a tag affects stored data.
	asValue role = iota
	// asMessage is the form in arguments, results and the fields of events.
	asMessage
	asKey
	asEvent
)

// A codec is a generated variable that reads and writes a type.
type codec struct {
	goType   types.Type
	role     role
	variable string
	// name is the type's name in the interface, and parts are those of a key.
	name  string
	parts []string
	isKey bool
}

// qualifier imports a package into the generated file.
func (g *generator) qualifier(pkg *types.Package) string {
	if pkg == g.pkg {
		return ""
	}
	if !slices.Contains(g.imports, pkg.Path()) {
		g.imports = append(g.imports, pkg.Path())
	}
	return fmt.Sprint("_vtimport", slices.Index(g.imports, pkg.Path()))
}

func (g *generator) spell(t types.Type) string { return types.TypeString(t, g.qualifier) }

// show spells a type for a message.
func (g *generator) show(t types.Type) string {
	return types.TypeString(t, func(pkg *types.Package) string {
		if pkg == g.pkg {
			return ""
		}
		return pkg.Name()
	})
}

func (g *generator) reference(object types.Object) string {
	return strings.TrimPrefix(g.qualifier(object.Pkg())+"."+object.Name(), ".")
}

// reaches reports whether generated code can name a type or a constant.
func (g *generator) reaches(object types.Object) bool {
	if object.Pkg() != g.pkg {
		return object.Exported()
	}
	return object.Parent() == g.pkg.Scope()
}

func isNamed(t types.Type, path, name string) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Name() == name && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == path
}

func (g *generator) find(t types.Type, r role) (codec, bool) {
	for _, c := range g.codecs {
		if c.role == r && types.Identical(c.goType, t) {
			return c, true
		}
	}
	return codec{}, false
}

// declare adds the variable of a codec, and assigns it unless value is empty.
func (g *generator) declare(c codec, value string) codec {
	c.variable = fmt.Sprint("_vtcodec", len(g.codecs))
	g.codecs = append(g.codecs, c)
	fmt.Fprintf(&g.variables, "var %s _vtwire.Codec[%s]\n", c.variable, g.spell(c.goType))
	if value != "" {
		g.write("%s = %s", c.variable, value)
	}
	return c
}

// value returns the codec of a type, or blames the line at for using it.
func (g *generator) value(t types.Type, r role, at token.Pos) codec {
	t = types.Unalias(t)
	if !g.includes(t, g.hasTags) && !g.includes(t, isTime) {
		r = asValue
	}
	if c, ok := g.find(t, r); ok {
		return c
	}
	if named, ok := t.(*types.Named); ok && named.Obj().Pkg() != nil && !g.reaches(named.Obj()) {
		g.fail(at, "the type %s is out of reach; export it, and declare it at the top level", g.show(t))
	}
	if g.depth++; g.depth > maxDepth {
		g.fail(at, "the type %s nests more than %d deep", g.show(t), maxDepth)
	}
	defer func() { g.depth-- }()
	for _, name := range []string{"Address", "Amount", "Asset"} {
		if isNamed(t, sdk, name) {
			value := g.spell(t) + "Codec"
			return g.declare(codec{goType: t, name: strings.ToLower(name), isKey: true}, value)
		}
	}
	if g.isText(t) {
		return g.text(t, r)
	}
	switch u := t.Underlying().(type) {
	case *types.Basic:
		if c, ok := g.enum(t, at); ok {
			return c
		}
		return g.basic(t, u, at)
	case *types.Pointer:
		if t == u {
			return g.pointer(u, r, at)
		}
	case *types.Slice:
		if types.Identical(u.Elem(), types.Typ[types.Byte]) {
			return g.declare(codec{goType: t, name: "bytes", isKey: true}, "_vtwire.Bytes["+g.spell(t)+"]()")
		}
		item := g.value(u.Elem(), r, at)
		value := fmt.Sprintf("_vtwire.List[%s](&%s)", g.spell(t), item.variable)
		c := g.declare(codec{goType: t, role: r, name: item.name + "[]"}, value)
		g.write("if _vtcallsBackWrite { _vtwire.KeepItems(&%s, &%s) }", c.variable, item.variable)
		return c
	case *types.Struct:
		return g.record(t, u, r, at)
	}
	g.fail(at, "the type %s cannot be used on the chain; use a slice, a struct or a basic type", g.show(t))
	return codec{}
}

func (g *generator) basic(t types.Type, u *types.Basic, at token.Pos) codec {
	var name, format string
	switch u.Kind() {
	case types.Bool:
		name, format = "bool", "Bool[%s]()"
	case types.Int32:
		name, format = "int32", "Int[%s](32)"
	case types.Int, types.Int64:
		name, format = "int", "Int[%s](64)"
	case types.String:
		name, format = "string", "String[%s]()"
	default:
		g.fail(at, "the type %s cannot be used on the chain; use int32, int64, vt.Amount or vt.Decimal", g.show(t))
	}
	if isNamed(t, sdk, "Decimal") {
		name = "decimal"
	}
	value := "_vtwire." + fmt.Sprintf(format, g.spell(t))
	return g.declare(codec{goType: t, name: name, isKey: name != "decimal"}, value)
}

// text returns the codec of a type that has a text marshaler. Only arrays, such as
// UUIDs, can be keys: the texts of times and numbers do not sort by value.
func (g *generator) text(t types.Type, r role) codec {
	c := codec{goType: t, role: r, name: "string", isKey: isArray(t)}
	if t.(*types.Named).Obj().Name() == "Decimal" {
		c.name, c.isKey = "decimal", false
	}
	if isTime(t) && r == asValue {
		return g.declare(c, g.qualifier(types.NewPackage("vtchain/wire/zoned", "zoned"))+".Codec")
	}
	return g.declare(c, "_vtwire.Text["+g.spell(t)+"]()")
}

func (g *generator) pointer(t *types.Pointer, r role, at token.Pos) codec {
	if isNamed(t.Elem(), "math/big", "Int") {
		return g.declare(codec{goType: t, name: "bigint"}, "_vtwire.BigInt["+g.spell(t.Elem())+"]()")
	}
	item := g.value(t.Elem(), r, at)
	if strings.HasSuffix(item.name, "?") {
		g.fail(at, "the type %s is optional twice; remove a *", g.show(t))
	}
	return g.declare(codec{goType: t, role: r, name: item.name + "?"}, "_vtwire.Optional(&"+item.variable+")")
}

// isOwn reports whether the package is part of the contract's module.
func (g *generator) isOwn(pkg *types.Package) bool {
	return pkg != nil && strings.HasPrefix(pkg.Path()+"/", g.module+"/")
}

// enum makes a type of the contract's module an enum if it has constants.
func (g *generator) enum(t types.Type, at token.Pos) (codec, bool) {
	named, ok := t.(*types.Named)
	if !ok || !g.isOwn(named.Obj().Pkg()) {
		return codec{}, false
	}
	name, scope := named.Obj().Name(), named.Obj().Pkg().Scope()
	var constants []*types.Const
	for _, identifier := range scope.Names() {
		if c, ok := scope.Lookup(identifier).(*types.Const); ok && types.Identical(c.Type(), t) && g.reaches(c) {
			constants = append(constants, c)
		}
	}
	if constants == nil {
		return codec{}, false
	}
	slices.SortFunc(constants, func(a, b *types.Const) int { return cmp.Compare(a.Pos(), b.Pos()) })
	var values []entry
	var names, references []string
	for _, c := range constants {
		text := camelCase(cmp.Or(strings.TrimPrefix(c.Name(), name), name))
		if c.Val().Kind() == constant.String {
			text = constant.StringVal(c.Val())
		}
		g.add(&values, entry{Name: text}, c.Pos())
		names, references = append(names, text), append(references, g.reference(c))
	}
	g.add(&g.description.Types, entry{Name: name, Values: names}, at)
	value := fmt.Sprintf("_vtwire.Enum(%q, %#v, []%s{%s})", name, names, g.spell(t), strings.Join(references, ", "))
	return g.declare(codec{goType: t, name: name, isKey: true}, value), true
}

// A field of a struct, with its path in Go and its codec.
type field struct {
	selector string
	// pointers are the embedded pointers on that path.
	pointers []member
	codec
}

// read returns the statement that reads the field of _vtit.
func (g *generator) read(f field) string {
	text := fmt.Sprintf("_vtit%s = %s.Read()", f.selector, f.variable)
	if f.pointers == nil {
		return text
	}
	for _, p := range slices.Backward(f.pointers) {
		text = fmt.Sprintf("if _vtit%s == nil { _vtit%[1]s = new(%s) }; %s", p.selector, g.spell(pointee(p.Type())), text)
	}
	return "if !_vtwire.ReadNull() { " + text + " }"
}

// write returns the statement that writes the field of _vtit.
func (f field) write() (text string) {
	for _, p := range f.pointers {
		text += "if _vtit" + p.selector + " == nil { _vtwire.WriteRaw(`null,`) } else "
	}
	return text + "{ " + f.variable + ".Write(_vtit" + f.selector + ") }"
}

// structName returns the name of a struct that generated code can reach.
func (g *generator) structName(t types.Type, at token.Pos) string {
	named, ok := t.(*types.Named)
	if !ok || !g.isOwn(named.Obj().Pkg()) || named.TypeArgs() != nil || !g.reaches(named.Obj()) {
		g.fail(at, "the type %s cannot be used on the chain; declare a struct at the top level of this module, without type parameters, or use a type with MarshalText and UnmarshalText", g.show(t))
	}
	return named.Obj().Name()
}

func (g *generator) fields(s *types.Struct, r role, at token.Pos) (fields []field, entries []entry) {
	entries = []entry{}
	for _, m := range g.members(s, r) {
		if !validName.MatchString(m.name) && m.name != camelCase(m.Name()) {
			g.fail(m.Pos(), "the tag's %q is no name for the chain, which takes letters, digits and underscores; add a tag such as `vt:%q`", m.name, camelCase(m.Name()))
		}
		f := field{selector: m.selector, codec: g.value(m.Type(), r, m.Pos())}
		for _, step := range append(slices.Clip(m.embeddedIn), m) {
			if step.Name() == "_" || !step.Exported() && step.Pkg() != g.pkg {
				g.fail(at, "the field %s is out of reach; export it", step.Name())
			}
			if step.Var != m.Var && isPointer(step.Type()) {
				f.pointers, f.name = append(f.pointers, step), strings.TrimSuffix(f.name, "?")+"?"
			}
		}
		fields = append(fields, f)
		g.add(&entries, entry{Name: m.name, Type: f.name}, m.Pos())
	}
	return fields, entries
}

// record reads fields by name, because another contract or an earlier version
// of this one may have written more or fewer of them.
func (g *generator) record(t types.Type, s *types.Struct, r role, at token.Pos) codec {
	name := g.structName(t, at)
	if r == asMessage && g.includes(t, g.hasTags) {
		name += "JSON"
	}
	isDescribed := slices.ContainsFunc(g.codecs, func(c codec) bool {
		return c.name == name && c.role != asEvent && types.Identical(c.goType, t)
	})
	// It is declared before its fields, which may refer to it.
	c := g.declare(codec{goType: t, role: r, name: name}, "")
	fields, entries := g.fields(s, r, at)
	if !isDescribed {
		g.add(&g.description.Types, entry{Name: name, Fields: entries}, at)
	}

	g.write("%s.Read = func() (_vtit %s) {", c.variable, g.spell(t))
	g.write("for _vtwire.Open('{'); _vtwire.More('}'); { switch _vtwire.ReadString() {")
	for i, f := range fields {
		g.write("case %q: %s", entries[i].Name, g.read(f))
	}
	g.write("default: _vtwire.Skip() } }; return }")

	g.write("%s.Write = func(_vtit %s) { _vtwire.WriteRaw(`{`)", c.variable, g.spell(t))
	for i, f := range fields {
		g.write("_vtwire.WriteRaw(`%q:`); %s", entries[i].Name, f.write())
	}
	g.write("_vtwire.Close('}') }")

	if r == asValue && g.isShared(t) {
		g.write("%s.Update = func(_vtold *%[2]s, _vtit %[2]s) {", c.variable, g.spell(t))
		for _, f := range fields {
			g.write("_vtwire.Assign(&%s, &_vtold%[2]s, _vtit%[2]s)", f.variable, f.selector)
		}
		g.write("}")
	}
	return c
}

// key returns the codec of a map's key. The fields of a struct are its parts.
func (g *generator) key(t types.Type, at token.Pos) codec {
	if c, ok := g.find(t, asKey); ok {
		return c
	}
	s, ok := t.Underlying().(*types.Struct)
	if !ok || isNamed(t, sdk, "Address") || isNamed(t, sdk, "Amount") || g.isText(t) {
		c := g.forKey(g.value(t, asValue, at))
		c.parts = []string{g.keyPart(c, at)}
		return c
	}
	fields, _ := g.fields(s, asValue, at)
	if len(fields) < 1 || len(fields) > 4 {
		g.fail(at, "a key has one to four parts, but %s has %d fields", g.show(t), len(fields))
	}
	c := codec{goType: t, role: asKey}
	for i, f := range fields {
		fields[i].codec = g.forKey(f.codec)
		c.parts = append(c.parts, g.keyPart(f.codec, at))
	}
	c = g.declare(c, "")
	g.write("%s.Read = func() (_vtit %s) {", c.variable, g.spell(t))
	for _, f := range fields {
		g.write("%s", g.read(f))
	}
	g.write("return }\n%s.WriteParts = func(_vtit %s, _vtcount int) {", c.variable, g.spell(t))
	for i, f := range fields {
		g.write("if _vtcount > %d { %s.Write(_vtit%s) }", i, f.variable, f.selector)
	}
	g.write("}\n%[1]s.Write = func(_vtit %[2]s) { %[1]s.WriteParts(_vtit, 4) }", c.variable, g.spell(t))
	return c
}

// forKey returns a codec that writes each value in only one way.
func (g *generator) forKey(c codec) codec {
	if isNamed(c.goType, sdk, "Asset") {
		c.variable = g.spell(c.goType) + "KeyCodec"
	}
	return c
}

func (g *generator) keyPart(c codec, at token.Pos) string {
	if !c.isKey {
		g.fail(at, "a part of a key or an index is a bool, an integer, an amount, a string, bytes, an address, an asset or an enum, but not %s", g.show(c.goType))
	}
	return c.name
}

// event declares the event of a struct that the contract emits.
func (g *generator) event(t types.Type, at token.Pos) {
	t = types.Unalias(t)
	if _, ok := g.find(t, asEvent); ok {
		return
	}
	s, ok := t.Underlying().(*types.Struct)
	if !ok {
		g.fail(at, "an event is a struct, but not %s", g.show(t))
	}
	c := g.declare(codec{goType: t, role: asEvent, name: g.structName(t, at)}, "")
	fields, entries := g.fields(s, asMessage, at)
	g.add(&g.description.Events, entry{Name: c.name, Fields: entries}, at)
	g.write("%s.Write = func(_vtit %s) { _vtwire.WriteQuoted(%q)", c.variable, g.spell(t), c.name)
	for _, f := range fields {
		g.write("%s", f.write())
	}
	g.write("}\n_vtwire.Events = append(_vtwire.Events, &%s)", c.variable)
}
