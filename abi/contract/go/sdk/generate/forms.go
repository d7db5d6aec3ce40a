// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"go/types"
	"reflect"
	"slices"
	"strings"
)

// taggedName returns the name of a field in arguments, results and events, or "-"
// if it is left out. The tag vt overrides the tag json.
func taggedName(s *types.Struct, i int) string {
	tag := reflect.StructTag(s.Tag(i))
	name, _, _ := strings.Cut(cmp.Or(tag.Get("vt"), tag.Get("json")), ",")
	return cmp.Or(name, camelCase(s.Field(i).Name()))
}

// hasTags reports whether t is a record in which a tag renames or hides a field.
func (g *generator) hasTags(t types.Type) bool {
	if s, ok := t.Underlying().(*types.Struct); ok && !g.isText(t) {
		for i := range s.NumFields() {
			if taggedName(s, i) != camelCase(s.Field(i).Name()) {
				return true
			}
		}
	}
	return false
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
