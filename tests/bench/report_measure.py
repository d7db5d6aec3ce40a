# SPDX-License-Identifier: Apache-2.0
"""The measurements of report.py. Each part returns its raw result as JSON.

A part is a method of Lab, and a function of the same name in report_rows.py.
"""
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from networks import Failed, Tool, say

HERE = Path(__file__).parent
# Beyond a load's own time: the start, funding, signing and the removal of the data.
PATIENCE_SECONDS = 300
# It is above what sixteen nodes reach, and halves the time for signing ahead.
SIXTEEN_RATE = 10_000
# The commit and the ABI version of each baseline. Only the ABI tells them apart.
RELEASES = {"0.1.0": ("877ebae", "1.0"), "0.2.0": ("bac1b6e", "1.1")}
DELAY = "50ms"
# What is in flight must cover the latency at that delay, or it limits the rate.
DELAY_WINDOW = 32_768
MIXED_RATE = 1000
# The parts whose output goes into the page as it is: their targets and BENCH_ARGS.
OUTPUTS = {"retention": ("bench-retention", ""), "archive": ("bench-archive", "12"),
           "exchange": ("bench-exchange", ""), "auction": ("bench-auction", ""),
           "explorer": ("bench-explorer", "--seconds 10"),
           "viewers": ("bench-viewers", ""), "shards": ("bench-shards", ""),
           "schnorr": ("bench-signatures", ""), "proofs": ("bench-proofs", ""),
           "engines": ("bench-engines", ""), "byzantine": ("bench-byzantine", ""),
           "partition": ("bench-partition", ""), "isolation": ("bench-isolation", ""),
           "links": ("bench-links", "")}
SIMULATED = ("universal_light", "universal", "pbft", "raft", "dpos", "pos", "pow")

Result = dict[str, Any]


@dataclass(frozen=True)
class Effort:
    seconds: int
    rounds: int
    senders: int
    # The points of the plot, as shares of a protocol's peak, and their seconds.
    loads: tuple[float, ...]
    point_seconds: int
    overload_seconds: int
    signature_rounds: int
    etcd: tuple[str, ...]
    parallel: tuple[str, ...]
    mixed_accounts: int
    # BENCH_ARGS by make target.
    arguments: dict[str, str]


FULL = Effort(5, 2, 100_000, (0.02, 0.25, 0.5, 0.7, 0.9), 3, 300, 3,
              ("--seconds", "5", "--rounds", "1"), (), 10_000,
              {"bench-sql": "--seconds 10 --rounds 3",
               "bench-journal": "--transfers 600000"})
QUICK = Effort(1, 1, 2_000, (0.02, 0.5), 1, 3, 1,
               ("--seconds", "1", "--rounds", "1"), ("--rounds", "1", "--calls", "64"),
               500,
               {"bench-sql": "--seconds 1",
                "bench-tokens": "--seconds 1 --language c",
                "bench-bids": "--bids 2 --rounds 1",
                "bench-subchains": "--count 4 --seconds 2",
                "bench-scale": "--accounts 1000,2000 --payments 10000",
                "bench-restore": "--accounts 1000,2000 --payments 1000 --rounds 1",
                "bench-journal": "--part transfers --transfers 4000"})


def vector_paths() -> list[str]:
    """Returns the values of VT_SCHNORR_IMPL that work here, the best first."""
    flags = set(Path("/proc/cpuinfo").read_text().split())
    needs = {"ifma": {"avx512ifma"}, "avx2": {"avx2", "fma"}, "portable": set()}
    return [name for name, needed in needs.items() if needed <= flags]


def tool_of(build: Path) -> Tool:
    tool = Tool(build / "vtchain")
    tool.env["VT_PLUGIN_PATH"] = str((build / "plugins-built").resolve())
    return tool


def command_of(target: str, options: str) -> str:
    return f"make {target}" + (f" BENCH_ARGS='{options}'" if options else "")


