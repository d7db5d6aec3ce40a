# SPDX-License-Identifier: Apache-2.0
"""The durations of tests: those of the last run, and the committed table."""

import re
from pathlib import Path
from typing import NamedTuple

TABLE = Path(__file__).with_name("durations.txt")
HEADER = """\
# Seconds that each test takes: elapsed, and of processor time. They decide the
# order of a run, and what fits into `quickstart check` and `make check-changed`;
# no test is judged by them. `make record-durations` rewrites this file.
"""


class Duration(NamedTuple):
    elapsed: float
    cpu: float


UNKNOWN = Duration(20, 10)


def result_file(test: str, suffix: str) -> Path:
    """The test's .log or .trs file, relative to the build folder."""
    return Path(test.removesuffix(".ini") + suffix)


def recorded() -> dict[str, Duration]:
    rows = [line.split() for line in TABLE.read_text().splitlines() if line[0] != "#"]
    return {test: Duration(float(elapsed), float(cpu)) for elapsed, cpu, test in rows}


def measured(test: str) -> Duration | None:
    """The duration of the test's last run in this build folder, if it passed."""
    path = result_file(test, ".trs")
    text = path.read_text() if path.exists() else ""
    seconds = re.search(r"^:seconds: (\S+) (\S+) (\S+)$", text, re.M)
    if not seconds or ":test-result: PASS" not in text:
        return None
    elapsed, user, system = map(float, seconds.groups())
    return Duration(elapsed, user + system)


def record(tests: list[str]) -> None:
    known = recorded()
    rows = [
        f"{duration.elapsed:5.1f} {duration.cpu:5.1f} {test}\n"
        for test in sorted(tests)
        if (duration := measured(test) or known.get(test))
    ]
    TABLE.write_text(HEADER + "".join(rows))
