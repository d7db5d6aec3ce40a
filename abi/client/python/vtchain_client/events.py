# SPDX-License-Identifier: Apache-2.0
"""A subscription that survives the loss of nodes."""
import time
from collections.abc import Generator, Iterator, Sequence
from contextlib import ExitStack, closing, suppress
from dataclasses import dataclass
from http.client import HTTPResponse
from typing import Any, Literal
from urllib.parse import urlencode

from .connection import RESPONSE_MAX, Connection
from .errors import UnavailableError
from .transport import Transport, is_cancelled

EventType = Literal["final", "transaction", "timer", "halted"]
# A node sends a comment every 15 seconds.
SILENCE_MAX = 40.0
RECONNECT = 0.1
# A busy node is behind for moments, which is no outage.
GRACE = 1.0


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

    while not is_cancelled():
        stack = ExitStack()
        try:
            node, response = transport.run(connect, is_lenient=True)
        except UnavailableError as error:
            if is_cancelled():
                return
            transport.on_outage(error)
            time.sleep(GRACE)
            continue
        has_moved = False
        with closing(_read(node, response, stack)) as events:
            for event in events:
                if is_cancelled():
                    return
                if event is None:
                    if has_moved := _has_better_node(transport, node):
                        break
                elif event.type in types:
                    after = after if event.type == "halted" else _position(event)
                    yield event
        if not has_moved:
            transport.leave(node)
        time.sleep(RECONNECT)


def _position(event: Event) -> str:
    """With the block's id, a node that has another history refuses to continue."""
    return f"{event.id}@{event.data['block']}" if "block" in event.data else event.id


def _has_better_node(transport: Transport, node: Connection) -> bool:
    try:
        return transport.run(lambda healthy: healthy is not node, GRACE)
    except UnavailableError as error:
        transport.on_outage(error)
        return False


def _read(node: Connection, response: HTTPResponse,
          stack: ExitStack) -> Generator[Event | None, None, None]:
    """Ends when the stream fails, and closes it."""
    with suppress(UnavailableError), stack:
        yield from _split(node, response)


def _split(node: Connection, response: HTTPResponse) -> Iterator[Event | None]:
    """Splits server-sent events, whose fields are one line each. None is a comment."""
    fields = {b"event": b"", b"id": b"", b"data": b""}
    while (line := response.readline(RESPONSE_MAX)).endswith(b"\n"):
        name, _, value = line.partition(b":")
        if name in fields:
            fields[name] = value.strip()
        elif not name:
            yield None
        elif line == b"\n" and fields[b"data"]:
            kind, place, data = fields.values()
            fields = dict.fromkeys(fields, b"")
            yield Event(kind.decode(), place.decode(), node.parse(data))
