#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Memory, start time and CPU time of one node as its state grows.

For each size, scale_fill writes the accounts straight into the state store of a
new chain. The node then takes payments between uniformly random accounts over
JSON-RPC. The first third only warms it up. Afterwards it is started five times.
The default number of payments is so high that dead pages are being reclaimed.

A shared machine's speed drifts within seconds. So each size takes short turns
with a node of the first size, and its multiples refer to that node.
With --storage, each size is kept in that plugin instead, and takes its turns
with a LevelDB node of the same size. The table then has a row for each.
With --grown, payments create the accounts, so the log grows with the state, and
only the start after a clean stop is measured. Those nodes keep all their roles.
Filling and signing take minutes, so --keep saves them for later runs.
"""
import argparse
import configparser
import contextlib
import ctypes
import http.client
import json
import os
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path

import scale_svg
from networks import (Failed, Tool, cpu_seconds, members_of, say, status,
                      stop_process, wait_for)

WINDOW = 2048  # payments that may be under way
TURN = 10_000  # payments
STARTS = 5
MIB = 1 << 20
PAYMENTS = "payments.jsonl"
PAYERS = 256  # of a state that is grown by payments
GROWN_STARTS = 11
DEFAULT_STORAGE = "leveldb"
# From this size on, the branches of the tree outgrow the default cache.
LARGE = 5_000_000
LARGE_CACHE = "256MiB"  # 27 bytes for each account, as docs/storage.md advises


def read_ini(path: Path) -> configparser.ConfigParser:
    ini = configparser.ConfigParser(interpolation=None, strict=False)
    ini.optionxform = str
    ini.read(path, encoding="utf-8")
    return ini


def write_ini(path: Path, ini: configparser.ConfigParser) -> None:
    with path.open("w", encoding="utf-8") as out:
        ini.write(out)


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return f"127.0.0.1:{server.getsockname()[1]}"


class Node:
    """One validator with only the main chain of a development network."""

    def __init__(self, tool: Tool, folder: Path) -> None:
        self.tool = tool
        self.api = members_of(folder, 1)[0]
        self.home = folder / "node1"
        self.process: subprocess.Popen | None = None
        ini = read_ini(self.home / "node.ini")
        self.chain_ini = self.home / ini["chains"]["main"]

    @property
    def store(self) -> Path:
        return next((self.home / "data/main").glob("state-*"))

    def strip(self, keeps_roles: bool = False) -> None:
        """Leaves the main chain, without blocks, and the role of a validator."""
        ini = read_ini(self.home / "node.ini")
        ini["chains"] = {"main": ini["chains"]["main"]}
        if not keeps_roles:
            ini["node"]["roles"] = "consensus"
        write_ini(self.home / "node.ini", ini)
        shutil.rmtree(self.home / "node.key.votes")
        shutil.rmtree(self.home / "data")

    def take_free_ports(self) -> None:
        self.api = free_address()
        ini = read_ini(self.home / "node.ini")
        ini.read_dict({"api": {"listen": self.api},
                       "network": {"listen": free_address()}})
        write_ini(self.home / "node.ini", ini)

    def configure(self, section: str, key: str, value: str) -> None:
        ini = read_ini(self.chain_ini)
        ini.read_dict({section: {key: value}})
        write_ini(self.chain_ini, ini)

    def use_storage(self, plugin: str) -> None:
        """A chain refuses the section of a plugin that it does not use."""
        ini = read_ini(self.chain_ini)
        ini["chain"]["storage"] = plugin
        if plugin != DEFAULT_STORAGE:
            ini.remove_section(f"storage.{DEFAULT_STORAGE}")
        write_ini(self.chain_ini, ini)

    def start(self) -> float:
        """Returns the seconds until the chain answers."""
        began = time.monotonic()
        with (self.home / "node.log").open("a", encoding="utf-8") as log:
            self.process = subprocess.Popen(
                [self.tool.path, "node", str(self.home / "node.ini")],
                stdout=log, stderr=log, env=self.tool.env)
        wait_for("a start", 300, lambda: status(self.api, "main"), 0.002)
        return time.monotonic() - began

    def stop(self) -> None:
        if self.process is not None:
            stop_process(self.process)

    def cpu_seconds(self) -> float:
        return cpu_seconds(self.process.pid)

    def exact_cpu_seconds(self) -> float:
        """From the process's CPU-time clock, as /proc counts in steps of 10 ms."""
        clock = ctypes.c_int()
        ctypes.CDLL(None).clock_getcpuclockid(self.process.pid, ctypes.byref(clock))
        return time.clock_gettime(clock.value)

    def counter(self, file: str, name: str) -> int:
        text = Path(f"/proc/{self.process.pid}/{file}").read_text("ascii")
        return int(f"\n{text}".split(f"\n{name}:")[1].split()[0])

    def written_bytes(self) -> int:
        """By write calls, as `write_bytes` may count a whole folio for one page."""
        return self.counter("io", "wchar")

    def read_bytes(self) -> int:
        return self.counter("io", "rchar")

    def final(self) -> int:
        return int(status(self.api, "main")["txs_total"])

    def pay(self, batches: Iterable[bytes]) -> int:
        """Returns the number of payments, once all are final."""
        host, port = self.api.rsplit(":", 1)
        conn = http.client.HTTPConnection(host, int(port), timeout=60)
        before = sent = final = self.final()
        for batch in batches:
            while sent - final >= WINDOW:
                time.sleep(0.005)
                final = self.final()
            conn.request("POST", "/rpc", batch,
                         {"Content-Type": "application/json"})
            answer = conn.getresponse().read()
            if b'"error"' in answer:
                raise Failed(f"a payment was refused: {answer[:300]!r}")
            sent += batch.count(b'"raw"')
        conn.close()
        wait_for("the last payments", 120, lambda: self.final() == sent, 0.005)
        return sent - before


