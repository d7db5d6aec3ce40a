# SPDX-License-Identifier: Apache-2.0
"""Decides whether a node may answer: it is current and has the client's writes."""
import re
import threading
import time
from collections.abc import Mapping

from .api import NODE_METHODS
from .connection import Connection
from .errors import AccessError, RpcError

VERDICT_SECONDS = 2.0
DIAGNOSTIC = r"chain\.(status|draft_recovery|resume_voting)$|(backup|events|monitor)\."


def is_diagnostic(method: str) -> bool:
    """Operators need these methods most when no node is healthy."""
    return method in NODE_METHODS or re.match(DIAGNOSTIC, method) is not None


class Health:
    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._written = 0
        # The height of each healthy node, and when that verdict expires.
        self._verdicts: dict[Connection, tuple[int, float]] = {}

    def check(self, node: Connection) -> None:
        """Raises UnavailableError unless the node is healthy."""
        with self._lock:
            written = self._written
            height, expiry = self._verdicts.get(node, (-1, 0))
        if height < written or time.monotonic() >= expiry:
            height, fault = _probe(node, written)
            if fault:
                raise node.unavailable(fault)
            if height < written:
                raise node.unavailable(f"it is at block {height}, but this client has "
                                       f"written to block {written}")
            with self._lock:
                self._verdicts[node] = height, time.monotonic() + VERDICT_SECONDS

    def forget(self, node: Connection) -> None:
        with self._lock:
            self._verdicts.pop(node, None)

    def record_write(self, node: Connection, height: int) -> None:
        """Notes that the node has reported a transaction as final in this block."""
        with self._lock:
            self._written = max(self._written, height)
            known, expiry = self._verdicts.get(node, (0, 0))
            self._verdicts[node] = max(known, height), expiry


def _probe(node: Connection, written: int) -> tuple[int, str | None]:
    try:
        status = node.call("chain.status", {})
    except (AccessError, RpcError):
        return written, None  # The client may have only the right to submit.
    return int(status.get("executed_height", 0)), fault_of(status)


def fault_of(status: Mapping[str, object]) -> str | None:
    """Returns why a node with this status is not healthy, if it is not."""
    if status.get("halted"):
        return "its chain is halted"
    if not status.get("quorum_reachable", True):
        return "it cannot reach a quorum of validators"
    if not status.get("caught_up", True):
        return "it has not caught up yet"
    return None
