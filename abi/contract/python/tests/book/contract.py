# SPDX-License-Identifier: Apache-2.0
"""Version 1 of the contract that scenarios/book.test describes."""
from dataclasses import dataclass

from vtchain import Contract, Index, Int32, Map, view


@dataclass
class Invoice:
    customer: str
    due: int
    number: str | None = None


@dataclass
class Page:
    items: list[Int32]
    next: str | None


class Book(Contract):
    invoices: Map[Int32, Invoice]
    by_customer: Index[Int32, Invoice] = Index("invoices", "customer", "due")
    by_number: Index[Int32, Invoice] = Index("invoices", "number", unique=True)

    def add(self, id: Int32, customer: str, due: int, number: str | None) -> None:
        self.invoices[id] = Invoice(customer, due, number)

    def remove(self, id: Int32) -> None:
        del self.invoices[id]

    def fill(self, first: Int32, count: Int32) -> None:
        for id in range(first, first + count):
            self.invoices[id] = Invoice("bulk", id)

    def drain(self) -> list[Int32]:
        seen = []
        for id, _ in self.invoices.items(reverse=True):
            seen.append(id)
            del self.invoices[id - 1]
        return seen

    def charge(self, customer: str, fee: int) -> list[Int32]:
        seen = []
        for id, invoice in self.by_customer.items(customer):
            seen.append(id)
            invoice.due += fee
        return seen + self.of_customer(customer, None, None, False)

    @view
    def due(self, id: Int32) -> int:
        return self.invoices[id].due

    @view
    def between(
        self, low: Int32 | None, high: Int32 | None, reverse: bool
    ) -> list[Int32]:
        rows = self.invoices.items(start=low, stop=high, reverse=reverse)
        return [id for id, _ in rows]

    @view
    def of_customer(
        self, customer: str, low: int | None, high: int | None, reverse: bool
    ) -> list[Int32]:
        rows = self.by_customer.items(customer, start=low, stop=high, reverse=reverse)
        return [id for id, _ in rows]

    @view
    def numbered(self, number: str) -> Int32 | None:
        row = self.by_number.first(number)
        return row[0] if row else None

    @view
    def page(self, size: Int32, after: str | None = None) -> Page:
        rows, following = self.invoices.page(size, after, reverse=True)
        return Page([id for id, _ in rows], following)
