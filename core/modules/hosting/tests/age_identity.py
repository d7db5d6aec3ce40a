# SPDX-License-Identifier: Apache-2.0
"""Prints the age identity of the account whose seed is on standard input.

It follows docs/private-files.md and shares no code with the product.
"""
import hmac
import sys

PREFIX = "age-secret-key-"
ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
GENERATOR = (0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)


def five_bit_groups(number: int, count: int) -> list[int]:
    return [number >> 5 * i & 31 for i in reversed(range(count))]


def bech32(secret: bytes) -> str:
    data = five_bit_groups(int.from_bytes(secret, "big") << 4, 52)
    prefix = [c >> 5 for c in PREFIX.encode()] + [0]
    prefix += [c & 31 for c in PREFIX.encode()]
    check = 1
    for value in prefix + data + [0] * 6:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ value
        for bit, term in enumerate(GENERATOR):
            check ^= term * (top >> bit & 1)
    data += five_bit_groups(check ^ 1, 6)
    return (PREFIX + "1" + "".join(ALPHABET[i] for i in data)).upper()


def main() -> None:
    extracted = hmac.digest(b"", sys.stdin.buffer.read(), "sha256")
    secret = hmac.digest(extracted, b"VTC/readeridentity/1\x01", "sha256")
    print(bech32(secret))


if __name__ == "__main__":
    main()
