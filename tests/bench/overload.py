#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Compare Universal's throughput with PBFT's when nodes are short of CPU.

Runs `vtchain bench` for the two in turn, first on all cores and then on one
core with AVX2 signatures. Exits with 1 unless Universal reaches at least half
of PBFT's rate in every run.
"""
import argparse
import json
import os
import subprocess
import sys

MIN_RATIO = 0.5


def measure(args: argparse.Namespace, engine: str, cores: str) -> float:
    """Return the final transactions per second of one benchmark run."""
    command = [args.vtchain, "bench", "--json", "--engine", engine,
               "--nodes", str(args.nodes), "--seconds", str(args.seconds)]
    env = dict(os.environ)
    if cores == "one":
        command = ["taskset", "-c", str(max(os.sched_getaffinity(0))), *command]
        env["VT_SCHNORR_IMPL"] = "avx2"
    done = subprocess.run(command, env=env, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} failed: {done.stdout}{done.stderr}")
    return float(json.loads(done.stdout)["final_tps"])


def compare(args: argparse.Namespace, cores: str, run: int) -> bool:
    """Print one pair of runs, and return whether it meets the target."""
    pbft = measure(args, "pbft", cores)
    universal = measure(args, "universal", cores)
    ratio = universal / pbft if pbft > 0 else 0.0
    if args.json:
        print(json.dumps({"cores": cores, "run": run, "pbft_tps": pbft,
                          "universal_tps": universal, "ratio": ratio}), flush=True)
    else:
        print(f"cores: {cores}, run {run} of {args.runs}: PBFT {pbft:.0f} tx/s, "
              f"Universal {universal:.0f} tx/s, ratio {ratio:.2f}", flush=True)
    return ratio >= MIN_RATIO


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("vtchain", help="the program to measure")
    parser.add_argument("--nodes", type=int, default=16)
    parser.add_argument("--seconds", type=int, default=15)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--cores", choices=("all", "one"), help="default: both")
    parser.add_argument("--json", action="store_true", help="one object per line")
    args = parser.parse_args()
    if args.runs < 1:
        parser.error("--runs must be at least 1")
    passed = [compare(args, cores, run)
              for cores in ([args.cores] if args.cores else ["all", "one"])
              for run in range(1, args.runs + 1)]
    if not all(passed):
        sys.exit(f"{passed.count(False)} of {len(passed)} ratios are below {MIN_RATIO}")


if __name__ == "__main__":
    main()
