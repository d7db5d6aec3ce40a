// SPDX-License-Identifier: Apache-2.0

// Package effects has marked lines that the build must refuse, and no others.
// See check_effects.
package effects

import (
	"slices"
	"time"

	_ "contract/library"
	"vtchain/vt"
)

var (
	errClosed     = vt.NewError("Closed")
	visits, steps int
)

type Line struct{ Count int }

type Order struct {
	Paid  bool
	Total int
	Lines []Line
	Note  *string
}

func (o *Order) mark() { o.Paid = true }

func empty(lines []Line) { clear(lines) }

//vt:contract
type Shop struct {
	orders, archive vt.Map[int, Order]
	ids             vt.Cell[[]int]
	revenue         vt.Cell[int]
}

func (s *Shop) load(id int) (Order, error) {
	if order, ok := s.orders.Lookup(id); ok {
		return order, nil
	}
	return Order{}, errClosed
}

func (s *Shop) save(id int, order Order) { s.orders.Set(id, order) }

func (s *Shop) Forgets(id int) Order {
	s.orders.Get(id).Lines[0].Count++ // lost
	*s.orders.Get(id).Note = "paid"   // lost
	order := s.orders.Get(id)
	order.Paid = true // lost
	s.revenue.Set(order.Total)
	ids := s.ids.Get()
	slices.Sort(ids)      // lost
	ids = append(ids, id) // lost
	other, _ := s.load(id)
	other.mark()       // lost
	empty(other.Lines) // lost
	lines := s.orders.Get(id).Lines
	lines[0] = Line{} // lost
	for _, each := range s.orders.Scan(vt.Range[int]{Limit: 9}) {
		each.Total = 0 // lost
	}
	errClosed.With("closed")               // dropped
	time.AfterFunc(time.Second, func() {}) // dropped
	visits++                               // dropped
	result := s.orders.Get(id)
	result.Paid = true // lost
	return result
}

func (s *Shop) Branches(id int) error {
	order := s.orders.Get(id)
	if id > 9 {
		order.Total = 0 // lost
		return nil
	}
	if id < 0 {
		order.Total = 0
		return errClosed
	}
	if id > 0 {
		order.Total = 1 // lost
	} else {
		order.mark()
		s.save(id, order)
	}
	return nil
}

func (s *Shop) Defers(id int) {
	order := s.orders.Get(id)
	defer func() { s.save(id, order) }()
	order.Paid = true
}

func (s *Shop) Remembers(id int) int {
	order := s.orders.Get(id)
	scratch := order
	scratch.Total *= 2
	sum := s.revenue.Get()
	sum += scratch.Total
	pointer := &order
	pointer.Paid = true
	s.archive.Set(id, order)
	steps++
	return sum + steps
}

//vt:view
func (s *Shop) Preview(id int) int {
	order := s.orders.Get(id)
	order.Total += visits
	return order.Total
}

func (s *Shop) Debits(from, to int) error {
	order, other := s.orders.Get(from), s.orders.Get(to)
	order.Total-- // lost
	if order.Total < 0 {
		return errClosed
	}
	other.Total++
	s.orders.Set(to, other)
	return nil
}

func closed() error { return errClosed.With("closed") }

func (s *Shop) Paths(id int) error {
	order, ok := s.orders.Lookup(id)
	if !ok {
		order = Order{}
	}
	order.Total = 1
	if _, err := s.load(-id); err != nil {
		return err
	}
	switch id {
	case 0:
		return closed()
	case 1:
		panic("one")
	case 2:
		goto store
	default:
		s.save(id, order)
	}
	order.Total = 2 // lost
	if id > 9 {
		return nil
	}
store:
	return s.orders.TrySet(id, order)
}

func (s *Shop) Loops(id int) {
	for key, order := range s.orders.Scan(vt.Range[int]{Limit: 9}) {
		order.Total++ // lost
		if key == id {
			continue
		}
		s.orders.Set(key, order)
	}
	var changed []Order
	for _, order := range s.archive.Select(9).All() {
		order.Total++
		changed = append(changed, order)
	}
	for key, order := range changed {
		s.archive.Set(key, order)
	}
}

func (s *Shop) DefersTooEarly(id int) {
	order := s.orders.Get(id)
	defer s.save(id, order)
	order.Paid = true // lost
}

func (s *Shop) Closes(id int) {
	order := s.orders.Get(id)
	s.orders.Delete(id)
	order.Total--
	s.revenue.Set(order.Total)
}

func (s *Shop) Creates(id int) {
	var order Order
	for i := range 3 {
		order.Total = i
		s.orders.Set(id+i, order)
	}
	order.Paid = true // lost
}

//vt:internal
func (s *Shop) MigrateArchiveV2(id, old int) Order {
	order := s.orders.Get(id)
	order.Total = old
	return order
}
