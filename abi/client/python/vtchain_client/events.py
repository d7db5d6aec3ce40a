# SPDX-License-Identifier: Apache-2.0
"""A subscription that survives the loss of nodes."""
import math
import time
from collections.abc import Generator, Iterator, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from http.client import HTTPResponse
from typing import Any, Literal
from urllib.parse import urlencode

from .connection import RESPONSE_MAX, Connection
from .errors import UnavailableError
from .transport import Transport

EventType = Literal["final", "transaction", "timer", "halted"]
# A node sends a comment every 15 seconds.
SILENCE_MAX = 40.0
RECONNECT = 0.1


@dataclass(frozen=True)
class Event:
    """The manual's page on the API describes the data of each type."""

    type: str
    id: str
    data: dict[str, Any]


def subscribe(transport: Transport, types: Sequence[EventType], start: int,
              after: str | None, proof: bool) -> Generator[Event, None, None]:
    query = {"types": ",".join(types), "from": start, "proof": str(proof).lower()}

    def connect(node: Connection) -> tuple[Connection, HTTPResponse]:
        path = "/events?" + urlencode(query | {"chain": node.chain})
        headers = {"Last-Event-ID": after} if after else {}
        return node, stack.enter_context(node.open(path, None, headers, SILENCE_MAX))

    while True:
        with suppress(UnavailableError), ExitStack() as stack:
            node, response = transport.run(connect, math.inf)
            for event in _read(node, response):
                if event.type in types:
                    after = after if event.type == "halted" else event.id
                    yield event
        transport.leave(node)
        time.sleep(RECONNECT)


def _read(node: Connection, response: HTTPResponse) -> Iterator[Event]:
    """Splits a node's server-sent events, whose fields are one line each."""
    fields = {b"event": b"", b"id": b"", b"data": b""}
    while (line := response.readline(RESPONSE_MAX)).endswith(b"\n"):
        name, _, value = line.partition(b":")
        if name in fields:
            fields[name] = value.strip()
        elif line == b"\n" and fields[b"data"]:
            kind, place, data = fields.values()
            fields = dict.fromkeys(fields, b"")
            yield Event(kind.decode(), place.decode(), node.parse(data))
