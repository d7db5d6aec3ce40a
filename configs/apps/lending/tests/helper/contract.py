# SPDX-License-Identifier: Apache-2.0
"""A dealer on the exchange, and a scoring contract that gives everybody one limit."""
from dataclasses import dataclass

from vtchain import Amount, Asset, Contract, Int32, Remote, chain, view

EXCHANGE = "vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409"


class Exchange(Remote):
    def order(
        self, id: int, kind: str, side: str, base: Asset, quote: Asset,
        quantity: Amount, price: Amount, spread: int, expiry: int,
    ) -> Amount:
        raise NotImplementedError


@dataclass
class Figures:
    income: Int32
    employment: Int32
    debt: Int32
    missed: Int32


@dataclass
class History:
    repaid: Int32
    late: Int32
    defaults: Int32


@dataclass
class Score:
    points: Int32
    grade: str
    limit: Amount
    reasons: list[str]


class Helper(Contract):
    def sell(self, quantity: Amount) -> None:
        """Offers the token for 2.5 of the gas asset."""
        price = 25 * 10**17
        Exchange(EXCHANGE).order(
            1, "limit", "sell", chain.token, chain.gas_asset, quantity, price, 0, 0
        )

    @view
    def assess(self, figures: Figures, history: History) -> Score:
        return Score(600, "X", 10**9, [])