def new_node(tool: Tool, folder: Path, storage: str,
             keeps_roles: bool = False) -> Node:
    """Returns a stopped node whose state store is at genesis."""
    shutil.rmtree(folder, ignore_errors=True)
    tool("dev", "--nodes", "1", "--no-web", "--keep", str(folder), "--for", "1ms")
    node = Node(tool, folder)
    node.strip(keeps_roles)
    node.use_storage(storage)
    node.take_free_ports()
    try:
        node.start()
    finally:
        node.stop()
    return node


def prepare(tool: Tool, args: argparse.Namespace, accounts: int,
            parent: Path, storage: str = DEFAULT_STORAGE) -> Path:
    """Returns the folder of a filled network with its payments."""
    folder = parent / f"{storage}-{accounts}-accounts-{args.payments}-payments"
    if (folder / PAYMENTS).exists():
        return folder
    say(f"filling {accounts:,} accounts")
    node = new_node(tool, folder, storage)
    with (folder / "unfinished").open("wb") as out:
        subprocess.run([args.fill, storage, node.store, str(accounts),
                        str(args.payments)], stdout=out, check=True)
    (folder / "unfinished").rename(folder / PAYMENTS)
    return folder


def link_or_copy(source: str, target: str) -> None:
    """The store never changes a table or a run."""
    (os.link if source.endswith((".ldb", ".run")) else shutil.copy2)(source, target)


class Trial:
    """A node on a copy of a filled folder, and what is measured of it."""

    def __init__(self, stack: contextlib.ExitStack, tool: Tool, filled: Path,
                 accounts: int) -> None:
        folder = Path(stack.enter_context(
            tempfile.TemporaryDirectory(prefix="vt-bench-", dir=filled.parent)))
        shutil.copytree(filled, folder, copy_function=link_or_copy,
                        ignore=shutil.ignore_patterns(PAYMENTS), dirs_exist_ok=True)
        self.node = Node(tool, folder)
        self.node.take_free_ports()
        if accounts >= LARGE:
            self.node.configure("chain", "state_cache", LARGE_CACHE)
        # A store that --keep saved may have left the kernel's cache since.
        for path in self.node.store.iterdir():
            path.read_bytes()
        self.payments = stack.enter_context((filled / PAYMENTS).open("rb"))
        self.row: dict[str, float] = {"accounts": accounts}
        self.starts: list[float] = []
        stack.callback(self.node.stop)
        self.node.start()
        self.begin()

    def begin(self) -> None:
        """CPU time counts from here on, also during the other node's turns."""
        self.cpu_before = self.node.cpu_seconds()
        self.written_before = self.node.written_bytes()
        self.paid = 0
        self.seconds = 0.0

    def take_turn(self) -> None:
        batches, count = [], 0
        while count < TURN and (batch := self.payments.readline()):
            batches.append(batch)
            count += batch.count(b'"raw"')
        began = time.monotonic()
        self.paid += self.node.pay(batches)
        self.seconds += time.monotonic() - began

    def end(self) -> None:
        self.row.update(
            cpu_us=(self.node.cpu_seconds() - self.cpu_before) / self.paid * 1e6,
            per_second=self.paid / self.seconds,
            written=(self.node.written_bytes() - self.written_before) / self.paid,
            memory_mib=self.node.counter("status", "VmHWM") / 1024,
            anonymous_mib=self.node.counter("status", "RssAnon") / 1024)
        self.node.stop()
        self.row["store_mib"] = sum(
            f.stat().st_size for f in self.node.store.iterdir()) / MIB

    def restart(self) -> None:
        self.starts.append(self.node.start())
        self.node.stop()
        self.row["start_ms"] = statistics.median(self.starts) * 1e3


