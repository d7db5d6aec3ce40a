# SPDX-License-Identifier: Apache-2.0
"""Seeded calls of the precompiles, with the results that the EIPs prescribe."""
import hashlib
import os
import struct
import subprocess
from itertools import product
from random import Random
from typing import Iterator, NamedTuple, Optional

from precompile_curves import (
    BLS_G1, BLS_G2, BLS_GENERATOR_X, BLS_ORDER, BLS_PRIME, BN_G1, BN_G2, P256,
    P256_GENERATOR, Curve, Point, group_point,
)

CANCUN, OSAKA = 0, 1
GAS = 10_000_000
SECP_ORDER = 2**256 - 0x14551231950B75FC4402DA1732FC9BEBF
SECP_GENERATOR_X = 0x79BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798


class Result(NamedTuple):
    gas: int
    # None if the call fails, which takes all its gas.
    output: Optional[bytes]


FAILURE = Result(GAS, None)


class Case(NamedTuple):
    address: int
    input: bytes
    expected: Result = FAILURE
    fork: int = OSAKA


class Precompiles:
    """The precompiles under test, in the program run_precompile."""

    def __init__(self) -> None:
        folder = os.environ["VT_TEST_BUILD_DIR"] + "/plugins/engine/evm/tests"
        self.process = subprocess.Popen(
            folder + "/run_precompile",
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.nanoseconds = 0

    def call(self, case: Case, gas: int = GAS, repeats: int = 1) -> Result:
        print(case.fork, case.address, gas, repeats, case.input.hex(),
              file=self.process.stdin, flush=True)
        outcome, left, time, output = self.process.stdout.readline().split(" ", 3)
        self.nanoseconds = int(time)
        data = bytes.fromhex(output)
        return Result(gas - int(left), data if outcome == "0" or data else None)


def words(*numbers: int) -> bytes:
    return b"".join(number.to_bytes(32, "big") for number in numbers)


def number(data: bytes) -> int:
    return int.from_bytes(data, "big")


def hashes(random: Random) -> Iterator[Case]:
    for length in *range(130), 1000:
        data, count = random.randbytes(length), (length + 31) // 32
        yield Case(2, data, Result(60 + 12 * count, hashlib.sha256(data).digest()))
        yield Case(4, data, Result(15 + 3 * count, data))
        if "ripemd160" in hashlib.algorithms_available:
            digest = hashlib.new("ripemd160", data).digest()
            yield Case(3, data, Result(600 + 120 * count, bytes(12) + digest))
    empty = 0x9C1185A5C5E9FC54612808977EE8F548B2258D31
    yield Case(3, b"", Result(600, words(empty)))


def blake2f(random: Random) -> Iterator[Case]:
    # The state of BLAKE2b for a digest of 64 bytes, without a key.
    start = [0x6A09E667F3BCC908 ^ 0x01010040, 0xBB67AE8584CAA73B, 0x3C6EF372FE94F82B,
             0xA54FF53A5F1D36F1, 0x510E527FADE682D1, 0x9B05688C2B3E6C1F,
             0x1F83D9ABFB41BD6B, 0x5BE0CD19137E2179]
    for length in 0, 1, 77, 128:
        data = random.randbytes(length)
        block = (12).to_bytes(4, "big") + struct.pack(
            "<8Q128sQQB", *start, data, length, 0, 1)
        yield Case(9, block, Result(12, hashlib.blake2b(data).digest()))
    for wrong in b"", block[:-1], block + b"\0", block[:-1] + b"\2":
        yield Case(9, wrong)
    yield Case(9, b"\xff" * 4 + block[4:])


def modexp_case(data: bytes, fork: int) -> Case:
    def read(start: int, length: int) -> int:
        return number(data[start:start + length].ljust(length, b"\0"))

    b, e, m = (read(32 * i, 32) for i in range(3))
    square = ((max(b, m) + 7) // 8) ** 2
    head = max(read(96 + b, min(e, 32)).bit_length() - 1, 0)
    iterations = max(1, head + max(e - 32, 0) * (16 if fork == OSAKA else 8))
    if fork == OSAKA:
        gas = max(500, (16 if max(b, m) <= 32 else 2 * square) * iterations)
    else:
        gas = max(200, square * iterations // 3)
    if gas > GAS or (fork == OSAKA and max(b, e, m) > 1024):
        return Case(5, data, FAILURE, fork)
    modulus = m and read(96 + b + e, m)
    value = modulus and pow(read(96, b), read(96 + b, e), modulus)
    return Case(5, data, Result(gas, value.to_bytes(m, "big")), fork)


def modexp(random: Random) -> Iterator[Case]:
    def operand() -> bytes:
        """Runs of equal bytes provoke carries and bad estimates of quotients."""
        length = random.choice((0, 1, 2, 4, 5, 8, 9, 16, 17, 24, 32, 33, 64, 130))
        first = random.choice((b"", b"\0", b"\1", b"\x80"))
        runs = (random.choice((bytes(8), b"\xff" * 8, random.randbytes(8)))
                for _ in range(17))
        rest = random.choice((b"".join(runs), bytes(130), random.randbytes(130)))
        return (first + rest)[:length]

    for fork in CANCUN, OSAKA:
        for _ in range(600):
            parts = operand(), operand(), operand()
            data = words(*map(len, parts)) + b"".join(parts) + b"ignored"
            cut = random.randrange(len(data)) if random.random() < 0.2 else None
            yield modexp_case(data[:cut], fork)
        for lengths in product((0, 1, 1024, 1025, 2**64 + 1, 2**256 - 1), repeat=3):
            yield modexp_case(words(*lengths) + b"\3\5\7", fork)


def ecrecover(random: Random) -> Iterator[Case]:
    # The secret and the nonce are both 1.
    signer = Result(3000, words(0x7E5F4552091A69125D5DFCB7B8C2659029395BDF))
    digest, r = random.getrandbits(256), SECP_GENERATOR_X
    s = (digest + r) % SECP_ORDER
    yield Case(1, words(digest, 27, r, s), signer)
    yield Case(1, words(digest, 28, r, SECP_ORDER - s) + b"ignored", signer)
    short = words((256 - r) % SECP_ORDER, 27, r, 256)[:-1]
    yield Case(1, short, signer)
    for wrong in ((0, r, s), (1, r, s), (29, r, s), (256 + 27, r, s), (27, 0, s),
                  (27, r, 0), (27, SECP_ORDER, s), (27, r, SECP_ORDER), (27, 5, s)):
        yield Case(1, words(digest, *wrong), Result(3000, b""))
    # This key would be the point at infinity.
    yield Case(1, words(s, 27, r, s), Result(3000, b""))


def p256(random: Random) -> Iterator[Case]:
    valid, invalid, n = Result(6900, words(1)), Result(6900, b""), P256.order

    def signature(nonce: Point, digest: int) -> tuple[int, ...]:
        """Chooses the key that makes a signature with this nonce point valid."""
        r, s = nonce[0][0] % n, random.randrange(1, 2**200)
        key = P256.add(P256.multiply(nonce, s * pow(r, -1, n) % n),
                       P256.multiply(P256_GENERATOR, -digest * pow(r, -1, n) % n))
        return digest, r, s, key[0][0], key[1][0]

    above_order = next(filter(None, (P256.at((n + i, 0)) for i in range(1, 99))))
    for nonce, digest in product((P256.any_point(random), above_order),
                                 (0, n, 2**256 - 1, random.getrandbits(256))):
        _, r, s, x, y = signature(nonce, digest)
        yield Case(256, words(digest, r, s, x, y), valid)
        yield Case(256, words(digest, r, n - s, x, y), valid)
        for wrong in ((r + 1, s, x, y), (r, s + n, x, y), (0, s, x, y), (r, 0, x, y),
                      (n, s, x, y), (r, s, x, y ^ 1), (r, s, 0, 0)):
            yield Case(256, words(digest, *wrong), invalid)
    data = words(digest, r, s, x, y)
    for wrong in b"", data[:-1], data + b"\0", words(digest, r + n, s, x, y):
        yield Case(256, wrong, invalid)
    # A key with x = 0 is valid, but not when that is written as the prime.
    key = P256.at((0, 0))
    r = P256.multiply(key, 2)[0][0] % n
    s = r * pow(2, -1, n) % n
    yield Case(256, words(0, r, s, 0, key[1][0]), valid)
    yield Case(256, words(0, r, s, P256.prime, key[1][0]), invalid)
    # The sum is the point at infinity.
    yield Case(256, words(n - r, r, s) + P256.encode(P256_GENERATOR), invalid)


def malformed(curve: Curve, point: Point) -> Iterator[bytes]:
    """Encodings that are off the curve, or have too large a coordinate."""
    for data in curve.encode(point), curve.encode(None):
        for i, excess in product(range(2 * curve.degree),
                                 (1, curve.prime, 2**(8 * curve.width - 1))):
            yield (number(data) + (excess << 8 * curve.width * i)).to_bytes(
                len(data), "big")


def sums(curve: Curve, address: int, gas: int, random: Random) -> Iterator[Case]:
    """Addition accepts points outside the subgroup."""
    p, q = curve.any_point(random), curve.any_point(random)
    points = None, p, q, curve.negate(p), curve.at((0, 0))
    for a, b in product(points, repeat=2):
        yield Case(address, curve.encode(a) + curve.encode(b),
                   Result(gas, curve.encode(curve.add(a, b))))
    for wrong in malformed(curve, p):
        yield Case(address, wrong + curve.encode(q))
        yield Case(address, curve.encode(None) + wrong)


def products(curve: Curve, address: int, gas: int, random: Random) -> Iterator[Case]:
    p, n = group_point(curve, random), curve.order
    scalars = [0, 1, 2, n - 1, n, n + 1, 2**256 - 1]
    scalars += [random.getrandbits(bits) for bits in (31, 33, 64, 128, 200, 256, 256)]
    for point, scalar in product((None, p), scalars):
        yield Case(address, curve.encode(point) + words(scalar),
                   Result(gas, curve.encode(curve.multiply(point, scalar))))
    for wrong in malformed(curve, p):
        yield Case(address, wrong + words(0))
    if curve is not BN_G1:
        yield Case(address, curve.encode(curve.any_point(random)) + words(0))


def long_sums(curve: Curve, address: int, prices: dict[int, int],
              random: Random) -> Iterator[Case]:
    p = group_point(curve, random)
    multiples = [(k, curve.multiply(p, k % curve.order)) for k in (-1, 0, 1, 2, 3)]
    for count, gas in prices.items():
        scalars = 0, 1, curve.order, random.getrandbits(256), random.getrandbits(256)
        terms = [(*random.choice(multiples), random.choice(scalars))
                 for _ in range(count)]
        total = curve.multiply(p, sum(k * s for k, _, s in terms) % curve.order)
        yield Case(address, b"".join(curve.encode(q) + words(s) for _, q, s in terms),
                   Result(gas, curve.encode(total)))


def pairings(g1: Curve, g2: Curve, address: int, prices: tuple[int, int],
             random: Random) -> Iterator[Case]:
    def case(pairs: list[tuple[Point, Point]], holds: bool) -> Case:
        data = b"".join(g1.encode(a) + g2.encode(b) for a, b in pairs)
        gas = prices[0] + prices[1] * len(pairs)
        return Case(address, data, Result(gas, words(holds)))

    p, q = group_point(g1, random), group_point(g2, random)
    k = random.randrange(g1.order)
    kq = g2.multiply(q, k)
    for count in 1, 2, 7, 8, 16, 17:
        balance = g1.multiply(p, -k * count % g1.order), q
        yield case([(p, kq)] * count + [balance, (None, q), (p, None)], True)
        yield case([(p, kq)] * count + [(None, None), balance, (p, q)], False)
    yield case([(None, q)], True)
    yield case([(p, q)], False)
    good = g1.encode(p) + g2.encode(q)
    yield Case(address, good[:-1])
    yield Case(address, good + b"\0")
    outside = g2.any_point(random)
    for wrong in (*malformed(g2, q), g2.encode(outside),
                  g2.encode(g2.add(q, g2.multiply(outside, g2.order)))):
        yield Case(address, good + g1.encode(None) + wrong)
    for wrong in malformed(g1, p):
        yield Case(address, wrong + g2.encode(None))


def bn254(random: Random) -> Iterator[Case]:
    yield from sums(BN_G1, 6, 150, random)
    yield from products(BN_G1, 7, 6000, random)
    yield from pairings(BN_G1, BN_G2, 8, (45000, 34000), random)
    yield Case(6, b"", Result(150, bytes(64)))
    yield Case(6, words(1, 2), Result(150, words(1, 2)))
    yield Case(7, words(1, 2), Result(6000, bytes(64)))
    yield Case(7, words(1, 2, 1, 9), Result(6000, words(1, 2)))
    yield Case(8, b"", Result(45000, words(1)))


def bls12_381(random: Random) -> Iterator[Case]:
    yield from sums(BLS_G1, 11, 375, random)
    yield from sums(BLS_G2, 13, 600, random)
    yield from products(BLS_G1, 12, 12000, random)
    yield from products(BLS_G2, 14, 22500, random)
    yield from long_sums(BLS_G1, 12, {2: 22776, 9: 77652, 200: 1245600}, random)
    yield from long_sums(BLS_G2, 14, {3: 62302, 9: 158355, 200: 2358000}, random)
    yield from pairings(BLS_G1, BLS_G2, 15, (37700, 32600), random)
    yield Case(15, BLS_G1.encode(BLS_G1.any_point(random)) + BLS_G2.encode(None))
    for address, length in product(range(11, 18), (0, 63, 513)):
        yield Case(address, bytes(length))
    yield Case(16, BLS_PRIME.to_bytes(64, "big"))
    yield Case(17, BLS_PRIME.to_bytes(128, "big"))


def evaluation(z: int, y: int, commitment: Point, proof: Point) -> bytes:
    def compress(point: Point) -> bytes:
        if point is None:
            return b"\xc0" + bytes(47)
        flags = 5 if 2 * point[1][0] > BLS_PRIME else 4
        return (flags << 381 | point[0][0]).to_bytes(48, "big")

    name = b"\1" + hashlib.sha256(compress(commitment)).digest()[1:]
    return name + words(z, y) + compress(commitment) + compress(proof)


def kzg(random: Random) -> Iterator[Case]:
    """The proof for a constant polynomial needs no trusted setup."""
    valid, n = Result(50000, words(4096, BLS_ORDER)), BLS_ORDER
    either = BLS_G1.at((BLS_GENERATOR_X, 0))
    generator = min(either, BLS_G1.negate(either))
    z, y = random.randrange(n), random.randrange(n)
    commitment = BLS_G1.multiply(generator, y)
    data = evaluation(z, y, commitment, None)
    yield Case(10, data, valid)
    yield Case(10, evaluation(0, 0, None, None), valid)
    outside = BLS_G1.multiply(BLS_G1.any_point(random), n)
    for wrong in ((z, y + 1, commitment, None), (z, y + n, commitment, None),
                  (z + n, y, commitment, None), (z, y, commitment, generator),
                  (z, y, commitment, outside), (z, 0, outside, None)):
        yield Case(10, evaluation(*wrong))
    for wrong in b"", data[:-1], data + b"\0", b"\2" + data[1:], data[:-1] + b"\1":
        yield Case(10, wrong)


def all_cases(random: Random) -> Iterator[Case]:
    for cases in hashes, blake2f, modexp, ecrecover, p256, bn254, bls12_381, kzg:
        yield from cases(random)
