# SPDX-License-Identifier: Apache-2.0
"""Keeps payments on a subchain from a key that was replaced on the parent chain,
which the subchain's ledger cannot know."""
from collections.abc import Iterator
from contextlib import suppress
from functools import partial

from .address import parse_address
from .api import Methods
from .codec import decode_record
from .connection import Connection
from .errors import AccessError, InputError, RejectedError, VTChainError
from .layout import Payload
from .records import KINDS, TxCompound
from .transaction import SignedTransaction, decode_transaction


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


class KeyCheck:
    """Asks one node, once for each recipient. A main chain has the parent ""."""

    def __init__(self, node: Connection, parent: str) -> None:
        self._node, self._parent = node, parent
        self._is_readable = parent != ""
        self._verdicts: dict[str, bool] = {}

    def refusal(self, sender: str, payload: Payload,
                request: str | None) -> RejectedError | None:
        """A repeat of the request with this hash must get the first outcome."""
        if not self._is_readable:
            return None
        to = next((to for to in _recipients(payload) if self._is_exposed(sender, to)),
                  None)
        if to is None or request is not None and self._node.rpc.ledger_request(
                sender=sender, id=request)["value"]:
            return None
        chain = self._node.chain
        return RejectedError(
            f"nothing was sent, because {to} has replaced its key on {self._parent}, "
            f"but its original key, which may be lost or stolen, still rules on {chain}"
            f"; have its owner run `vtchain account rotate --chain {chain} --key "
            "ORIGINAL --to NEW`, or give `other_key=True` if you trust that key",
            "other_key", None)

    def refusal_of_signed(self, transaction: SignedTransaction) -> RejectedError | None:
        """To reject what the node has already would invite a second payment."""
        try:
            found = decode_transaction(transaction.raw)
        except InputError:
            return None
        if not isinstance(found.payload, Payload):
            return None
        refusal = self.refusal(found.sender, found.payload,
                               found.request_id.id if found.request_id else None)
        if refusal and self._node.rpc.tx_get(id=found.id)["where"] != "unknown":
            return None
        return refusal

    def _is_exposed(self, sender: str, to: str) -> bool:
        account = parse_address(to)
        # A contract has no key, and a conversion pays nobody else.
        if not self._is_readable or account[0] == 0 or account == parse_address(sender):
            return False
        if to not in self._verdicts:
            self._verdicts[to] = self._is_replaced(to) and self._original_rules(to)
        return self._verdicts[to]

    def _is_replaced(self, to: str) -> bool:
        parent = Methods(partial(self._node.call, chain=self._parent))
        try:
            entry = parent.moves_key(account=to)["value"]
        except VTChainError:
            # A parent that cannot be read must not get in the way of a payment.
            self._is_readable = False
            return False
        return entry is not None and parse_address(entry["key"]) != parse_address(to)

    def _original_rules(self, to: str) -> bool:
        try:
            keys = self._node.rpc.accounts_get(account=to)["value"]
        except AccessError:
            # A chain below rule version 3 denies it, and has only original keys.
            return True
        return keys is None or parse_address(keys["key"]) == parse_address(to)
