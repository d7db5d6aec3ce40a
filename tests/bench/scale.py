#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Memory, start time and CPU time of one node as its state grows.

For each size, scale_fill writes the accounts straight into the state store of a
new chain. The node then takes payments between uniformly random accounts over
JSON-RPC. The first third only warms it up. Afterwards it is started five times.
A shared machine's speed drifts, so the sizes take turns for several rounds.
Filling and signing take longer than that, so --keep saves them for later runs.
"""
import argparse
import configparser
import http.client
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import scale_svg
from networks import Failed, Tool, members_of, say, status, stop_process, wait_for

WINDOW = 2048  # payments that may be under way
STARTS = 5
MIB = 1 << 20
PAYMENTS = "payments.jsonl"
# From this size on, the branches of the tree outgrow the default cache.
LARGE = 5_000_000
LARGE_CACHE = "320MiB"


def read_ini(path: Path) -> configparser.ConfigParser:
    ini = configparser.ConfigParser(interpolation=None, strict=False)
    ini.optionxform = str
    ini.read(path, encoding="utf-8")
    return ini


def write_ini(path: Path, ini: configparser.ConfigParser) -> None:
    with path.open("w", encoding="utf-8") as out:
        ini.write(out)


class Node:
    """One validator with only the main chain of a development network."""

    def __init__(self, tool: Tool, folder: Path) -> None:
        self.tool = tool
        self.api = members_of(folder, 1)[0]
        self.home = folder / "node1"
        self.process: subprocess.Popen | None = None
        ini = read_ini(self.home / "node.ini")
        self.chain_ini = self.home / ini["chains"]["main"]
        self.store = self.home / "data/main/state-leveldb"

    def strip(self) -> None:
        """Leaves the main chain, without blocks, and the role of a validator."""
        ini = read_ini(self.home / "node.ini")
        ini["chains"] = {"main": ini["chains"]["main"]}
        ini["node"]["roles"] = "consensus"
        write_ini(self.home / "node.ini", ini)
        shutil.rmtree(self.home / "node.key.votes")
        shutil.rmtree(self.home / "data")

    def configure(self, section: str, key: str, value: str) -> None:
        ini = read_ini(self.chain_ini)
        ini.read_dict({section: {key: value}})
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
        stat = Path(f"/proc/{self.process.pid}/stat").read_text("ascii")
        fields = stat.rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def peak_bytes(self) -> int:
        text = Path(f"/proc/{self.process.pid}/status").read_text("ascii")
        return int(text.split("VmHWM:")[1].split()[0]) * 1024

    def final(self) -> int:
        return int(status(self.api, "main")["txs_total"])

    def pay(self, batches: list[bytes]) -> int:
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
        wait_for("the last payments", 120, lambda: self.final() == sent)
        return sent - before


def prepare(tool: Tool, args: argparse.Namespace, accounts: int,
            parent: Path) -> Path:
    """Returns the folder of a filled network with its payments."""
    folder = parent / f"{accounts}-accounts-{args.payments}-payments"
    if (folder / PAYMENTS).exists():
        return folder
    say(f"filling {accounts:,} accounts")
    shutil.rmtree(folder, ignore_errors=True)
    tool("dev", "--nodes", "1", "--no-web", "--keep", str(folder), "--for", "1ms")
    node = Node(tool, folder)
    node.strip()
    try:
        node.start()
    finally:
        node.stop()
    with (folder / "unfinished").open("wb") as out:
        subprocess.run([args.fill, node.store, str(accounts), str(args.payments)],
                       stdout=out, check=True)
    (folder / "unfinished").rename(folder / PAYMENTS)
    return folder


def measure(node: Node, batches: list[bytes], accounts: int) -> dict:
    if accounts >= LARGE:
        node.configure("chain", "state_cache", LARGE_CACHE)
    # A store that --keep saved may have left the kernel's cache since.
    for path in node.store.iterdir():
        path.read_bytes()
    node.start()
    node.pay(batches[:len(batches) // 3])
    cpu, began = node.cpu_seconds(), time.monotonic()
    count = node.pay(batches[len(batches) // 3:])
    row = {"accounts": accounts,
           "cpu_us": (node.cpu_seconds() - cpu) / count * 1e6,
           "per_second": count / (time.monotonic() - began),
           "memory_mib": node.peak_bytes() / MIB}
    starts = []
    for _ in range(STARTS):
        node.stop()
        starts.append(node.start())
    node.stop()
    row["start_ms"] = statistics.median(starts) * 1e3
    row["store_mib"] = sum(f.stat().st_size for f in node.store.iterdir()) / MIB
    return row


def link_or_copy(source: str, target: str) -> None:
    """The store never changes a table or a run."""
    (os.link if source.endswith((".ldb", ".run")) else shutil.copy2)(source, target)


def run(tool: Tool, filled: Path, accounts: int) -> dict:
    with tempfile.TemporaryDirectory(prefix="vt-bench-", dir=filled.parent) as scratch:
        folder = Path(scratch) / "run"
        shutil.copytree(filled, folder, copy_function=link_or_copy,
                        ignore=shutil.ignore_patterns(PAYMENTS))
        node = Node(tool, folder)
        try:
            return measure(node, (filled / PAYMENTS).read_bytes().splitlines(),
                           accounts)
        finally:
            node.stop()


def summarize(runs: list[dict]) -> dict:
    """Returns the medians of one size, but its highest memory."""
    row = {key: statistics.median_high(r[key] for r in runs) for key in runs[0]}
    row["memory_mib"] = max(r["memory_mib"] for r in runs)
    row["cpu_us_rounds"] = [r["cpu_us"] for r in runs]
    return row


def run_rounds(tool: Tool, args: argparse.Namespace, parent: Path) -> list[dict]:
    filled = {n: prepare(tool, args, n, parent)
              for n in map(int, args.accounts.split(","))}
    runs: dict[int, list[dict]] = {n: [] for n in filled}
    for number in range(1, args.rounds + 1):
        for accounts, folder in filled.items():
            say(f"measuring {accounts:,} accounts, round {number} of {args.rounds}")
            runs[accounts].append(run(tool, folder, accounts))
    return [summarize(of_size) for of_size in runs.values()]


def print_table(rows: list[dict]) -> None:
    print("| accounts | peak memory | start | CPU per payment | its range "
          "| payments/s | state store |\n|---|---|---|---|---|---|---|")
    for r in rows:
        print(f"| {r['accounts']:,} | {r['memory_mib']:.0f} MiB "
              f"| {r['start_ms']:.0f} ms "
              f"({r['start_ms'] / rows[0]['start_ms']:.2f}x) "
              f"| {r['cpu_us']:.1f} µs ({r['cpu_us'] / rows[0]['cpu_us']:.2f}x) "
              f"| {min(r['cpu_us_rounds']):.0f} to {max(r['cpu_us_rounds']):.0f} "
              f"| {r['per_second']:,.0f} | {r['store_mib']:,.0f} MiB |")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain")
    parser.add_argument("fill", help="the scale_fill program")
    parser.add_argument("--accounts", default="10000,100000,1000000,10000000")
    parser.add_argument("--payments", type=int, default=240_000)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--keep", type=Path,
                        help="an existing folder for the filled stores")
    parser.add_argument("--svg", help="file for the plot")
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    if args.rounds < 1:
        parser.error("--rounds must be at least 1")
    tool = Tool(args.vtchain)
    try:
        with tempfile.TemporaryDirectory(prefix="vt-bench-") as scratch:
            rows = run_rounds(tool, args, args.keep or Path(scratch))
    except (Failed, subprocess.CalledProcessError) as why:
        say(str(why))
        return 1
    finally:
        tool.close()
    if args.json:
        print(json.dumps(rows))
    else:
        print_table(rows)
    if args.svg:
        scale_svg.write(args.svg, rows)
    return 0


if __name__ == "__main__":
    sys.exit(main())
