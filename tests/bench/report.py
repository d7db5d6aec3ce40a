#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the speed targets and writes the marked blocks of docs/performance.md.

Each part's raw result is kept in the folder --results, and the page is written
again from all kept results after each part.
"""
import argparse
import json
import os
import re
import signal
import sys
import time
from pathlib import Path
from typing import Any

from networks import measured, say
from report_measure import FULL, OUTPUTS, QUICK, Lab, vector_paths
from report_rows import ROWS, TABLES, Row
from report_svg import plot

BEGIN = "<!-- make bench-report writes {}from here -->\n"
END = "<!-- make bench-report writes up to here -->\n"
PLOT = "images/latency.svg"
PARTS = (*ROWS, *TABLES)
# What make and the test harnesses print beside a benchmark's results.
NOISE = re.compile(r"  (CC|CCLD|GEN|AR) |\S+: \d+ checks, |Running suite|100%: Checks"
                   r"|ok: |\d+ tests, ")

Kept = dict[str, dict[str, Any]]


def describe_machine() -> str:
    found = re.search(r"^model name\s*: (.*)$", Path("/proc/cpuinfo").read_text(), re.M)
    return (f"{time.strftime('%Y-%m-%d')} on {len(os.sched_getaffinity(0))} cores of "
            f"{found[1] if found else 'an unknown processor'}, whose best vector path "
            f"is `{vector_paths()[0]}`")


def load(folder: Path) -> Kept:
    return {name: json.loads(path.read_text()) for name in PARTS
            if (path := folder / f"{name}.json").exists()}


def format_row(row: Row, part: str) -> str:
    target = verdict = ""
    if row.most is not None:
        target, is_met = f"at most {round(row.most, 2):,g}", row.value <= row.most
    elif row.least is not None:
        target, is_met = f"at least {row.least:g}", row.value >= row.least
    if target:
        verdict = "met" if is_met else "**missed**"
    figure = f"{row.value:,}" if isinstance(row.value, int) else f"{row.value:.2f}"
    return f"| {row.what} | {target} | {figure} | {verdict} | {part} |"


def render(kept: Kept) -> str:
    machines: dict[str, list[str]] = {}
    table, methods = [], []
    for name in ROWS:
        found = name in kept and measured(name, ROWS[name], kept[name]["result"])
        if not found:
            table.append(f"| not measured | | | | {name} |")
            continue
        machines.setdefault(kept[name]["machine"], []).append(name)
        table += [format_row(row, name) for row in found.rows]
        methods.append(f"- **{name}**: {found.method}")
    return "\n".join([
        *(f"Measured on {machine}"
          f"{': ' + ', '.join(names) if len(machines) > 1 else ''}."
          for machine, names in machines.items()),
        "", "| | target | measured | result | part |", "|---|---|---|---|---|", *table,
        "", f"![Latency against offered load]({PLOT})", "", *methods, ""])


def render_table(part: dict[str, Any]) -> str:
    lines = [line for line in part["result"]["table"] if not NOISE.match(line)]
    return "\n".join([f"`{part['result']['command']}`, measured on {part['machine']}.",
                      "", *lines, "", ""])


def replace_block(text: str, begin: str, block: str) -> str:
    head, rest = text.split(begin)
    return head + begin + block + END + rest.split(END, 1)[1]


def write(page: Path, out: Path, kept: Kept) -> None:
    """A table that lacks a result keeps its figures, with their machine."""
    text = page.read_text()
    if out != page or ROWS.keys() <= kept.keys():
        text = replace_block(text, BEGIN.format(""), render(kept))
    for name in kept.keys() & TABLES:
        text = replace_block(text, BEGIN.format(f"{name} "), render_table(kept[name]))
    out.write_text(text)
    (out.parent / PLOT).parent.mkdir(exist_ok=True)
    if "latency" in kept:
        (out.parent / PLOT).write_text(plot(kept["latency"]["result"]))
    for name in kept.keys() & {"scale", "retention"}:
        (out.parent / f"images/{name}.svg").write_text(kept[name]["result"]["plot"])


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--parts", default=",".join(PARTS),
                        help="those to measure, of %(default)s; with `none`, it only "
                             "writes the page")
    parser.add_argument("--quick", action="store_true",
                        help="short loads, to try the report; the page goes into the "
                             "folder of results")
    parser.add_argument("--results", type=Path,
                        help="by default bench-report, or bench-report-quick")
    parser.add_argument("build", type=Path, help="the build folder")
    parser.add_argument("page", type=Path)
    args = parser.parse_args()
    args.parts = set(args.parts.split(",")) - {"none"}
    if unknown := args.parts - set(PARTS):
        parser.error(f"there is no part '{min(unknown)}'; use {', '.join(PARTS)}")
    args.results = args.results or Path("bench-report" + "-quick" * args.quick)
    return args


def main() -> None:
    args = parse_arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    args.results.mkdir(parents=True, exist_ok=True)
    out = args.results / args.page.name if args.quick else args.page
    if args.quick:
        args.parts -= OUTPUTS.keys()
    kept, failed, start = load(args.results), [], time.monotonic()
    names = [name for name in PARTS if name in args.parts]
    write(args.page, out, kept)
    with Lab(args.build, QUICK if args.quick else FULL) as lab:
        for number, name in enumerate(names, 1):
            say(f"[{time.monotonic() - start:3.0f} s] part {number} of {len(names)}: "
                f"{name}")
            lab.four_result = kept.get("four", {}).get("result")
            result = measured(name, lab.part, name)
            if result is None:
                failed.append(name)
                continue
            kept[name] = {"machine": describe_machine(), "result": result}
            (args.results / f"{name}.json").write_text(json.dumps(kept[name], indent=1))
            write(args.page, out, kept)
    print(render(kept))
    say(f"[{time.monotonic() - start:3.0f} s] wrote {out}; {args.results} has the raw "
        "results")
    if out == args.page and (lacking := [name for name in ROWS if name not in kept]):
        say(f"The page's table of targets is unchanged until {', '.join(lacking)} "
            "have a result too.")
    if failed:
        sys.exit("Some parts failed, and keep their earlier result if they have one. "
                 f"Repeat them with --parts {','.join(failed)}")


if __name__ == "__main__":
    main()
