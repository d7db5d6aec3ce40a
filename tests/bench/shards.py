#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What shards give a chain on Universal: clusters of 16 to 200 members in the
simulator, whose nodes have as many processors as is said, each as fast as the
one this runs on.

shards.py [--seats 16,32,64,128,200] [--cores 1,2,4] [--shards 1,2,4,8]
          [--way portable|avx2|ifma] [--txs N] [--jobs N] [--json]
          [--svg FILE] VTCHAIN SIGNATURES

One burst of transfers, far more than can be worked off at once: how many a
second until the last one is final, and how many signatures of transactions each
node checked for each. What a node computes is timed while it computes; the check
of a signature costs what SIGNATURES (of make bench-signatures) says first, by
the way that every processor has unless another one is named. No encryption, no
system calls of links.

Beside it stands how likely an epoch has a shard with so many liars that they
could certify what nobody honest has checked, when a third of all lie (union
bound). 0 means that no draw can give that.
"""
import argparse
import concurrent.futures
import json
import math
import os
import subprocess
import sys
import tempfile

import shards_svg

FULL_SEATS = (16, 64)  # the others run with one processor a node
LARGE_SEATS = 100  # minutes each: the least safe number of shards and the most
ROWS = """[sim]
engine = universal
nodes = {seats}
txs = {txs}
accounts = 512
calm = 50ms
cores = {cores}
check = {check_us}us
steps = 1000000000

[options]
shards = {shards}
timeout = 2s
retransmit = 1s
witness_wait = 1s
lane_wait = 10s
"""


def say(words):
    print(words, file=sys.stderr, flush=True)


def check_us(program, way):
    """With known keys, in batches of 256."""
    out = subprocess.run([program, "3"], check=True, capture_output=True,
                         text=True).stdout
    for line in out.splitlines():
        if line.split()[:2] == [way, "256"]:
            return round(float(line.split()[6]))
    sys.exit(f"{way}: not on this processor")


def unsafe(seats, shards):
    """Probability that some shard has a quorum of liars."""
    liars = (seats - 1) // 3
    total = 0.0
    for i in range(shards):
        size = seats // shards + (i < seats % shards)
        total += sum(math.comb(liars, b) * math.comb(seats - liars, size - b)
                     for b in range(2 * size // 3 + 1, min(size, liars) + 1)
                     ) / math.comb(seats, size)
    return min(total, 1.0)


def measure(vtchain, row):
    with tempfile.NamedTemporaryFile("w", suffix=".ini") as f:
        f.write(ROWS.format(**row))
        f.flush()
        done = subprocess.run([vtchain, "sim", "--replay", f.name, "--json"],
                              capture_output=True, text=True, check=False)
    if done.returncode != 0:
        say(f"{row['seats']} seats, {row['shards']} shards: "
            f"{(done.stdout + done.stderr).strip()[-300:]}")
        return {**row, "tps": None, "p50_ms": None, "checks": None}
    out = json.loads(done.stdout)
    say(f"{row['seats']} seats, {row['shards']} shards, {row['cores']} cores: "
        f"{out['txs_per_second']:,} a second")
    return {**row, "tps": out["txs_per_second"],
            "p50_ms": out["p50_us"] / 1000,
            "checks": out["signature_checks"] / row["txs"] / row["seats"]}


def plan(args, cost_us):
    """Long ones first, so that all end at about the same time."""
    for seats in sorted(args.seats, reverse=True):
        shard_counts = args.shards
        if seats > LARGE_SEATS:
            shard_counts = [s for s in args.shards if s in (2, args.shards[-1])]
        for cores in args.cores if seats in FULL_SEATS else args.cores[:1]:
            for shards in shard_counts:
                if seats // shards >= 4:
                    yield {"seats": seats, "cores": cores, "shards": shards,
                           "check_us": cost_us,
                           "txs": args.txs or (20000 if seats < 64 else 10000),
                           "unsafe": unsafe(seats, shards)}


def print_table(rows, cost_us):
    print(f"a signature costs {cost_us} us")
    print("NODES  SHARDS  CORES     TX/S  P50 MS  CHECKS/TX/NODE  UNSAFE DRAW")
    for r in rows:
        if r["tps"] is None:
            print(f"{r['seats']:5}  {r['shards']:6}  {r['cores']:5}        -")
            continue
        odds = "0" if r["unsafe"] == 0 else f"{r['unsafe']:.1e}"
        print(f"{r['seats']:5}  {r['shards']:6}  {r['cores']:5}  "
              f"{r['tps']:7,}  {r['p50_ms']:6.0f}  {r['checks']:14.2f}  "
              f"{odds:>11}")


def numbers(text):
    return [int(word) for word in text.split(",")]


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("vtchain")
    parser.add_argument("signatures")
    parser.add_argument("--seats", type=numbers, default="16,32,64,128,200")
    parser.add_argument("--cores", type=numbers, default="1,2,4")
    parser.add_argument("--shards", type=numbers, default="1,2,4,8")
    parser.add_argument("--way", default="portable",
                        choices=("portable", "avx2", "ifma"))
    parser.add_argument("--txs", type=int, default=0)
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--svg", help="file to draw the figures into")
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    cost_us = check_us(args.signatures, args.way)
    todo = list(plan(args, cost_us))
    say(f"{len(todo)} clusters, a signature costs {cost_us} us")
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        rows = list(pool.map(lambda r: measure(args.vtchain, r), todo))
    rows.sort(key=lambda r: (r["seats"], r["cores"], r["shards"]))
    if args.json:
        print(json.dumps(rows, indent=1))
    else:
        print_table(rows, cost_us)
    if args.svg:
        shards_svg.write(args.svg, rows)


if __name__ == "__main__":
    main()
