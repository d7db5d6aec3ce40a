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

// A Cell is one stored value. It works only as a field of the contract.
type Cell[V any] struct {
	name  string
	value *wire.Codec[V]
}

// Bind is for generated code.
func (c *Cell[V]) Bind(name string, value *wire.Codec[V]) { *c = Cell[V]{name, value} }

func begin(name string) {
	if name == "" {
		wire.Abort("TypeError", "a Cell or a Map must be a field of the contract")
	}
	wire.Begin()
	wire.WriteQuoted(name)
}

func get[V any](codec *wire.Codec[V]) (value V, ok bool) {
	wire.Request(wire.Get)
	if wire.ReadNull() {
		return value, false
	}
	return codec.Read(), true
}

func remove() {
	wire.WriteRaw("null,")
	wire.Request(wire.Put)
}

// Lookup returns the value, and whether one is stored.
func (c *Cell[V]) Lookup() (V, bool) {
	begin(c.name)
	return get(c.value)
}

// Get returns the value, or the zero value if none is stored.
func (c *Cell[V]) Get() V {
	value, _ := c.Lookup()
	return value
}

// Set stores the value.
func (c *Cell[V]) Set(value V) {
	begin(c.name)
	c.value.Write(value)
	wire.Request(wire.Put)
}

// Delete removes the value.
func (c *Cell[V]) Delete() {
	begin(c.name)
	remove()
}

// A Map stores values in the order of their keys. A key of several parts is a
// struct with up to four fields. A Map works only as a field of the contract.
type Map[K, V any] struct {
	name  string
	key   *wire.Codec[K]
	value *wire.Codec[V]
	// writes counts the changes. Copies of the Map and its indexes share it.
	writes *int
}

// Bind is for generated code.
func (m *Map[K, V]) Bind(name string, key *wire.Codec[K], value *wire.Codec[V]) {
	*m = Map[K, V]{name, key, value, new(int)}
}

// Lookup returns the value, and whether one is stored under the key.
func (m *Map[K, V]) Lookup(key K) (V, bool) {
	begin(m.name)
	m.key.Write(key)
	return get(m.value)
}

// Get returns the value, or the zero value if none is stored under the key.
func (m *Map[K, V]) Get(key K) V {
	value, _ := m.Lookup(key)
	return value
}

// Set stores the value under the key.
func (m *Map[K, V]) Set(key K, value V) {
	m.beginWrite(key)
	m.value.Write(value)
	wire.Request(wire.Put)
}

// TrySet is like Set, but returns the node's error, such as Duplicate.
func (m *Map[K, V]) TrySet(key K, value V) error {
	m.beginWrite(key)
	m.value.Write(value)
	return wire.TryRequest(wire.Put)
}

func (m *Map[K, V]) beginWrite(key K) {
	begin(m.name)
	*m.writes++
	m.key.Write(key)
}

// Delete removes the entry, if there is one.
func (m *Map[K, V]) Delete(key K) {
	m.beginWrite(key)
	remove()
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

// visit requests pages of entries. The function where writes the arguments that
// select the entries after the last one that yield has got.
func (m *Map[K, V]) visit(operation wire.Operation, limit int, where func(), yield func(K, V, string) bool) {
	for size := pageSize; limit > 0; {
		begin(m.name)
		where()
		wire.WriteInt(int64(min(limit, size)))
		wire.Request(operation)
		if wire.Open('['); !wire.More(']') {
			return
		}
		size = min(2*size, pageSize)
		for changes := *m.writes + calls; wire.More(']'); {
			wire.Open('[')
			key, value, cursor := m.key.Read(), m.value.Read(), ""
			if operation == wire.Range {
				cursor = wire.ReadString()
			}
			wire.More(']')
			rest := wire.Suspend()
			if limit--; !yield(key, value, cursor) {
				return
			}
			if *m.writes+calls != changes {
				// A loop that has written will write again, so reading ahead is wasted.
				size = 1
				break
			}
			wire.Resume(rest)
		}
	}
}
