#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Heavy contract calls on one node, with one core and with two.

Every run sends the same signed calls to a copy of the same stopped node. After
the last one, the node rebuilds its state from the log. That executes in order,
and compares the roots of every block with those in the next header.
"""
import argparse
import json
import os
import re
import shutil
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from networks import Failed, Tool, call, members_of, status, stop_process, wait_for

KEYS_MAX = 32  # as many as two threads run in one wave
GAS_PER_STEP = 23
INTERFACE = json.dumps({
    "name": "Work",
    "storage": [{"name": "work", "key": ["int"], "value": "int"}],
    "methods": [{"name": "work", "params": [{"name": "key", "type": "int"},
                                            {"name": "steps", "type": "int"}]}]})


def package() -> bytes:
    code = subprocess.run(
        ["wat2wasm", "--output=-", Path(__file__).with_suffix(".wat")],
        stdout=subprocess.PIPE, check=True).stdout
    return (b"VTC1\4wasm" + bytes(32) + struct.pack("<I", len(INTERFACE))
            + INTERFACE.encode() + code)


class Node:
    """A network of one node with only the main chain, in a folder."""

    def __init__(self, tool: Tool, folder: Path) -> None:
        self.tool = tool
        self.folder = folder
        self.ini = folder / "node1/node.ini"
        self.log = folder / "node1/node.log"

    def create(self, args: argparse.Namespace) -> None:
        self.tool("dev", "--keep", str(self.folder), "--nodes", "1", "--no-web",
                  "--for", "1ms", "--port", str(args.port))
        self.ini.write_text(
            re.sub(r"(?m)^(trade|scratch) = .*\n", "", self.ini.read_text())
            .replace(", coordinator\n", "\n")
            .replace("[node]\n", f"[node]\ncall_threads = {args.threads}\n"
                     f"workers = {args.threads}\n"))
        # A compiler in the background would take one of the cores.
        with open(self.folder / "chains/main.ini", "a", encoding="utf-8") as ini:
            ini.write("\n[engine.wasm]\nmode = dynamic\n")

    @property
    def api(self) -> str:
        return str(members_of(self.folder, 1)[0])

    @contextmanager
    def running(self, cores: list[int]) -> Iterator[None]:
        with open(self.log, "a", encoding="utf-8") as out:
            process = subprocess.Popen(
                ["taskset", "-c", ",".join(map(str, cores)), self.tool.path, "node",
                 self.ini], stdout=out, stderr=out, env=self.tool.env)
        try:
            wait_for("the node's start", 120,
                     lambda: process.poll() is not None or self.get("/ready") != "")
            if process.poll() is not None:
                raise Failed(f"the node has stopped: {self.log.read_text()[-400:]}")
            yield
        finally:
            stop_process(process)

    def get(self, route: str, body: bytes | None = None) -> str:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        request = urllib.request.Request(
            f"http://{self.api}{route}", body,
            {"Content-Type": "application/octet-stream"})
        with opener.open(request, timeout=60) as answer:
            return str(answer.read().decode())

    def metric(self, name: str, label: str) -> float:
        """A node with one thread for calls does not count parallel ones."""
        found = re.search(rf'(?m)^vtchain_{name}{{chain="main",{label}}} (\S+)',
                          self.get("/metrics"))
        return float(found[1]) if found else 0.0

    def as_alice(self, *words: str) -> Any:
        return self.tool(*words, "--key", "alice", "--node", self.api,
                         "--keys", str(self.folder / "keys"))

    def sign(self, contract: str, nonce: int, key: int, steps: int) -> Any:
        return self.as_alice(
            "contract", "call", contract, "work", str(100 + key),
            str(1000000 + steps), "--gas", str(500000 + GAS_PER_STEP * steps),
            "--nonce", str(nonce), "--dry-run")

    def execute(self, txs: list[Any]) -> float:
        """Return the seconds until all these transactions are final."""
        raws = [bytes.fromhex(tx["raw"]) for tx in txs]
        total = status(self.api, "main")["txs_total"] + len(txs)
        start = time.monotonic()
        answer = json.loads(self.get("/submit/main", b"".join(
            struct.pack("<I", len(raw)) + raw for raw in raws)))
        if answer["refused"]:
            raise Failed(f"the node refuses a call: {answer['refused'][0]}")
        wait_for("the calls", 120,
                 lambda: status(self.api, "main")["txs_total"] >= total, 0.02)
        seconds = time.monotonic() - start
        codes = {call(self.api, "tx.get", chain="main", id=tx["id"])["receipt"]["code"]
                 for tx in txs}
        if codes != {"done"}:
            raise Failed(f"calls have failed: {codes}")
        return seconds


def prepare(node: Node, args: argparse.Namespace) -> list[Any]:
    """Deploy the contract and create its keys. Return the calls to measure."""
    file = node.folder / "work.vtc"
    file.write_bytes(package())
    deployed = node.as_alice("contract", "deploy", str(file))
    contract = deployed["contract"]
    sender = call(node.api, "tx.get", chain="main", id=deployed["id"])["tx"]["sender"]
    nonce = call(node.api, "account.get", chain="main", address=sender)["nonce"]
    # No two calls take as many steps, so each one changes the stored value.
    with ThreadPoolExecutor(4) as signers:
        txs = list(signers.map(
            lambda i: node.sign(contract, nonce + i, i % args.keys,
                                i if i < args.keys else i + args.steps),
            range(args.keys + args.calls)))
    node.execute(txs[:args.keys])
    return txs[args.keys:]


def measure(node: Node, txs: list[Any]) -> dict[str, float]:
    def cpu_seconds() -> float:
        return node.metric("cpu_seconds_total", 'stage="execute"')

    before = cpu_seconds()
    seconds = node.execute(txs)
    return {"calls_per_second": len(txs) / seconds,
            "cpu_ms_per_call": (cpu_seconds() - before) * 1000 / len(txs),
            **{result: node.metric("parallel_calls_total", f'result="{result}"')
               for result in ("adopted", "discarded")}}


def replay_in_order(node: Node, cores: list[int]) -> int:
    """Return the number of blocks that the node has executed again."""
    with node.running(cores):
        node.as_alice("notary", "add", str(node.ini))  # its header has the last roots
        height = int(status(node.api, "main")["executed_height"])
    shutil.rmtree(node.folder / "node1/data/main/state-leveldb")
    with node.running(cores):
        found = re.findall(r"replaying blocks 1 to (\d+)", node.log.read_text())
    if not found or int(found[-1]) < height:
        raise Failed("the node has not replayed its whole log")
    return int(found[-1])


def compare(tool: Tool, folder: Path, args: argparse.Namespace) -> dict[str, Any]:
    cores = sorted(os.sched_getaffinity(0))[:2]
    if len(cores) < 2 and args.threads == 0:
        raise Failed("this needs two cores")
    node = original = Node(tool, folder / "original")
    original.create(args)
    with original.running(cores):
        txs = prepare(original, args)
    runs: dict[str, list[dict[str, float]]] = {"one_core": [], "two_cores": []}
    for turn in range(args.rounds):
        for name, allowed in zip(runs, (cores[:1], cores)):
            node = Node(tool, folder / f"{name}-{turn}")
            shutil.copytree(original.folder, node.folder)
            with node.running(allowed):
                runs[name].append(measure(node, txs))
    medians = {name: {key: statistics.median(run[key] for run in all_runs)
                      for key in all_runs[0]} for name, all_runs in runs.items()}
    ratios = [two["calls_per_second"] / one["calls_per_second"]
              for one, two in zip(*runs.values())]
    return {"calls": args.calls, **medians, "ratio": statistics.median(ratios),
            "ratios": ratios, "blocks_replayed": replay_in_order(node, cores)}


def show(result: dict[str, Any]) -> None:
    for name in ("one_core", "two_cores"):
        run = result[name]
        print(f"{name.replace('_', ' ')}: {run['calls_per_second']:.0f} calls/s, "
              f"{run['cpu_ms_per_call']:.3f} ms of CPU each, {run['adopted']:.0f} "
              f"adopted, {run['discarded']:.0f} discarded")
    print(f"ratio {result['ratio']:.2f}; {result['blocks_replayed']} blocks have the "
          "same roots in order")


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("vtchain", help="the program to measure")
    limits = {"calls": (128, 1, 1024, "in each run"),
              "steps": (600000, 0, 900000, "of work in each call"),
              "keys": (KEYS_MAX, 1, KEYS_MAX, "that calls write; 1 makes all conflict"),
              "rounds": (3, 1, 100, "pairs of runs"),
              "threads": (0, 0, 64, "[node] call_threads and workers"),
              "port": (0, 0, 65000, "the first port; 0 picks free ones")}
    for name, (default, _, _, text) in limits.items():
        parser.add_argument(f"--{name}", type=int, default=default, help=text)
    parser.add_argument("--json", action="store_true", help="print one object")
    args = parser.parse_args()
    for name, (_, least, most, _) in limits.items():
        if not least <= getattr(args, name) <= most:
            parser.error(f"--{name} must be from {least} to {most}")
    if shutil.which("wat2wasm") is None:
        sys.exit("parallel.py needs wat2wasm (Debian: wabt)")
    tool = Tool(args.vtchain)
    try:
        with tempfile.TemporaryDirectory(prefix="vt-bench-") as folder:
            result = compare(tool, Path(folder), args)
    except Failed as why:
        sys.exit(f"parallel.py: {why}")
    finally:
        tool.close()
    if args.json:
        print(json.dumps(result))
    else:
        show(result)


if __name__ == "__main__":
    main()
