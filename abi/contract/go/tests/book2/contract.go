// SPDX-License-Identifier: Apache-2.0

// Package book is version 2 of the contract in scenarios/book.test.
package book

import "vtchain/vt"

var errNegative = vt.NewError("Negative")

type OldInvoice struct {
	Customer string
	Due      int64
	Number   *string
}

type Invoice struct {
	Customer string
	Due      int64
	Number   *string
	Currency string
}

//vt:contract
type Book struct {
	invoices   vt.Map[int32, Invoice]
	byCustomer vt.Index[int32, Invoice] `vt:"index,invoices,Customer,Due"`
	byNumber   vt.Index[int32, Invoice] `vt:"unique,invoices,Number"`
	byDue      vt.Index[int32, Invoice] `vt:"index,invoices,Due"`
	total      vt.Cell[int64]
}

//vt:internal
func (b *Book) MigrateInvoicesV2(id int32, old OldInvoice) (*Invoice, error) {
	if old.Due < 0 {
		return nil, errNegative
	}
	if old.Due == 0 {
		return nil, nil
	}
	b.total.Set(b.total.Get() + old.Due*100)
	return &Invoice{old.Customer, old.Due * 100, old.Number, "CNY"}, nil
}

//vt:view
func (b *Book) Due(id int32) int64 { return b.invoices.Get(id).Due }

//vt:view
func (b *Book) Largest() int32 {
	id, _, _ := b.byDue.Select(1).Reverse().First()
	return id
}
