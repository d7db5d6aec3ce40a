# SPDX-License-Identifier: Apache-2.0
"""Prints the time per gas of each precompile's worst input, beside ecrecover's."""
from itertools import product
from random import Random
from typing import Iterator

from precompile_cases import (
    CANCUN, GAS, OSAKA, Case, Precompiles, ecrecover, evaluation, p256, words,
)
from precompile_curves import BLS_G1, BLS_G2, BLS_ORDER, BN_G1, BN_G2, group_point

Candidates = Iterator[tuple[str, str, Case]]


def simple(random: Random) -> Candidates:
    for (name, address), length in product(
            (("SHA-256", 2), ("RIPEMD-160", 3), ("identity", 4)), (0, 64, 65536)):
        yield name, f"{length} bytes", Case(address, random.randbytes(length))
    yield "blake2f", "100000 rounds", Case(9, words(100000)[28:] + bytes(209))
    yield "P-256", "valid", list(p256(random))[27]
    lengths = 8, 16, 24, 32, 40, 64, 192, 1024
    for fork, length, bits in product((CANCUN, OSAKA), lengths, (2, 32, 64, 256, 8192)):
        if length * length * bits < 2**26:
            exponent = (2**bits - 1).to_bytes((bits + 7) // 8, "big")
            data = words(length, len(exponent), length) + random.randbytes(length)
            yield (f"modexp, {'Osaka' if fork == OSAKA else 'Cancun'}",
                   f"{length} bytes, exponent of {bits} bits",
                   Case(5, data + exponent + random.randbytes(length), fork=fork))


def curves(random: Random) -> Candidates:
    points = {}
    for name, curve, add, multiply, counts in (
        ("bn254", BN_G1, 6, 7, (1,)),
        ("BLS G1", BLS_G1, 11, 12, (1, 2, 4, 16, 128)),
        ("BLS G2", BLS_G2, 13, 14, (1, 2, 4, 16, 128)),
    ):
        p, q = (curve.encode(group_point(curve, random)) for _ in range(2))
        points[name] = p
        yield f"{name} add", "two points", Case(add, p + q)
        for count in counts:
            terms = b"".join(p + random.randbytes(32) for _ in range(count))
            yield f"{name} multiply", f"{count} terms", Case(multiply, terms)
    bn_pair = points["bn254"] + BN_G2.encode(group_point(BN_G2, random))
    bls_pair = points["BLS G1"] + points["BLS G2"]
    for count in 1, 2, 32:
        yield "bn254 pairing", f"{count} pairs", Case(8, bn_pair * count)
        yield "BLS pairing", f"{count} pairs", Case(15, bls_pair * count)
    yield "BLS G1 map", "any", Case(16, points["BLS G1"][:64])
    yield "BLS G2 map", "any", Case(17, points["BLS G1"])
    point = group_point(BLS_G1, random)
    z, y = random.randrange(BLS_ORDER), random.randrange(BLS_ORDER)
    yield "point evaluation", "a false proof", Case(10, evaluation(z, y, point, point))


def time_per_gas(precompiles: Precompiles, case: Case) -> float:
    """The best of five runs of 5 ms. A false proof gets only its price."""
    gas = precompiles.call(case, 50000 if case.address == 10 else GAS).gas
    assert gas < GAS, case
    repeats = 1 + 5_000_000 // precompiles.nanoseconds
    times = []
    for _ in range(5):
        precompiles.call(case, gas, repeats)
        times.append(precompiles.nanoseconds)
    return min(times) / repeats / gas


def main() -> None:
    random, precompiles = Random(53), Precompiles()
    reference = next(ecrecover(random))
    unit = time_per_gas(precompiles, reference)
    worst = {}
    for name, detail, case in *simple(random), *curves(random):
        found = time_per_gas(precompiles, case), detail
        worst[name] = max(worst.get(name, found), found)
    unit = min(unit, time_per_gas(precompiles, reference))
    print(f"{'precompile':18} ns/gas  ratio  worst input")
    for name, (time, detail) in {"ecrecover": (unit, "valid"), **worst}.items():
        print(f"{name:18} {time:6.1f} {time / unit:6.2f}  {detail}")


if __name__ == "__main__":
    main()
