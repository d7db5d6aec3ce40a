# SPDX-License-Identifier: Apache-2.0
"""Retries and failover among the nodes of one chain."""
import logging
import random
import time
from collections.abc import Callable, Sequence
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


def log_outage(error: UnavailableError) -> None:
    logging.getLogger("vtchain_client").warning("no node is healthy: %s", error)


class Transport:
    def __init__(self, nodes: Sequence[Connection], timeout: float, allow_stale: bool,
                 on_outage: Callable[[UnavailableError], object]) -> None:
        self.health, self.on_outage = Health(), on_outage
        self._allow_stale = allow_stale
        self._nodes, self._timeout, self._current = nodes, timeout, 0

    def run(self, task: Callable[[Connection], T], timeout: float | None = None,
            is_lenient: bool = False, is_submission: bool = False) -> T:
        """Runs `task` on one healthy node after another while they are unavailable.

        A node that refuses access is not asked again in this run. What one node does
        not find, the others are asked for once. A lenient run turns to unhealthy
        nodes after the first round.
        """
        deadline = time.monotonic() + (self._timeout if timeout is None else timeout)
        nodes = [*self._nodes[self._current:], *self._nodes[:self._current]]
        refusal: VTChainError | None = None
        is_alone = len(nodes) == 1
        must_check = not (self._allow_stale or is_lenient and is_alone)
        warn = self.on_outage if is_alone else None
        for rounds in count():
            missing = None
            for node in list(nodes):
                try:
                    if must_check:
                        self.health.check(node, is_submission, warn)
                    result = task(node)
                    self._current = self._nodes.index(node)
                    return result
                except UnavailableError as error:
                    failure = error
                except AccessError as error:
                    refusal = error
                    nodes.remove(node)
                except RpcError as error:
                    if error.code not in MISSING:
                        raise
                    missing = error
                if not (is_alone and missing):
                    self.health.forget(node)
            if is_lenient and must_check and not missing:
                must_check = False
                continue
            if missing or not nodes or time.monotonic() >= deadline:
                break
            pause = min(BACKOFF_FIRST * 2 ** min(rounds, 10), BACKOFF_MAX)
            time.sleep(pause * random.uniform(0.5, 1))
        raise missing or refusal or failure

    def leave(self, node: Connection) -> None:
        """Makes the next run start with another node."""
        self.health.forget(node)
        self._current = (self._nodes.index(node) + 1) % len(self._nodes)

    def close(self) -> None:
        for node in self._nodes:
            node.pool.close()
