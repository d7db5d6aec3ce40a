// SPDX-License-Identifier: Apache-2.0

// Package watch fails a call that changes a package variable, or one that a closure
// has kept from loading, because the next call would not see the change. It is
// apart from package wire, so that only contracts that need it contain reflection.
package watch

import (
	"reflect"
	"slices"
	"unsafe"

	"vtchain/wire"
)

// A variable is the snapshot of a variable and of all that it refers to.
type variable struct {
	name string
	// place is the last line of this call that could change the variable.
	place string
	// roots are addresses. A captured variable has one for each closure.
	roots []any
	// tests report whether a part is unchanged.
	tests []func() bool
	seen  map[object]bool
}

// An object is the target of a pointer, a slice or a map.
type object struct {
	address unsafe.Pointer
	length  int
	of      reflect.Type
}

var (
	// Generated code refers to variables by number. If it declared them, they would
	// change the order in which Go initializes the contract's own.
	all      = map[int]*variable{}
	isLoaded bool
)

func init() { wire.Snapshot = snapshot }

// Add watches the variable at an address, if the contract is still being loaded.
func Add(number int, name string, address any) (_ struct{}) {
	if !isLoaded {
		if all[number] == nil {
			all[number] = &variable{name: name}
		}
		all[number].roots = append(all[number].roots, address)
	}
	return
}

// Use notes that a line may change the variable. A call compares only those.
func Use[T any](number int, place string, value T) T {
	if isLoaded {
		use(number, place)
	}
	return value
}

func use(number int, place string) {
	if v := all[number]; v != nil {
		if v.place == "" {
			wire.OnFlush(v.check)
		}
		v.place = place
	}
}

// Closure returns the function. Its other arguments are calls of Add.
func Closure[F any](function F, _ ...struct{}) F { return function }

// Receiver watches the receiver of a method value. No line shows its use, so every
// call compares it.
func Receiver[T any](number int, name, place string, receiver T) T {
	if !isLoaded {
		kept := receiver
		Add(number, name, &kept)
		use(number, place)
	}
	return receiver
}

func snapshot() {
	for _, v := range all {
		v.seen = map[object]bool{}
		for _, root := range v.roots {
			v.walk(reflect.ValueOf(root))
		}
		v.seen = nil
	}
	isLoaded = true
}

func (v *variable) check() {
	for _, isUnchanged := range v.tests {
		if !isUnchanged() {
			wire.AbortAt(v.place, "UnstoredChange", v.name+" is reset for every call, so its change would be lost; "+
				"keep it in a vt.Cell or a vt.Map, use a local variable, or declare it with //vt:scratch")
		}
	}
}

// caching lists the types that change themselves without an effect on results.
var caching = []string{
	"html/template.Template", "text/template.Template", "regexp.Regexp",
	"strings.Replacer", "sync.Pool", "time.Location",
}

func isCaching(t reflect.Type) bool { return slices.Contains(caching, t.PkgPath()+"."+t.Name()) }

// walk adds the tests for the memory that a value refers to.
func (v *variable) walk(value reflect.Value) {
	switch value.Kind() {
	case reflect.Pointer:
		if !value.IsNil() && v.isNew(value, 1) {
			v.keep(value.Elem())
		}
	case reflect.Slice:
		if value.Len() > 0 && v.isNew(value, value.Len()) {
			v.tests = append(v.tests, wire.Unchanged(value.UnsafePointer(), uintptr(value.Len())*value.Type().Elem().Size()))
			v.walkItems(value)
		}
	case reflect.Array:
		v.walkItems(value)
	case reflect.Struct:
		for i := 0; i < value.NumField() && !isCaching(value.Type()); i++ {
			v.walk(value.Field(i))
		}
	case reflect.Interface:
		v.walk(value.Elem())
	case reflect.Map, reflect.Chan:
		if length := value.Len(); v.isNew(value, length) {
			// This copy has no mark of an unexported field, with which Set would panic.
			address := value.UnsafePointer()
			value = reflect.NewAt(value.Type(), unsafe.Pointer(&address)).Elem()
			v.tests = append(v.tests, func() bool { return value.Len() == length })
			if value.Kind() == reflect.Map {
				v.keepEntries(value)
			}
		}
	}
}

func (v *variable) isNew(reference reflect.Value, length int) bool {
	key := object{reference.UnsafePointer(), length, reference.Type()}
	wasSeen := v.seen[key]
	v.seen[key] = true
	return !wasSeen
}

func (v *variable) walkItems(list reflect.Value) {
	// The kinds before Array are those of numbers.
	for i := 0; i < list.Len() && list.Type().Elem().Kind() >= reflect.Array; i++ {
		v.walk(list.Index(i))
	}
}

// keep adds the tests for a value that has an address.
func (v *variable) keep(value reflect.Value) {
	if isCaching(value.Type()) {
		return
	}
	if value.Kind() == reflect.Struct {
		for i := range value.NumField() {
			v.keep(value.Field(i))
		}
		return
	}
	v.tests = append(v.tests, wire.Unchanged(value.Addr().UnsafePointer(), value.Type().Size()))
	v.walk(value)
}

func (v *variable) keepEntries(entries reflect.Value) {
	for next := entries.MapRange(); next.Next(); {
		key, held := next.Key(), reflect.New(entries.Type().Elem()).Elem()
		held.Set(next.Value())
		v.tests = append(v.tests, func() bool {
			// The next tests compare this copy.
			value := entries.MapIndex(key)
			if value.IsValid() {
				held.Set(value)
			}
			return value.IsValid()
		})
		v.keep(held)
		v.walk(key)
	}
}
