// SPDX-License-Identifier: Apache-2.0

package vt

import (
	"iter"

	"vtchain/wire"
)

// pageSize is the number of entries that a scan requests at once.
const pageSize = 32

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
}

// Bind is for generated code.
func (m *Map[K, V]) Bind(name string, key *wire.Codec[K], value *wire.Codec[V]) {
	*m = Map[K, V]{name, key, value}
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
	begin(m.name)
	m.key.Write(key)
	m.value.Write(value)
	wire.Request(wire.Put)
}

// Delete removes the entry, if there is one.
func (m *Map[K, V]) Delete(key K) {
	begin(m.name)
	m.key.Write(key)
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

func (m *Map[K, V]) requestPage(r Range[K]) {
	begin(m.name)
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
	wire.WriteInt(int64(min(r.Limit, pageSize)))
	wire.Request(wire.Scan)
	wire.Open('[')
}

// Scan visits entries in key order. The map may change meanwhile, but the scan
// reads up to 32 entries ahead.
func (m *Map[K, V]) Scan(selection Range[K]) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		var key K
		for r := selection; r.Limit > 0; r.After = &key {
			m.requestPage(r)
			if !wire.More(']') {
				return
			}
			for ; wire.More(']'); r.Limit-- {
				wire.Open('[')
				key = m.key.Read()
				value := m.value.Read()
				wire.More(']')
				rest := wire.Suspend()
				if !yield(key, value) {
					return
				}
				wire.Resume(rest)
			}
		}
	}
}
