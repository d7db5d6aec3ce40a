# SPDX-License-Identifier: Apache-2.0
"""precompile_checks.py models | anvil PROGRAM | published ARCHIVE

Compares the precompiles with an oracle. VT_SEED chooses other random cases.
"""
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import time
from contextlib import contextmanager
from http.client import HTTPConnection
from random import Random
from typing import Iterator

from precompile_cases import (
    CANCUN, FAILURE, GAS, OSAKA, Case, Precompiles, Result, all_cases, number, words,
)

SEED = int(os.environ.get("VT_SEED", "53"))
# By the name of a file of vectors.
ADDRESSES = {
    "ecRecover": 1, "modexp_eip2565": 5, "modexp_eip7883": 5, "bn256Add": 6,
    "bn256ScalarMul": 7, "bn256Pairing": 8, "blake2F": 9, "blake2f": 9,
    "pointEvaluation": 10, "add_G1_bls": 11, "msm_G1_bls": 12, "mul_G1_bls": 12,
    "add_G2_bls": 13, "msm_G2_bls": 14, "mul_G2_bls": 14, "pairing_check_bls": 15,
    "map_fp_to_G1_bls": 16, "map_fp2_to_G2_bls": 17,
}


def published(path: str) -> Iterator[Case]:
    with tarfile.open(path) as archive:
        for member in archive:
            name = re.search(r"(\w+)\.json$", member.name)
            for vector in json.load(archive.extractfile(member)) if name else ():
                expected = FAILURE
                if "Expected" in vector:
                    expected = Result(vector["Gas"], bytes.fromhex(vector["Expected"]))
                yield Case(ADDRESSES[name[1]], bytes.fromhex(vector["Input"]), expected,
                           CANCUN if name[1] == "modexp_eip2565" else OSAKA)


@contextmanager
def start_anvil(program: str, fork: int) -> Iterator[HTTPConnection]:
    with tempfile.NamedTemporaryFile("r") as log, subprocess.Popen(
        [program, "--host", "127.0.0.1", "--port", "0", "--accounts", "1",
         "--hardfork", "osaka" if fork == OSAKA else "cancun"], stdout=log,
    ) as process:
        try:
            while True:
                log.seek(0)
                port = re.search(r"Listening on 127.0.0.1:(\d+)\n", log.read())
                if port:
                    break
                assert process.poll() is None, "anvil has ended"
                time.sleep(0.05)
            yield HTTPConnection("127.0.0.1", int(port[1]))
        finally:
            process.terminate()


def ask_anvil(connection: HTTPConnection, case: Case) -> Case:
    # Passes its input on, and returns the success, the gas and the output.
    code = (f"0x365f5f375a5f5f365f61{case.address:04x}63{GAS:08x}fa5a"
            "905f5290036020523d5f60403e3d6040015ff3")
    own_gas = 116
    caller = "0x" + "ca" * 20
    call = {"to": caller, "data": "0x" + case.input.hex(), "gas": hex(2**24)}
    connection.request("POST", "/", json.dumps({
        "jsonrpc": "2.0", "id": 1, "method": "eth_call",
        "params": [call, "latest", {caller: {"code": code}}],
    }).encode(), {"Content-Type": "application/json"})
    answer = bytes.fromhex(json.load(connection.getresponse())["result"][2:])
    output = answer[64:] if number(answer[:32]) else None
    return case._replace(expected=Result(number(answer[32:64]) - own_gas, output))


def unmodelled(random: Random) -> Iterator[Case]:
    """Calls for which precompile_cases.py has no model."""
    for value in 0, 1, *(random.getrandbits(380) for _ in range(8)):
        yield Case(16, value.to_bytes(64, "big"))
        yield Case(17, value.to_bytes(64, "big") * 2)
        yield Case(1, words(value % 2**256, 27 + value % 2) + random.randbytes(64))
    for rounds in range(24):
        yield Case(9, rounds.to_bytes(4, "big") + random.randbytes(208) + b"\0")
    for count in range(1, 131):
        yield Case(12, bytes(160 * count))
        yield Case(14, bytes(288 * count))


def by_anvil(program: str) -> Iterator[Case]:
    random = Random(SEED)
    cases = [*all_cases(random), *unmodelled(random)]
    for case in random.sample([case for case in cases if case.input], 500):
        damaged = bytearray(case.input)
        damaged[random.randrange(len(damaged))] ^= 1 << random.randrange(8)
        cases.append(case._replace(input=bytes(damaged)))
    for fork in CANCUN, OSAKA:
        with start_anvil(program, fork) as connection:
            yield from (ask_anvil(connection, c) for c in cases if c.fork == fork)


def main(oracle: str, argument: str = "") -> int:
    oracles = {"models": lambda _: all_cases(Random(SEED)), "anvil": by_anvil,
               "published": published}
    precompiles = Precompiles()
    passed = failed = 0
    for case in oracles[oracle](argument):
        result = precompiles.call(case)
        if result == case.expected:
            passed += 1
        else:
            failed += 1
            print(f"fork {case.fork}, address {case.address}, input {case.input.hex()}")
            print(f"  gives {result}\n  and not {case.expected}")
    print(f"{passed} passed, {failed} failed, seed {SEED}")
    return int(failed > 0 or passed == 0)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
