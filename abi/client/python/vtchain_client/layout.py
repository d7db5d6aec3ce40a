# SPDX-License-Identifier: Apache-2.0
"""What the generated classes in `records` say about their bytes."""
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar


@dataclass(frozen=True)
class Field:
    name: str
    type: str
    # The size of the value, or of the length or count in front; 0 takes the rest.
    width: int
    min: int = 0
    max: int | None = None
    of: str = ""
    values: Mapping[str, int] | None = None
    when: Sequence[str] = ()
    ascending: bool = False

    @property
    def has_length(self) -> bool:
        return self.type in ("bytes", "text", "string")


class Record:
    NAME: ClassVar[str]
    FIELDS: ClassVar[Sequence[Field]]
    # Whether another record holds it as the value of its only field.
    BARE: ClassVar[bool]
    TAG: ClassVar[int] = 0
    # Whether it may end with a byte 1, which is no field.
    FLAGGED: ClassVar[bool] = False


class Payload(Record):
    """What a transaction does."""

    KIND: ClassVar[int]
    FLAGS: ClassVar[Sequence[str]]


class Entry(Record):
    """An entry of the state."""

    LEDGER: ClassVar[int]
    DOMAIN: ClassVar[str | None]
    ORDERED: ClassVar[bool]
    PREFIX: ClassVar[int]
    # So many first bytes of the last part are left out of the key.
    SKIP: ClassVar[int] = 0
    KEY: ClassVar[Sequence[Field]]
