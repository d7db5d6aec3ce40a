# SPDX-License-Identifier: Apache-2.0
"""The credits and debits of an account, read page by page."""
from collections.abc import Iterator
from datetime import datetime
from decimal import Decimal
from functools import partial

from .api import ApiAccountStatementResultEntriesItem, Methods
from .errors import InputError


class Statement:
    """Iterating over it yields every entry, oldest first. Amounts are whole units."""

    def __init__(self, rpc: Methods, address: str, asset: str, start: datetime | None,
                 end: datetime | None, page_size: int | None) -> None:
        self._read = partial(rpc.account_statement, address=address, asset=asset,
                             from_ms=_unix_ms(start), to_ms=_unix_ms(end),
                             count=page_size)
        self._first = self._read()
        self._closing: str | None = None
        self.opening = Decimal(self._first["opening"])
        # Whatever happened before this height is in the opening balance.
        self.complete_from = int(self._first["complete_from"])

    def __iter__(self) -> Iterator[ApiAccountStatementResultEntriesItem]:
        page = self._first
        while page["next"] is not None:
            yield from page["entries"]
            page = self._read(page=page["next"])
        self._closing = page["closing"]
        yield from page["entries"]

    @property
    def closing(self) -> Decimal:
        """It reads all pages, unless an iteration has reached the last one."""
        if self._closing is None:
            for _ in self:
                pass
        assert self._closing is not None
        return Decimal(self._closing)


def _unix_ms(moment: datetime | None) -> int | None:
    if moment is None:
        return None
    if moment.utcoffset() is None:
        raise InputError(f"{moment} has no time zone; give one, such as timezone.utc")
    return round(moment.timestamp() * 1000)
