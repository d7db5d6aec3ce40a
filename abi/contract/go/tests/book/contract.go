// SPDX-License-Identifier: Apache-2.0

// Package book is version 1 of the contract in scenarios/book.test.
package book

import (
	"contract/background"
	"vtchain/vt"
)

type Invoice struct {
	Customer string
	Due      int64
	Number   *string
}

type Page struct {
	Items []int32
	Next  *string
}

//vt:contract
type Book struct {
	invoices   vt.Map[int32, Invoice]
	byCustomer vt.Index[int32, Invoice] `vt:"index,invoices,Customer,Due"`
	byNumber   vt.Index[int32, Invoice] `vt:"unique,invoices,Number"`
}

func (b *Book) Add(id int32, customer string, due int64, number *string) error {
	return b.invoices.TrySet(id, Invoice{customer, due, number})
}

func (b *Book) Remove(id int32) { b.invoices.Delete(id) }

func (b *Book) Fill(first, count int32) {
	for id := first; id < first+count; id++ {
		b.invoices.Set(id, Invoice{Customer: "bulk", Due: int64(id)})
	}
}

func (b *Book) Drain() (ids []int32) {
	for id := range b.invoices.Select(100).Reverse().All() {
		ids = append(ids, id)
		b.invoices.Delete(id - 1)
	}
	return ids
}

func (b *Book) Charge(customer string, fee int64) (ids []int32) {
	for id, invoice := range b.byCustomer.Select(100).Match(customer).All() {
		ids = append(ids, id)
		invoice.Due += fee
		b.invoices.Set(id, invoice)
	}
	return append(ids, b.OfCustomer(customer, nil, nil, false)...)
}

// Thin deletes the entry after each one, and adds one that the scan must reach.
func (b *Book) Thin() (ids []int32) {
	for id := range b.invoices.Scan(vt.Range[int32]{Limit: 100}) {
		ids = append(ids, id)
		b.invoices.Delete(id + 1)
		b.Fill(9, 1)
	}
	return ids
}

// Later leaves its work to a goroutine, which sleeps first if pause is positive.
func (b *Book) Later(count int32, pause int64) {
	background.Run(pause, func() { b.Fill(1, 8/count) })
}

func (b *Book) OnTimer() { background.After(func() { b.Fill(1, 1) }) }

func (b *Book) Queue(id int32) { background.Jobs <- func() { b.Fill(id, 1) } }

//vt:view
func (b *Book) Due(id int32) int64 { return b.invoices.Get(id).Due }

func idsOf(query vt.Query[int32, Invoice], reverse bool) (ids []int32) {
	if reverse {
		query = query.Reverse()
	}
	for id := range query.All() {
		ids = append(ids, id)
	}
	return ids
}

//vt:view
func (b *Book) Between(low, high *int32, reverse bool) []int32 {
	query := b.invoices.Select(100)
	if low != nil {
		query = query.From(*low)
	}
	if high != nil {
		query = query.To(*high)
	}
	return idsOf(query, reverse)
}

//vt:view
func (b *Book) OfCustomer(customer string, low, high *int64, reverse bool) []int32 {
	query := b.byCustomer.Select(100).Match(customer)
	if low != nil {
		query = query.From(*low)
	}
	if high != nil {
		query = query.To(*high)
	}
	return idsOf(query, reverse)
}

//vt:view
func (b *Book) Numbered(number string) *int32 {
	if id, _, ok := b.byNumber.Select(1).Match(number).First(); ok {
		return &id
	}
	return nil
}

//vt:view
func (b *Book) Page(size int32, after *string) Page {
	ids, _, next := b.invoices.Select(int(size)).Reverse().Page(after)
	return Page{ids, next}
}
