#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Disk use and memory of a node that prunes what its archive holds, under
transfers among a fixed number of accounts. At the end the first one is proven."""
import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from engines_svg import PALE, text
from networks import (Failed, Tool, call, members_of, say, status,
                      stop_process, wait_for)
from transfers import Transfers, id_of, read_key, submit

MIB = 1 << 20
GROWTH_MAX = 1.25
ACCOUNTS = 256
BATCH = 1000
WINDOW = 2 * BATCH  # transfers that may be under way
SAMPLE_EVERY = 10 * BATCH
PARTS = 5
PATIENCE = 600  # seconds
LEFT, TOP, WIDTH, HEIGHT = 70, 50, 700, 280


@dataclass
class Sample:
    transfers: int
    log: int
    state: int
    archive: int
    memory: int
    held_by: str

    @property
    def disk(self) -> int:
        return self.log + self.state


def disk_use(folder: Path, without: str = "") -> int:
    total = 0
    for parent, children, names in os.walk(folder):
        children[:] = [child for child in children if child != without]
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
        tool("dev", "--keep", str(self.net), "--nodes", "1", "--no-web",
             "--for", "1ms")
        self.api = str(members_of(self.net, 1)[0])
        chain = self.net / "chains/main.ini"
        chain.write_text(chain.read_text().replace(
            "[chain]\n", f"[chain]\nretain = {args.retain}\n", 1)
            + f"\n[storage.segment]\nsegment_size = {args.segment_size}\n")
        node = self.net / "node1/node.ini"
        node.write_text(node.read_text().replace(", coordinator\n", "\n")
                        + f"\n[archive]\nfolder = {folder}/archive\n")
        with open(folder / "node.log", "w", encoding="utf-8") as log:
            self.node = subprocess.Popen([tool.path, "node", str(node)],
                                         stdout=log, stderr=log, env=tool.env)

    def status(self) -> dict:
        return wait_for("the node", PATIENCE, lambda: status(self.api, "main"))

    def sample(self) -> None:
        now = self.status()
        data = self.net / "node1/data/main"
        log = disk_use(data / "log-segment")
        pages = Path(f"/proc/{self.node.pid}/statm").read_text("ascii").split()[1]
        self.samples.append(Sample(
            now["txs_total"], log, disk_use(data, without="log-segment"),
            disk_use(self.folder / "archive"),
            int(pages) * os.sysconf("SC_PAGESIZE"),
            (now["retention"]["held"] or {"by": "nothing"})["by"]))

    def await_final(self, count: int) -> None:
        wait_for(f"{count} final transfers", PATIENCE,
                 lambda: status(self.api, "main")["txs_total"] >= count, 0.02)

    def load(self, count: int, rate: int) -> str:
        """Returns the id of the first transfer."""
        transfers = Transfers(self.status()["chain_id"], ACCOUNTS)
        funding = transfers.funding(read_key(self.net / "keys/alice.key"), count)
        submit(self.api, funding)
        self.await_final(ACCOUNTS)
        due = time.monotonic()
        for sent in range(BATCH, count + BATCH, BATCH):
            submit(self.api, transfers.payments(BATCH))
            self.await_final(ACCOUNTS + sent + BATCH - WINDOW)
            if sent % SAMPLE_EVERY == 0:
                self.sample()
            due = max(due + BATCH / rate, time.monotonic())
            time.sleep(max(0, due - time.monotonic()))
        self.await_final(ACCOUNTS + count)
        self.sample()
        return id_of(funding[0])

    def prove(self, first: str) -> None:
        height = call(self.api, "tx.get", chain="main", id=first)["height"]
        log_begin = self.status()["first_height"]
        if log_begin <= height:
            raise Failed("the first transfer was not pruned; send more")
        proof = self.tool("tx", "show", first, "--proof", "--node", self.api)
        (self.folder / "proof.json").write_text(json.dumps(proof))
        proven = self.tool("tx", "verify", str(self.folder / "proof.json"),
                           "--genesis", str(self.net / "chains/main.ini"))
        if proven["stage"] != "executed":
            raise Failed(f"the first transfer is only {proven['stage']}")
        print(f"the first transfer, in block {height}, is proven through the "
              f"archive; the log begins at {log_begin}")


def plot(samples: list[Sample], retain: str) -> str:
    most = samples[-1].transfers
    high = max(max(s.disk, s.memory) for s in samples) * 1.05
    out = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH + 170}" '
           f'height="{HEIGHT + 100}" font-family="sans-serif">',
           '<rect width="100%" height="100%" fill="white"/>',
           text(20, 28, f"A node's use in MiB, with retain = {retain}", 15,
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
    for name, colour in (("memory", "#d55e00"), ("disk", "#0072b2"),
                         ("state", "#009e73")):
        points = [(LEFT + WIDTH * s.transfers / most,
                   TOP + HEIGHT * (1 - getattr(s, name) / high))
                  for s in samples]
        path = " ".join(dict.fromkeys(f"{x:.0f},{y:.0f}" for x, y in points))
        out += [f'<polyline points="{path}" fill="none" stroke="{colour}" '
                'stroke-width="1.5"/>',
                text(LEFT + WIDTH + 8, points[-1][1] + 4, name, 12,
                     fill=colour)]
    return "\n".join([*out, "</svg>\n"])


def report(samples: list[Sample]) -> dict[str, float]:
    """Prints the peaks of each part of the run. Returns those of the last part
    as multiples of the second's; the first fills the caches and the stores."""
    size = len(samples)
    parts = [samples[size * i // PARTS:size * (i + 1) // PARTS]
             for i in range(PARTS)]
    peaks = {name: [max(getattr(s, name) for s in part) for part in parts]
             for name in ("disk", "log", "state", "memory", "archive")}
    print(f"{'peak MiB to':>12}", *(f"{name:>8}" for name in peaks))
    for i, part in enumerate(parts):
        print(f"{part[-1].transfers:>12,}",
              *(f"{row[i] / MIB:>8.0f}" for row in peaks.values()))
    print("pruning was held by", ", ".join(
        f"{name} in {count / size:.0%} of the samples"
        for name, count in Counter(s.held_by for s in samples).most_common()))
    return {name: peaks[name][-1] / peaks[name][1] for name in ("disk", "memory")}


def measure(run: Run, args: argparse.Namespace) -> None:
    began = time.monotonic()
    first = run.load(args.transfers, args.rate)
    print(f"{args.transfers / (time.monotonic() - began):,.0f} transfers a second")
    Path(args.svg).write_text(plot(run.samples, args.retain))
    growth = report(run.samples)
    for name, ratio in growth.items():
        print(f"{name}: the last peak is {ratio:.2f} times the second")
    run.prove(first)
    if max(growth.values()) > GROWTH_MAX:
        raise Failed(f"use is not flat: above {GROWTH_MAX} times")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--transfers", type=int, default=5_000_000)
    parser.add_argument("--rate", type=int, default=10_000,
                        help="transfers a second, at most")
    parser.add_argument("--retain", default="16MiB")
    parser.add_argument("--segment-size", default="16MiB")
    parser.add_argument("--svg", default="retention.svg")
    parser.add_argument("vtchain")
    args = parser.parse_args()
    if args.transfers < PARTS * SAMPLE_EVERY or args.rate < 1:
        parser.error(f"give at least {PARTS * SAMPLE_EVERY} transfers, and a "
                     "rate above 0")
    tool = Tool(args.vtchain)
    try:
        with tempfile.TemporaryDirectory(prefix="vt-bench-") as folder:
            run = Run(tool, Path(folder), args)
            try:
                measure(run, args)
            finally:
                stop_process(run.node)
    except Failed as why:
        say(str(why))
        return 1
    finally:
        tool.close()
    return 0


if __name__ == "__main__":
    sys.exit(main())