def compare(trial: Trial, reference: Trial, turns: int) -> dict:
    warming = turns // 3
    steps = ([Trial.take_turn] * warming + [Trial.begin]
             + [Trial.take_turn] * (turns - warming) + [Trial.end]
             + [Trial.restart] * STARTS)
    for step in steps:
        step(reference)
        step(trial)
    return {**trial.row,
            "cpu_multiple": trial.row["cpu_us"] / reference.row["cpu_us"],
            "start_multiple": trial.row["start_ms"] / reference.row["start_ms"]}


def summarize(runs: list[dict]) -> dict:
    """Returns the medians of one size, but its highest memory."""
    row = {key: statistics.median_high(r[key] for r in runs) for key in runs[0]}
    row["memory_mib"] = max(r["memory_mib"] for r in runs)
    row["cpu_multiples"] = [r["cpu_multiple"] for r in runs]
    return row


def run_rounds(tool: Tool, args: argparse.Namespace, parent: Path) -> list[dict]:
    """The first size is compared with itself, which shows the method's error."""
    filled = {n: prepare(tool, args, n, parent)
              for n in map(int, args.accounts.split(","))}
    first = next(iter(filled))
    runs: dict[int, list[dict]] = {n: [] for n in filled}
    for number in range(1, args.rounds + 1):
        for accounts, folder in filled.items():
            say(f"measuring {accounts:,} accounts, round {number} of {args.rounds}")
            with contextlib.ExitStack() as stack:
                runs[accounts].append(compare(
                    Trial(stack, tool, folder, accounts),
                    Trial(stack, tool, filled[first], first), args.payments // TURN))
    return [summarize(of_size) for of_size in runs.values()]


def run_storage_rounds(tool: Tool, args: argparse.Namespace,
                       parent: Path) -> list[dict]:
    """Returns two rows for each size and round: LevelDB's, then the plugin's."""
    rows = []
    names = (DEFAULT_STORAGE, args.storage)
    for accounts in map(int, args.accounts.split(",")):
        filled = [prepare(tool, args, accounts, parent, name) for name in names]
        for number in range(1, args.rounds + 1):
            say(f"measuring {accounts:,} accounts, round {number} of {args.rounds}")
            with contextlib.ExitStack() as stack:
                reference, trial = (Trial(stack, tool, f, accounts) for f in filled)
                row = compare(trial, reference, args.payments // TURN)
            rows += [{**reference.row, "storage": names[0], "cpu_multiple": 1.0},
                     {**row, "storage": names[1]}]
    return rows


def grow(tool: Tool, args: argparse.Namespace, accounts: int, parent: Path) -> Node:
    """Returns a stopped node on which a payment has created each account."""
    folder = parent / f"grown-{accounts}-accounts"
    if (folder / "finished").exists():
        return Node(tool, folder)
    say(f"paying {accounts:,} new accounts")
    node = new_node(tool, folder, DEFAULT_STORAGE, keeps_roles=True)
    with tempfile.TemporaryFile(dir=folder) as payments:
        subprocess.run([args.fill, DEFAULT_STORAGE, node.store, str(PAYERS),
                        str(accounts), "new"], stdout=payments, check=True)
        payments.seek(0)
        node.take_free_ports()  # Another program may have taken them meanwhile.
        try:
            node.start()
            node.pay(payments)
        finally:
            node.stop()
    (folder / "finished").touch()
    return node


def time_start(grown: Node) -> dict[str, float]:
    """Starts a copy, because a second start finds less to recover than the first."""
    folder = grown.home.parent
    with tempfile.TemporaryDirectory(prefix="vt-bench-", dir=folder.parent) as copy:
        shutil.copytree(folder, copy, copy_function=link_or_copy, dirs_exist_ok=True)
        os.sync()  # The node's first sync must not pay for the copy.
        node = Node(grown.tool, Path(copy))
        node.take_free_ports()
        try:
            return {"start_ms": node.start() * 1e3,
                    "start_cpu_ms": node.exact_cpu_seconds() * 1e3,
                    "read_mib": node.read_bytes() / MIB}
        finally:
            node.stop()


def run_grown(tool: Tool, args: argparse.Namespace, parent: Path) -> list[dict]:
    """The sizes take turns, and the multiples refer to the first one."""
    sizes = [int(n) for n in args.accounts.split(",")]
    nodes = [grow(tool, args, accounts, parent) for accounts in sizes]
    turns = [[time_start(node) for node in nodes]
             for _ in range(GROWN_STARTS * args.rounds)]
    rows = [{"accounts": accounts,
             **{key: statistics.median(s[key] for s in starts) for key in starts[0]}}
            for accounts, starts in zip(sizes, zip(*turns))]
    return [{**row, "start_multiple": row["start_ms"] / rows[0]["start_ms"],
             "start_cpu_multiple": row["start_cpu_ms"] / rows[0]["start_cpu_ms"]}
            for row in rows]


def print_grown_table(rows: list[dict]) -> None:
    print("| accounts | start | its CPU time | read |\n|---|---|---|---|")
    for r in rows:
        print(f"| {r['accounts']:,} "
              f"| {r['start_ms']:,.0f} ms ({r['start_multiple']:.2f}x) "
              f"| {r['start_cpu_ms']:,.0f} ms ({r['start_cpu_multiple']:.2f}x) "
              f"| {r['read_mib']:,.1f} MiB |")


def print_storage_table(rows: list[dict]) -> None:
    print("| accounts | storage | CPU per payment | written per payment "
          "| peak memory | anonymous memory | state store |\n" + "|---" * 7 + "|")
    for r in rows:
        print(f"| {r['accounts']:,} | {r['storage']} "
              f"| {r['cpu_us']:.0f} µs ({r['cpu_multiple']:.2f}x) "
              f"| {r['written']:,.0f} B | {r['memory_mib']:.0f} MiB "
              f"| {r['anonymous_mib']:.0f} MiB | {r['store_mib']:,.0f} MiB |")


def print_table(rows: list[dict]) -> None:
    print("| accounts | peak memory | start | CPU per payment | its rounds "
          "| payments/s | state store |\n|---|---|---|---|---|---|---|")
    for r in rows:
        rounds = ", ".join(f"{multiple:.2f}x" for multiple in r["cpu_multiples"])
        print(f"| {r['accounts']:,} | {r['memory_mib']:.0f} MiB "
              f"| {r['start_ms']:,.0f} ms ({r['start_multiple']:.2f}x) "
              f"| {r['cpu_us']:.0f} µs ({r['cpu_multiple']:.2f}x) | {rounds} "
              f"| {r['per_second']:,.0f} | {r['store_mib']:,.0f} MiB |")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain")
    parser.add_argument("fill", help="the scale_fill program")
    parser.add_argument("--accounts", help="the sizes, with commas between them")
    parser.add_argument("--payments", type=int, default=1_200_000)
    parser.add_argument("--rounds", type=int, default=1)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--storage", help="a storage plugin to compare with LevelDB")
    mode.add_argument("--grown", action="store_true",
                      help="time the start of nodes that were grown by payments")
    parser.add_argument("--keep", type=Path,
                        help="an existing folder for the filled stores")
    parser.add_argument("--svg", help="file for the plot")
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    if args.rounds < 1 or args.payments < TURN:
        parser.error(f"--rounds must be at least 1, and --payments at least {TURN}")
    args.accounts = args.accounts or ("30000,600000" if args.grown
                                      else "10000,100000,1000000,10000000")
    run, show = ((run_grown, print_grown_table) if args.grown
                 else (run_storage_rounds, print_storage_table) if args.storage
                 else (run_rounds, print_table))
    tool = Tool(args.vtchain)
    try:
        with tempfile.TemporaryDirectory(prefix="vt-bench-") as scratch:
            rows = run(tool, args, args.keep or Path(scratch))
    except (Failed, subprocess.CalledProcessError) as why:
        say(str(why))
        return 1
    finally:
        tool.close()
    if args.json:
        print(json.dumps(rows))
    else:
        show(rows)
    if args.svg and run is run_rounds:
        scale_svg.write(args.svg, rows)
    return 0


if __name__ == "__main__":
    sys.exit(main())
