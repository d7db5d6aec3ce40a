# SPDX-License-Identifier: Apache-2.0
"""A client of `vtchain contract test --serve`.

The manual's page contract-tests.md lists the steps and their options.
"""

from __future__ import annotations

import json
import subprocess
from decimal import Decimal
from pathlib import Path
from typing import Any

FOLDER = Path(__file__).resolve().parent.parent


class ChainError(Exception):
    """A failed step. `name` is that of the contract's error."""

    def __init__(self, name: str, message: str) -> None:
        super().__init__(message)
        self.name = name


def _to_json(value: object) -> str:
    if isinstance(value, bytes):
        return value.hex()
    if isinstance(value, Decimal):
        return format(value, "f")
    raise TypeError(f"{type(value).__name__} cannot be an argument of a contract")


class Chain:
    """An empty chain. Close it after the test, or use it in a `with` statement."""

    def __init__(self, folder: Path | str = FOLDER) -> None:
        self._process = subprocess.Popen(
            ["vtchain", "contract", "test", str(folder), "--serve"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        )

    def step(self, name: str, *args: object, **options: object) -> Any:
        """Runs any step. The options `as` and `from` are written `as_` and `from_`."""
        assert self._process.stdin and self._process.stdout
        named = {key.rstrip("_"): value for key, value in options.items()}
        request = json.dumps([name, named, *args], default=_to_json)
        print(request, file=self._process.stdin, flush=True)
        line = self._process.stdout.readline()
        if not line:
            raise EOFError("vtchain has ended: see its messages")
        reply = json.loads(line)
        if "error" in reply:
            raise ChainError(reply["error"], reply["message"])
        return reply["result"]

    def deploy(self, *args: object, **options: object) -> str:
        """Returns the contract's address."""
        return str(self.step("deploy", *args, **options))

    def call(self, contract: str, method: str, *args: object, **options: object) -> Any:
        return self.step("call", contract, method, *args, **options)

    def query(self, contract: str, name: str, *args: object, **options: object) -> Any:
        return self.step("ask", contract, name, *args, **options)

    def wait(self, time: str) -> None:
        """Lets time pass, such as "30d"."""
        self.step("wait", time)

    def events(self) -> list[dict[str, Any]]:
        """Returns those of the last transaction."""
        return list(self.step("events"))

    def close(self) -> None:
        self._process.communicate()

    def __enter__(self) -> Chain:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()
