# SPDX-License-Identifier: Apache-2.0
"""The measurements of report.py. Each part returns its raw result as JSON."""
import json
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from networks import Failed, Tool, say

HERE = Path(__file__).parent
# Beyond a load's own time: the start, funding, signing and the removal of the data.
PATIENCE_SECONDS = 300
# It is above what sixteen nodes reach, and halves the time for signing ahead.
SIXTEEN_RATE = 10_000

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


FULL = Effort(5, 2, 100_000, (0.02, 0.25, 0.5, 0.7, 0.9), 3, 300, 3,
              ("--seconds", "5", "--rounds", "1"), ())
QUICK = Effort(1, 1, 2_000, (0.02, 0.5), 1, 3, 1,
               ("--seconds", "1", "--rounds", "1"), ("--rounds", "1", "--calls", "64"))


def vector_paths() -> list[str]:
    """Returns the values of VT_SCHNORR_IMPL that work here, the best first."""
    flags = set(Path("/proc/cpuinfo").read_text().split())
    needs = {"ifma": {"avx512ifma"}, "avx2": {"avx2", "fma"}, "portable": set()}
    return [name for name, needed in needs.items() if needed <= flags]


def tool_of(build: Path) -> Tool:
    tool = Tool(build / "vtchain")
    tool.env["VT_PLUGIN_PATH"] = str((build / "plugins-built").resolve())
    return tool


class Lab:
    def __init__(self, build: Path, release: Path, effort: Effort) -> None:
        self.build, self.effort = build.resolve(), effort
        self.tool, self.release = tool_of(build), tool_of(release)
        self.four_result: Result | None = None

    def __enter__(self) -> "Lab":
        return self

    def __exit__(self, *_: object) -> None:
        self.tool.close()
        self.release.close()

    def bench(self, engine: str, *options: object, seconds: int = 0, path: str = "",
              tool: Tool | None = None) -> Result:
        tool, seconds = tool or self.tool, seconds or self.effort.seconds
        path = tool.env["VT_SCHNORR_IMPL"] = path or vector_paths()[0]
        words = ["bench", "--engine", engine, "--seconds", str(seconds),
                 *map(str, options)]
        say(f"        {'0.1.0' if tool is self.release else 'vtchain'} "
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

    def four(self) -> Result:
        """Those that are compared take turns, because a machine's speed drifts."""
        rounds = [{"release": self.bench("universal", tool=self.release),
                   "universal": self.bench("universal", "--binary"),
                   "pbft": self.bench("pbft", "--binary")}
                  for _ in range(self.effort.rounds)]
        return {name: [one[name] for one in rounds] for name in rounds[0]} | {
            "json": [self.bench("universal")], "raft": [self.bench("raft", "--binary")]}

    def avx2(self) -> Result:
        if "avx2" not in vector_paths():
            raise Failed("this processor has no AVX2")
        return self.bench("universal", "--binary", path="avx2")

    def senders(self) -> Result:
        return self.bench("universal", "--binary", "--accounts", self.effort.senders)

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
