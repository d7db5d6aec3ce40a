#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures how well `vtchain sim --workload` tests the modules' rules.

It links variants of vtchain in which some files of the rules are replaced:
by a copy with one planted fault, or by copies that count executed lines.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

import yaml

SOURCE = Path(os.environ["VT_TEST_SRC_DIR"])
BUILD = Path(os.environ["VT_TEST_BUILD_DIR"])
MODULES = SOURCE / "core/modules"
COVERAGE_MIN = 0.9
COVERAGE_RUNS = [
    ["--workload", "all", "--seeds", "40"],
    ["--workload", "+all", "--seeds", "20", "--txs", "200"],
    ["--workload", "all", "--seeds", "4", "--nodes", "5", "--profile", "storm"],
]
# These answer queries or write metrics, so no block depends on them.
NOT_RULES = {"rpc.c", "monitor.c"}


@dataclass
class Fault:
    """A row of a module's sim/faults.yaml."""

    module: Path
    name: str
    file: str
    old: str
    new: str
    workload: str
    seeds: int = 10

    def planted_source(self) -> str:
        text = (self.module / self.file).read_text()
        if text.count(self.old) != 1:
            sys.exit(
                f"{self.module}/sim/faults.yaml: {self.name}: `old` occurs "
                f"{text.count(self.old)} times in {self.file}; make it match once"
            )
        return text.replace(self.old, self.new)


def built_modules() -> list[Path]:
    return [
        schema.parent
        for schema in sorted(MODULES.glob("*/schema.yaml"))
        if any((BUILD / "core/modules" / schema.parent.name).glob("*.o"))
    ]


def read_faults(names: list[str]) -> list[Fault]:
    faults = [
        Fault(module, name, **fields)
        for module in built_modules()
        for table in module.glob("sim/faults.yaml")
        for name, fields in yaml.safe_load(table.read_text()).items()
    ]
    unknown = set(names) - {f.name for f in faults} - {f.module.name for f in faults}
    if unknown:
        sys.exit(f"no fault or module is called {', '.join(sorted(unknown))}")
    return [f for f in faults if not names or {f.name, f.module.name} & set(names)]


def link_variant(folder: Path, flags: str = "") -> None:
    # The job server of an outer make is not passed on to this process.
    environment = {k: v for k, v in os.environ.items() if k != "MAKEFLAGS"}
    subprocess.run(
        ["make", "-s", "-C", BUILD, "vtchain-variant", f"VARIANT={folder}"]
        + [f"VARIANT_FLAGS={flags}"],
        check=True,
        env=environment,
    )


def plant(fault: Fault, folder: Path) -> None:
    (folder / "planted.c").write_text(fault.planted_source())
    link_variant(folder)


def first_violation(program: Path, options: list[str]) -> str | None:
    with tempfile.TemporaryDirectory(prefix="vt-scenarios-") as kept:
        done = subprocess.run(
            [program, "sim", "--json", "--no-shrink", "--keep", kept, *options],
            env=os.environ | {"VT_PLUGIN_PATH": os.environ["VT_TEST_PLUGIN_DIR"]},
            capture_output=True,
            text=True,
        )
    if done.returncode not in (0, 1):
        sys.exit(f"sim {' '.join(options)} ended with {done.returncode}: {done.stderr}")
    report = json.loads(done.stdout)
    findings = report.get("error", report)["findings"]
    return str(findings[0]["violation"]) if findings else None


def find_fault(fault: Fault, folder: Path) -> bool:
    """A seed counts only if it passes without the fault."""
    plant(fault, folder)
    for seed in range(1, fault.seeds + 1):
        options = ["--workload", fault.workload, "--seed", str(seed), "--seeds", "1"]
        violation = first_violation(folder / "vtchain", options)
        if violation and not first_violation(BUILD / "vtchain", options):
            print(f"found  {fault.module.name}/{fault.name}, seed {seed}: {violation}")
            return True
    print(f"MISSED {fault.module.name}/{fault.name} in {fault.seeds} seeds")
    return False


def check_faults(names: list[str], folder: Path) -> bool:
    faults = read_faults(names)
    found = sum(find_fault(fault, folder) for fault in faults)
    print(f"{found} of {len(faults)} planted faults were found")
    return found == len(faults) > 0


def rule_files() -> list[Path]:
    files = []
    for module in built_modules():
        others = NOT_RULES.copy()
        for listing in module.glob("sim/not-rules.txt"):
            others.update(line.split()[0] for line in listing.read_text().splitlines())
        files += [f for f in sorted(module.glob("*.c")) if f.name not in others]
    return files


def count_lines(wrapper: Path, rules: Path) -> tuple[int, list[int]]:
    """Returns the number of lines with code, and those that never ran."""
    report = subprocess.run(
        ["gcov", "--json-format", "--stdout", wrapper.with_suffix(".o")],
        capture_output=True,
        check=True,
    )
    lines = [
        line
        for file in json.loads(report.stdout)["files"]
        if file["file"].endswith(f"{rules.parent.name}/{rules.name}")
        for line in file["lines"]
    ]
    return len(lines), [line["line_number"] for line in lines if not line["count"]]


def check_coverage(folder: Path) -> bool:
    wrappers = {folder / f"{f.parent.name}-{f.name}": f for f in rule_files()}
    for wrapper, rules in wrappers.items():
        wrapper.write_text(f'#include "{rules}"\n')
    link_variant(folder, "-O0 -U_FORTIFY_SOURCE --coverage")
    for options in COVERAGE_RUNS:
        print("vtchain sim", *options)
        if violation := first_violation(folder / "vtchain", options):
            sys.exit(violation)
    total = missed = 0
    for wrapper, rules in wrappers.items():
        count, never = count_lines(wrapper, rules)
        total += count
        missed += len(never)
        print(f"{rules.relative_to(MODULES)}: {count - len(never)} of {count}", end="")
        print("; not", *never) if never else print()
    print(f"{1 - missed / total:.1%} of {total} lines of the rules ran")
    return 1 - missed / total >= COVERAGE_MIN


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    faults = commands.add_parser("faults", help="require that each fault is found")
    faults.add_argument("names", nargs="*", help="faults or modules; all by default")
    commands.add_parser("coverage", help="count the lines of the rules that run")
    one = commands.add_parser("plant", help="check all tables, and link one variant")
    one.add_argument("name")
    one.add_argument("folder", type=Path)
    args = parser.parse_args()
    if args.command == "plant":
        for fault in read_faults([]):
            fault.planted_source()
        plant(read_faults([args.name])[0], args.folder.resolve())
        return 0
    with tempfile.TemporaryDirectory(prefix="vt-variant-") as folder:
        if args.command == "faults":
            return not check_faults(args.names, Path(folder))
        return not check_coverage(Path(folder))


if __name__ == "__main__":
    sys.exit(main())
