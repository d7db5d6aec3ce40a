# SPDX-License-Identifier: Apache-2.0
"""What the network has acknowledged, and what must follow from it."""
from collections import Counter
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

# The decimal places of every chain's token and gas asset.
DECIMALS = 8
# Changes in smallest units, by address and asset.
Effects = dict[tuple[str, str], int]


def units(amount: str | Decimal) -> int:
    """Converts whole units of a token or gas asset."""
    return int(Decimal(amount).scaleb(DECIMALS))


@dataclass(frozen=True)
class Acknowledged:
    """A transaction that a node has reported as final."""

    kind: str
    chain: str
    id: str
    height: int
    effects: Effects


class Credit(NamedTuple):
    """An amount that a timer or the end of a move must bring."""

    chain: str
    address: str
    asset: str
    units: int


@dataclass
class Book:
    transactions: list[Acknowledged] = field(default_factory=list)
    credits: list[Credit] = field(default_factory=list)
    # The content of each file that `file put` has stored, by id.
    files: dict[str, bytes] = field(default_factory=dict)

    def counts(self) -> dict[str, int]:
        kinds = Counter(each.kind for each in list(self.transactions))
        return dict(kinds + Counter(file=len(self.files)))
