// SPDX-License-Identifier: Apache-2.0

package vt

import (
	"iter"

	"vtchain/wire"
)

// pageSize is the most entries that a scan requests at once.
const pageSize = 32

// calls counts the calls to other contracts, which may call back and write.
var calls int

// A Cell is one stored value. It works only as a field of the contract, and
// behaves like a Map with one key.
type Cell[V any] struct{ table *table[V] }

// Bind is for generated code.
func (c *Cell[V]) Bind(name string, value *wire.Codec[V]) { c.table = newTable(name, value) }

// Lookup returns a shallow copy of the value, and whether one is stored.
func (c *Cell[V]) Lookup() (V, bool) {
	c.table.begin()
	return c.table.lookup()
}

// Get returns a shallow copy of the value, or the zero value if none is stored.
func (c *Cell[V]) Get() V {
	value, _ := c.Lookup()
	return value
}

// Entry returns the address of the stored value, or nil if there is none.
// Changes through it last.
func (c *Cell[V]) Entry() *V {
	c.table.begin()
	c.table.isHolding = true
	return c.table.entry()
}

// Set stores the value.
func (c *Cell[V]) Set(value V) {
	c.table.begin()
	wire.Check(c.table.set(value))
}

// Delete removes the value.
func (c *Cell[V]) Delete() {
	c.table.begin()
	c.table.remove()
}

// A Map behaves like a map[K]V that lasts, and is sorted by its keys. A key of
// several parts is a struct with up to four fields. A Map works only as a field
// of the contract.
//
// As with a map, reading gives a shallow copy of the value. So a Map[K, *T] gives
// one object for each key, and changes to it last. With a Map[K, T], they need
// Set or Entry, unless they go through a pointer or a slice in T.
type Map[K, V any] struct {
	table *table[V]
	key   *wire.Codec[K]
}

// Bind is for generated code.
func (m *Map[K, V]) Bind(name string, key *wire.Codec[K], value *wire.Codec[V]) {
	*m = Map[K, V]{newTable(name, value), key}
}

// Lookup returns a shallow copy of the value, and whether the key has one.
func (m *Map[K, V]) Lookup(key K) (V, bool) {
	m.table.begin()
	m.key.Write(key)
	return m.table.lookup()
}

// Get returns a shallow copy of the value, or the zero value if the key has none.
func (m *Map[K, V]) Get(key K) V {
	value, _ := m.Lookup(key)
	return value
}

// Entry returns the address of the stored value, or nil if the key has none.
// Changes through it last until the key is deleted, and it sees a later Set.
func (m *Map[K, V]) Entry(key K) *V {
	m.table.begin()
	m.key.Write(key)
	m.table.isHolding, m.table.hasEntries = true, true
	return m.table.entry()
}

// Set stores the value under the key.
func (m *Map[K, V]) Set(key K, value V) { wire.Check(m.TrySet(key, value)) }

// TrySet is like Set, but returns the node's error, such as Duplicate.
func (m *Map[K, V]) TrySet(key K, value V) error {
	m.table.begin()
	m.key.Write(key)
	return m.table.set(value)
}

// Delete removes the entry, if there is one.
func (m *Map[K, V]) Delete(key K) {
	m.table.begin()
	m.key.Write(key)
	m.table.remove()
}

// A Range selects entries of a Map.
type Range[K any] struct {
	// Limit is the most entries to visit. Nothing is visited without it.
	Limit int
	// After, if set, is the key to start after.
	After *K
	// Only keys whose first Parts fields equal those of Prefix are visited.
	Prefix K
	Parts  int
}

func (m *Map[K, V]) writeScan(r Range[K]) {
	wire.WriteRaw("[")
	if m.key.WriteParts != nil {
		m.key.WriteParts(r.Prefix, r.Parts)
	} else if r.Parts > 0 {
		m.key.Write(r.Prefix)
	}
	wire.Close(']')
	if r.After == nil {
		wire.WriteRaw("null,")
	} else {
		wire.WriteRaw("[")
		m.key.Write(*r.After)
		wire.Close(']')
	}
}

// Scan visits entries in key order. It sees the changes that the call makes
// meanwhile.
func (m *Map[K, V]) Scan(selection Range[K]) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		var last K
		r := selection
		m.visit(wire.Scan, r.Limit, func() { m.writeScan(r) }, func(key K, value V, _ string) bool {
			last, r.After = key, &last
			return yield(key, value)
		})
	}
}

// readValue consumes the value of an entry in a page.
func (m *Map[K, V]) readValue(key K) V {
	if !m.table.isHolding {
		return m.table.codec.Read()
	}
	m.table.begin()
	m.key.Write(key)
	return m.table.read(string(wire.Written())).value
}

// visit requests pages of entries. The function where writes the arguments that
// select the entries after the last one that yield has got.
func (m *Map[K, V]) visit(operation wire.Operation, limit int, where func(), yield func(K, V, string) bool) {
	for size := pageSize; limit > 0; {
		m.table.begin()
		where()
		wire.WriteInt(int64(min(limit, size)))
		wire.Request(operation)
		if wire.Open('['); !wire.More(']') {
			return
		}
		size = min(2*size, pageSize)
		for changes := m.table.writes + calls; wire.More(']'); {
			wire.Open('[')
			key := m.key.Read()
			value, cursor := m.readValue(key), ""
			if operation == wire.Range {
				cursor = wire.ReadString()
			}
			wire.More(']')
			rest := wire.Suspend()
			if limit--; !yield(key, value, cursor) {
				return
			}
			if m.table.writes+calls != changes {
				// A loop that has written will write again, so reading ahead is wasted.
				size = 1
				break
			}
			wire.Resume(rest)
		}
	}
}
