# SPDX-License-Identifier: Apache-2.0
"""A careful application: it learns the outcome of each order, and writes it down."""
import itertools
from collections import Counter
from collections.abc import Callable
from typing import TypeVar

from book import Acknowledged, Book, Effects, units
from network import Network
from vtchain_client import (GAS, AccessError, Key, Outcome, OutcomeUnknownError,
                            RpcError, SendOptions, UnavailableError)
from vtchain_client.layout import Payload
from watch import Failure, wait_for

T = TypeVar("T")
TRANSIENT = (AccessError, OutcomeUnknownError, RpcError, UnavailableError)
GAS_LIMIT = 20_000_000
_numbers = itertools.count(1)


def insist(what: str, attempt: Callable[[], T],
           errors: tuple[type[Exception], ...] = TRANSIENT) -> T:
    """Repeats an attempt that is safe to repeat."""
    results: list[T] = []

    def obstacle() -> str | None:
        try:
            results.append(attempt())
        except errors as error:
            return str(error)
        return None

    wait_for(what, obstacle)
    return results[0]


class Sender:
    """One thread uses it, for one chain."""

    def __init__(self, network: Network, book: Book, chain: str, hosts: str) -> None:
        self.chain, self.client = chain, network.client(chain, hosts)
        self._book = book
        # A repeat goes to another node first.
        self._other = network.client(chain, hosts[::-1])

    def asset(self, name: str) -> str:
        return insist(f"the asset {name}", lambda: self.client.units("0", name)[0])

    def send(self, kind: str, key: Key, payload: Payload,
             effects: Callable[[int], Effects]) -> Outcome:
        """`effects` gives the changes besides the fee, from the units burned."""
        number, gas = next(_numbers), GAS_LIMIT if "metered" in payload.FLAGS else None
        what = f"the outcome of {kind} {number} on {self.chain}"
        options = SendOptions(request_id=f"soak-{number}", gas_limit=gas)
        outcome = insist(what, lambda: self.client.send(key, payload, options))
        if number % 8 == 0:
            again = insist(what, lambda: self._other.send(key, payload, options))
            if (again.id, again.height) != (outcome.id, outcome.height):
                raise Failure(f"{what} was {outcome}, and then {again}")
        changes = Counter(effects(units(outcome.receipt["burned"])))
        changes[key.address, self.asset(GAS)] -= units(outcome.receipt["fee"])
        self._book.transactions.append(
            Acknowledged(kind, self.chain, outcome.id, outcome.height, dict(changes)))
        return outcome
