#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What the main chain's decisions cost its subchains, beside the targets.

Each decision revokes an account, which concerns every subchain.
The speed of a shared machine drifts, so the sides of a ratio take short turns, and
only the nodes' CPU time counts.
"""
import argparse
import contextlib
import random
import shutil
import statistics
import struct
import sys
import tempfile
import time
from collections.abc import Callable
from functools import partial
from itertools import zip_longest
from pathlib import Path

from networks import Failed, Tool, call, cpu_seconds, say, status, wait_for
from subchains import SETTLE_SECONDS, Nodes, create
from transfers import SCHNORR, Transfers, read_key, submit

PATIENCE = 600  # seconds
ENROLLMENT, ACCOUNT_REVOCATION = 130, 136
ROLE = b"customer"
CERTIFICATE = struct.pack("<I", len(ROLE)) + ROLE + struct.pack("<I?", 365, False)
IDLE_ROUNDS = 10
ACCOUNTS = 256
VALIDATORS = 4
BATCH = 500
TURN = 8 * BATCH  # transfers
SINGLES_PER_TURN = 4
BUSY_RATIO_MAX = 1.03


def cpu_of(nodes: Nodes) -> float:
    return sum(cpu_seconds(process.pid) for process in nodes.processes)


def spread(values: list[float], digits: int = 3) -> str:
    """The mean with its standard error, and the range."""
    error = statistics.stdev(values) / len(values) ** 0.5
    return (f"{statistics.mean(values):.{digits}f} ± {error:.{digits}f} ({len(values)} "
            f"rounds, {min(values):.{digits}f} to {max(values):.{digits}f})")


def open_nodes(stack: contextlib.ExitStack, tool: Tool, subchains: int,
               *options: str) -> Nodes:
    folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="vt-bench-"))
    nodes = Nodes(tool, folder, subchains, *options)
    stack.callback(nodes.stop)
    return nodes


class Registrar:
    """Alice on the main chain, with customers whom she can revoke."""

    def __init__(self, nodes: Nodes, customers: int) -> None:
        self.api = nodes.api
        self.signer = Transfers(status(self.api, "main")["chain_id"], 1)
        self.key = read_key(Path(nodes.folder, "keys/alice.key"))
        self.address = nodes.tool("key", "address", "alice", "--keys",
                                  f"{nodes.folder}/keys")["address"]
        self.key.sent = wait_for("the main chain", PATIENCE, self.account)["nonce"]
        self.customers = [bytes([SCHNORR]) + random.randbytes(20)
                          for _ in range(customers)]
        self.send(ENROLLMENT, [one + CERTIFICATE for one in self.customers])
        self.wait()

    def account(self) -> dict[str, int]:
        return call(self.api, "account.get", chain="main", address=self.address)

    def send(self, kind: int, payloads: list[bytes]) -> None:
        for at in range(0, len(payloads), BATCH):
            submit(self.api, [self.signer.sign_kind(self.key, kind, payload)
                              for payload in payloads[at:at + BATCH]])

    def decide(self, count: int = 1) -> None:
        self.send(ACCOUNT_REVOCATION, [self.customers.pop() for _ in range(count)])

    def pay(self) -> None:
        submit(self.api, [self.signer.sign(self.key, self.signer.accounts[0], 1)])

    def wait(self) -> None:
        wait_for("the main chain's block", PATIENCE,
                 lambda: self.account()["nonce"] == self.key.sent, 0.01)


def check_applied(api: str, chain: str, first_height: int, expected: int) -> None:
    """Counts the decisions in the votes, so that none was measured in vain."""
    main = status(api, "main")["chain_id"]
    applied = call(api, "decisions.applied", chain=chain, home=main)["value"]
    numbers = {
        int(decision["number"])
        for height in range(first_height, status(api, chain)["executed_height"] + 1)
        for tx in call(api, "block.get", chain=chain, height=height, txs=True)["txs"]
        if tx["kind"] == "relay" for decision in tx["decisions"]}
    if len(numbers) != expected or max(numbers) != int(applied["count"]):
        raise Failed(f"{chain} has not applied exactly {expected} decisions")


# ---- idle subchains ----------------------------------------------------------


def heights(api: str) -> dict[str, int]:
    """The list of chains wakes none of them."""
    return {chain["name"]: chain["height"] for chain in call(api, "chain.list")
            if chain["parent"]}


def rested_heights(api: str) -> dict[str, int]:
    before, after = {}, heights(api)
    while before != after:
        time.sleep(SETTLE_SECONDS)
        before, after = after, heights(api)
    return after


def cpu_for(nodes: Nodes, registrar: Registrar, send: Callable[[], None],
            count: int) -> float:
    """Each transaction gets a block of its own."""
    before = cpu_of(nodes)
    for _ in range(count):
        send()
        registrar.wait()
    return cpu_of(nodes) - before


def measure_idle(tool: Tool, args: argparse.Namespace) -> bool:
    count = args.decisions // IDLE_ROUNDS
    with contextlib.ExitStack() as stack:
        nodes = open_nodes(stack, tool, args.count, "--nodes", "1")
        nodes.start()
        say(f"creating {args.count} subchains")
        create(nodes, args)
        registrar = Registrar(nodes, count * IDLE_ROUNDS)
        say("waiting for them to become idle")
        before = rested_heights(nodes.api)
        ratios = [cpu_for(nodes, registrar, registrar.decide, count)
                  / cpu_for(nodes, registrar, registrar.pay, count)
                  for _ in range(IDLE_ROUNDS)]
        after = rested_heights(nodes.api)
        nodes.send("alice", "tx", "send", registrar.address, "1", "--chain", "s0")
        check_applied(nodes.api, "s0", after["s0"] + 1, count * IDLE_ROUNDS)
    woken = sum(after[f"s{i}"] != before[f"s{i}"] for i in range(args.count))
    print(f"{count * IDLE_ROUNDS:,} decisions woke {woken} of {args.count:,} idle "
          f"subchains; target 0: {'MISSED' if woken else 'met'}")
    print(f"the node's CPU time for a decision over a payment: {spread(ratios)}")
    return woken == 0


# ---- a busy subchain ---------------------------------------------------------


class Side:
    """Four validators of a main chain, and of a subchain with pinned rules."""

    def __init__(self, stack: contextlib.ExitStack, tool: Tool, rules: int,
                 consensus: str, decisions: int) -> None:
        self.nodes = open_nodes(
            stack, tool, 1, "--nodes", str(VALIDATORS), "--chain",
            f"busy={consensus}", "--set",
            f"chain.rules = {rules}; chain.switch_freeze = 32")
        self.apis = [node["api"] for node in self.nodes.nodes]
        self.pin(rules)
        self.registrar = Registrar(self.nodes, decisions)
        self.transfers = Transfers(status(self.apis[0], "busy")["chain_id"], ACCOUNTS)
        alice = read_key(Path(self.nodes.folder, "keys/alice.key"))
        submit(self.apis[0], self.transfers.funding(alice, 10**8), "busy")
        self.sent = ACCOUNTS
        self.wait()

    def pin(self, rules: int) -> None:
        """A chain keeps its rules for as long as a validator is missing."""
        # All have run once already, and may have voted for an upgrade.
        for pattern in ("node*/data", "node*/*.votes"):
            for folder in Path(self.nodes.folder).glob(pattern):
                shutil.rmtree(folder)
        self.nodes.start(slice(-1))
        wait_for("the subchain's quorum", PATIENCE,
                 lambda: status(self.apis[0], "busy")["quorum_reachable"])
        self.nodes.send("alice", "chain", "upgrade", "busy", "--rules", str(rules),
                        "--pin")
        self.nodes.start(slice(-1, None))
        for api in self.apis:
            wait_for("the pin", PATIENCE,
                     lambda api=api: status(api, "busy")["rules_pinned"])
        if status(self.apis[0], "busy")["rules"] != rules:
            raise Failed(f"the subchain has left rule version {rules}")

    def has_executed(self, api: str) -> bool:
        now = status(api, "busy")
        return bool(now["txs_total"] >= self.sent and now["mempool_count"] == 0
                    and not now["awaits_decisions"])

    def wait(self) -> None:
        for api in self.apis:
            wait_for("the transfers", PATIENCE, partial(self.has_executed, api))

    def turn(self, decisions: list[int]) -> None:
        """The list has how many decisions precede each of the first batches."""
        # Each sender keeps to one node, so that its nonces arrive in order.
        lanes = [i % VALIDATORS for i in range(TURN // BATCH)]
        batches = [list(self.transfers.payments(BATCH, 1, slice(i, None, VALIDATORS)))
                   for i in lanes]
        for lane, batch, count in zip_longest(lanes, batches, decisions):
            if count:
                self.registrar.decide(count)
            submit(self.apis[lane], batch, "busy")
            self.sent += BATCH
        self.registrar.wait()
        self.wait()


def take_turns(sides: dict[int, Side], turns: list[list[int]]) -> list[float]:
    """Returns the CPU time per transfer under rule versions 3 and 4."""
    before = {rules: cpu_of(side.nodes) for rules, side in sides.items()}
    for decisions in turns:
        for side in sides.values():
            side.turn(decisions)
    return [(cpu_of(sides[rules].nodes) - before[rules]) / (len(turns) * TURN)
            for rules in (3, 4)]


def busy_round(tool: Tool, args: argparse.Namespace, order: list[int]) -> list[float]:
    """Returns the ratios without decisions, with a burst and with single ones."""
    quiet: list[list[int]] = [[]] * (args.transfers // TURN)
    burst = [[args.decisions], *quiet[1:]]
    singles = [[1, 0] * SINGLES_PER_TURN] * (len(quiet) // 4 + 1)
    total = sum(map(sum, burst + singles))
    with contextlib.ExitStack() as stack:
        sides = {rules: Side(stack, tool, rules, args.consensus, total)
                 for rules in order}
        take_turns(sides, quiet[:1])  # to warm up
        costs = [take_turns(sides, turns) for turns in (quiet, burst, singles)]
        check_applied(sides[4].apis[0], "busy", 1, total)
    say("µs per transfer under versions 3 and 4: " + ", ".join(
        f"{old * 1e6:.1f} and {new * 1e6:.1f}" for old, new in costs))
    # The main chain's work is on both sides, and would bring a plain ratio closer to 1.
    return [1 + (new - old) / costs[0][0] for old, new in costs]


def measure_busy(tool: Tool, args: argparse.Namespace) -> bool:
    """Each round has new processes, because their layout in memory matters too."""
    quiet, burst, singles = map(list, zip(*(
        busy_round(tool, args, [4, 3] if i % 2 else [3, 4])
        for i in range(args.rounds))))
    print("a busy subchain's CPU time per transfer, rule version 4 over 3")
    verdicts = []
    for load, ratios in (("no decisions", quiet),
                         (f"{args.decisions:,} at once during {args.transfers:,} "
                          "transfers", burst)):
        verdicts.append(statistics.mean(ratios) <= BUSY_RATIO_MAX)
        print(f"  {load}: {spread(ratios)}; target {BUSY_RATIO_MAX}: "
              f"{'met' if verdicts[-1] else 'MISSED'}")
    gap = TURN // SINGLES_PER_TURN
    print(f"  one for every {gap:,} transfers: {spread(singles)}")
    print("transfers that cost as much as a single decision: "
          + spread([(one - none) * gap for none, one in zip(quiet, singles)], 0))
    return all(verdicts)


PARTS = {"idle": measure_idle, "busy": measure_busy}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain")
    parser.add_argument("--part", action="append", choices=PARTS,
                        help="measure only this; may be repeated")
    parser.add_argument("--consensus", default="universal", help="of the subchains")
    parser.add_argument("--count", type=int, default=1000, help="idle subchains")
    parser.add_argument("--decisions", type=int, default=1000)
    parser.add_argument("--rounds", type=int, default=4, help="of the busy subchain")
    parser.add_argument("--transfers", type=int, default=100_000, help="for each load")
    args = parser.parse_args()
    if (args.count < 1 or not 100 <= args.decisions <= 2000 or args.rounds < 2
            or args.transfers < TURN):
        parser.error("give 100 to 2000 decisions, and at least one subchain, two "
                     f"rounds and {TURN} transfers")
    with contextlib.closing(Tool(args.vtchain)) as tool:
        try:
            results = [PARTS[part](tool, args) for part in args.part or PARTS]
        except Failed as why:
            say(f"bench-decisions: {why}")
            return 1
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
