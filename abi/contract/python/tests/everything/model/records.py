# SPDX-License-Identifier: Apache-2.0
"""The SDK reads these declarations from the text, so their layout is awkward.

class Sample:
    wrong: int
"""
import enum
from dataclasses import dataclass, field
from typing import Optional

import vtchain
from vtchain import Address, Amount, Asset, BigInt, DecimalStr


class State(enum.Enum):
    OPEN = "open"  # it's (the first
    closed = enum.auto()


@dataclass
class Tree:
    weight: int
    children: list["Tree"] = field(default_factory=list)


@dataclass(frozen=True)
class Sample:
    '''def hidden(self) -> None: "'''

    flag: bool
    small: vtchain.Int32
    large: \
        int
    funds: "Amount"
    huge: BigInt
    price: DecimalStr
    text: str

    def label(self, glue: str = "\", #(", end: str = '\\') -> str:
        local: str = self.text + glue
        return local + end

    data: bytes
    holder_address: Address
    coin: Asset
    state: State
    tree: Tree
    note: Optional[
        int  # ]
    ] = None
