# SPDX-License-Identifier: Apache-2.0
"""Clients with everyday bugs. The other users must not notice them."""
import itertools
import random
import socket
import threading
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack, suppress
from functools import partial

from hosts import Host
from network import CHAINS, Network
from watch import Failure, spawn

# More than a node has places for.
LEAKED_CONNECTIONS = 300
DEAF_SUBSCRIBERS = 9
# The seconds for which a client goes on with one node. The node closes idle
# connections sooner, so most samples of its descriptors lack them.
ROUND = 60.0
CALL = b'{"jsonrpc": "2.0", "id": 1, "method": "chain.status", "params": ["main"]}'


class Careless:
    def __init__(self, network: Network, seed: int, payee: str) -> None:
        self.network, self.seed, self.payee = network, seed, payee
        # How often each client has reached a node.
        self.counts: Counter[str] = Counter()
        self._is_ending = threading.Event()
        self._threads: list[threading.Thread] = []
        self._nonces = itertools.count(5)

    def _clients(self) -> list[Callable[[Host, ExitStack], None]]:
        return [self.leak_connections, self.never_read, self.skip_nonce]

    def missing(self) -> list[str]:
        """Returns the clients that have reached no node yet."""
        return [client.__name__ for client in self._clients()
                if not self.counts[client.__name__]]

    def start(self) -> None:
        self._threads = [spawn(client.__name__, partial(self._repeat, client))
                         for client in self._clients()]

    def stop(self) -> None:
        self._is_ending.set()
        for thread in self._threads:
            thread.join()

    def _repeat(self, client: Callable[[Host, ExitStack], None]) -> None:
        chance = random.Random(f"{self.seed} {client.__name__}")
        while not self._is_ending.is_set():
            with ExitStack() as kept:
                # The node may be down, or may turn this client away.
                with suppress(OSError, Failure):
                    client(chance.choice(list(self.network.hosts.values())), kept)
                self._is_ending.wait(ROUND if self.counts[client.__name__] else 1)

    def _request(self, host: Host, kept: ExitStack, line: str,
                 body: bytes = b"") -> socket.socket:
        plain = kept.enter_context(socket.socket())
        plain.settimeout(5)
        # A small buffer is soon full.
        plain.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 2048)
        plain.connect((host.address, 7201))
        connection = kept.enter_context(
            self.network.tls.wrap_socket(plain, server_hostname=host.address))
        connection.sendall(f"{line} HTTP/1.1\r\nHost: {host.address}:7201\r\n"
                           "Content-Type: application/json\r\n"
                           f"Content-Length: {len(body)}\r\n\r\n".encode() + body)
        return connection

    def _count_if_served(self, name: str, connection: socket.socket) -> None:
        self.counts[name] += connection.recv(12) == b"HTTP/1.1 200"

    def leak_connections(self, host: Host, kept: ExitStack) -> None:
        """Each call has a new connection, which is never closed."""
        for _ in range(LEAKED_CONNECTIONS):
            self._count_if_served("leak_connections",
                                  self._request(host, kept, "POST /rpc", CALL))

    def never_read(self, host: Host, kept: ExitStack) -> None:
        """It subscribes, and reads nothing after the status."""
        for chain in itertools.islice(itertools.cycle(CHAINS), DEAF_SUBSCRIBERS):
            self._count_if_served("never_read", self._request(
                host, kept, f"GET /events?chain={chain}&types=final,transaction"))

    def skip_nonce(self, host: Host, _: ExitStack) -> None:
        """The payment must never run, or the payee's statement would show it."""
        self.network.command(host.name, "tx", "send", self.payee, 1, "--nonce",
                             next(self._nonces), "--valid-for", 500, "--wait",
                             "received", "--key", "./careless.key")
        self.counts["skip_nonce"] += 1
