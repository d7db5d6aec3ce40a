#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What the journal and request ids cost, beside their targets.

A shared machine's speed drifts within seconds, so the networks that are compared
run side by side and take short turns. Their CPU time also counts during the
others' turns, because a store goes on compacting after its load has ended. What a
further network without any load uses in the same time is subtracted, because it
would bring every ratio closer to 1.
"""
import argparse
import contextlib
import itertools
import json
import random
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from networks import (Deadline, Failed, Network, Tool, call, cpu_seconds, say,
                      status, wait_for)
from report_measure import tool_of
from transfers import NONCE, RANDOM_ID, REQUEST_KEY, Transfers, read_key, submit

PATIENCE = 600  # seconds
ACCOUNTS = 256
# A development network burns a part of this amount, which is a second posting.
AMOUNT = 100_000
POSTINGS_PER_TRANSFER = 2
BATCH = 500
TURN = 8 * BATCH  # transfers
FEW_POSTINGS = 10_000
# With few postings, each of these accounts still has more than a page.
STATEMENT_ACCOUNTS = 100
PAGE = 50  # entries
PAGE_TURNS, PAGES_PER_TURN = 20, 100


@dataclass(frozen=True)
class Row:
    name: str
    unit: str
    measured: float
    reference: float
    target: float | None = None

    @property
    def is_met(self) -> bool:
        return self.target is None or self.measured <= self.target * self.reference

    def __str__(self) -> str:
        digits = 1 if self.reference < 100 else 0
        verdict = ("none | " if self.target is None else
                   f"{self.target:g} | {'met' if self.is_met else '**missed**'}")
        return (f"| {self.name} | {self.measured:,.{digits}f} {self.unit} "
                f"| {self.reference:,.{digits}f} {self.unit} "
                f"| {self.measured / self.reference:.2f} | {verdict} |")


class Trial:
    """A development network with funded accounts. Its first node is a coordinator."""

    def __init__(self, stack: contextlib.ExitStack, tool: Tool, nodes: int,
                 accounts: int, guard: int = NONCE) -> None:
        self.network = stack.enter_context(contextlib.closing(
            Network(tool, "", "", Deadline(PATIENCE), nodes)))
        self.apis = [node["api"] for node in self.network.nodes]
        self.transfers = Transfers(status(self.apis[0], "main")["chain_id"], accounts,
                                   guard)
        alice = read_key(Path(self.network.dir, "keys/alice.key"))
        funding = self.transfers.funding(alice, 1000 * AMOUNT)
        self.sent = 0
        for at in range(0, accounts, ACCOUNTS):
            self.send([funding[at:at + ACCOUNTS]])

    def send(self, batches: list[list[bytes]]) -> None:
        """The nodes take the batches in turn. Returns when all have executed them."""
        for api, batch in zip(itertools.cycle(self.apis), batches):
            submit(api, batch)
            self.sent += len(batch)
        for api in self.apis:
            wait_for(f"{self.sent} final transfers", PATIENCE, lambda api=api:
                     status(api, "main")["txs_total"] >= self.sent)

    def pay(self, count: int) -> None:
        """Each sender keeps to one node, so that its nonces arrive in order."""
        nodes = len(self.apis)
        self.send([list(self.transfers.payments(BATCH, AMOUNT,
                                                slice(i % nodes, None, nodes)))
                   for i in range(count // BATCH)])

    def cpu_seconds(self) -> float:
        return sum(cpu_seconds(node["pid"]) for node in self.network.nodes)


def take_turns(trials: list[Trial], idle: Trial, turns: int,
               step: Callable[[Trial], None]) -> list[float]:
    """Returns each trial's CPU time per turn in microseconds, after a warm-up."""
    def read() -> list[float]:
        return [trial.cpu_seconds() - idle.cpu_seconds() for trial in trials]

    for trial in trials:
        step(trial)
    before = read()
    for _ in range(turns):
        for trial in trials:
            step(trial)
    return [(end - start) / turns * 1e6 for start, end in zip(before, read())]


def measure_transfers(stack: contextlib.ExitStack, tool: Tool,
                      args: argparse.Namespace) -> list[Row]:
    release = stack.enter_context(contextlib.closing(tool_of(args.release)))
    trials = [Trial(stack, release, 4, args.accounts),
              Trial(stack, tool, 4, args.accounts),
              Trial(stack, tool, 4, args.accounts, RANDOM_ID),
              Trial(stack, tool, 4, args.accounts, REQUEST_KEY)]
    old, nonces, ids, keys = (us / TURN for us in take_turns(
        trials, Trial(stack, tool, 4, args.accounts), args.transfers // TURN,
        lambda trial: trial.pay(TURN)))
    return [Row("CPU per transfer, over release 0.2.0's", "µs", nonces, old, 1.1),
            Row("the same with random ids, over nonces", "µs", ids, nonces, 1.2),
            Row("the same with callers' keys, over nonces", "µs", keys, nonces)]


