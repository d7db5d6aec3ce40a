# SPDX-License-Identifier: Apache-2.0
"""random_steps.py SEED: prints a test file for the contract `everything`.

Random values must survive the SDK's reader and writer, and arithmetic on
amounts must agree with Python's.
"""
import json
import operator
import random
import sys

OPERATORS = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.floordiv,
    "%": operator.mod,
}
STATES = ["open", "onHold", "closed"]
rng = random.Random(int(sys.argv[1]))


def natural(bits: int) -> int:
    """Prefers the numbers at which carries and digit chunks change."""
    width = rng.choice([bits, min(bits, 64), min(bits, 32), rng.randint(1, bits)])
    edge = rng.choice([2**width, 10 ** (width * 3 // 10)])
    near = min(2**bits - 1, edge + rng.randint(-1, 1))
    return rng.choice([near, rng.getrandbits(width)])


def integer(bits: int) -> int:
    value = natural(bits - 1)
    return rng.choice([value, -value - 1])


def text() -> str:
    length = rng.choice([0, 5, 5, 700])
    return "".join(rng.choices('az09 "\\/,:[]{}u\n\x01\x1f\x7fé中😀', k=length))


def sample() -> dict[str, object]:
    cells = [None, str(integer(64)), str(integer(64))]
    return {
        "flag": rng.random() < 0.5,
        "small": integer(32),
        "large": str(integer(64)),
        "amount": str(natural(128)),
        "big": str(integer(600)),
        "price": f"{integer(100)}.{rng.randint(1, 999):03}",
        "grid": [rng.choices(cells, k=n) for n in range(rng.randint(0, 7))],
        "words": [text() for _ in range(rng.randint(0, 3))],
        "someText": text(),
        "data": rng.randbytes(rng.choice([0, 3, 600])).hex(),
        "who": rng.choice(["bob", "it"]),
        "asset": rng.choice(["BVC", "BVG"]),
        "state": rng.choice(STATES),
        "maybe": rng.choice([None, *STATES]),
    }


print("deploy it\ndeploy other")
for _ in range(40):
    value = sample()
    whole = json.dumps(value)
    part = json.dumps({"someText": value["someText"], "extra": None})
    print(f"ask it echo {whole} => {whole}")
    print(f"ask it narrow other {whole} => {part}")
    print(f"call it keep {whole}\nask it load => {whole}")
print("call it keep null\nask it load => null")

for sign, function in OPERATORS.items():
    print(f"ask it calculate 1 {sign} 0 =>", end=" ")
    print("error Overflow" if sign in "/%" else function(1, 0))
    for _ in range(100):
        a, b = natural(128), max(1, natural(128))
        result = function(a, b)
        expected = result if 0 <= result < 2**128 else "error Overflow"
        print(f"ask it calculate {a} {sign} {b} => {expected}")
