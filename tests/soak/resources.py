# SPDX-License-Identifier: Apache-2.0
"""Samples each node's memory, descriptors and disk, and judges whether they grow."""
import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from statistics import median
from typing import NamedTuple

from hosts import MIB, Host
from watch import now, sleep, spawn

INTERVAL = 2.0
# In a shorter run the caches are still filling.
JUDGED_FROM = 900.0
# How far a median may rise from the middle third of the run to the last: by this
# share, and this many MiB or descriptors.
GROWTH_SHARE = 0.1
GROWTH_SLACK = {"memory": 2.0, "descriptors": 8.0}


class Sample(NamedTuple):
    time: float
    host: str
    pid: int
    # MiB of anonymous memory, resident or swapped. Mapped files count as disk.
    memory: float
    descriptors: int
    # MiB.
    disk: float


class Trend(NamedTuple):
    host: str
    measure: str
    middle: float
    last: float
    limit: float


def start_sampling(hosts: Iterable[Host]) -> list[Sample]:
    """Returns a list that grows. A node that has ended by itself fails the run."""
    samples: list[Sample] = []

    def keep_sampling() -> None:
        while True:
            samples.extend(filter(None, map(_sample, hosts)))
            sleep(INTERVAL)

    spawn("the monitor", keep_sampling)
    return samples


def _sample(host: Host) -> Sample | None:
    if (pid := host.pid()) is None:
        return None
    try:
        status = Path(f"/proc/{pid}/status").read_text()
        descriptors = len(os.listdir(f"/proc/{pid}/fd"))
    except OSError:
        return None  # The operator has just killed it.
    kib = sum(map(int, re.findall(r"(?:RssAnon|VmSwap):\s*(\d+)", status)))
    return Sample(round(now(), 1), host.name, pid, round(kib / 1024, 2), descriptors,
                  round(host.disk_used() / MIB, 2)) if kib else None


def trends(samples: list[Sample]) -> list[Trend]:
    """A run that is too short to judge has no trends."""
    if not samples or (end := samples[-1].time) < JUDGED_FROM:
        return []
    found = []
    for host in sorted({sample.host for sample in samples}):
        for measure, slack in GROWTH_SLACK.items():
            middle, last = (
                median(getattr(sample, measure) for sample in samples
                       if sample.host == host
                       and third <= 3 * sample.time / end <= third + 1)
                for third in (1, 2))
            found.append(Trend(host, measure, middle, last,
                               middle * (1 + GROWTH_SHARE) + slack))
    return found


def growth(measured: list[Trend]) -> Iterator[str]:
    for trend in measured:
        if trend.last > trend.limit:
            yield (f"growth: the {trend.measure} of node {trend.host} rose from "
                   f"{trend.middle:.1f} to {trend.last:.1f}")