class Lab:
    def __init__(self, build: Path, effort: Effort) -> None:
        self.build, self.effort = build.resolve(), effort
        self.tool = tool_of(build)
        self.releases: dict[str, Tool] = {}
        self.four_result: Result | None = None

    def __enter__(self) -> "Lab":
        return self

    def __exit__(self, *_: object) -> None:
        for tool in (self.tool, *self.releases.values()):
            tool.close()

    def make(self, target: str, *variables: str) -> subprocess.CompletedProcess[str]:
        """It has no time limit, because make may have to build much first."""
        say(f"        make {target} {' '.join(variables)}")
        return subprocess.run(
            ["make", "-s", "--no-print-directory", "-C", self.build, target,
             *variables], text=True, stdout=subprocess.PIPE)

    def last_line(self, target: str, *variables: str, may_fail: bool = False) -> str:
        done = self.make(target, *variables)
        if done.returncode != 0 and not may_fail:
            raise Failed(f"make {target} has failed")
        return done.stdout.splitlines()[-1]

    def release(self, name: str) -> Tool:
        """It is built when a part first needs it, unless RELEASE_BUILD has it."""
        if name in self.releases:
            return self.releases[name]
        commit, abi = RELEASES[name]
        for folder in os.environ.get("RELEASE_BUILD", "").split():
            tool = tool_of(Path(folder))
            if tool("version")["abi"] == abi:
                return self.releases.setdefault(name, tool)
            tool.close()
        folder = self.last_line("bench-release", f"RELEASE={commit}", "RELEASE_BUILD=")
        return self.releases.setdefault(name, tool_of(Path(folder)))

    def baseline(self) -> str:
        """The variable for a target that compares with release 0.2.0."""
        return f"RELEASE_BUILD={Path(self.release('0.2.0').path).parent}"

    def json_of(self, target: str, *variables: str, options: str = "",
                may_fail: bool = False) -> Result:
        """The result of a make target that takes `--json`."""
        options = f"{options} {self.effort.arguments.get(target, '')}".strip()
        line = self.last_line(target, f"BENCH_ARGS=--json {options}", *variables,
                              may_fail=may_fail)
        return {"command": command_of(target, options), "figures": json.loads(line)}

    def table_of(self, target: str, *variables: str) -> Result:
        """The result of one that prints a table. A missed target is no failure."""
        effort = self.effort.arguments.get(target, "")
        done = self.make(target, f"BENCH_ARGS={effort}", *variables)
        table = [line for line in done.stdout.splitlines() if line.startswith("|")]
        has_verdict = re.search(r"missed|^\| target", done.stdout, re.M)
        if not table or (done.returncode != 0 and not has_verdict):
            raise Failed(f"make {target} has failed")
        return {"command": command_of(target, effort), "table": table}

    def output_of(self, target: str, options: str) -> Result:
        done = self.make(target, f"BENCH_ARGS={options}")
        lines = [line.rstrip() for line in done.stdout.splitlines()]
        if done.returncode != 0 or not lines:
            raise Failed(f"make {target} has failed")
        return {"command": command_of(target, options),
                "table": ["```text", *lines, "```"]}

    def part(self, name: str) -> Result:
        result: Result = (self.output_of(*OUTPUTS[name]) if name in OUTPUTS
                          else getattr(self, name)())
        if name in ("scale", "retention"):
            svg = "bench-scale.svg" if name == "scale" else "retention.svg"
            result["plot"] = (self.build / svg).read_text()
        return result

    def turns(self, rounds: int = 0, **sides: Callable[[], Result]) -> Result:
        """Those that are compared take turns, because a machine's speed drifts."""
        results: Result = {name: [] for name in sides}
        for _ in range(rounds or self.effort.rounds):
            for name, measure in sides.items():
                results[name].append(measure())
        return results

    def beside_release(self, *options: object, rounds: int = 0) -> Result:
        release = self.release("0.2.0")
        return self.turns(
            rounds,
            release=lambda: self.bench("universal", "--binary", *options, tool=release),
            now=lambda: self.bench("universal", "--binary", *options))

    def bench(self, engine: str, *options: object, seconds: int = 0, path: str = "",
              tool: Tool | None = None) -> Result:
        tool, seconds = tool or self.tool, seconds or self.effort.seconds
        path = tool.env["VT_SCHNORR_IMPL"] = path or vector_paths()[0]
        words = ["bench", "--consensus", engine, "--seconds", str(seconds),
                 *map(str, options)]
        say(f"        {'vtchain' if tool is self.tool else tool.path} "
            f"{' '.join(words)} ({path})")
        result: Result = tool(*words, timeout=seconds + PATIENCE_SECONDS)
        if result["final_tps"] == 0:
            raise Failed(f"nothing became final under {engine}")
        return result | {"path": path}

    def run(self, *words: object) -> str:
        env = self.tool.env | {"HOME": os.environ.get("HOME", self.tool.home)}
        env.pop("VT_SCHNORR_IMPL", None)
        done = subprocess.run([str(word) for word in words], env=env, text=True,
                              stdout=subprocess.PIPE, timeout=PATIENCE_SECONDS)
        if done.returncode != 0:
            raise Failed(f"it ended with the code {done.returncode}")
        return done.stdout

    def mixed(self) -> Result:
        options = ("--binary", "--workload", "mixed", "--language", "c",
                   "--accounts", self.effort.mixed_accounts)
        return self.turns(
            1, peak=lambda: self.bench("universal", *options),
            plain=lambda: self.bench("universal", "--binary"),
            steady=lambda: self.bench("universal", *options, "--rate", MIXED_RATE))

    def rate100(self) -> Result:
        return self.beside_release("--rate", 100) | {"rate": 100}

    def rate1000(self) -> Result:
        return self.beside_release("--rate", 1000) | {"rate": 1000}

    def distance(self) -> Result:
        """The time until the last transfer is final counts, so the load is longer."""
        def peak(*options: object) -> Result:
            return self.bench("universal", "--binary", "--window", DELAY_WINDOW,
                              *options, seconds=2 * self.effort.seconds)

        return self.turns(1, near=peak, far=lambda: peak("--delay", DELAY))

    def single(self) -> Result:
        """The release has no --delay, so this tool runs a network that it made."""
        def pay(*options: object) -> Result:
            return self.bench("universal", "--binary", "--delay", DELAY, "--rate", 10,
                              "--accounts", 16, *options, seconds=1)

        def pay_release() -> Result:
            release = self.release("0.2.0")
            with tempfile.TemporaryDirectory(prefix="vt-bench-") as folder:
                release("dev", "--no-web", "--chain", "universal=universal",
                        "--keep", folder, "--for", "1ms")
                return pay("--keep", folder, "--program", release.path,
                           "--plugins", release.env["VT_PLUGIN_PATH"])

        return self.turns(1, release=pay_release, now=pay)

    def tokens(self) -> Result:
        """A language whose compiler is missing must not cost the others' results."""
        return self.json_of("bench-tokens", may_fail=True)

    def bids(self) -> Result:
        return self.json_of("bench-bids", self.baseline())

    def sql(self) -> Result:
        return self.json_of("bench-sql")

    def start(self) -> Result:
        return self.json_of("bench-scale", options="--grown")

    def subchains(self) -> Result:
        return self.json_of("bench-subchains")

    def scale(self) -> Result:
        return self.table_of("bench-scale")

    def simulated(self) -> Result:
        table = ["| NAME | final tx/s | p50 | p99 |", "|---|---|---|---|"]
        for name in SIMULATED:
            run = self.tool("sim", "--replay",
                            str(HERE.parent / f"scenario/overload_{name}.ini"),
                            timeout=PATIENCE_SECONDS)
            table.append(f"| `{name}` | {run['txs_per_second']:,} | "
                         f"{run['p50_us'] / 1e6:.1f} s | {run['p99_us'] / 1e6:.1f} s |")
        return {"command": "vtchain sim --replay tests/scenario/overload_NAME.ini",
                "table": table}

    def journal(self) -> Result:
        return self.table_of("bench-journal", self.baseline())

    def restore(self) -> Result:
        return self.table_of("bench-restore")

    def four(self) -> Result:
        release = self.release("0.1.0")
        return self.turns(release=lambda: self.bench("universal", tool=release),
                          universal=lambda: self.bench("universal", "--binary"),
                          pbft=lambda: self.bench("pbft", "--binary")) | {
            "json": [self.bench("universal")], "raft": [self.bench("raft", "--binary")]}

    def avx2(self) -> Result:
        if "avx2" not in vector_paths():
            raise Failed("this processor has no AVX2")
        return self.bench("universal", "--binary", path="avx2")

    def senders(self) -> Result:
        return self.beside_release("--accounts", self.effort.senders, rounds=1)

    def sixteen(self) -> Result:
        return {engine: self.bench(engine, "--binary", "--nodes", 16,
                                   "--rate", SIXTEEN_RATE)
                for engine in ("universal", "pbft")}

    def signatures(self) -> Result:
        rounds = self.effort.signature_rounds
        table = self.run(self.build / "tests/bench/signatures", rounds)
        gains = re.findall(r"^(\w+) +1024 .*? ([\d.]+)x", table, re.M)
        salted = re.findall(r"bad signatures: ([\d.]+)x", table)
        return {"rounds": rounds, "table": table, "salted": max(map(float, salted)),
                "gains": {path: float(gain) for path, gain in gains}}

    def curve(self, engine: str) -> list[Result]:
        runs = (self.four_result[engine] if self.four_result
                else [self.bench(engine, "--binary")])
        peak = max(run["final_tps"] for run in runs)
        return [self.bench(engine, "--binary", "--rate", round(peak * share),
                           seconds=self.effort.point_seconds)
                for share in self.effort.loads]

    def latency(self) -> Result:
        return {engine: self.curve(engine) for engine in ("universal", "pbft")}

    def script(self, name: str, *options: object) -> Result:
        result: Result = json.loads(
            self.run(sys.executable, HERE / name, "--json", *options, self.tool.path))
        return result

    def etcd(self) -> Result:
        return self.script("etcd.py", "--load", self.build / "tests/bench/etcd_load",
                           *self.effort.etcd) | {"options": self.effort.etcd}

    def parallel(self) -> Result:
        return self.script("parallel.py", *self.effort.parallel)

    def overload(self) -> Result:
        return self.bench("universal", "--overload",
                          seconds=self.effort.overload_seconds)
