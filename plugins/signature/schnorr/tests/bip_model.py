# SPDX-License-Identifier: Apache-2.0
"""BIP340, BIP327 (without tweaks) and BIP458 in plain integer arithmetic.

It shares no code with the plugin. It is slow and not constant-time, and serves
only to make test vectors.
"""
import hashlib
from functools import reduce

Point = tuple[int, int] | None  # None is the point at infinity.

P = 2**256 - 2**32 - 977
N = 2**256 - 0x14551231950B75FC4402DA1732FC9BEBF


def be32(value: int) -> bytes:
    return value.to_bytes(32, "big")


def number(data: bytes) -> int:
    return int.from_bytes(data, "big")


def tagged(tag: str, data: bytes) -> int:
    prefix = hashlib.sha256(tag.encode()).digest()
    return number(hashlib.sha256(prefix + prefix + data).digest())


def lift(x: int, odd: int = 0) -> Point:
    """Returns the point with this x and parity of y, or None if there is none."""
    y = pow(x**3 + 7, (P + 1) // 4, P)
    if (y * y - x**3 - 7) % P:
        return None
    return x, y if y % 2 == odd else P - y


G = lift(0x79BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798)


def add(a: Point, b: Point) -> Point:
    if a is None or b is None:
        return a or b
    (ax, ay), (bx, by) = a, b
    rise, run = (3 * ax * ax, 2 * ay) if a == b else (by - ay, bx - ax)
    if run == 0:
        return None
    slope = rise * pow(run, -1, P)
    x = (slope**2 - ax - bx) % P
    return x, (slope * (ax - x) - ay) % P


def multiply(scalar: int, point: Point) -> Point:
    result = None
    for bit in f"{scalar % N:b}":
        result = add(add(result, result), point if bit == "1" else None)
    return result


def encode(point: Point) -> bytes:
    return bytes([2 + point[1] % 2]) + be32(point[0]) if point else bytes(33)


def decode(data: bytes) -> Point:
    return lift(number(data[1:]), data[0] % 2) if any(data) else None


def public(*secrets: int) -> bytes:
    """Returns the compressed points of the secrets, concatenated."""
    return b"".join(encode(multiply(secret, G)) for secret in secrets)


def sign_of(compressed: bytes) -> int:
    return 1 if compressed[0] == 2 else -1


def even(secret: int) -> int:
    """Returns the secret or its negation, whichever has a point with even y."""
    return secret * sign_of(public(secret)) % N


def respond(secret: int, message: bytes, r: bytes, nonce: int) -> bytes:
    """Completes a BIP340 signature, which is valid if r and nonce match."""
    e = tagged("BIP0340/challenge", r + public(secret)[1:] + message)
    return r + be32((nonce + e * even(secret)) % N)


def sign(secret: int, message: bytes) -> bytes:
    """Signs with auxiliary randomness of zero, as the plugin does."""
    masked = be32(even(secret) ^ tagged("BIP0340/aux", bytes(32)))
    nonce = tagged("BIP0340/nonce", masked + public(secret)[1:] + message)
    return respond(secret, message, public(nonce)[1:], even(nonce))


def half_aggregate(keys: list[bytes], messages: list[bytes],
                   signatures: list[bytes]) -> bytes:
    transcript, total = b"", 0
    for i, (key, message, signature) in enumerate(zip(keys, messages, signatures)):
        transcript += signature[:32] + key + message
        weight = tagged("BIP0458/randomizer", transcript) if i else 1
        total += weight * number(signature[32:])
    return b"".join(signature[:32] for signature in signatures) + be32(total % N)


def coefficient(keys: list[bytes], key: bytes) -> int:
    if key == next((other for other in keys if other != keys[0]), None):
        return 1
    digest = be32(tagged("KeyAgg list", b"".join(keys)))
    return tagged("KeyAgg coefficient", digest + key)


def aggregate_keys(keys: list[bytes]) -> bytes:
    terms = [multiply(coefficient(keys, key), decode(key)) for key in keys]
    return encode(reduce(add, terms))


def draw_nonce(random: bytes, secret: bytes | None, key: bytes, group: bytes | None,
               message: bytes | None, extra: bytes | None) -> list[int]:
    def sized(width: int, data: bytes | None) -> bytes:
        return len(data or b"").to_bytes(width, "big") + (data or b"")

    if secret:
        random = be32(number(secret) ^ tagged("MuSig/aux", random))
    seed = random + sized(1, key) + sized(1, group)
    seed += b"\0" if message is None else b"\1" + sized(8, message)
    seed += sized(4, extra)
    return [tagged("MuSig/nonce", seed + bytes([i])) % N for i in (0, 1)]


def aggregate_nonces(nonces: list[bytes]) -> bytes:
    halves = [[decode(nonce[at:at + 33]) for nonce in nonces] for at in (0, 33)]
    return b"".join(encode(reduce(add, half)) for half in halves)


def sign_part(secret: int, secret_nonce: list[int], keys: list[bytes],
              nonce: bytes, message: bytes) -> tuple[bytes, int]:
    """Returns r of the group's signature and this signer's share of s."""
    group = aggregate_keys(keys)
    b = tagged("MuSig/noncecoef", nonce + group[1:] + message)
    r = encode(add(decode(nonce[:33]), multiply(b, decode(nonce[33:]))) or G)
    e = tagged("BIP0340/challenge", r[1:] + group[1:] + message)
    share = sign_of(r) * (secret_nonce[0] + b * secret_nonce[1])
    share += sign_of(group) * e * coefficient(keys, public(secret)) * secret
    return r[1:], share % N
