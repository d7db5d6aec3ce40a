#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Chains whose engines run in the nodes, and in processes of their own.

isolation.py [--engines pbft,universal] [--seconds N] [--rounds N] [--json]
             VTCHAIN

Both ways take turns. Shown are medians: final transactions a second and latency
under full load, latency when little is under way, and processor time of the
nodes, their engines' processes included.
"""
import argparse
import json
import statistics
import sys

from networks import Deadline, Tool, measured, say

WAYS = {"none": "in the node", "process": "process"}
LIGHT = 50  # transfers a second


def load(tool, engine, way, seconds, rate, deadline):
    return tool("bench", "--consensus", engine, "--set",
                f"chain.isolation = {way}", "--seconds", str(seconds), "--rate",
                str(rate), timeout=deadline.cut(seconds + 150))


def median(rows, key):
    values = [row[key] for row in rows if row is not None]
    return statistics.median(values) if values else None


def measure(tool, engine, args, deadline):
    runs = {way: ([], []) for way in WAYS}
    for i in range(args.rounds):
        for way, (full, light) in runs.items():
            name = f"{engine}, {WAYS[way]}, round {i + 1}"
            say(name)
            full.append(measured(name, load, tool, engine, way, args.seconds, 0,
                                 deadline))
            light.append(measured(name, load, tool, engine, way, args.seconds,
                                  LIGHT, deadline))
    return [{"engine": engine, "isolation": way,
             "final_tps": median(full, "final_tps"),
             "p50_ms": median(full, "latency_p50_ms"),
             "light_p50_ms": median(light, "latency_p50_ms"),
             "cpu_ms_per_1000": median(full, "cpu_ms_per_1000")}
            for way, (full, light) in runs.items()]


def cell(value, form):
    return "-" if value is None else form.format(value)


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--engines", default="pbft,universal")
    parser.add_argument("--seconds", type=int, default=10)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--json", action="store_true")
    parser.add_argument("vtchain")
    args = parser.parse_args()
    tool = Tool(args.vtchain)
    deadline = Deadline(1200)
    try:
        rows = [row for engine in args.engines.split(",")
                for row in measure(tool, engine, args, deadline)]
    finally:
        tool.close()
    if args.json:
        print(json.dumps(rows, indent=1))
        return 0
    print("| engine | runs | final tx/s | p50 ms | light p50 | CPU ms / 1000 |")
    print("|---|---|---|---|---|---|")
    for row in rows:
        print(f"| {row['engine']} | {WAYS[row['isolation']]} "
              f"| {cell(row['final_tps'], '{:,.0f}')} "
              f"| {cell(row['p50_ms'], '{:,.0f}')} "
              f"| {cell(row['light_p50_ms'], '{:.1f}')} "
              f"| {cell(row['cpu_ms_per_1000'], '{:.0f}')} |")
    return 0


if __name__ == "__main__":
    sys.exit(main())
