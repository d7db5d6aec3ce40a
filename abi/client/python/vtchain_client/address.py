# SPDX-License-Identifier: Apache-2.0
"""Addresses: `vt1...` on a main chain and `vs1...` on a subchain, both in Bech32m
(BIP 350), and Ethereum's `0x...`."""
import re

from .errors import InputError
from .keccak import keccak256
from .wire import tagged_hash

ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
GENERATOR = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)
BECH32M = 0x2BC830A3
# The 21 bytes of an address and 2 bits of padding fill this many letters.
LETTERS = 34
ETHEREUM_SCHEME = 8


def _groups(number: int, count: int) -> list[int]:
    return [number >> 5 * i & 31 for i in reversed(range(count))]


def format_address(data: bytes, prefix: str = "vt") -> str:
    groups = _groups(int.from_bytes(data, "big") << 2, LETTERS)
    expanded = [ord(c) >> 5 for c in prefix] + [0] + [ord(c) & 31 for c in prefix]
    checksum = 1
    for group in expanded + groups + [0] * 6:
        top, checksum = checksum >> 25, (checksum & 0x1FFFFFF) << 5 ^ group
        for i, term in enumerate(GENERATOR):
            checksum ^= term * (top >> i & 1)
    groups += _groups(checksum ^ BECH32M, 6)
    return prefix + "1" + "".join(ALPHABET[group] for group in groups)


def _has_ethereum_checksum(digits: str) -> bool:
    """By EIP-55. Digits in one case carry no checksum."""
    hashed = keccak256(digits.lower().encode()).hex()
    cased = "".join(digit.upper() if nibble > "7" else digit
                    for digit, nibble in zip(digits.lower(), hashed))
    return digits in (cased, digits.lower(), digits.upper())


def parse_address(text: object) -> bytes:
    """Returns the 21 bytes of an address in any form."""
    if isinstance(text, str) and re.fullmatch("0x[0-9a-fA-F]{40}", text):
        data = bytes.fromhex(text[2:])
        if _has_ethereum_checksum(text[2:]):
            # Ethereum's zero address is the burn address.
            return bytes([ETHEREUM_SCHEME if any(data) else 0]) + data
    elif isinstance(text, str) and text.isascii():
        number = 0
        for letter in text[3:3 + LETTERS].lower():
            number = number << 5 | ALPHABET.find(letter) & 31
        data = (number >> 2).to_bytes(21, "big")
        for form in (format_address(data, "vt"), format_address(data, "vs")):
            if text in (form, form.upper()):
                return data
    raise InputError(f"{text!r} is not an address such as vt1...; "
                     "look for a typing error")


def same_address(first: str, second: str) -> bool:
    """Whether both name one account. An Ethereum address does not show the scheme."""
    a, b = parse_address(first), parse_address(second)
    return a[1:] == b[1:] and (a[0] == b[0] or ETHEREUM_SCHEME in (a[0], b[0]))


def address_of(scheme: int, public_key: bytes, prefix: str = "vt") -> str:
    code = bytes([scheme])
    digest = tagged_hash("VTC/address/1", code, public_key)
    return format_address(code + digest[:20], prefix)
