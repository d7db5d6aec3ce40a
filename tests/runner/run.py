# SPDX-License-Identifier: Apache-2.0
"""Runs tests from a build folder, in an order that keeps the processors busy.

runner.am calls this with the environment of the tests and the list of all tests.
"""

import argparse
import os
import re
import shlex
import subprocess
import sys
import time
from pathlib import Path

import durations
from affected import Reason, affected
from durations import Duration, result_file

TOP = Path(os.environ["VT_TEST_SRC_DIR"])
MAKE = [*shlex.split(os.environ.get("MAKE", "make")), "-s", "--no-print-directory"]
CORES = len(os.sched_getaffinity(0))
RECORDED = durations.recorded()

# Tests with networks mostly wait, so more of them run than there are processors.
# Tests that only compute, and have no time limit, use the idle time. Their
# priority is that of the miners, which a higher one would starve.
FOREGROUND_JOBS = 2 * CORES
BACKGROUND = re.compile(r"tests/lint/|tests/scenario/|abi/contract/")
# The linters and the seeded campaigns take a quarter of the suite's processor time.
NOT_QUICK = re.compile(
    r"tests/lint/(shellcheck|python|javascript|solidity|clang-format)|/tests/lint\.sh$"
    r"|tests/scenario/sim_|tests/soak/|campaign|check_(fuzz|mutants)$"
)
# A fresh machine of two shared cores must finish in 25 minutes also when it is busy.
QUICK_CPU_SECONDS = 5


def duration_of(test: str) -> Duration:
    return RECORDED.get(test, durations.UNKNOWN)


def start(tests: list[str], command: list[str]) -> subprocess.Popen[bytes]:
    """Starts the longest tests first, so that no long one is left to run alone."""
    ordered = sorted(tests, key=duration_of, reverse=True)
    logs = [result_file(test, ".log") for test in ordered]
    return subprocess.Popen([*command, "-k", *logs] if logs else ["true"])


def run(tests: list[str]) -> int:
    for test in tests:
        result_file(test, ".log").unlink(missing_ok=True)
        result_file(test, ".trs").unlink(missing_ok=True)
    background = [test for test in tests if BACKGROUND.match(test)]
    foreground = [test for test in tests if test not in background]
    lanes = [
        start(background, ["chrt", "--idle", "0", *MAKE, f"-j{CORES}"]),
        start(foreground, [*MAKE, f"-j{FOREGROUND_JOBS}"]),
    ]
    for lane in lanes:
        lane.wait()
    Path("test-suite.log").unlink(missing_ok=True)
    return subprocess.call([*MAKE, "test-suite.log", "TESTS=" + " ".join(tests)])


def quick_part(tests: list[str]) -> list[str]:
    kept = [test for test in tests if not NOT_QUICK.search(test)
            and (test not in RECORDED or RECORDED[test].cpu <= QUICK_CPU_SECONDS)]
    print(f"== leaving out {len(tests) - len(kept)} of {len(tests)} test programs:",
          "linters, seeded campaigns and long tests;",
          "`make check` and `quickstart check --no-skips` run them", flush=True)
    return kept


def git(*arguments: str) -> list[str]:
    done = subprocess.run(["git", *arguments], cwd=TOP, text=True, capture_output=True)
    if done.returncode != 0:
        sys.exit(f"check-changed needs a clone, and a commit in BASE: {done.stderr}")
    return done.stdout.splitlines()


def changed_files(base: str) -> list[str]:
    """What differs from `base`; by default what is uncommitted, or the last commit."""
    changed = git("diff", "--name-only", "--no-renames", base or "HEAD", "--")
    changed += git("ls-files", "--others", "--exclude-standard")
    return changed if changed or base else changed_files("HEAD~1")


def choose(reasons: dict[str, Reason], seconds: float) -> list[str]:
    """The component's own tests, and then the closest and cheapest that fit."""
    chosen: list[str] = []
    for test in sorted(reasons, key=lambda test: (reasons[test], duration_of(test))):
        times = [duration_of(each) for each in [*chosen, test]]
        estimate = max(
            duration_of(test).elapsed,
            sum(each.cpu for each in times) / CORES,
            sum(each.elapsed for each in times) / FOREGROUND_JOBS,
        )
        if reasons[test] <= Reason.BASELINE or estimate <= seconds:
            chosen.append(test)
    return chosen


def run_changed(tests: list[str], lints: list[str], base: str, budget: int) -> int:
    began = time.monotonic()
    changed = changed_files(base)
    print(f"== building; changed files: {len(changed)}", flush=True)
    for target in ("all", "check-programs"):
        if subprocess.call([*MAKE, f"-j{CORES}", target], stdout=subprocess.DEVNULL):
            return 1
    status = 0
    if existing := [file for file in changed if (TOP / file).is_file()]:
        print("== linting the changed files", flush=True)
        status = subprocess.call(
            [TOP / "tests/support/run-scripts", *lints],
            env=os.environ | {"VT_LINT_FILES": " ".join(existing)},
        )
    reasons = affected(TOP, [test for test in tests if test not in lints], changed)
    # A quarter is kept in reserve, because the estimate assumes perfect packing.
    chosen = choose(reasons, 0.75 * (budget - (time.monotonic() - began)))
    print(f"== running {len(chosen)} of {len(reasons)} affected tests", flush=True)
    if chosen:
        status |= run(chosen)
    if left_out := [test for test in reasons if test not in chosen]:
        print(f"These did not fit into BUDGET={budget} seconds:", *left_out, sep="\n  ")
    print(f"check-changed {'FAILED' if status else 'passed'}", end=" ")
    print(f"in {time.monotonic() - began:.0f} s")
    return status


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--base", default="")
    parser.add_argument("--budget", type=int, default=300)
    parser.add_argument("--lints", type=str.split, default=[])
    parser.add_argument("mode", choices=["all", "quick", "changed", "record"])
    parser.add_argument("tests", nargs="+")
    options = parser.parse_args()
    # The lanes have their own numbers of jobs.
    os.environ.pop("MAKEFLAGS", None)
    if options.mode == "record":
        durations.record(options.tests)
        return 0
    if options.mode == "changed":
        return run_changed(options.tests, options.lints, options.base, options.budget)
    return run(quick_part(options.tests) if options.mode == "quick" else options.tests)


if __name__ == "__main__":
    sys.exit(main())
