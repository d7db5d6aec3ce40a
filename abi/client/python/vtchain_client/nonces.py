# SPDX-License-Identifier: Apache-2.0
"""The nonces of one account, for any number of threads."""
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from .errors import UnavailableError


class Nonces:
    def __init__(self) -> None:
        # A sender holds this until a node has taken its transaction, so that a
        # rejection leaves no gap that would block later ones.
        self._turn = threading.Lock()
        self._lock = threading.Lock()
        self._in_flight: set[int] = set()
        # Every lower nonce is final, whatever a lagging node says.
        self._floor = 0

    @contextmanager
    def turn(self, timeout: float) -> Iterator[None]:
        if not self._turn.acquire(timeout=min(max(timeout, 0), threading.TIMEOUT_MAX)):
            raise UnavailableError(
                "the timeout passed behind earlier transactions of this key, so this "
                "one was not signed; send it again")
        try:
            yield
        finally:
            self._turn.release()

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
