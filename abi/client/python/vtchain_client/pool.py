# SPDX-License-Identifier: Apache-2.0
"""The idle HTTP connections to one node."""
import os
import selectors
import time
from collections import deque
from contextlib import suppress
from http.client import HTTPConnection

IDLE_MAX = 8
# Well below the 30 seconds after which a node closes an idle connection.
IDLE_SECONDS = 10.0
# Unlike select, poll takes descriptors of any number, but Windows lacks it.
Selector = getattr(selectors, "PollSelector", selectors.SelectSelector)


class Pool:
    """Threads may share it. A forked process does not use its parent's connections."""

    def __init__(self) -> None:
        self._idle: deque[tuple[HTTPConnection, int, float]] = deque()

    def take(self) -> HTTPConnection | None:
        with suppress(IndexError):
            while True:
                http, process, expiry = self._idle.pop()
                if (process == os.getpid() and time.monotonic() < expiry
                        and _is_quiet(http)):
                    return http
                http.close()
        return None

    def keep(self, http: HTTPConnection) -> None:
        if http.sock is None or len(self._idle) >= IDLE_MAX:
            http.close()
        else:
            self._idle.append((http, os.getpid(), time.monotonic() + IDLE_SECONDS))

    def close(self) -> None:
        while http := self.take():
            http.close()


def _is_quiet(http: HTTPConnection) -> bool:
    """An idle connection becomes readable when the node closes it."""
    with Selector() as selector:
        selector.register(http.sock, selectors.EVENT_READ)
        return not selector.select(0)
