#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What idle subchains cost a node: memory, threads, open files and CPU time.

The main chain registers the subchains, and each takes one payment. The figures
are those of the first node, less what it needed without them.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from networks import (Failed, Tool, call, cpu_seconds, say, status,
                      stop_process, wait_for)

GENESIS = """[chain]
name = template
parent = main
rules = 4
genesis_time = {now}000
engines = wasm
consensus = {consensus}
[economy]
token = SUB
token_supply = 1000000
[genesis]
{owner} = 1000000 SUB
"""
OWNERS = ("alice", "bob", "carol", "dave")
SETTLE_SECONDS = 25  # for checkpoints, first scans, and Universal to rest
KIB_MAX = 1024
CPU_PERCENT_MAX = 5.0  # for 1,000 subchains
THREADS_MAX = 16  # shared by all subchains


class Nodes:
    """A development network whose nodes accept so many subchains."""

    def __init__(self, tool: Tool, folder: str, count: int, *options: str) -> None:
        """The options are those of `vtchain dev`."""
        self.tool, self.folder = tool, folder
        self.nodes = tool("dev", "--no-web", "--keep", folder, "--for", "1ms",
                          *options)["nodes"]
        self.api: str = self.nodes[0]["api"]
        self.processes: list[subprocess.Popen[bytes]] = []
        for node in self.nodes:
            ini = Path(folder, node["name"], "node.ini")
            ini.write_text(re.sub(r"(?m)^max *=.*", f"max = {count}", ini.read_text()))

    def start(self, which: slice = slice(None)) -> None:
        for node in self.nodes[which]:
            home = f"{self.folder}/{node['name']}"
            with open(f"{home}/node.log", "a", encoding="utf-8") as log:
                self.processes.append(subprocess.Popen(
                    [self.tool.path, "node", f"{home}/node.ini"],
                    stdout=log, stderr=log))
        wait_for("the nodes' start", 300, lambda: status(self.api, "main"))

    def stop(self) -> None:
        while self.processes:
            stop_process(self.processes.pop(), 120)

    def send(self, owner: str, *words: str) -> None:
        self.tool(*words, "--key", owner, "--keys", f"{self.folder}/keys",
                  "--node", self.api, "--timeout", "60s", timeout=90)

    def frames(self) -> int:
        return sum(int(peer["frames_out"]) for peer in call(self.api, "peer.list"))

    def sample(self, seconds: int) -> dict[str, float]:
        pid = self.processes[0].pid
        frames, cpu, start = self.frames(), cpu_seconds(pid), time.monotonic()
        time.sleep(seconds)
        elapsed = time.monotonic() - start
        with open(f"/proc/{pid}/status", encoding="ascii") as lines:
            rows = dict(line.split(":", 1) for line in lines)
        return {"cpu_percent": 100 * (cpu_seconds(pid) - cpu) / elapsed,
                "kib": int(rows["VmRSS"].split()[0]),
                "threads": int(rows["Threads"]),
                "files": len(os.listdir(f"/proc/{pid}/fd")),
                "frames_per_second": (self.frames() - frames) / elapsed}


def create(nodes: Nodes, args: argparse.Namespace) -> None:
    """Each owner registers its share in turn, so that nonces do not collide."""
    owner = nodes.tool("key", "address", "alice", "--subchain", "--keys",
                       f"{nodes.folder}/keys")["address"]
    genesis = f"{nodes.folder}/genesis.ini"
    with open(genesis, "w", encoding="utf-8") as out:
        out.write(GENESIS.format(now=int(time.time()), consensus=args.consensus,
                                 owner=owner))
    validators = "; ".join(node["name"] for node in nodes.nodes)

    def create_share(first: int) -> None:
        for i in range(first, args.count, len(OWNERS)):
            nodes.send(OWNERS[first], "chain", "create", f"s{i}", "--genesis", genesis,
                       "--validators", validators)
            wait_for(f"the start of s{i}", 60, partial(status, nodes.api, f"s{i}"))
            nodes.send("alice", "tx", "send", owner, "1", "--chain", f"s{i}")

    with ThreadPoolExecutor(len(OWNERS)) as pool:
        list(pool.map(create_share, range(len(OWNERS))))


def measure(nodes: Nodes, args: argparse.Namespace) -> dict[str, float]:
    nodes.start()
    time.sleep(SETTLE_SECONDS)
    before = nodes.sample(10)
    say(f"creating {args.count} subchains")
    create(nodes, args)
    say("waiting for them to become idle")
    time.sleep(SETTLE_SECONDS)
    after = nodes.sample(args.seconds)
    added = {key: after[key] - before[key] for key in after}
    to = nodes.tool("key", "address", "bob", "--keys",
                    f"{nodes.folder}/keys")["address"]
    start = time.monotonic()
    nodes.send("alice", "tx", "send", to, "1", "--chain", "s0")
    return {"subchains": args.count, "nodes": args.nodes,
            "kib_each": round(added["kib"] / args.count),
            "threads": added["threads"],
            "cpu_percent": round(added["cpu_percent"], 2),
            "files_each": round(added["files"] / args.count, 1),
            "frames_per_second": round(added["frames_per_second"]),
            "next_payment_ms": round(1000 * (time.monotonic() - start))}


def show(result: dict[str, float]) -> None:
    print(f"{result['subchains']} idle subchains, {result['nodes']} node(s)")
    cpu_max = CPU_PERCENT_MAX * result["subchains"] / 1000
    rows = (("memory for each, KiB", "kib_each", KIB_MAX),
            ("threads for all", "threads", THREADS_MAX),
            ("CPU for all, % of a core", "cpu_percent", cpu_max),
            ("open files for each", "files_each", None),
            ("frames sent a second", "frames_per_second", None),
            ("the next payment, ms", "next_payment_ms", None))
    for label, key, target in rows:
        verdict = "" if target is None else (
            f"  at most {target}: {'met' if result[key] <= target else 'MISSED'}")
        print(f"{label:<26}{result[key]:>8}{verdict}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain")
    parser.add_argument("--count", type=int, default=1000, help="subchains")
    parser.add_argument("--nodes", type=int, default=1, help="all are validators")
    parser.add_argument("--consensus", default="universal", help="their plugin")
    parser.add_argument("--seconds", type=int, default=30, help="to measure")
    parser.add_argument("--port", type=int, default=0, help="0 picks free ones")
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    tool = Tool(args.vtchain)
    folder = tempfile.mkdtemp(prefix="vt-bench-")
    nodes = None
    try:
        nodes = Nodes(tool, folder, args.count, "--nodes", str(args.nodes),
                      "--port", str(args.port))
        result = measure(nodes, args)
    except Failed as why:
        say(f"bench-subchains: {why}")
        return 1
    finally:
        if nodes is not None:
            nodes.stop()
        tool.close()
        shutil.rmtree(folder, ignore_errors=True)
    if args.json:
        print(json.dumps(result))
    else:
        show(result)
    return 0


if __name__ == "__main__":
    sys.exit(main())
