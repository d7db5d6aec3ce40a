# SPDX-License-Identifier: Apache-2.0
import functools
import itertools
from collections import defaultdict
from dataclasses import dataclass, field
from decimal import Decimal
from enum import IntEnum
from typing import NamedTuple, NewType

import vtchain
from vtchain import Amount, Contract, Map, view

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
        if what == "copy":
            self.prices["a"].net += 1
        if what == "async":
            self._check()
        print(DEFAULTS[what], end="")

    async def _check(self) -> None:
        raise ValueError

    @view
    def litter(self) -> int:
        for _ in range(100):
            cycle = [[] for _ in range(50)]
            cycle += [cycle, bytes(1 << 20)]
        return len(cycle)
