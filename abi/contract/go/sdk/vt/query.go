// SPDX-License-Identifier: Apache-2.0

package vt

import (
	"iter"

	"vtchain/wire"
)

// An Index sorts the entries of a Map[K, V] by fields of their values. It works
// only as a field of the contract, with a tag that names the Map and the fields:
//
//	byCustomer vt.Index[int32, Invoice] `vt:"index,invoices,Customer,Due"`
//
// The word unique in place of index refuses two entries with the same fields.
type Index[K, V any] struct {
	entries Map[K, V]
	name    string
	// isShared is true if the fields can be changed through a copy of the value.
	isShared bool
}

// Bind is for generated code.
func (x *Index[K, V]) Bind(name string, entries *Map[K, V], isShared bool) {
	*x = Index[K, V]{*entries, name, isShared}
}

// Select starts a query for at most limit entries, in the order of the fields.
func (x *Index[K, V]) Select(limit int) Query[K, V] {
	return Query[K, V]{entries: &x.entries, index: x.name, isShared: x.isShared, limit: limit}
}

// Select starts a query for at most limit entries, in the order of the keys.
func (m *Map[K, V]) Select(limit int) Query[K, V] { return Query[K, V]{entries: m, limit: limit} }

// A Query selects entries of a Map or an Index. Its methods return a changed
// copy.
type Query[K, V any] struct {
	entries          *Map[K, V]
	index            string
	prefix, from, to []any
	reverse          bool
	isShared         bool
	limit            int
}

// Match selects the entries that have these first parts of the key, or these
// first fields of the index.
func (q Query[K, V]) Match(parts ...any) Query[K, V] {
	q.prefix = parts
	return q
}

// From sets the included lower bound of the parts that follow those of Match.
func (q Query[K, V]) From(parts ...any) Query[K, V] {
	q.from = parts
	return q
}

// To sets their upper bound, which is not included.
func (q Query[K, V]) To(parts ...any) Query[K, V] {
	q.to = parts
	return q
}

// Reverse selects the descending order.
func (q Query[K, V]) Reverse() Query[K, V] {
	q.reverse = true
	return q
}

// All visits the entries. It sees the changes that the call makes meanwhile.
func (q Query[K, V]) All() iter.Seq2[K, V] {
	return func(yield func(K, V) bool) { q.visit("", yield) }
}

// First returns the first entry, and whether there is one.
func (q Query[K, V]) First() (key K, value V, ok bool) {
	q.limit = 1
	for key, value := range q.All() {
		return key, value, true
	}
	return key, value, false
}

// Page returns the entries that follow a cursor, or the first ones if it is nil,
// and the next cursor. That is nil if there are fewer entries than the limit.
func (q Query[K, V]) Page(after *string) (keys []K, values []V, next *string) {
	var cursor string
	if after != nil {
		cursor = *after
	}
	cursor = q.visit(cursor, func(key K, value V) bool {
		keys, values = append(keys, key), append(values, value)
		return true
	})
	if q.limit > 0 && len(keys) == q.limit {
		next = &cursor
	}
	return keys, values, next
}

// visit starts after a cursor, and returns that of the last entry.
func (q Query[K, V]) visit(cursor string, yield func(K, V) bool) string {
	where := func() {
		writeUnlessEmpty(q.index)
		writeParts(q.prefix)
		writeParts(q.from)
		writeParts(q.to)
		writeUnlessEmpty(cursor)
		wire.Bool[bool]().Write(q.reverse)
	}
	t := q.entries.table
	if q.index != "" {
		t.isQueried = true
		q.updateIndex(t.rows)
	}
	q.entries.visit(wire.Range, q.limit, where, func(key K, value V, next string) bool {
		cursor = next
		// Comparing all held rows in each round would take quadratic time, so only
		// this row, which was used last, and those that the round uses are compared.
		first := max(len(t.used)-1, 0)
		goesOn := yield(key, value)
		if goesOn {
			q.updateIndex(t.used[first:])
		}
		return goesOn
	})
	return cursor
}

// updateIndex stores the changes to these rows, if they can affect the order.
func (q Query[K, V]) updateIndex(rows []*row[V]) {
	if t := q.entries.table; q.index != "" && (q.isShared || t.hasEntries) {
		t.save(rows)
	}
}

func writeUnlessEmpty(text string) {
	if text == "" {
		wire.WriteRaw("null,")
	} else {
		wire.WriteString(text)
	}
}

func writeParts(parts []any) {
	if len(parts) == 0 {
		wire.WriteRaw("null,")
		return
	}
	wire.WriteRaw("[")
	for _, part := range parts {
		wire.WriteAny(part)
	}
	wire.Close(']')
}
