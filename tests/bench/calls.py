#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What calls of contracts cost, beside their targets.

`tokens` compares a token's transfer with a native one, for each language.
`bids` compares a bid in the car auction with one under release 0.2.0. Both
releases run their own `vtchain dev --app auction`, and take short turns.
`execution` compares the gas and the CPU time of executing each of those calls
with another release's, which builds the contracts with its own SDKs.
"""
import argparse
import contextlib
import http.client
import json
import re
import statistics
import sys
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from networks import Deadline, Failed, Network, Tool, call, measured, say
from report_measure import tool_of
from transfers import submit

PATIENCE = 3600  # seconds, which may include compiling a runtime
TOKEN_TARGETS = {"c": 1.3, "rust": 1.3, "javascript": 2, "java": 2, "csharp": 2,
                 "go": 2, "python": 3}
BID_TARGET = 0.2
BID_EXECUTION_TARGET = 0.5
CHAIN = "cars"
BID_GAS = 20_000_000
VIN = "W0SAMPLE000000001"
CAR = {"model": "Sample", "year": 2020, "kilometres": 0, "photos": []}
TERMS = {"currency": "YUAN", "start": 100, "reserve": 100, "step": 1,
         "seconds": 86_400, "extension": 0}

Result = dict[str, Any]


def measure_token(tool: Tool, language: str, args: argparse.Namespace) -> Result:
    say(f"the token in {language}")
    run = tool("bench", "--workload", "token", "--language", language,
               "--mode", args.mode, "--nodes", str(args.nodes or 4),
               "--seconds", str(args.seconds), timeout=PATIENCE)
    return {"token_us": run["cpu_ms_per_1000"],
            "native_us": run["native_cpu_ms_per_1000"],
            "ratio": run["cpu_ratio"], "target": TOKEN_TARGETS[language],
            "gas": run["gas_per_tx"], "stage_us": run["stage_ms_per_1000"],
            "copies_sent": run["wire_bytes_per_tx"] / run["tx_bytes"]}


def measure_tokens(tool: Tool, args: argparse.Namespace) -> Result:
    return {language: measured(language, measure_token, tool, language, args)
            for language in args.language or TOKEN_TARGETS}


class House:
    """An auction in which dave outbids himself, so each bid refunds one."""

    def __init__(self, stack: contextlib.ExitStack, tool: Tool, nodes: int) -> None:
        self.tool = tool
        self.network = stack.enter_context(contextlib.closing(
            Network(tool, "", "", Deadline(PATIENCE), nodes, app="auction")))
        self.api = self.network.nodes[0]["api"]
        self.contract = f"{self.network.dir}/apps/auction/app/contracts/auction"
        registered = self.call("alice", "register", VIN, "bob", json.dumps(CAR))
        # Calls by address are signed without a look at the project's folder.
        self.contract = registered["run"]["contract"]
        opened = self.call("bob", "open", VIN, json.dumps(TERMS))
        self.auction = str(opened["run"]["result"])
        self.price = 1
        dave = tool("key", "address", "dave", *self.network.keys)["address"]
        self.nonce = int(call(self.api, "account.get", chain=CHAIN,
                              address=dave)["nonce"])
        self.call("dave", "bid", self.auction, "--value", "1",
                  "--nonce", str(self.nonce))
        self.gas = 0
        stream = stack.enter_context(contextlib.closing(
            http.client.HTTPConnection(self.api, timeout=120)))
        stream.request("GET", f"/events?chain={CHAIN}&types=final")
        self.events = stream.getresponse()

    def call(self, key: str, *words: str) -> Any:
        return self.tool("contract", "call", self.contract, *words, "--key", key,
                         "--chain", CHAIN, "--node", self.api, *self.network.keys)

    def get(self, tx: str) -> Any:
        return call(self.api, "tx.get", chain=CHAIN, id=tx)

    def sign(self) -> Any:
        self.price += 1
        self.nonce += 1
        return self.call("dave", "bid", self.auction, "--value", str(self.price),
                         "--gas", str(BID_GAS), "--nonce", str(self.nonce), "--dry-run")

    def cpu_us(self) -> float:
        """Linux's id for a process's CPU clock, which counts ended threads too."""
        return sum(time.clock_gettime(~node["pid"] << 3 | 2) * 1e6
                   for node in self.network.nodes)

    def execution_us(self) -> float:
        with urllib.request.urlopen(f"http://{self.api}/metrics", timeout=60) as page:
            times = re.findall(r'^\w*cpu\w*\{.*stage="execute".*\} (\S+)$',
                               page.read().decode(), re.MULTILINE)
        if not times:
            raise Failed("the node's metrics have no time of execution")
        return sum(map(float, times)) * 1e6

    def await_final(self, count: int) -> None:
        """Polling would add to the CPU time that is measured."""
        while count > 0:
            line = self.events.readline()
            if not line:
                raise Failed("the node has ended the stream of events")
            if line.startswith(b"data:"):
                count -= int(json.loads(line[5:]).get("tx_count", 0))

    def bid(self, count: int, at_once: int,
            clock: Callable[["House"], float] = cpu_us) -> float:
        """Returns the time that one bid takes on that clock."""
        bids = [self.sign() for _ in range(count)]
        before = clock(self)
        for at in range(0, count, at_once):
            group = bids[at:at + at_once]
            submit(self.api, [bytes.fromhex(bid["raw"]) for bid in group], CHAIN)
            self.await_final(len(group))
        spent = clock(self) - before
        for bid in bids:
            tx = self.get(bid["id"])
            if tx.get("receipt", {}).get("code") != "done":
                raise Failed(f"a bid has failed: {tx.get('receipt')}")
            self.gas = int(tx["run"]["gas_used"])
        return spent / count


def compare_bids(release: House, today: House, at_once: int,
                 args: argparse.Namespace) -> Result:
    turns = [(release.bid(args.bids, at_once), today.bid(args.bids, at_once))
             for _ in range(args.rounds)]
    return {"bid_us": statistics.median(new for _, new in turns),
            "release_us": statistics.median(old for old, _ in turns),
            "ratio": statistics.median(new / old for old, new in turns),
            "target": BID_TARGET, "gas": today.gas, "release_gas": release.gas}


def measure_bids(tool: Tool, args: argparse.Namespace) -> Result:
    with contextlib.ExitStack() as stack:
        old_tool = stack.enter_context(contextlib.closing(tool_of(args.release)))
        release, today = (House(stack, each, args.nodes or 1)
                          for each in (old_tool, tool))
        return {"alone": compare_bids(release, today, 1, args),
                "together": compare_bids(release, today, args.bids, args)}


def compare_execution(turns: list[list[tuple[float, int]]], target: float) -> Result:
    """Each turn has the release's time and gas, and then this build's."""
    (_, release_gas), (_, gas) = turns[-1]
    return {"us": statistics.median(new[0] for _, new in turns),
            "release_us": statistics.median(old[0] for old, _ in turns),
            "ratio": statistics.median(new[0] / old[0] for old, new in turns),
            "target": target, "gas": gas, "release_gas": release_gas}


def execute_token(tools: list[Tool], language: str, args: argparse.Namespace) -> Result:
    runs = [[measure_token(tool, language, args) for tool in tools]
            for _ in range(args.rounds)]
    return compare_execution([[(run["stage_us"]["execute"], run["gas"]) for run in turn]
                              for turn in runs], 1)


def execute_bids(tools: list[Tool], args: argparse.Namespace) -> Result:
    with contextlib.ExitStack() as stack:
        houses = [House(stack, tool, 1) for tool in tools]
        turns = [[(house.bid(args.bids, args.bids, House.execution_us), house.gas)
                  for house in houses] for _ in range(args.rounds)]
    return compare_execution(turns, BID_EXECUTION_TARGET)


def measure_execution(tool: Tool, args: argparse.Namespace) -> Result:
    with contextlib.closing(tool_of(args.release)) as old_tool:
        tools = [old_tool, tool]
        return {"bid": measured("bid", execute_bids, tools, args)} | {
            language: measured(language, execute_token, tools, language, args)
            for language in args.language or TOKEN_TARGETS}


PARTS = {"tokens": measure_tokens, "bids": measure_bids, "execution": measure_execution}


def show(result: Result) -> None:
    for name, row in result.items():
        if row is None:
            print(f"{name:12}-")
            continue
        cost, reference = list(row.values())[:2]
        print(f"{name:12}{cost:8.0f} µs over {reference:6.0f} µs "
              f"is {row['ratio']:.2f}; the target is {row['target']}")
        if "release_gas" in row:
            print(f"{'':12}{row['gas']:8.0f} gas over {row['release_gas']:.0f} "
                  f"is {row['gas'] / row['release_gas']:.2f}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=PARTS)
    parser.add_argument("build", type=Path, help="this build folder")
    parser.add_argument("release", type=Path, nargs="?",
                        help="a build folder of the release to compare with")
    parser.add_argument("--nodes", type=int, help="4 for tokens and 1 for bids")
    parser.add_argument("--language", action="append", choices=TOKEN_TARGETS,
                        help="measure only this token; may be repeated")
    parser.add_argument("--mode", choices=("precompiled", "dynamic"),
                        default="precompiled", help="how the tokens run")
    parser.add_argument("--seconds", type=int, default=10, help="of each token's load")
    parser.add_argument("--bids", type=int, default=50, help="in each turn")
    parser.add_argument("--rounds", type=int, default=5, help="turns of each side")
    parser.add_argument("--json", action="store_true", help="print one object")
    args = parser.parse_args()
    if args.part != "tokens" and args.release is None:
        parser.error(f"{args.part} needs a build folder of a release")
    if min(args.bids, args.rounds) < 1:
        parser.error("--bids and --rounds must be at least 1")
    with contextlib.closing(tool_of(args.build)) as tool:
        result = measured(args.part, PARTS[args.part], tool, args)
    if result is None:
        return 1
    if args.json:
        print(json.dumps(result))
    else:
        show(result)
    return int(None in result.values())


if __name__ == "__main__":
    sys.exit(main())
