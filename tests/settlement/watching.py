# SPDX-License-Identifier: Apache-2.0
"""Reads what waits and what the monitor finds, as a user or a governor would."""
import subprocess
from typing import Any

from harness import Chain, wait_until

Json = dict[str, Any]


def text_of(*args: object) -> str:
    """What a command prints for people, on both streams."""
    return subprocess.run(["vtchain", *map(str, args)], text=True, check=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT).stdout


class Watcher:
    def __init__(self, chain: Chain) -> None:
        self.chain = chain

    def waits(self, name: str) -> list[Json]:
        return list(self.chain.run("settlement", "waiting", self.chain.account(name)))

    def reason(self, name: str, reason: str) -> Json:
        """Waits until something of this account has that reason."""
        try:
            return dict(wait_until(reason, lambda: next(
                (row for row in self.waits(name) if row["reason"] == reason), None)))
        except AssertionError:
            print(self.waits(name))
            raise

    def obey(self, command: str, key: str) -> None:
        """Runs a command that `settlement waiting` has offered."""
        self.chain.run(*command.split()[1:], key=key)

    def reserves(self, symbol: str) -> Json:
        return next(row for row in self.chain.run("settlement", "reserves")
                    if row["symbol"] == symbol)

    def finds(self, *kinds: str) -> str:
        """Waits for these findings, and returns the monitor's words."""
        wait_until(f"the findings {kinds}", lambda: set(kinds) <= self.chain.findings())
        return str(self.chain.run("monitor")["findings"])

    def lacks(self, *kinds: str) -> None:
        wait_until(f"the end of {kinds}",
                   lambda: not set(kinds) & self.chain.findings())
