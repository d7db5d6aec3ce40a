# SPDX-License-Identifier: Apache-2.0
"""Keccak-256 for the checksum of an Ethereum address. hashlib has only SHA-3, whose
padding differs."""
RATE = 136


def _rotate(lane: int, bits: int) -> int:
    bits %= 64
    return (lane << bits | lane >> 64 - bits) & (1 << 64) - 1


def _permute(a: list[int]) -> list[int]:
    """Keccak-f[1600] of FIPS 202. The lane (x, y) is at x + 5 * y."""
    register = 1
    for _ in range(24):
        c = [a[x] ^ a[x + 5] ^ a[x + 10] ^ a[x + 15] ^ a[x + 20] for x in range(5)]
        a = [a[i] ^ c[(i + 4) % 5] ^ _rotate(c[(i + 1) % 5], 1) for i in range(25)]
        x, y, b = 1, 0, a.copy()
        for t in range(24):
            lane = _rotate(a[x + 5 * y], (t + 1) * (t + 2) // 2)
            x, y = y, (2 * x + 3 * y) % 5
            b[x + 5 * y] = lane
        a = [b[row + x] ^ ~b[row + (x + 1) % 5] & b[row + (x + 2) % 5]
             for row in range(0, 25, 5) for x in range(5)]
        for j in range(7):
            a[0] ^= (register & 1) << (1 << j) - 1
            register = (register << 1 ^ (register >> 7) * 0x71) & 0xFF
    return a


def keccak256(data: bytes) -> bytes:
    """Takes less than one block of RATE bytes."""
    block = bytearray((data + b"\1").ljust(200, b"\0"))
    block[RATE - 1] ^= 0x80
    lanes = [int.from_bytes(block[i:i + 8], "little") for i in range(0, 200, 8)]
    return b"".join(lane.to_bytes(8, "little") for lane in _permute(lanes)[:4])
