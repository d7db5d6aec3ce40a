# SPDX-License-Identifier: Apache-2.0
"""Submits many transactions in binary batches.

What a batch does not bring into a mempool goes through `deliver`, which knows when
to retry and what a rejection proves.
"""
from collections.abc import Iterable, Iterator
from urllib.parse import quote

from .connection import Connection
from .delivery import deliver
from .errors import (AccessError, OutcomeUnknownError, RejectedError,
                     UnavailableError, VTChainError)
from .transaction import SignedTransaction
from .transport import Transport
from .wire import from_hex, sized

COUNT_MAX = 1024
BYTES_MAX = 512 << 10


class Batch:
    def __init__(self) -> None:
        self.transactions: list[SignedTransaction] = []
        self.body = bytearray()
        self.taken: list[bool] = []
        # Whether a node may have them although it did not say so.
        self.may_be_held = False

    def offer(self, node: Connection) -> None:
        was_sent_before, self.may_be_held = self.may_be_held, True
        try:
            self.taken = self._read(node, node.post(
                f"/submit/{quote(node.chain, safe='')}", bytes(self.body),
                "application/octet-stream"))
        except AccessError:
            pass  # It may lack the route. If it is more, tx.submit will tell.
        self.may_be_held = was_sent_before

    def _read(self, node: Connection, answer: object) -> list[bool]:
        taken = [True] * len(self.transactions)
        malformed = node.unavailable("the answer to a batch is malformed")
        if not (isinstance(answer, dict) and answer.get("count") == len(taken)
                and isinstance(answer.get("refused"), list)):
            raise malformed
        for run in answer["refused"]:
            match run:
                case {"index": int(first), "count": int(count)} if (
                        0 <= first < first + count <= len(taken)):
                    taken[first:first + count] = [False] * count
                case _:
                    raise malformed
        return taken


def split(transactions: Iterable[SignedTransaction]) -> Iterator[Batch]:
    batch = Batch()
    for transaction in transactions:
        data = sized(from_hex(transaction.raw))
        if batch.body and (len(batch.transactions) == COUNT_MAX
                           or len(batch.body) + len(data) > BYTES_MAX):
            yield batch
            batch = Batch()
        batch.transactions.append(transaction)
        batch.taken.append(False)
        batch.body += data
    if batch.body:
        yield batch


def deliver_many(transport: Transport, transactions: Iterable[SignedTransaction],
                 timeout: float | None) -> list[VTChainError | None]:
    results: list[VTChainError | None] = []
    # Nothing is sent after it, because each step would wait for the timeout again.
    failure: VTChainError | None = None

    def settle(transaction: SignedTransaction, is_held: bool) -> VTChainError | None:
        nonlocal failure
        if failure:
            return (OutcomeUnknownError(transaction, failure) if is_held else
                    UnavailableError(f"not submitted after a failure: {failure}"))
        try:
            deliver(transport, transaction, "received", is_held, timeout)
        except RejectedError as error:
            return error
        except VTChainError as error:
            failure = error
        return failure

    # The list is made first, so that malformed input sends nothing.
    for batch in list(split(transactions)):
        try:
            if not failure:
                transport.run(batch.offer, timeout, is_lenient=True)
        except VTChainError as error:
            failure = error
        results += [None if is_taken else settle(transaction, batch.may_be_held)
                    for transaction, is_taken in zip(batch.transactions, batch.taken)]
    return results
