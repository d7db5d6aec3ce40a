#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Disk use of a node that prunes what its archive holds, under transfers among
a fixed number of accounts. At the end the first transfer is proven."""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from engines_svg import PALE, text
from networks import (Failed, Tool, call, members_of, say, status,
                      stop_process, wait_for)

MIB = 1 << 20
GROWTH_MAX = 1.25
LEFT, TOP, WIDTH, HEIGHT = 70, 50, 700, 280


@dataclass
class Sample:
    transfers: int
    log: int
    state: int
    archive: int

    @property
    def node(self) -> int:
        return self.log + self.state


def disk_use(folder: Path) -> int:
    total = 0
    for parent, _, names in os.walk(folder):
        for name in names:
            try:
                total += os.stat(os.path.join(parent, name)).st_blocks * 512
            except FileNotFoundError:
                continue  # the node has just deleted it
    return total


class Run:
    """One node that is validator and archive, in a folder of its own."""

    def __init__(self, tool: Tool, folder: Path,
                 args: argparse.Namespace) -> None:
        self.tool = tool
        self.folder = folder
        self.net = folder / "net"
        self.samples: list[Sample] = []
        self.first: str | None = None
        self.first_height = 0
        tool("dev", "--keep", str(self.net), "--nodes", "1", "--no-web",
             "--for", "1ms")
        chain = self.net / "chains/main.ini"
        chain.write_text(chain.read_text().replace(
            "[chain]\n", f"[chain]\nretain = {args.retain}\n", 1)
            + f"\n[storage.segment]\nsegment_size = {args.segment_size}\n")
        node = self.net / "node1/node.ini"
        node.write_text(node.read_text().replace(", coordinator\n", "\n")
                        + f"\n[archive]\nfolder = {folder}/archive\n")

    @property
    def api(self) -> str:
        return str(members_of(self.net, 1)[0])

    def find_first(self, height: int) -> None:
        while self.first is None and self.first_height < height:
            txs = call(self.api, "block.get", chain="main", txs=True, count=1,
                       height=self.first_height + 1)["txs"]
            self.first_height += 1
            if txs and txs[0]["kind"] == "transfer":
                self.first = txs[0]["id"]

    def sample(self) -> None:
        try:
            now = status(self.api, "main")
            self.find_first(now["executed_height"])
        except (Failed, OSError):
            return  # the node is starting or stopping
        data = self.net / "node1/data/main"
        log = disk_use(data / "log-segment")
        self.samples.append(Sample(now["txs_total"], log, disk_use(data) - log,
                                   disk_use(self.folder / "archive")))

    def load(self, rate: int, seconds: int) -> None:
        """A machine that is too slow for the rate makes fewer transfers."""
        bench = self.tool.start("bench", "--nodes", "1", "--keep",
                                str(self.net), "--rate", str(rate),
                                "--seconds", str(seconds))
        try:
            while True:
                try:
                    out, _ = bench.communicate(timeout=1)
                    break
                except subprocess.TimeoutExpired:
                    self.sample()
        finally:
            stop_process(bench)
        if bench.returncode != 0:
            raise Failed(f"vtchain bench: {out[-400:]}")

    def prove_first(self) -> None:
        with open(self.folder / "node.log", "w", encoding="utf-8") as log:
            node = subprocess.Popen(
                [self.tool.path, "node", str(self.net / "node1/node.ini")],
                stdout=log, stderr=log, env=self.tool.env)
        try:
            now = wait_for("the node", 120, lambda: status(self.api, "main"))
            if self.first is None or now["first_height"] <= self.first_height:
                raise Failed("the first transfer was not pruned; send more")
            proof = wait_for("the proof", 60, lambda: self.tool(
                "tx", "show", self.first, "--proof", "--node", self.api), 1)
        finally:
            stop_process(node)
        (self.folder / "proof.json").write_text(json.dumps(proof))
        proven = self.tool("tx", "verify", str(self.folder / "proof.json"),
                           "--genesis", str(self.net / "chains/main.ini"))
        if proven["stage"] != "executed":
            raise Failed(f"the first transfer is only {proven['stage']}")
        print(f"the first transfer, in block {self.first_height}, is proven "
              f"through the archive; the log begins at {now['first_height']}")


def plot(samples: list[Sample], retain: str) -> str:
    most = samples[-1].transfers
    high = max(max(s.node, s.archive) for s in samples) * 1.05
    out = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH + 170}" '
           f'height="{HEIGHT + 100}" font-family="sans-serif">',
           '<rect width="100%" height="100%" fill="white"/>',
           text(20, 28, f"Disk use in MiB, with retain = {retain}", 15,
                weight="bold"),
           text(LEFT + WIDTH / 2, TOP + HEIGHT + 40, "transfers", 12, "middle",
                PALE)]
    for part in (0, 0.25, 0.5, 0.75, 1):
        y = TOP + HEIGHT * (1 - part)
        out += [f'<path d="M{LEFT} {y:.0f}h{WIDTH}" stroke="#ddd"/>',
                text(LEFT - 6, y + 4, f"{high * part / MIB:,.0f}", 11, "end",
                     PALE),
                text(LEFT + WIDTH * part, TOP + HEIGHT + 18,
                     f"{most * part:,.0f}", 11, "middle", PALE)]
    for name, colour in (("archive", "#999999"), ("node", "#0072b2"),
                         ("state", "#009e73")):
        points = [(LEFT + WIDTH * s.transfers / most,
                   TOP + HEIGHT * (1 - getattr(s, name) / high))
                  for s in samples]
        path = " ".join(dict.fromkeys(f"{x:.0f},{y:.0f}" for x, y in points))
        out += [f'<polyline points="{path}" fill="none" stroke="{colour}" '
                'stroke-width="2"/>',
                text(LEFT + WIDTH + 8, points[-1][1] + 4, name, 12,
                     fill=colour)]
    return "\n".join([*out, "</svg>\n"])


def report(samples: list[Sample]) -> float:
    """Prints each quarter. Returns the last peak as a ratio of the second."""
    most = samples[-1].transfers
    peaks = []
    print(f"{'transfers':>12} {'peak MiB':>9} {'log':>6} {'state':>6} "
          f"{'archive':>8}")
    for quarter in range(4):
        part = [s for s in samples
                if most * quarter < s.transfers * 4 <= most * (quarter + 1)]
        peak = max(part, key=lambda s: s.node)
        peaks.append(peak.node)
        print(f"{part[-1].transfers:>12,} {peak.node / MIB:>9.0f} "
              f"{peak.log / MIB:>6.0f} {peak.state / MIB:>6.0f} "
              f"{part[-1].archive / MIB:>8.0f}")
    return peaks[3] / peaks[1]


def measure(run: Run, args: argparse.Namespace) -> None:
    run.load(args.rate, -(-args.transfers // args.rate))
    if not run.samples:
        raise Failed("the node has never answered")
    Path(args.svg).write_text(plot(run.samples, args.retain))
    growth = report(run.samples)
    print(f"the last quarter's peak is {growth:.2f} times the second's")
    run.prove_first()
    if growth > GROWTH_MAX:
        raise Failed(f"disk use is not flat: above {GROWTH_MAX} times")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--transfers", type=int, default=5_000_000)
    parser.add_argument("--rate", type=int, default=5000)
    parser.add_argument("--retain", default="16MiB")
    parser.add_argument("--segment-size", default="16MiB")
    parser.add_argument("--svg", default="retention.svg")
    parser.add_argument("vtchain")
    args = parser.parse_args()
    tool = Tool(args.vtchain)
    try:
        with tempfile.TemporaryDirectory(prefix="vt-bench-") as folder:
            measure(Run(tool, Path(folder), args), args)
    except Failed as why:
        say(str(why))
        return 1
    finally:
        tool.close()
    return 0


if __name__ == "__main__":
    sys.exit(main())
