// SPDX-License-Identifier: Apache-2.0

package differential

import (
	"iter"
	"slices"
)

const keys, steps = 5, 40

type Line struct{ Count int }

type Order struct {
	Rank  int
	Note  string
	Tags  []int
	Lines []*Line
	Next  *Order
}

// A collection has values of the type Order or *Order.
type collection[V any] interface {
	Lookup(key int) (V, bool)
	Entry(key int) *V
	Set(key int, value V)
	Delete(key int)
	byKey() iter.Seq2[int, V]
	byRank() iter.Seq2[int, V]
	// callBack runs poke, for storage in another call.
	callBack(key, how int)
}

func open[V any](value *V) *Order {
	if order, ok := any(value).(*Order); ok {
		return order
	}
	return any(*value).(*Order)
}

func wrap[V any](order *Order) V {
	if pointer, ok := any(order).(V); ok {
		return pointer
	}
	return any(*order).(V)
}

// The node escapes the quotation mark in another way than the SDK.
func newOrder(n int) *Order {
	return &Order{Rank: n, Note: `"`, Tags: []int{n}, Lines: []*Line{{n}}, Next: &Order{}}
}

// change alters one part of an order. Clip keeps the capacity out of the result.
func change(order *Order, how int) {
	switch how % 6 {
	case 0:
		order.Rank += how - 20
	case 1:
		order.Tags[0]++
	case 2:
		order.Lines[how%len(order.Lines)].Count++
	case 3:
		order.Next.Rank++
	case 4:
		order.Lines = append(slices.Clip(order.Lines), &Line{how})
	case 5:
		order.Note += "x"
	}
}

// poke leaves the lines as they are, because a call back may only append to them.
func poke[V any](c collection[V], key, how int) {
	if entry := c.Entry(key); entry == nil {
		c.Set(key, wrap[V](newOrder(how)))
	} else if how%6 != 2 {
		change(open(entry), how)
	}
}

func describe(order *Order) []int {
	numbers := append([]int{order.Rank, len(order.Note), order.Next.Rank}, order.Tags...)
	for _, line := range order.Lines {
		numbers = append(numbers, line.Count)
	}
	return numbers
}

// A program keeps some orders and a line, and notes all that it sees in a step.
type program[V any] struct {
	collection[V]
	state uint64
	// A call back cannot know that keys share objects, so a program does only one.
	sharesObjects bool
	kept          [4]*Order
	line          *Line
	seen          []int
}

func (p *program[V]) random(n int) int {
	p.state = p.state*6364136223846793005 + 1442695040888963407
	return int(p.state>>33) % n
}

func (p *program[V]) loop(rows iter.Seq2[int, V], mayDelete bool) {
	for key, value := range rows {
		order := open(&value)
		p.seen = append(append(p.seen, key), describe(order)...)
		switch p.random(6) {
		case 0:
			p.kept[p.random(len(p.kept))] = order
		case 1:
			change(order, p.random(42))
		case 2:
			change(open(p.Entry(key)), p.random(42))
		case 3:
			change(order, p.random(42))
			p.Set(key, value)
		case 4:
			if mayDelete {
				p.Delete(p.random(keys))
			}
		}
	}
}

func (p *program[V]) step() {
	key, how, kept := p.random(keys), p.random(42), &p.kept[p.random(len(p.kept))]
	switch choice := p.random(16); {
	case choice < 2:
		if value, ok := p.Lookup(key); ok {
			*kept = open(&value)
		}
	case choice == 2:
		if entry := p.Entry(key); entry != nil {
			*kept = open(entry)
		}
	case choice < 5:
		*kept = newOrder(how)
		p.Set(key, wrap[V](*kept))
	case choice == 5:
		p.Delete(key)
	case choice == 6:
		p.line = (*kept).Lines[how%len((*kept).Lines)]
	case choice == 7:
		p.line.Count++
	case choice == 8:
		p.loop(p.byKey(), true)
	case choice == 9:
		p.loop(p.byRank(), false)
	case choice < 12 && !p.sharesObjects:
		p.callBack(key, how)
	case choice == 10:
		p.Set(key, wrap[V](*kept))
	case choice == 11:
		(*kept).Lines = append(slices.Clip((*kept).Lines), p.line)
	default:
		change(*kept, how)
	}
}

// run returns what each step of one call has seen.
func run[V any](c collection[V], seed, round int) (trace [][]int) {
	p := program[V]{collection: c, state: uint64(seed<<8 + round), sharesObjects: seed%2 == 0, line: &Line{}}
	for i := range p.kept {
		p.kept[i] = newOrder(i)
	}
	for range steps {
		p.step()
		for _, order := range p.kept {
			p.seen = append(p.seen, describe(order)...)
		}
		trace, p.seen = append(trace, append(p.seen, p.line.Count)), nil
	}
	return trace
}
