# SPDX-License-Identifier: Apache-2.0
"""The credits and debits of an account, read page by page."""
from collections.abc import Iterator
from datetime import date, datetime, time, timezone
from decimal import Decimal
from functools import partial

from .api import ApiAccountStatementResult, ApiAccountStatementResultEntriesItem
from .connection import Connection
from .errors import InputError
from .transport import Transport

Page = ApiAccountStatementResult


class Statement:
    """Iterating over it yields the entries that lead from `opening` to `closing`,
    oldest first, and no later ones. Amounts are whole units."""

    def __init__(self, transport: Transport, address: str, asset: str,
                 start: date | None, end: date | None,
                 page_size: int | None) -> None:
        from_ms, to_ms = _unix_ms(start), _unix_ms(end)

        def read(node: Connection, page: str | None = None,
                 is_end: bool = False) -> Page:
            return node.rpc.account_statement(
                address=address, asset=asset, from_ms=from_ms, to_ms=to_ms, page=page,
                newest_first=is_end, count=1 if is_end else page_size)

        self._transport, self._read = transport, read
        # The end is fixed first, because the account may go on paying meanwhile.
        newest, self._first = transport.run(
            lambda node: (read(node, is_end=True), read(node)))
        self._last_height = _last_height(newest)
        self._node_height = max(int(newest["height"]), self._last_height)
        self.opening = Decimal(self._first["opening"])
        self.closing = Decimal(newest["closing"])
        # Whatever happened before this height is in the opening balance.
        self.complete_from = int(self._first["complete_from"])

    def __iter__(self) -> Iterator[ApiAccountStatementResultEntriesItem]:
        page = self._first
        while True:
            for entry in page["entries"]:
                if int(entry["height"]) > self._last_height:
                    return
                yield entry
            if page["next"] is None:
                return
            page = self._transport.run(partial(self._read_after, previous=page))

    def _read_after(self, node: Connection, previous: Page) -> Page:
        page = self._read(node, previous["next"])
        if (int(page["height"]) < self._node_height
                or page["opening"] != previous["closing"]
                or int(page["complete_from"]) > _last_height(previous)):
            raise node.unavailable("it lacks entries of this statement, as it is "
                                   "behind or has pruned them")
        return page


def _last_height(page: Page) -> int:
    return int(page["entries"][-1]["height"]) if page["entries"] else 0


def _unix_ms(moment: date | None) -> int | None:
    if moment is None:
        return None
    if not isinstance(moment, date):
        raise InputError(f"{moment!r} is neither a date nor a datetime")
    if not isinstance(moment, datetime):
        moment = datetime.combine(moment, time(), timezone.utc)
    if moment.utcoffset() is None:
        raise InputError(f"{moment} has no time zone; give one, such as timezone.utc")
    return round(moment.timestamp() * 1000)
