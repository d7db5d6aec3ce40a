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
# Narrow workloads reach deeper than `all`, in which a chain soon closes.
COVERAGE_RUNS = [
    "+all --seeds 3 --txs 200",
    "all --seeds 6",
    "+staking --seeds 2",
    "+stake --seeds 6 --txs 30 --nodes 5 --profile storm",
    "+governance,+certificates --seeds 2",
    "+contracts,+compound,+sponsor --seeds 4 --txs 200",
    "+probe-requests,+probe-upgrade --seeds 2",
    "+moves,-archive,-close-subchain,-destroy-validators,+bank --seeds 3",
    "moves,+move-in,+claim-exit --seeds 8",
    "+checkout --seeds 4 --txs 100",
    "+exchange,+rates,+invoices,+manage-as-owner --seeds 6 --txs 200",
    "+custody --seeds 7 --txs 200",
    "+move-in,+move-out,+close-subchain,+claim-exit,+order,+stake --seeds 4 --txs 40",
    "+move-in,+move-out,+archive,+claim-exit,+request-exit,+issue --seeds 4 --txs 40",
    "+anchors,+bank,+staking,-hold-election,+subchains,+invoices --seeds 4",
    "+hosting,+applications,+deposit,+set-timer,+certificates --seeds 4",
    "+applications,+make-immutable,+deploy,+keep-timer,+revoke-certificate --seeds 4",
    "+applications,+set-calling-timer,+manage-as-owner,+retire --seeds 3",
    "+fractional-order,+opposite-order,+pay,+small-orders --seeds 4",
    "+order,+pegged-order,+report-prices,+till-order,+manage-as-owner --seeds 4",
    "+move-in,+move-out,+request-exit,+replace-validator --seeds 2 --txs 60",
    "+move-in,+move-out,+destroy-validators,+claim-exit --seeds 4 --txs 40",
    "+move-in,+close-subchain,+release-exit --seeds 3 --txs 30",
    "+call-relay,+upgrade-relay,+probe-requests,+bind --seeds 2 --txs 80",
    "+publish-app,+pay-app,+set-calling-timer,+keep-timer --seeds 3 --txs 60",
    "+enrol-data-node,+prove-file,+store-file,+revoke-certificate --seeds 3",
    "+move-in,+move-across,+move-directly,+ask-refunds,+change-guests --seeds 3",
    "+converted-pegged-order,+void-orders,+order,+report-prices,+pay --seeds 4",
    "+set-market,+order,+opposite-order,+small-orders,+pay --seeds 3",
    "+vote-by-id,+vote-registrar,+vote-pause,+vote-feeder,+report-prices --seeds 2",
    "+pause-with-orders --seeds 2 --txs 3",
    "+keep-calling-timers --seeds 2 --txs 6",
    "+migrate-in-steps --seeds 2 --txs 5",
    "+use-host-functions,+loop-over-index,+upgrade-with-timer --seeds 1 --txs 3",
    "+defend-while-excluded --seeds 1 --txs 1",
    "+move-in,+appoint-known,+appoint-stale,+recover,+forge-succession --seeds 3 "
    "--txs 20 --consensus raft",
    "+evm,+register-controlled --seeds 6 --txs 120",
    "+accounts,+revoke-account,+bind,+enroll --seeds 6",
    "+register-controlled,+issue,+control-asset,+claw-back,+assign-role,+order,+pay "
    "--seeds 6",
    "+register-controlled,+move-controlled,+control-copy,+claw-back-copy,"
    "+sync-controls,+close-subchain,+claim-exit --seeds 6 --txs 40",
    "+rotate-key,+move-in,+move-out,+move-to-any-key,+move-across --seeds 4 --txs 40",
    "+move-in,+choose-destination,+pay-coin,+close-subchain,+request-exit,+claim-exit,"
    "+release-exit --seeds 8 --txs 40",
    "+subchains,+permissions,+channels,+compound --seeds 6",
    "+contracts,-retire,-make-immutable --seeds 6 --txs 200",
    "+checkout,+rates --seeds 6 --txs 200",
    "+governance,+staking,-recover --seeds 6",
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
        [os.environ.get("MAKE", "make"), "-s", "-C", BUILD, "vtchain-variant"]
        + [f"VARIANT={folder}", f"VARIANT_FLAGS={flags}"],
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
        options = f"--workload {fault.workload} --seed {seed} --seeds 1".split()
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


def is_rules(file: Path) -> bool:
    return file.name not in NOT_RULES and not any(
        line.split()[0] == file.name
        for listing in file.parent.glob("sim/not-rules.txt")
        for line in listing.read_text().splitlines()
    )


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


def report_coverage(wrappers: dict[Path, Path]) -> bool:
    counts = {file: count_lines(wrapper, file) for wrapper, file in wrappers.items()}
    rules = {file: count for file, count in counts.items() if is_rules(file)}
    for file, (total, never) in rules.items():
        print(f"{file.relative_to(MODULES)}: {total - len(never)} of {total}", end="")
        print("; not", *never) if never else print()
    for name, files in ("all files", counts), ("the rules", rules):
        total = sum(lines for lines, _ in files.values())
        ran = total - sum(len(never) for _, never in files.values())
        print(f"{name}: {ran} of {total} lines ran, or {ran / total:.1%}")
    return ran / total >= COVERAGE_MIN


def link_counting_variant(folder: Path) -> dict[Path, Path]:
    """Returns the modules' files by the wrappers that include them."""
    wrappers = {
        folder / f"{module.name}-{file.name}": file
        for module in built_modules()
        for file in sorted(module.glob("*.c"))
    }
    for wrapper, file in wrappers.items():
        wrapper.write_text(f'#include "{file}"\n')
    link_variant(folder, "-O0 -U_FORTIFY_SOURCE --coverage")
    return wrappers


def check_coverage(folder: Path) -> bool:
    wrappers = link_counting_variant(folder)
    for run in COVERAGE_RUNS:
        options = ["--workload", *run.split()]
        print("vtchain sim", *options, flush=True)
        if violation := first_violation(folder / "vtchain", options):
            sys.exit(violation)
    return report_coverage(wrappers)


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
