# SPDX-License-Identifier: Apache-2.0
from dataclasses import dataclass
from typing import Any

from vtchain import Cell, Contract, Event, Map, view


@dataclass
class Order:
    paid: bool
    lines: list[int]


@dataclass
class Paid(Event):
    key: int


class Effects(Contract):
    orders: Map[int, Order]
    archive: Cell[list[Order]]

    def order(self, count: int) -> None:
        for key in range(count):
            self.orders[key] = Order(False, [])

    def pay(self, then: str) -> None:
        order = self.orders[0]
        if then == "write first":
            self.orders[0] = order
        order.lines.append(1)
        if then == "store":
            self.orders[0] = order
        if then.startswith("archive"):
            self.archive.set([order])
        if then == "misplace":
            self.orders[1] = order
            self.orders[1] = Order(False, [])
        if then.endswith("delete"):
            del self.orders[0]
        if then == "undo":
            order.lines.pop()

    def reuse(self, then: str) -> None:
        order = self.orders[0] if then.startswith("read") else Order(False, [])
        self.orders[0] = order
        if then.endswith("move"):
            self.orders[1] = order
        if then.endswith(("delete", "move")):
            del self.orders[0]
        if then.endswith("replace"):
            self.orders[0] = Order(False, [])
        order.lines.append(1)
        if then == "store":
            self.orders[1] = order
        if then == "assign":
            setattr(self.archive, "value", [order])

    def mistype(self, name: str, then: str) -> None:
        order = self.orders[1]
        setattr(order, name, True)
        if then != "nothing":
            self.orders[1] = order
        if then == "twice":
            self.orders[1] = self.orders[1]

    def settle(self) -> None:
        order = self.orders.get(9, self.orders[0])
        del self.orders[0]
        order.paid = True

    def start(self, then: str) -> None:
        order = self.orders.get(9, Order(False, []))
        order.paid = then != "read"
        if then == "store":
            self.orders[9] = order
            del self.orders[9]

    def confuse(self, how: str) -> int:
        orders: Any = self.orders
        if how == "test" and not self.archive or how == "compare" and orders != 0:
            return 0
        if how == "format":
            return len(f"{self.archive}")
        if how == "count":
            return len(orders)
        if how == "values":
            orders.values()
        if how == "overflow":
            return 1 << 63
        return len(list(orders)) if orders == self.orders and {orders} else 0

    def pay_all(self) -> None:
        for _, order in self.orders.items():
            order.paid = True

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
