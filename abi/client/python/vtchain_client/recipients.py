# SPDX-License-Identifier: Apache-2.0
"""Keeps payments on a subchain from a key that was replaced on the parent chain,
which the subchain's ledger cannot know."""
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from .address import parse_address
from .api import Methods, RpcCode
from .codec import decode_record
from .connection import Connection
from .errors import AccessError, InputError, RejectedError, RpcError
from .layout import Payload
from .records import KINDS, TxCompound
from .transaction import SignedTransaction, decode_transaction

WITHHELD = (RpcCode.DENIED, RpcCode.NOT_FOUND, RpcCode.METHOD)

# Runs a question on a node, and returns its answer.
Ask = Callable[[Callable[[Connection], Any]], Any]


@contextmanager
def _unless_withheld() -> Iterator[None]:
    """Ends quietly if the node denies the question, does not run the chain or lacks
    the method. Any other failure says nothing about the keys."""
    try:
        yield
    except (AccessError, RpcError) as error:
        answer = error.__cause__ if isinstance(error, AccessError) else error
        if not (isinstance(answer, RpcError) and answer.code in WITHHELD):
            raise


def ask_parent(node: Connection) -> str | None:
    """Returns "" for a main chain, and None if the client may only submit."""
    with _unless_withheld():
        return node.rpc.chain_status().get("parent", "")
    return None


def _recipients(payload: Payload) -> Iterator[str]:
    """Every action that pays on its own chain calls the recipient `to`."""
    if isinstance(payload, TxCompound):
        for action in payload.actions:
            # The node judges what this release cannot decode.
            with suppress(InputError, KeyError):
                yield from _recipients(
                    decode_record(KINDS[action.kind], action.payload))
    elif "action" in payload.FLAGS and isinstance(to := getattr(payload, "to", 0), str):
        yield to


def _has_request(node: Connection, sender: str, request: str) -> bool:
    """In this order, an attempt that becomes final meanwhile is not missed."""
    # An older node or a light node cannot tell.
    with suppress(RpcError):
        if node.rpc.tx_waiting(address=sender, id=request)["tx"] is not None:
            return True
    return node.rpc.ledger_request(sender=sender, id=request)["value"] is not None


def is_known(node: Connection, transaction: SignedTransaction) -> bool:
    """To reject what the node has already would invite a second payment."""
    try:
        found = decode_transaction(transaction.raw)
    except InputError:
        return False
    if found.request_id and _has_request(node, found.sender, found.request_id.id):
        return True
    return node.rpc.tx_get(id=found.id)["where"] != "unknown"


class KeyCheck:
    """Asks once for each recipient. A main chain has the parent ""."""

    def __init__(self, ask: Ask, parent: str) -> None:
        self._ask, self._parent = ask, parent
        self._is_readable = parent != ""
        self._faults: dict[str, str] = {}

    def refusal(self, sender: str, payload: Payload,
                request: str | None) -> RejectedError | None:
        """A repeat of the request with this hash must get the first outcome."""
        fault = self._fault(sender, payload)
        if not fault or request and self._ask(
                partial(_has_request, sender=sender, request=request)):
            return None
        lead = ("this attempt was not sent, but an earlier one may still run, so keep "
                "the request id" if request else "nothing was sent")
        return RejectedError(f"{lead}: {fault}", "other_key", None)

    def refusal_of_batch(self, batch: list[SignedTransaction]) -> RejectedError | None:
        for number, transaction in enumerate(batch, 1):
            if not self._is_readable:
                break
            try:
                found = decode_transaction(transaction.raw)
            except InputError:
                continue
            fault = (isinstance(found.payload, Payload)
                     and self._fault(found.sender, found.payload))
            if fault and not self._ask(partial(is_known, transaction=transaction)):
                return RejectedError(
                    f"transaction {number} of {len(batch)} stops the batch; an earlier "
                    f"call may have sent some of it, so do not sign it again: {fault}",
                    "other_key", None)
        return None

    def _fault(self, sender: str, payload: Payload) -> str:
        """Describes the first recipient that must not be paid, or returns ""."""
        for to in _recipients(payload) if self._is_readable else ():
            account = parse_address(to)
            # A contract has no key, and a conversion pays nobody else.
            if account[0] == 0 or account == parse_address(sender):
                continue
            if self._is_readable and to not in self._faults:
                self._faults[to] = self._ask(partial(self._compare_keys, to=to))
            if fault := self._faults.get(to):
                return fault
        return ""

    def _compare_keys(self, node: Connection, to: str) -> str:
        parent = Methods(partial(node.call, chain=self._parent))
        answer = keys = None
        with _unless_withheld():
            answer = parent.moves_key(account=to)
        self._is_readable = answer is not None
        if answer is None or (entry := answer["value"]) is None:
            return ""
        # A chain below rule version 3 denies it, and has only original keys.
        with _unless_withheld():
            keys = node.rpc.moves_key(account=to)["value"]
        if parse_address(entry["key"]) == parse_address(keys["key"] if keys else to):
            return ""
        return (f"{to} has replaced its key on {self._parent}, but another key, which "
                f"may be lost or stolen, rules on {node.chain}; have its owner run "
                f"`vtchain account rotate --chain {node.chain} --key OLD --to NEW`, or "
                "give `other_key=True` if you trust that key")
