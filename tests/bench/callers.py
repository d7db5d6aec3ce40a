#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What careless callers and idle streams cost the others, beside the targets.

The speed of a shared machine drifts, so the sides of each ratio take short turns.
A careless caller runs in a process of its own, which is stopped between its turns.
"""
import argparse
import asyncio
import contextlib
import http.client
import itertools
import json
import multiprocessing
import os
import resource
import signal
import socket
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from networks import Failed, Tool, cpu_seconds, say, status, wait_for
from subchains import Nodes
from transfers import Key, Transfers, read_key, submit

SITE = "https://apps.example"
PATIENCE = 120  # seconds
LATENCY_RATIO_MAX = 2.0
CPU_RATIO_MAX = 1.2
CLIENTS = 256  # the default of [api] clients
STREAMS_PER_ACCOUNT = 4
ACCOUNTS = 64
BATCH = 100  # payments
CALLS_PER_TURN = 20
PAUSE = 0.005  # seconds between two of those calls
RETRY_PAUSE = 1.0  # seconds, as Retry-After asks


def rpc(method: str, **params: Any) -> dict[str, Any]:
    return {"jsonrpc": "2.0", "id": 1, "method": method,
            "params": {"chain": "main", **params}}


def request(token: str, path: str, body: object = None) -> bytes:
    text = "" if body is None else json.dumps(body)
    return (f"{'POST' if text else 'GET'} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n"
            f"Authorization: Bearer {token}\r\nContent-Length: {len(text)}\r\n\r\n"
            f"{text}").encode()


class Node:
    """One validator that knows its callers, and has some blocks."""

    def __init__(self, stack: contextlib.ExitStack, tool: Tool, clients: int) -> None:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="vt-bench-"))
        self.nodes = Nodes(tool, folder, 1, "--nodes", "1")
        self.tool, self.api = tool, self.nodes.api
        self.ini = Path(folder, self.nodes.nodes[0]["name"], "node.ini")
        rows = [row for row in self.ini.read_text().splitlines()
                if not row.startswith("sign_in")]
        rows.insert(rows.index("[api]") + 1, (
            f"expose = on\nclients = {clients}\nanonymous = read+submit\n"
            f"sign_in = {SITE}\nsign_in_rights = main:own"))
        self.ini.write_text("\n".join(rows) + "\n")
        stack.callback(self.nodes.stop)
        self.nodes.start()
        self.transfers = Transfers(status(self.api, "main")["chain_id"], ACCOUNTS)
        alice = read_key(Path(folder, "keys/alice.key"))
        self.pay(self.transfers.funding(alice, 10**8))

    def token(self, name: str) -> str:
        return str(self.tool("access", "token", name, "--config", str(self.ini),
                             "--rights", "main:read+submit+subscribe")["token"])

    def sign_in(self, name: str) -> str:
        keys = ("--keys", f"{self.nodes.folder}/keys")
        self.tool("key", "new", name, "--no-password", *keys)
        return str(self.tool("access", "sign-in", "--key", name, "--audience", SITE,
                             *keys)["token"])

    def pay(self, payments: list[bytes]) -> None:
        goal = status(self.api, "main")["txs_total"] + len(payments)
        submit(self.api, payments)
        wait_for("the payments", PATIENCE,
                 lambda: status(self.api, "main")["txs_total"] >= goal, 0.02)

    def cpu(self) -> float:
        return cpu_seconds(self.nodes.processes[0].pid)


# ---- careless callers --------------------------------------------------------


@dataclass
class Habit:
    """So many tasks send these requests, each as soon as it has its answer."""
    tasks: int
    requests: Iterator[bytes]
    ending: str = "reuse"  # or "leak" or "close" the connection, or "read" a stream


async def misbehave(api: str, habit: Habit, has_begun: Callable[[], None]) -> None:
    host, port = api.rsplit(":", 1)
    leaked: list[asyncio.StreamWriter] = []

    async def use(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        while True:
            writer.write(next(habit.requests))
            head = await reader.readuntil(b"\r\n\r\n")
            has_begun()
            if b"Content-Length: " in head:
                await reader.readexactly(
                    int(head.split(b"Content-Length: ")[1].split()[0]))
            while habit.ending == "read" and b"chunked" in head:
                await reader.readexactly(1 << 16)
            if not head.startswith(b"HTTP/1.1 200"):
                await asyncio.sleep(RETRY_PAUSE)
            if habit.ending != "reuse" or b"Connection: close" in head:
                return

    async def task() -> None:
        while True:
            reader, writer = await asyncio.open_connection(host, int(port))
            with contextlib.suppress(OSError, EOFError):
                await use(reader, writer)
            leaked.append(writer)
            # Its limit on open files ends a leak, so the oldest is collected.
            if habit.ending != "leak" or len(leaked) > 2 * CLIENTS:
                leaked.pop(0).close()

    await asyncio.gather(*(task() for _ in range(habit.tasks)))


def habits(node: Node) -> dict[str, Callable[[str], Habit]]:
    def calls(tasks: int, body: object,
              ending: str = "reuse") -> Callable[[str], Habit]:
        return lambda token: Habit(
            tasks, itertools.repeat(request(token, "/rpc", body)), ending)

    skipper = Key(node.transfers.accounts[0].secret)
    skipper.sent = node.transfers.accounts[0].sent + 30
    stuck = node.transfers.sign(skipper, skipper, 1).hex()
    return {
        "leaked connections": calls(1, rpc("chain.status"), "leak"),
        "busy connections": calls(CLIENTS + 44, rpc("chain.status")),
        "calls that wait": calls(CLIENTS + 44, rpc(
            "tx.submit", raw=stuck, wait="final", timeout_ms=60000)),
        "batches of block reads": calls(4, [rpc("block.get", height=2)] * 64),
        "streams": lambda token: Habit(CLIENTS, itertools.repeat(request(
            token, "/events?chain=main&types=transaction&from=1")), "read"),
        "cursors": lambda token: Habit(1, (
            request(token, f"/events?chain=main&cursor=run-{number}")
            for number in itertools.count()), "close")}


def latencies(node: Node, token: str) -> list[float]:
    """Each call has a new connection, and needs the chain's thread and a turn."""
    found = []
    for _ in range(CALLS_PER_TURN):
        time.sleep(PAUSE)
        start = time.perf_counter()
        with contextlib.closing(
                http.client.HTTPConnection(node.api, timeout=PATIENCE)) as connection:
            connection.request("POST", "/rpc", json.dumps(rpc("block.get", height=2)),
                               {"Authorization": f"Bearer {token}"})
            answer = connection.getresponse().read()
        found.append(time.perf_counter() - start)
        if b'"result"' not in answer:
            raise Failed(f"the other caller was refused: {answer[:200]!r}")
    return found


