# SPDX-License-Identifier: Apache-2.0
"""Version 2 of the contract that scenarios/book.test describes."""
from dataclasses import dataclass

from vtchain import (
    DELETE_ROW, Cell, Contract, ContractError, Index, Int32, Map, internal, view,
)


class Negative(ContractError):
    pass


@dataclass
class OldInvoice:
    customer: str
    due: int
    number: str | None

    def __post_init__(self) -> None:
        self.due += 1  # which the converter must not see


@dataclass
class Invoice:
    customer: str
    due: int
    number: str | None
    currency: str


class Book(Contract):
    invoices: Map[Int32, Invoice]
    total: Cell[int]
    by_customer: Index[Int32, Invoice] = Index("invoices", "customer", "due")
    by_number: Index[Int32, Invoice] = Index("invoices", "number", unique=True)
    by_due: Index[Int32, Invoice] = Index("invoices", "due")

    @internal
    def migrate_invoices_v2(self, id: Int32, old: OldInvoice) -> Invoice | None:
        if old.due < 0:
            raise Negative(f"invoice {id}")
        if old.due == 0:
            return DELETE_ROW
        if old.customer == "forgotten":
            return None
        self.total.set(self.total.get(0) + old.due * 100)
        return Invoice(old.customer, old.due * 100, old.number, "CNY")

    @view
    def due(self, id: Int32) -> int:
        return self.invoices[id].due

    @view
    def largest(self) -> Int32:
        return next(self.by_due.items(limit=1, reverse=True))[0]
