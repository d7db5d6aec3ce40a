# SPDX-License-Identifier: Apache-2.0
"""The primitives of the chain's encoding."""
import hashlib
import re

from .errors import InputError


def from_hex(text: object, size: int | None = None) -> bytes:
    if not isinstance(text, str) or len(text) % 2 or re.search("[^0-9a-fA-F]", text):
        raise InputError("expected pairs of hexadecimal digits")
    if size is not None and len(text) != 2 * size:
        raise InputError(f"expected {2 * size} hexadecimal digits, not {len(text)}")
    return bytes.fromhex(text)


def uint(value: int, width: int) -> bytes:
    """Encodes an unsigned little-endian integer of `width` bytes."""
    if not isinstance(value, int) or not 0 <= value < 1 << 8 * width:
        raise InputError(f"{value} is not an unsigned integer of {8 * width} bits")
    return value.to_bytes(width, "little")


def sized(data: bytes) -> bytes:
    return uint(len(data), 4) + data


def tagged_hash(tag: str, *parts: bytes) -> bytes:
    """The tagged hash of BIP 340, which the chain uses for everything."""
    prefix = hashlib.sha256(tag.encode()).digest()
    return hashlib.sha256(b"".join((prefix, prefix, *parts))).digest()


class Reader:
    """Reads little-endian values, and raises an InputError past the end."""

    def __init__(self, source: bytes) -> None:
        self.source, self.offset = source, 0

    @property
    def left(self) -> int:
        return len(self.source) - self.offset

    def take(self, size: int) -> bytes:
        if size > self.left:
            raise InputError("the data is cut short")
        self.offset += size
        return self.source[self.offset - size:self.offset]

    def hash(self) -> str:
        return self.take(32).hex()

    def number(self, width: int) -> int:
        return int.from_bytes(self.take(width), "little")

    def sized(self) -> bytes:
        return self.take(self.number(4))

    def end(self) -> None:
        if self.left:
            raise InputError(f"{self.left} bytes are left over")