def latency_ratio(node: Node, habit: Habit, token: str, rounds: int) -> float:
    has_begun = multiprocessing.Event()

    def run() -> None:
        os.nice(19)  # It stands for a program on another machine.
        asyncio.run(misbehave(node.api, habit, has_begun.set))

    alone, beside = latencies(node, token), []
    process = multiprocessing.get_context("fork").Process(target=run)
    process.start()
    try:
        if not has_begun.wait(PATIENCE) or process.pid is None:
            raise Failed("the careless caller got no answer")
        for _ in range(rounds):
            os.kill(process.pid, signal.SIGCONT)
            time.sleep(0.2)
            beside += latencies(node, token)
            os.kill(process.pid, signal.SIGSTOP)
            time.sleep(0.2)
            alone += latencies(node, token)
        if not process.is_alive():
            raise Failed("the careless caller has ended")
    finally:
        process.kill()
        process.join()
    return statistics.median(beside) / statistics.median(alone)


def measure_careless(tool: Tool, args: argparse.Namespace) -> dict[str, float]:
    ratios = {}
    with contextlib.ExitStack() as stack:
        node = Node(stack, tool, CLIENTS)
        for _ in range(10):
            node.pay(list(node.transfers.payments(BATCH)))
        other = node.token("other")
        for number, (name, make) in enumerate(habits(node).items()):
            say(f"beside {name}")
            ratios[name] = latency_ratio(node, make(node.token(f"careless{number}")),
                                         other, args.rounds)
            node.nodes.stop()  # Its requests would outlast it.
            node.nodes.start()
    return ratios


# ---- idle streams ------------------------------------------------------------


def open_streams(stack: contextlib.ExitStack, node: Node, count: int) -> None:
    host, port = node.api.rsplit(":", 1)
    for number in range(count):
        if number % STREAMS_PER_ACCOUNT == 0:
            token = node.sign_in(f"customer{number}")
        stream = stack.enter_context(socket.create_connection((host, int(port))))
        stream.sendall(request(token, "/events?chain=main&types=transaction,posting"))
        if not stream.recv(4096).startswith(b"HTTP/1.1 200"):
            raise Failed(f"stream {number} was refused")


def measure_streams(tool: Tool, args: argparse.Namespace) -> dict[str, float]:
    """Each node's time counts throughout, so that its clock's work does too."""
    ratios = {}
    with contextlib.ExitStack() as stack:
        sides = [Node(stack, tool, 4 * args.streams) for _ in range(2)]
        say(f"opening {args.streams:,} streams")
        open_streams(stack, sides[1], args.streams)
        for name, size in ("single payments", 1), (f"blocks of {BATCH}", BATCH):
            before = [node.cpu() for node in sides]
            for _ in range(10 * args.rounds):
                for node in sides:
                    node.pay(list(node.transfers.payments(size)))
            plain, watched = (node.cpu() - was for node, was in zip(sides, before))
            ratios[name] = watched / plain
    return ratios


def main() -> int:
    parts = {
        "careless": (measure_careless, LATENCY_RATIO_MAX,
                     "another caller's median latency beside, over that without"),
        "streams": (measure_streams, CPU_RATIO_MAX,
                    "CPU time per payment with idle streams, over that without")}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain")
    parser.add_argument("--part", action="append", choices=parts,
                        help="measure only this; may be repeated")
    parser.add_argument("--streams", type=int, default=1000)
    parser.add_argument("--rounds", type=int, default=20)
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    if not 16 <= args.streams <= 1024 or args.rounds < 1:
        parser.error("give 16 to 1024 streams, and at least one round")
    resource.setrlimit(resource.RLIMIT_NOFILE,
                       (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with contextlib.closing(Tool(args.vtchain)) as tool:
        try:
            results = {part: parts[part][0](tool, args) for part in args.part or parts}
        except Failed as why:
            say(f"bench-callers: {why}")
            return 1
    if args.json:
        print(json.dumps(results))
    else:
        for part, ratios in results.items():
            _, target, title = parts[part]
            print(f"{title}; target {target}")
            for name, ratio in ratios.items():
                verdict = "met" if ratio <= target else "MISSED"
                print(f"  {name}: {ratio:.2f}, {verdict}")
    return int(any(max(ratios.values()) > parts[part][1]
                   for part, ratios in results.items()))


if __name__ == "__main__":
    sys.exit(main())
