# SPDX-License-Identifier: Apache-2.0
"""Retries and failover among the nodes of one chain."""
import logging
import random
import threading
import time
from collections.abc import Callable, Sequence
from contextvars import ContextVar
from itertools import count
from typing import TypeVar

from .api import RpcCode
from .connection import Connection
from .errors import AccessError, RpcError, UnavailableError, VTChainError
from .health import Health

T = TypeVar("T")
BACKOFF_FIRST = 0.1
BACKOFF_MAX = 2.0
MISSING = (RpcCode.NOT_FOUND, RpcCode.ELSEWHERE, RpcCode.PRUNED)
# The asynchronous API sets this event when nobody awaits the call any more.
CANCELLED: ContextVar[threading.Event] = ContextVar("cancelled")


def is_cancelled() -> bool:
    event = CANCELLED.get(None)
    return event is not None and event.is_set()


def _check_not_cancelled() -> None:
    if is_cancelled():
        raise UnavailableError("the call was cancelled")


def log_outage(error: UnavailableError) -> None:
    logging.getLogger("vtchain_client").warning("no node is healthy: %s", error)


def _cause(refusal: VTChainError | None, is_any_down: bool) -> VTChainError | None:
    """A node that is no coordinator is not at fault while one that may be is down."""
    is_excused = isinstance(refusal, AccessError) and refusal.reason == "no_statements"
    return None if is_any_down and is_excused else refusal


class Transport:
    def __init__(self, nodes: Sequence[Connection], timeout: float, allow_stale: bool,
                 on_outage: Callable[[UnavailableError], object]) -> None:
        self.health, self.on_outage = Health(), on_outage
        self._allow_stale = allow_stale
        self._nodes, self.timeout, self._current = nodes, timeout, 0

    def run(self, task: Callable[[Connection], T], timeout: float | None = None,
            is_lenient: bool = False) -> T:
        """Runs `task` on one healthy node after another while they are unavailable.

        A node that refuses access is not asked again in this run. What one node does
        not find, the others are asked for once. A lenient task is right on a node in
        any state, as a submission is, so it gets the others if no node is healthy.
        """
        deadline = time.monotonic() + (self.timeout if timeout is None else timeout)
        nodes = [*self._nodes[self._current:], *self._nodes[:self._current]]
        refusal: VTChainError | None = None
        is_alone = len(nodes) == 1
        must_check = not (self._allow_stale or is_lenient and is_alone)
        for rounds in count():
            missing, is_any_healthy = None, False
            failures: list[UnavailableError] = []
            for node in list(nodes):
                _check_not_cancelled()
                try:
                    if must_check:
                        self.health.check(node)
                    is_any_healthy = True
                    result = task(node)
                    self._current = self._nodes.index(node)
                    return result
                except UnavailableError as error:
                    failures.append(error)
                except AccessError as error:
                    refusal = error
                    nodes.remove(node)
                except RpcError as error:
                    if error.code not in MISSING:
                        raise
                    missing = error
                if not (is_alone and missing):
                    self.health.forget(node)
            if is_lenient and not is_any_healthy:
                must_check = False
                continue
            if missing or not nodes or time.monotonic() >= deadline or is_cancelled():
                break
            pause = min(BACKOFF_FIRST * 2 ** min(rounds, 10), BACKOFF_MAX)
            time.sleep(pause * random.uniform(0.5, 1))
        raise missing or _cause(refusal, bool(nodes and failures)) or failures[-1]

    def leave(self, node: Connection) -> None:
        """Makes the next run start with another node."""
        self.health.forget(node)
        self._current = (self._nodes.index(node) + 1) % len(self._nodes)

    def close(self) -> None:
        for node in self._nodes:
            node.pool.close()
