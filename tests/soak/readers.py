# SPDX-License-Identifier: Apache-2.0
"""Those who follow the chains: a subscriber, a webhook's receiver and the SQL index."""
import base64
import hmac
import json
import sqlite3
import ssl
from collections import defaultdict
from contextlib import closing
from dataclasses import dataclass, field
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from hosts import CLIENT_ADDRESS
from network import ARCHIVE, CHAINS, WEBHOOK_PORT, Network
from sender import TRANSIENT
from watch import sleep, spawn


@dataclass
class Heard:
    """What a reader has been told about one chain, in that order."""

    # The height, the id and the number of transactions.
    blocks: list[tuple[int, str, int]] = field(default_factory=list)
    # The height and the id.
    transactions: list[tuple[int, str]] = field(default_factory=list)
    # The height and the timer's number.
    timers: list[tuple[int, int]] = field(default_factory=list)
    # The planted fault: transactions are dropped while this is set.
    is_deaf: bool = False

    def add(self, kind: str, data: dict[str, Any]) -> None:
        if kind == "final":
            self.blocks.append((data["height"], data["id"], data["tx_count"]))
        elif kind == "timer":
            self.timers.append((data["height"], data["timer"]))
        elif not self.is_deaf:
            self.transactions.append((data["height"], data["tx"]["id"]))

    def height(self) -> int:
        return self.blocks[-1][0] if self.blocks else 0


class Subscriber:
    """It follows each chain from its first block, and changes nodes when one fails."""

    def __init__(self, network: Network) -> None:
        self.heard = {chain: Heard() for chain in CHAINS}
        self._network = network

    def start(self) -> None:
        for chain in CHAINS:
            spawn(f"the subscriber of {chain}", partial(self._follow, chain))

    def _follow(self, chain: str) -> None:
        client, after = self._network.client(chain), None
        while True:
            try:
                for event in client.events(["final", "transaction", "timer"], start=1,
                                           after=after):
                    self.heard[chain].add(event.type, event.data)
                    after = event.id
            except TRANSIENT:
                # The only node that has not pruned the position may be down.
                sleep(1)


class Receiver(ThreadingHTTPServer):
    """It checks each signature, and ignores an id that it has seen."""

    def __init__(self, secret: bytes) -> None:
        super().__init__((CLIENT_ADDRESS, WEBHOOK_PORT), Delivery,
                         bind_and_activate=False)
        # Its node may also run a subchain that an edit has created.
        self.heard: dict[str, Heard] = defaultdict(Heard)
        self.secret, self.is_down = secret, False
        self.seen: set[str] = set()
        # The server's own binding would look its name up in the DNS.
        self.socket.bind(self.server_address)
        self.server_activate()
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("receiver/api.crt", "receiver/tls.key")
        self.socket = tls.wrap_socket(self.socket, server_side=True,
                                      do_handshake_on_connect=False)
        spawn("the webhook's receiver", self.serve_forever)


class Delivery(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Receiver

    def handle(self) -> None:
        try:
            super().handle()
        except OSError:
            self.close_connection = True  # The node was killed.

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(self._accept(body))
        self.send_header("Content-Length", "0")
        self.end_headers()

    def _accept(self, body: bytes) -> int:
        name = self.headers["webhook-id"]
        signed = f"{name}.{self.headers['webhook-timestamp']}.".encode() + body
        digest = base64.b64encode(hmac.digest(self.server.secret, signed, "sha256"))
        if self.headers["webhook-signature"] != f"v1,{digest.decode()}":
            return 401
        if self.server.is_down:
            return 503
        if name not in self.server.seen:
            self.server.seen.add(name)
            event = json.loads(body)
            self.server.heard[event["data"]["chain"]].add(
                event["type"].removeprefix("chain."), event["data"])
        return 200


def index_file(network: Network, chain: str) -> Path:
    return network.hosts[ARCHIVE].disk / "data" / f"index-{chain}.sqlite"


def query_index(network: Network, chain: str, query: str) -> list[Any]:
    uri = f"{index_file(network, chain).as_uri()}?mode=ro"
    with closing(sqlite3.connect(uri, uri=True, timeout=30)) as database:
        return database.execute(query).fetchall()
