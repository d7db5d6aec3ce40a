# SPDX-License-Identifier: Apache-2.0
"""Runs a network of real processes under load and faults, and then checks it.

Start it with the script `run`, which makes the namespaces. README.md has the method.
"""
import argparse
import csv
import json
import os
import shutil
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from signal import SIGKILL

import audit
import planted
import resources
from careless import Careless
from faults import Operator
from hosts import Build
from network import ARCHIVE, COORDINATOR, Network
from plot import plot
from readers import Receiver, Subscriber
from watch import Failure, describe, now, say, wait_for
from workload import KINDS, Workload

FINDINGS_SHOWN = 20
SKIPPED = 77


class Soak:
    def __init__(self, network: Network, workload: Workload, seed: int) -> None:
        self.network, self.workload, self.seed = network, workload, seed
        network.create(list(workload.keys.values()))
        self.receiver = Receiver(network.webhook_secret)
        self.subscriber = Subscriber(network)
        self.operator = Operator(network, self.receiver, seed)
        self.careless = Careless(network, seed, workload.keys["ann"].address)
        self.samples = resources.start_sampling(network.hosts.values())
        self.trends: list[resources.Trend] = []

    def run(self, seconds: int) -> Iterator[str]:
        """Yields the checker's findings."""
        network, workload = self.network, self.workload
        network.start()
        self.subscriber.start()
        workload.start()
        self.careless.start()
        end = now() + seconds
        while now() < end or self.operator.is_upgrading():
            self.operator.strike()
        wait_for("the workload to cover everything", self._uncovered)
        self.trends = resources.trends(list(self.samples))
        yield from resources.growth(self.trends)
        say("the faults have ended; checking")
        workload.stop()
        self.careless.stop()
        network.wait_until_healthy()
        yield from audit.files(workload)
        yield from audit.statements(workload)
        say("draining")
        workload.drain()
        yield from audit.history(workload, self.subscriber, self.receiver)
        yield from audit.statements(workload)
        yield from audit.leftovers(workload)
        yield from audit.archive(workload)
        audit.problems(network)
        network.current.command("archive", "verify", network.hosts[ARCHIVE].ini)

    def _uncovered(self) -> str | None:
        """On a slow machine, a short run would otherwise check too little."""
        book = self.workload.book
        if missing := KINDS - set(book.counts()):
            return f"nothing of {missing} is acknowledged"
        if idle := self.careless.missing():
            return f"the careless clients {idle} have reached no node"
        if audit.pruned_below(self.network) <= book.transactions[0].height:
            return "the archive's node has not pruned the first transaction"
        return None

    def report(self, findings: list[str]) -> None:
        samples, faults, trends = list(self.samples), self.operator.done, self.trends
        summary = {
            "seed": self.seed, "seconds": round(now()),
            "faults": self.operator.counts(),
            "acknowledged": self.workload.book.counts(),
            "careless": self.careless.counts,
            "trends": [trend._asdict() for trend in trends], "findings": findings}
        Path("report.json").write_text(json.dumps(summary, indent=2) + "\n")
        with open("samples.csv", "w", newline="") as file:
            csv.writer(file).writerows([resources.Sample._fields, *samples])
        if samples:
            title = f"Seed {self.seed}: {len(faults)} faults, "
            title += "failed" if findings else "passed"
            Path("resources.svg").write_text(
                plot(title, self._labels(), samples, faults))
        for name, counts in (("faults", self.operator.counts()),
                             ("acknowledged", self.workload.book.counts())):
            kinds = (f"{counts[kind]} {kind}" for kind in sorted(counts))
            print(f"{sum(counts.values())} {name}: {', '.join(kinds)}")
        for trend in trends:
            print(f"node {trend.host}, {trend.measure}: {trend.middle:.1f}, then "
                  f"{trend.last:.1f}, limit {trend.limit:.1f}")
        if not trends:
            print("Memory was not judged, which takes a whole run of at least "
                  f"{resources.JUDGED_FROM:.0f} s.")
        elif not any(resources.growth(trends)):
            print("Memory and descriptors are flat.")

    def _labels(self) -> dict[str, str]:
        labels = {name: f"{name}: validator" for name in self.network.hosts}
        labels[COORDINATOR] = f"{COORDINATOR}: all history"
        labels[ARCHIVE] = f"{ARCHIVE}: archive, index"
        labels[self.operator.spared.name] += ", not killed"
        return labels

    def end(self, keeps_disks: bool) -> None:
        """The disks vanish with the namespace, so a failed run copies them."""
        for host in self.network.machines().values():
            with suppress(Failure):
                host.stop(SIGKILL)
            if keeps_disks:
                shutil.copytree(host.disk, host.folder / "disk-at-end",
                                ignore=shutil.ignore_patterns("filler"))


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests/soak/run", description=__doc__)
    parser.add_argument("folder", type=Path, help="a new folder for logs and results")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seconds", type=int, default=3600,
                        help="how long the operator causes faults")
    parser.add_argument("--release", type=Path,
                        help="a build of release 0.3.0, with which the nodes begin")
    parser.add_argument("--plant", action="store_true",
                        help="afterwards plant faults, which the checker must find")
    options = parser.parse_args()
    if options.folder.exists():
        parser.error(f"{options.folder} exists; remove it, or name another folder")
    if options.release and not (options.release / "vtchain").exists():
        parser.error(f"{options.release} has no program vtchain")
    return options


def main() -> int:
    options = parse_options()
    current = Build(Path(os.environ["VT_TEST_BUILD_DIR"]).absolute())
    release = options.release and Build(options.release.absolute())
    options.folder.mkdir(parents=True)
    os.chdir(options.folder)
    os.environ.update({f"XDG_{name}_HOME": str(Path(name.lower()).absolute())
                       for name in ("CONFIG", "DATA", "CACHE")})
    try:
        network = Network(current, release)
        soak = Soak(network, Workload(network, options.seed), options.seed)
    except Failure as error:
        print(f"The network could not be set up: {error}")
        return SKIPPED if "missing_tool" in str(error) else 1
    findings: list[str] = []
    try:
        for finding in soak.run(options.seconds):
            findings.append(finding)
        if options.plant and not findings:
            planted.plant_all(soak.workload, soak.subscriber, soak.receiver)
    except (Exception, KeyboardInterrupt) as error:
        findings.append(f"stopped: {describe(error)}")
    soak.end(keeps_disks=bool(findings))
    soak.report(findings)
    for finding in list(dict.fromkeys(findings))[:FINDINGS_SHOWN]:
        print(finding)
    print(f"Seed {options.seed} {'FAILED' if findings else 'passed'} in {now():.0f} s, "
          f"with {sum(os.times()[:4]):.0f} s of processor time; see {Path.cwd()}")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
