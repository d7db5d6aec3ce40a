# SPDX-License-Identifier: Apache-2.0
"""Threads and waits that end the whole run at the first failure."""
import threading
import time
import traceback
from collections.abc import Callable

# How long anything may take once the faults that hinder it have ended.
PATIENCE = 300.0
# An edit may need several epochs, each with hundreds of blocks of notice.
EDIT_PATIENCE = 4 * PATIENCE
POLL = 0.5

_began = time.monotonic()
_failures: list[str] = []
_has_failed = threading.Event()


class Failure(Exception):
    """The network broke a promise, or a step of the run did not succeed."""


def now() -> float:
    """Returns the seconds since the start of the program."""
    return time.monotonic() - _began


def say(words: str) -> None:
    print(f"{time.strftime('%T', time.gmtime())} {now():7.1f}  {words}", flush=True)


def sleep(seconds: float) -> None:
    """Raises the failure of any other thread."""
    if _has_failed.wait(seconds):
        raise Failure(_failures[0])


def wait_for(what: str, obstacle: Callable[[], str | None],
             patience: float = PATIENCE) -> None:
    """Polls until `obstacle` returns None; otherwise it says what is missing."""
    deadline = now() + patience
    while (reason := obstacle()) is not None:
        if now() > deadline:
            raise Failure(f"waited {patience:.0f} s for {what}: {reason}")
        sleep(POLL)


def describe(error: BaseException) -> str:
    if isinstance(error, Failure):
        return str(error)
    return "".join(traceback.format_exception(error))


def spawn(name: str, task: Callable[[], object]) -> threading.Thread:
    def guarded() -> None:
        try:
            task()
        except Exception as error:
            _failures.append(f"{name}: {describe(error)}")
            _has_failed.set()

    thread = threading.Thread(target=guarded, name=name, daemon=True)
    thread.start()
    return thread