def measure_state(_stack: contextlib.ExitStack, _tool: Tool,
                  args: argparse.Namespace) -> list[Row]:
    output = subprocess.run([args.build / "tests/bench/requests"], check=True,
                            stdout=subprocess.PIPE, text=True).stdout
    first, *_, last = (json.loads(line) for line in output.splitlines()
                       if line.startswith("{"))
    span = f"after {last['requests']:,} request ids, over {first['requests']:,}"
    return [Row(f"state {span}", "entries", last["entries"], first["entries"], 1.01),
            Row(f"peak memory {span}", "MiB", last["peak_kib"] / 1024,
                first["peak_kib"] / 1024, 1.1)]


def fill(trial: Trial, postings: int) -> list[int]:
    """Returns times after which at least half of the postings follow."""
    transfers = postings // POSTINGS_PER_TRANSFER
    step = min(TURN, transfers // 10 // BATCH * BATCH)
    times = []
    for _ in range(0, transfers, step):
        times.append(int(time.time() * 1000))
        trial.pay(step)
    return times[:len(times) // 2]


def read_pages(trial: Trial, addresses: list[str], times: list[int]) -> None:
    for _ in range(PAGES_PER_TURN):
        page = call(trial.apis[0], "account.statement", chain="main", count=PAGE,
                    address=random.choice(addresses), from_ms=random.choice(times))
        if len(page["entries"]) != PAGE:
            raise Failed(f"a page has only {len(page['entries'])} entries")


def list_addresses(trial: Trial, tool: Tool) -> list[str]:
    """The accounts are the recipients of the funding."""
    entries = call(trial.apis[0], "account.statement", chain="main", count=1000,
                   address=tool("key", "address", "alice",
                                *trial.network.keys)["address"])["entries"]
    reasons = [entry["reason"] for entry in entries]
    if reasons != ["transfer", "burn"] * STATEMENT_ACCOUNTS:
        raise Failed("the network does not burn a part of each transfer")
    return [entry["to"] for entry in entries[::2]]


def measure_statements(stack: contextlib.ExitStack, tool: Tool,
                       args: argparse.Namespace) -> list[Row]:
    idle, *trials = (Trial(stack, tool, 1, STATEMENT_ACCOUNTS) for _ in range(3))
    addresses = list_addresses(trials[0], tool)
    times = dict(zip(trials, map(fill, trials, (FEW_POSTINGS, args.postings))))
    random.seed(1)
    few, many = (us / PAGES_PER_TURN for us in take_turns(
        trials, idle, PAGE_TURNS,
        lambda trial: read_pages(trial, addresses, times[trial])))
    return [Row(f"CPU per page of a statement at {args.postings:,} postings, over "
                f"{FEW_POSTINGS:,}", "µs", many, few, 2)]


PARTS = {"transfers": measure_transfers, "state": measure_state,
         "statements": measure_statements}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="this build folder")
    parser.add_argument("release", type=Path, help="a build folder of release 0.2.0")
    parser.add_argument("--part", action="append", choices=PARTS,
                        help="measure only this; may be repeated")
    parser.add_argument("--transfers", type=int, default=200_000)
    parser.add_argument("--accounts", type=int, default=ACCOUNTS,
                        help="senders and recipients of those transfers")
    parser.add_argument("--postings", type=int, default=1_000_000)
    args = parser.parse_args()
    if args.transfers < TURN or args.accounts < 4 or args.postings < FEW_POSTINGS:
        parser.error(f"give at least {TURN} transfers, four accounts and "
                     f"{FEW_POSTINGS} postings")
    rows: list[Row] = []
    try:
        for name in args.part or PARTS:
            say(f"measuring {name}")
            with contextlib.ExitStack() as stack:
                tool = stack.enter_context(contextlib.closing(tool_of(args.build)))
                rows += PARTS[name](stack, tool, args)
    except (Failed, subprocess.CalledProcessError) as why:
        say(str(why))
        return 1
    finally:
        print("| | measured | reference | ratio | target | result |",
              "|---" * 6 + "|", *rows, sep="\n")
    return 0 if all(row.is_met for row in rows) else 1


if __name__ == "__main__":
    sys.exit(main())
