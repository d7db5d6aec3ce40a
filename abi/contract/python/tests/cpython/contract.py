# SPDX-License-Identifier: Apache-2.0
import functools
import itertools
from collections import defaultdict
from dataclasses import dataclass, field
from decimal import Decimal
from enum import IntEnum
from types import SimpleNamespace
from typing import NamedTuple, NewType

import vtchain
from vtchain import Amount, Cell, Contract, Map, Remote, chain, view

import calendar

Money = Amount
Code = NewType("Code", str)
hidden = vtchain.internal

RATES = {"EUR": [1]}
DEFAULTS = defaultdict(int)
numbers = itertools.count()
calls = 0


def without_wraps(method):
    return lambda *args: method(*args)


def make_counter():
    count = 0

    def step():
        nonlocal count
        count += 1

    return step


def remember(item, seen=[]):
    seen.append(item)


class Audit:
    paused = False

    def __init__(self):
        self.known = []

    @functools.cached_property
    def size(self):
        return len(self.known)

    def track(self, method):
        self.known.append(method)
        return lambda *args: self.known and method(*args)


audit = Audit()
step = make_counter()
STATE = SimpleNamespace(total=0)


@dataclass
class Bill:
    fees: list[int]
    claim: int | None = None
    paid: int = field(init=False, default=0)

    def __post_init__(self):
        self.fees.append(5)
        if self.claim is None:
            self.claim = 100


class Biller(Remote):
    def last_bill(self) -> Bill: ...


class Level(IntEnum):
    LOW = 1


class Address(NamedTuple):
    city: str


@dataclass(slots=True, kw_only=True)
class Price:
    net: Decimal
    level: Level
    place: Address
    parts: list[Later] = field(default_factory=list)  # noqa: F821

    def __post_init__(self):
        self.net *= 2


@dataclass(frozen=True)
class Later:
    code: Code


@functools.cache
def depth(n):
    return n and depth(n - 1) + 1


class Checks(Contract):
    prices: Map[str, Price]
    bill: Cell[Bill]
    members: list[str] = []

    @view
    def value(self, expression: str) -> str:
        return str(eval(expression, {"m": __import__, "depth": depth}))

    @view
    @without_wraps
    def own_module(self) -> str:
        return calendar.NAME

    @hidden
    def secret(self, amount: Money) -> None:
        pass

    @view
    def same(self, amount: Money) -> Money:
        return Amount(amount) if isinstance(amount, Amount) else 0

    @hidden
    @audit.track
    def payout(self) -> None:
        pass

    @audit.track
    def ping(self) -> None:
        pass

    def charge(self) -> list[Bill]:
        bill = Bill([])
        bill.claim, bill.paid = None, 40
        self.bill.set(bill)
        self.bill.set(self.bill.get())
        return [self.bill.get(), Biller(chain.address).last_bill()]

    @view
    @vtchain.reentrant
    def last_bill(self) -> Bill:
        return self.bill.get()

    def remind(self) -> None:
        chain.schedule(chain.time + 1000, "keep_bill", [Bill([1])], 20_000_000)

    @hidden
    def keep_bill(self, bill: Bill) -> None:
        self.bill.set(bill)

    def keep(self, price: Price) -> Price:
        self.prices["a"] = price
        return self.prices["a"]

    def change(self, what: str) -> None:
        global calls
        if what == "global":
            calls += 1
        if what == "nested":
            RATES["EUR"].append(2)
        if what == "class":
            self.members.append(what)
        if what == "counter":
            next(numbers)
        if what == "row":
            self.prices["a"].net += 1
        if what == "async":
            self._check()
        print(DEFAULTS[what], end="")

    def assign(self, what: str) -> int:
        if what == "attribute":
            audit.paused = True
        if what == "namespace":
            STATE.total += 5
        if what == "class":
            Audit.latest = what
        if what == "closure":
            step()
        if what == "default":
            remember(what)
        if what == "generator":
            next(tickets)
        if what == "iterator":
            next(turns)
        if what == "function":
            without_wraps.calls += 1
        if what == "mark":
            remember.last = what
        if what == "module":
            calendar.latest = what
        return audit.size

    async def _check(self) -> None:
        raise ValueError

    @view
    def litter(self) -> int:
        for _ in range(100):
            cycle = [[] for _ in range(50)]
            cycle += [cycle, bytes(1 << 20)]
        return len(cycle)


def issue():
    yield from range(100)


tickets = issue()
next(tickets)
turns = itertools.cycle("ab")
without_wraps.calls = 0
