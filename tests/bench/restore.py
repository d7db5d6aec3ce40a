#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Time and memory of `backup restore` at two sizes of the state.

For each size, a node with that many accounts is backed up, takes payments between
random ones and archives them, and is then wiped. The sizes take turns at being
restored and rolled forward. The command fails if the median time grows more than
1.2 times as fast as the accounts, or if the peak memory more than doubles.
"""
import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from networks import Failed, Tool, say, status, wait_for
from scale import MIB, PAYMENTS, Node, prepare, read_ini, write_ini

TIME_SLACK = 1.2
MEMORY_MAX = 2.0


class Loss:
    """A destroyed node with its backup and archive."""

    def __init__(self, tool: Tool, folder: Path, accounts: int) -> None:
        self.tool = tool
        self.accounts = accounts
        self.node = Node(tool, folder)
        self.ini = self.node.home / "node.ini"
        self.backups = folder / "backups"
        self.seconds: list[float] = []
        self.memory_mib = 0.0
        self.node.take_free_ports()
        self.node.configure("chain", "retain", "1000000 blocks")
        batches = (folder / PAYMENTS).read_bytes().splitlines()
        try:
            # The checkpoint of a clean stop lies below the newest block.
            self.node.start()
            self.node.pay(batches[:1])
            self.node.pay(batches[1:2])
            self.node.stop()
            tool("backup", "create", str(self.backups), "--config", str(self.ini))
            self.height = self.archive(folder / "archive", batches[2:])
        finally:
            self.node.stop()

    def archive(self, folder: Path, batches: list[bytes]) -> int:
        """Returns a height that the archive has reached."""
        ini = read_ini(self.ini)
        ini.read_dict({"node": {"roles": "consensus, data"},
                       "archive": {"folder": str(folder), "interval": "500ms"}})
        write_ini(self.ini, ini)
        self.node.start()
        self.node.pay(batches)
        height = status(self.node.api, "main")["executed_height"] - 1
        wait_for("the archive", 300, lambda: any(
            archive["last_height"] >= height
            for archive in status(self.node.api, "main")["retention"]["archives"]))
        return height

    def restore(self) -> None:
        for name in ("data", "node.key.votes"):
            shutil.rmtree(self.node.home / name, ignore_errors=True)
        began = time.monotonic()
        with subprocess.Popen(
                [self.tool.path, "backup", "restore", self.backups, self.ini, "--json"],
                stdout=subprocess.PIPE, env=self.tool.env) as process:
            answer = json.load(process.stdout)
            usage = os.wait4(process.pid, 0)[2]
        self.seconds.append(time.monotonic() - began)
        self.memory_mib = max(self.memory_mib, usage.ru_maxrss / 1024)
        if "error" in answer or answer["chains"][0]["height"] < self.height:
            raise Failed(f"the restore did not reach block {self.height}: {answer}")

    def row(self) -> dict:
        size = sum(path.stat().st_size for path in self.backups.iterdir())
        return {"accounts": self.accounts, "backup_mib": size / MIB,
                "seconds": statistics.median(self.seconds),
                "memory_mib": self.memory_mib}


def measure(tool: Tool, args: argparse.Namespace, parent: Path) -> list[dict]:
    losses = [Loss(tool, prepare(tool, args, accounts, parent), accounts)
              for accounts in args.accounts]
    for number in range(1, args.rounds + 1):
        say(f"restoring, round {number} of {args.rounds}")
        for loss in losses:
            loss.restore()
    return [loss.row() for loss in losses]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain")
    parser.add_argument("fill", help="the scale_fill program")
    parser.add_argument("--accounts", default="100000,1000000",
                        type=lambda text: sorted(map(int, text.split(","))))
    parser.add_argument("--payments", type=int, default=5000)
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    if len(args.accounts) != 2 or args.rounds < 1 or args.payments < 1000:
        parser.error("give two sizes, at least 1 round and at least 1000 payments")
    tool = Tool(args.vtchain)
    try:
        with tempfile.TemporaryDirectory(prefix="vt-bench-") as scratch:
            small, large = measure(tool, args, Path(scratch))
    except (Failed, subprocess.CalledProcessError) as why:
        say(str(why))
        return 1
    finally:
        tool.close()
    ratio = {key: large[key] / small[key] for key in small}
    time_max = TIME_SLACK * ratio["accounts"]
    print("| accounts | backup | time | peak memory |\n|---|---|---|---|")
    for row in (small, large):
        print(f"| {row['accounts']:,} | {row['backup_mib']:.1f} MiB "
              f"| {row['seconds']:.2f} s | {row['memory_mib']:.0f} MiB |")
    print(f"| ratio | {ratio['backup_mib']:.1f}x | {ratio['seconds']:.1f}x "
          f"| {ratio['memory_mib']:.2f}x |\n"
          f"| target | | {time_max:g}x | {MEMORY_MAX:g}x |")
    return int(ratio["seconds"] > time_max or ratio["memory_mib"] > MEMORY_MAX)


if __name__ == "__main__":
    sys.exit(main())
