// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"go/types"
	"reflect"
	"slices"
	"strings"
)

// A member is a field that a struct has on the chain.
type member struct {
	*types.Var
	name, selector string
	// embeddedIn are the embedded structs from which the field is promoted.
	embeddedIn []member
	// Of the fields with one jsonName, encoding/json takes that of the lowest rank.
	jsonName string
	rank     int
}

func tagOf(s *types.Struct, i int, key string) string { return reflect.StructTag(s.Tag(i)).Get(key) }

// members returns the fields of a struct in a role. A message of a struct with a
// json tag has those that encoding/json writes. The tag vt overrides the tag json.
func (g *generator) members(s *types.Struct, r role) []member {
	isJSON := false
	for i := range s.NumFields() {
		isJSON = isJSON || r != asValue && tagOf(s, i, "json") != ""
	}
	all := g.collect(s, r, isJSON, member{})
	return slices.DeleteFunc(slices.Clone(all), func(m member) bool {
		return isJSON && slices.ContainsFunc(all, func(o member) bool { return o.jsonName == m.jsonName && o.rank < m.rank })
	})
}

func (g *generator) collect(s *types.Struct, r role, isJSON bool, outer member) (members []member) {
	path := outer.embeddedIn
	if outer.Var != nil {
		path = append(slices.Clip(path), outer)
	}
	for i := range s.NumFields() {
		f, tag := s.Field(i), ""
		if r != asValue {
			tag, _, _ = strings.Cut(cmp.Or(tagOf(s, i, "vt"), tagOf(s, i, "json")), ",")
		}
		m := member{f, cmp.Or(tag, camelCase(f.Name())), outer.selector + "." + f.Name(), path, cmp.Or(tag, f.Name()), 2 * len(path)}
		named, _ := pointee(types.Unalias(f.Type())).(*types.Named)
		inner, isStruct := pointee(types.Unalias(f.Type())).Underlying().(*types.Struct)
		isEmbedded := f.Embedded() && isStruct
		if tag == "" {
			m.rank++
		}
		switch {
		case tag == "-" || slices.ContainsFunc(path, func(o member) bool { return o.Var == f }):
		case isJSON && isEmbedded && tag == "" && named != nil && g.isOwn(named.Obj().Pkg()):
			members = append(members, g.collect(inner, r, true, m)...)
		case !isJSON || f.Exported() || isEmbedded || tagOf(s, i, "vt") != "":
			members = append(members, m)
		}
	}
	return members
}

// hasTags reports whether t is a record whose tags give it another form in messages.
func (g *generator) hasTags(t types.Type) bool {
	s, ok := t.Underlying().(*types.Struct)
	return ok && !g.isText(t) && !slices.EqualFunc(g.members(s, asMessage), g.members(s, asValue),
		func(a, b member) bool { return a.name == b.name && a.selector == b.selector })
}

func isTime(t types.Type) bool { return isNamed(t, "time", "Time") }

func isArray(t types.Type) bool {
	_, ok := t.Underlying().(*types.Array)
	return ok
}

// isText reports whether t is written by its method MarshalText. Types that have
// a form on the chain anyway keep it, so that adding the method changes no data.
func (g *generator) isText(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	_, isStruct := t.Underlying().(*types.Struct)
	if !ok || !isArray(t) && (!isStruct || g.isOwn(named.Obj().Pkg())) {
		return false
	}
	methods := types.NewMethodSet(types.NewPointer(t))
	return methods.Lookup(nil, "MarshalText") != nil && methods.Lookup(nil, "UnmarshalText") != nil
}

// includes reports whether t or a type within it passes the test.
func (g *generator) includes(t types.Type, test func(types.Type) bool) bool {
	found := []types.Type{t}
	add := func(part types.Type) {
		if !slices.Contains(found, part) {
			found = append(found, part)
		}
	}
	for i := 0; i < len(found); i++ {
		if test(found[i]) {
			return true
		}
		switch u := found[i].Underlying().(type) {
		case interface{ Elem() types.Type }:
			add(u.Elem())
		case *types.Struct:
			for field := range u.Fields() {
				if !g.isText(found[i]) {
					add(field.Type())
				}
			}
		}
	}
	return false
}

// isShared reports whether copies of a value of type t share memory.
func (g *generator) isShared(t types.Type) bool { return g.includes(t, isReference) }
