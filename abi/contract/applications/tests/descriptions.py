# SPDX-License-Identifier: Apache-2.0
"""A seeded property test of `vtchain app new --describe`.

Every valid description gives a contract that passes its own tests. A damaged
one is accepted or refused with a place; it never crashes the command.
"""

import copy
import json
import os
import random
import subprocess
import sys
from typing import Any

TYPES = ["text", "integer", "decimal", "boolean", "address", "date", "choice"]
# These resemble keywords and the generator's own names.
NAMES = ["class", "get", "set", "role", "id", "value", "entry", "fields", "count",
         "time", "last", "all", "members", "x", "a2345678901234567890"]
JUNK = [None, 7, True, "", "Bad", "a b", "'});", "名", "owner", "toString",
        [], [[]], {}, {"name": 1}]


def describe(rng: random.Random, records: int, fields: int) -> dict[str, Any]:
    roles = rng.sample(NAMES, rng.randrange(3))

    def rule(*extra: str) -> list[str]:
        return rng.sample([*roles, "anyone", "owner", *extra], rng.randint(1, 2))

    def field(name: str, kind: str) -> dict[str, Any]:
        made = {"name": name, "type": kind, "optional": rng.random() < 0.5}
        if kind == "choice":
            made["values"] = rng.sample(NAMES, rng.randint(1, 3))
        if rng.random() < 0.5:
            made["change"] = rng.choice([[], rule("creator")])
        return made

    return {"roles": roles, "records": [
        {"name": name, "create": rule(), "change": rule("creator"),
         "fields": [field(one, TYPES[(start + i) % len(TYPES)])
                    for i, one in enumerate(rng.sample(NAMES, fields))]}
        for start, name in enumerate(rng.sample(NAMES, records))]}


def damage(rng: random.Random, value: Any) -> Any:
    if not isinstance(value, (dict, list)) or not value or rng.random() < 0.15:
        return rng.choice(JUNK)
    key = rng.choice(list(value) if isinstance(value, dict) else range(len(value)))
    changed = copy.copy(value)
    changed[key] = damage(rng, value[key])
    return changed


def vtchain(*words: str, text: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run([sys.argv[1], *words], input=text, text=True,
                          capture_output=True, check=False)


def main() -> None:
    seed = int(os.environ.get("VT_TEST_SEED", "1"))
    print("seed", seed)
    rng = random.Random(seed)
    for number, size in enumerate([(1, 7), (2, 2)]):
        text = json.dumps(describe(rng, *size))
        folder = f"valid{number}"
        for done in (vtchain("app", "new", folder, "--describe", "-", text=text),
                     vtchain("contract", "test", f"{folder}/contracts/registry")):
            assert done.returncode == 0, (text, done.stdout, done.stderr)
    refused = 0
    for number in range(40):
        text = json.dumps(damage(rng, describe(rng, 2, 3)))
        done = vtchain("app", "new", f"damaged{number}", "--describe", "-", text=text)
        assert done.returncode in (0, 4), (text, done.stderr)
        assert os.path.exists(f"damaged{number}") == (done.returncode == 0), text
        refused += done.returncode == 4
    assert refused >= 20, refused


main()
