// SPDX-License-Identifier: Apache-2.0

// Package effects marks the lines that the build must refuse or warn about.
package effects

import (
	"time"

	"vtchain/vt"
)

var errClosed = vt.NewError("Closed")

type Place struct{ City string }

type Order struct {
	Paid  bool
	To    Place
	Lines []Line
	Note  *Line
}

type Line struct{ Count int }

func (o *Order) mark() { o.To.City = "paid" } // refused

//vt:contract
type Shop struct {
	orders  vt.Map[int, Order]
	lines   vt.Map[int, *Line]
	revenue vt.Cell[int]
	archive vt.Cell[[]Order]
}

func (s *Shop) Drops() {
	errClosed.With("closed")               // refused
	time.AfterFunc(time.Second, func() {}) // refused
	vt.AmountOf(1).Add(vt.AmountOf(1))     // warned
}

func (s *Shop) all() (orders []*Order) {
	for _, order := range s.orders.Scan(vt.Range[int]{Limit: 9}) {
		orders = append(orders, &order)
	}
	return orders
}

func (s *Shop) ChangesOnlyCopies() {
	for _, order := range s.all() {
		order.Paid = true // refused
		order.mark()
	}
}

func (s *Shop) StoresSomethingElse(id int) {
	order := s.orders.Get(id)
	order.Paid = true // refused
	s.revenue.Set(1)
}

func (s *Shop) Pays(id int) error {
	order := s.orders.Get(id)
	order.Paid = true // refused
	return vt.Transfer(vt.Caller(), vt.AmountOf(1), "")
}

func (s *Shop) ChangesItsOwn(id int) bool {
	order := s.orders.Get(id)
	scratch, fresh := order, Order{}
	scratch.To.City = "here"
	fresh.Paid = order.Paid
	return scratch.To == fresh.To
}

func (s *Shop) Nests(id int) {
	order := s.orders.Get(id)
	order.Paid = true
	s.archive.Set([]Order{order})
}

func (s *Shop) Sets(id int) {
	order := s.orders.Get(id)
	order.Paid = true
	save(&s.orders, id, order)
}

func save[V any](m *vt.Map[int, V], id int, value V) { m.Set(id, value) }

func (s *Shop) UsesEntry(id int) { s.orders.Entry(id).Paid = true }

func (s *Shop) UsesReferences(id int) {
	s.lines.Get(id).Count++
	s.orders.Get(id).Lines[0].Count++
	s.orders.Get(id).Note.Count++
}

//vt:view
func (s *Shop) Preview(id int) Order {
	order := s.orders.Get(id)
	order.Paid = true
	return order
}

//vt:internal
func (s *Shop) MigrateLinesV2(id int, old Order) Line {
	old.Paid = s.orders.Get(id).Paid
	return old.Lines[0]
}
