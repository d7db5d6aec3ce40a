# SPDX-License-Identifier: Apache-2.0
"""The nonces of one account, for any number of threads."""
import threading
import time
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager

from .errors import UnavailableError


class Nonces:
    def __init__(self) -> None:
        # The first sender has the turn until a node has taken its transaction, so that
        # a rejection leaves no gap that would block later ones. A timed lock would not
        # keep a sender's place.
        self._queue: deque[threading.Event] = deque()
        # When a node last took a transaction of the queue.
        self._taken_at = time.monotonic()
        self._lock = threading.Lock()
        self._in_flight: set[int] = set()
        # Every lower nonce is final, whatever a lagging node says.
        self._floor = 0

    @contextmanager
    def turn(self, timeout: float) -> Iterator[None]:
        """The body must raise an exception unless a node takes its transaction."""
        turn = threading.Event()
        with self._lock:
            self._queue.append(turn)
            self._queue[0].set()
        try:
            self._await(turn, timeout)
            yield
            self._taken_at = time.monotonic()
        finally:
            with self._lock:
                self._queue.remove(turn)
                if self._queue:
                    self._queue[0].set()

    def _await(self, turn: threading.Event, timeout: float) -> None:
        left = timeout
        while not turn.wait(min(left, threading.TIMEOUT_MAX)):
            left = timeout - (time.monotonic() - self._taken_at)
            if left <= 0:
                raise UnavailableError(
                    "no node took an earlier transaction of this key within the "
                    "timeout, so this one was not signed; send it again")

    def reserve(self, reported: int) -> int:
        """Reserves the lowest free nonce, given the next one according to a node."""
        with self._lock:
            nonce = max(reported, self._floor)
            while nonce in self._in_flight:
                nonce += 1
            self._in_flight.add(nonce)
            return nonce

    def release(self, nonce: int, is_final: bool) -> None:
        with self._lock:
            self._in_flight.discard(nonce)
            if is_final:
                self._floor = max(self._floor, nonce + 1)
