# SPDX-License-Identifier: Apache-2.0
"""Repeats a call for pruned data at the archives that the node names."""
from collections.abc import Callable, Iterator
from typing import Any

from .api import RpcCode
from .errors import VTChainError

HOPS_MAX = 4
# Only reads are followed, so that no node can have a command run elsewhere.
FOLLOWED = ("block.get", "tx.get", "tx.proof", "account.get", "balance.get")
# An archive that hides the chain from strangers says "not found".
UNINFORMATIVE = (RpcCode.PRUNED, RpcCode.DENIED, RpcCode.NOT_FOUND)


def follow(method: str, url: str, reply: Any, ask: Callable[[str], Any]) -> Any:
    """Returns the first result of an archive, or else the most telling error."""
    trail: list[str] = []

    def add(source: str, answer: Any) -> None:
        for named in _archives(source, answer):
            if named not in trail and len(trail) < HOPS_MAX:
                trail.append(named)

    if method in FOLLOWED:
        add(url, reply)
    for archive in trail:
        try:
            answer = ask(archive)
        except VTChainError:
            continue
        match answer:
            case {"error": {"code": code}}:
                add(archive, answer)
                reply = reply if code in UNINFORMATIVE else answer
            case {"result": _}:
                return answer
    return reply


def _archives(source: str, reply: Any) -> Iterator[str]:
    schemes = ("https://",) if source.startswith("https:") else ("https://", "http://")
    match reply:
        case {"error": {"code": RpcCode.PRUNED,
                        "data": {"archives": [*found]} as data}}:
            height = data.get("height")
            for archive in found:
                match archive:
                    case {"api": str(url), "first_height": int(first)}:
                        is_later = isinstance(height, int) and first > height
                        if url.startswith(schemes) and not is_later:
                            yield url
