# SPDX-License-Identifier: Apache-2.0
"""Schoolbook arithmetic on the precompiles' curves, as a model for tests."""
from dataclasses import dataclass
from random import Random
from typing import Optional

# The real and the imaginary part. Every prime here is 3 modulo 4, so i * i = -1.
Element = tuple[int, int]
Point = Optional[tuple[Element, Element]]


@dataclass
class Curve:
    """y^2 = x^3 + ax + b, over the prime field if the degree is 1."""

    prime: int
    order: int
    b: Element
    a: int = 0
    degree: int = 1
    width: int = 32

    def times(self, u: Element, v: Element) -> Element:
        p = self.prime
        return (u[0] * v[0] - u[1] * v[1]) % p, (u[0] * v[1] + u[1] * v[0]) % p

    def plus(self, u: Element, v: Element, factor: int = 1) -> Element:
        return (u[0] + factor * v[0]) % self.prime, (u[1] + factor * v[1]) % self.prime

    def over(self, u: Element, v: Element) -> Element:
        scale = pow(v[0] ** 2 + v[1] ** 2, -1, self.prime)
        return self.times(u, (v[0] * scale, -v[1] * scale))

    def root(self, u: Element) -> Optional[Element]:
        p = self.prime
        norm = pow(u[0] ** 2 + u[1] ** 2, (p + 1) // 4, p)
        for sign in 1, -1:
            real = pow((u[0] + sign * norm) * (p + 1) // 2, (p + 1) // 4, p)
            root = real, real and u[1] * pow(2 * real, -1, p) % p
            if self.times(root, root) == u:
                return root
        return None

    def at(self, x: Element) -> Point:
        """Returns None if no point has this x."""
        cube = self.times(self.plus(self.times(x, x), (self.a, 0)), x)
        y = self.root(self.plus(cube, self.b))
        return y and (x, y)

    def any_point(self, random: Random) -> Point:
        """A point of the curve, which is rarely in a proper subgroup."""
        while True:
            real, imaginary = (random.randrange(self.prime) for _ in range(2))
            point = self.at((real, imaginary * (self.degree - 1)))
            if point:
                return point

    def negate(self, p: Point) -> Point:
        return p and (p[0], self.plus((0, 0), p[1], -1))

    def add(self, p: Point, q: Point) -> Point:
        if p is None or q is None:
            return p or q
        if p == self.negate(q):
            return None
        if p == q:
            rise = self.plus((self.a, 0), self.times(p[0], p[0]), 3)
            slope = self.over(rise, self.plus(p[1], p[1]))
        else:
            slope = self.over(self.plus(q[1], p[1], -1), self.plus(q[0], p[0], -1))
        x = self.plus(self.times(slope, slope), self.plus(p[0], q[0]), -1)
        return x, self.plus(self.times(slope, self.plus(p[0], x, -1)), p[1], -1)

    def multiply(self, p: Point, scalar: int) -> Point:
        result = None
        for bit in bin(scalar)[2:]:
            result = self.add(result, result)
            if bit == "1":
                result = self.add(result, p)
        return result

    def encode(self, point: Point) -> bytes:
        """bn254 puts the imaginary part first, and BLS12-381 the real one."""
        step = -1 if self.width == 32 else 1
        return b"".join(
            part.to_bytes(self.width, "big")
            for element in point or ((0, 0), (0, 0))
            for part in element[:self.degree][::step]
        )


def polynomial(x: int, *coefficients: int) -> int:
    return sum(c * x**i for i, c in enumerate(coefficients))


BN_X = 4965661367192848881
BN_PRIME = polynomial(BN_X, 1, 6, 24, 36, 36)
BN_ORDER = polynomial(BN_X, 1, 6, 18, 36, 36)
BN_G1 = Curve(BN_PRIME, BN_ORDER, (3, 0))
BN_G2 = Curve(BN_PRIME, BN_ORDER, BN_G1.over((3, 0), (9, 1)), degree=2)

BLS_X = -0xD201000000010000
BLS_ORDER = polynomial(BLS_X, 1, 0, -1, 0, 1)
BLS_PRIME = (BLS_X - 1) ** 2 * BLS_ORDER // 3 + BLS_X
BLS_G1 = Curve(BLS_PRIME, BLS_ORDER, (4, 0), width=64)
BLS_G2 = Curve(BLS_PRIME, BLS_ORDER, (4, 4), degree=2, width=64)
BLS_GENERATOR_X = int(
    "17f1d3a73197d7942695638c4fa9ac0fc3688c4f9774b905"
    "a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb", 16)

P256 = Curve(
    2**256 - 2**224 + 2**192 + 2**96 - 1,
    0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551,
    (0x5AC635D8AA3A93E7B3EBBD55769886BC651D06B0CC53B0F63BCE3C3E27D2604B, 0),
    a=-3,
)
P256_GENERATOR = (
    (0x6B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C296, 0),
    (0x4FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5, 0),
)

COFACTORS = (
    (BN_G1, 1),
    (BN_G2, 2 * BN_PRIME - BN_ORDER),
    (BLS_G1, (BLS_X - 1) ** 2 // 3),
    (BLS_G2, polynomial(BLS_X, 13, -4, -4, 6, -4, 0, 5, -4, 1) // 9),
)


def group_point(curve: Curve, random: Random) -> Point:
    cofactor = next(factor for other, factor in COFACTORS if other is curve)
    return curve.multiply(curve.any_point(random), cofactor)
