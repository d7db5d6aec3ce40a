# SPDX-License-Identifier: Apache-2.0
import weakref
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from vtchain import (
    Address, Amount, Asset, Cell, Contract, ContractError, Event, Index, Map, Remote,
    chain, internal, reentrant, view,
)


@dataclass
class Order:
    paid: bool
    lines: list[int]


@dataclass
class Rush(Order):
    pass


@dataclass
class Seat:
    number: Amount


@dataclass(frozen=True)
class Quote:
    price: Decimal
    asset: Asset


@dataclass
class Paid(Event):
    key: int


class Itself(Remote):
    def extend(self) -> None:
        raise NotImplementedError

    def edit(self, how: str) -> None:
        raise NotImplementedError

    def is_paid(self, key: int) -> bool:
        raise NotImplementedError


class Effects(Contract):
    orders: Map[int, Order]
    archive: Cell[list[Order]]
    quotes: Cell[list[Quote]]
    seats: Map[Address, Seat]
    by_number: Index[Address, Seat] = Index("seats", "number", unique=True)
    blob: Cell[bytes]

    def order(self, count: int) -> None:
        for key in range(count):
            self.orders[key] = Order(False, [])

    def pay(self, then: str) -> None:
        order = self.orders[0]
        order.paid = True
        if then == "store":
            self.orders[0] = order
            self.orders[0] = order
        if then == "undo":
            order.paid = False
        if then == "archive":
            self.archive.setdefault([]).append(self.orders.pop(0))
            order.lines.append(1)
        if then == "fail":
            raise ValueError(self.orders.pop(9, "no such order"))

    def count_writes(self, then: str) -> int:
        before = len(self.orders._written)
        self.pay(then)
        Itself(chain.address).is_paid(0)
        return len(self.orders._written) - before

    def frees_rows(self) -> bool:
        rows = []
        for key, order in self.orders.items():
            rows.append(weakref.ref(order))
            order.paid = key % 2 == 0
        return sum(row() is not None for row in rows) < len(rows) // 2

    def pay_later(self) -> None:
        chain.schedule(chain.time + 1000, "pay_all", [], 50_000_000)

    @internal
    def pay_all(self) -> None:
        for order in self.orders.values():
            order.paid = True

    def fill_blob(self) -> None:
        data: Any = bytearray(1)
        self.blob.set(data)
        data[0] = 7

    def mistype(self, name: str, then: str) -> None:
        order = self.orders[1]
        setattr(order, name, True)
        if then == "store":
            self.orders[1] = order

    def rush(self, how: str) -> None:
        if how == "assign":
            self.orders[0] = Rush(False, [])
        if how == "append":
            self.archive.setdefault([]).append(Rush(False, []))
        if how == "list":
            self.orders[0].lines = type("Lines", (list,), {})()

    def seat(self, guest: Address, number: Amount) -> None:
        self.seats[guest] = Seat(number)

    def reseat(self, guest: Address, how: str) -> list[Amount]:
        mine, other = self.seats[chain.caller], self.seats[guest]
        if how.startswith("swap"):
            mine.number, other.number = other.number, mine.number
        if how.endswith("store"):
            self.seats[guest] = other
        if how == "copy":
            number, mine.number = mine.number, other.number
            self.seats[guest] = Seat(number)
        if how == "spell":
            self.seats[guest.upper()].number += 10
            other.number += 10
        if how == "clash":
            mine.number = other.number
        if how == "retry":
            before, mine.number = mine.number, other.number
            try:
                self.seats[chain.caller] = mine
            except ContractError:
                mine.number = before + 5
        if how == "negative":
            mine.number = -1
        return [seat.number for _, seat in self.by_number.items()]

    @reentrant
    def extend(self) -> None:
        self.archive.get([]).append(Order(False, [3]))
        self.orders[0].lines.append(5)
        self.quotes.get([]).append(Quote(Decimal(2), chain.token))

    @view
    @reentrant
    def is_paid(self, key: int) -> bool:
        return self.orders[key].paid

    def call_back(self) -> list[bool]:
        first, order = Order(False, [1]), self.orders[0]
        self.archive.set([first])
        # The node spells this quote in another way.
        self.quotes.set(quotes := [Quote(Decimal("1.50"), "0" * 64)])
        order.paid = True
        itself = Itself(chain.address)
        itself.extend()
        first.paid = True
        return [itself.is_paid(0), order.lines == [5], len(quotes) == 2]

    def share_part(self) -> None:
        self.orders[0].lines = self.orders[1].lines
        Itself(chain.address).extend()

    def hold(self, numbers: list[int], edit: str, how: str) -> list[int]:
        """Holds the second order while a call back edits the list."""
        self.archive.set([Order(False, [number]) for number in numbers])
        held = None if how == "later" else self.archive.get([])[1]
        Itself(chain.address).edit(edit)
        order = held or self.archive.get([])[0]
        if how == "read":
            return order.lines
        order.lines = [numbers[1] if how == "same" else order.lines[0] + 50]
        return [each.lines[0] for each in self.archive.get([])]

    @reentrant
    def edit(self, how: str) -> None:
        archive = self.archive.get([])
        if "raise" in how:
            archive[1].lines[0] += 10
        if "shift" in how:
            del archive[0]
        if "pop" in how:
            archive.pop()
        if "push" in how:
            archive.append(Order(False, [9]))
        if "delete" in how:
            self.archive.delete()
        if how == "reverse":
            archive.reverse()

    def views(self, guest: Address) -> list[bool]:
        def use(rows: Any, order: Any) -> list[Any]:
            keys, values, items = views = order.keys(), order.values(), order.items()
            seen: list[Any] = [bool(each) for each in views]
            rows[guest] = Seat(1)
            seen += [(bool(each), list(each), [*reversed(each)]) for each in views * 2]
            seen += [guest in keys, guest in keys, chain.caller in keys]
            seen += [Seat(1) in values, (guest, Seat(1)) in items, Seat(2) in values]
            seen += [keys == {guest}, keys != order.keys(), keys < {guest}, f"{keys}"]
            seen += [keys & {guest}, {guest, ""} - keys, keys.isdisjoint([guest])]
            del rows[guest]
            return seen

        memory: dict[Address, Seat] = {}
        wanted = use(memory, memory)
        return [use(self.seats, by) == wanted for by in (self.seats, self.by_number)]

    def skip(self) -> list[int]:
        keys = self.orders.keys(after=0, limit=3)
        is_inside, rest = 4 in keys, [10 * next(keys), *keys]
        return [int(is_inside), 1 if self.orders.keys(limit=0) else 0, *rest]

    def confuse(self, how: str) -> int:
        orders: Any = self.orders
        if how == "test" and not self.archive or how == "compare" and orders != 0:
            return 0
        if how == "format":
            return len(f"{self.archive}")
        if how == "count":
            return len(orders)
        if how == "view":
            return len(orders.keys())
        if how == "clear":
            orders.clear()
        if how == "assign":
            setattr(self.archive, "value", [])
        if how == "overflow":
            return 1 << 63
        return len(list(orders)) if orders == self.orders and {orders} else 0

    def announce(self) -> None:
        Paid(0)

    @view
    def preview(self) -> Order:
        order = self.orders[0]
        order.paid = True
        return order

    def sweep(self) -> list[int]:
        seen = []
        for key, order in self.orders.items():
            seen.append(key + len(order.lines))
            del self.orders[key + 1]
            if key == 0:
                self.orders[2] = Order(False, [0] * 10)
        return seen
