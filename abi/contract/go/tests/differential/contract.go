// SPDX-License-Identifier: Apache-2.0

// Package differential runs random programs on stored maps and on Go's own, and
// fails if their results differ.
package differential

import (
	"iter"
	"slices"
	"strconv"

	"vtchain/vt"
)

var errDiffers = vt.NewError("Differs")

//vt:contract
type Differential struct {
	values         vt.Map[int, Order]
	valuesByRank   vt.Index[int, Order] `vt:"index,values,Rank"`
	pointers       vt.Map[int, *Order]
	pointersByRank vt.Index[int, *Order] `vt:"index,pointers,Rank"`
}

// stored is a collection on the chain.
type stored[V any] struct {
	*vt.Map[int, V]
	index  *vt.Index[int, V]
	method string
}

func (s stored[V]) byKey() iter.Seq2[int, V] { return s.Scan(vt.Range[int]{Limit: keys}) }

func (s stored[V]) byRank() iter.Seq2[int, V] { return s.index.Select(keys).All() }

func (s stored[V]) callBack(key, how int) {
	if err := vt.Call(vt.Current().Self, s.method, key, how); err != nil {
		panic(err)
	}
}

// Round runs one call of a seed's program. The earlier ones have run in storage
// already, and are repeated in memory.
func (d *Differential) Round(seed, round int) error {
	if err := compare(stored[Order]{&d.values, &d.valuesByRank, "pokeValue"}, seed, round); err != nil {
		return err
	}
	return compare(stored[*Order]{&d.pointers, &d.pointersByRank, "pokePointer"}, seed, round)
}

//vt:reentrant
func (d *Differential) PokeValue(key, how int) { poke(stored[Order]{Map: &d.values}, key, how) }

//vt:reentrant
func (d *Differential) PokePointer(key, how int) { poke(stored[*Order]{Map: &d.pointers}, key, how) }

func compare[V any](chain stored[V], seed, round int) error {
	model := memory[V]{}
	for earlier := range round {
		run(model, seed, earlier)
		model.endCall()
	}
	if round == 0 {
		for key := range keys {
			chain.Delete(key)
		}
	}
	expected, got := run(model, seed, round), run(chain, seed, round)
	for step := range expected {
		if !slices.Equal(expected[step], got[step]) {
			return errDiffers.With("step " + strconv.Itoa(step) + " on the map of " + chain.method)
		}
	}
	return nil
}
