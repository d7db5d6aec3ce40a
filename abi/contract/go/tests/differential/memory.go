// SPDX-License-Identifier: Apache-2.0

package differential

import (
	"iter"
	"maps"
	"slices"
)

// memory is the model. Its values are boxed only because Entry needs an address.
type memory[V any] map[int]*V

func (m memory[V]) Lookup(key int) (value V, ok bool) {
	if m[key] == nil {
		return value, false
	}
	return *m[key], true
}

func (m memory[V]) Entry(key int) *V { return m[key] }

func (m memory[V]) Set(key int, value V) {
	if m[key] == nil {
		m[key] = new(V)
	}
	*m[key] = value
}

func (m memory[V]) Delete(key int) { delete(m, key) }

func (m memory[V]) byKey() iter.Seq2[int, V] {
	return func(yield func(int, V) bool) {
		for key := range keys {
			if value, ok := m.Lookup(key); ok && !yield(key, value) {
				return
			}
		}
	}
}

func (m memory[V]) byRank() iter.Seq2[int, V] {
	return func(yield func(int, V) bool) {
		order := slices.Sorted(maps.Keys(m))
		slices.SortStableFunc(order, func(a, b int) int { return open(m[a]).Rank - open(m[b]).Rank })
		for _, key := range order {
			if !yield(key, *m[key]) {
				return
			}
		}
	}
}

func (m memory[V]) callBack(key, how int) { poke(m, key, how) }

// endCall gives each key its own objects, because storage keeps no aliases.
func (m memory[V]) endCall() {
	for key, value := range m {
		m[key] = new(V)
		*m[key] = wrap[V](open(value).clone())
	}
}

func (o *Order) clone() *Order {
	clone := Order{Rank: o.Rank, Note: o.Note, Tags: slices.Clone(o.Tags)}
	for _, line := range o.Lines {
		clone.Lines = append(clone.Lines, &Line{line.Count})
	}
	if o.Next != nil {
		clone.Next = o.Next.clone()
	}
	return &clone
}
