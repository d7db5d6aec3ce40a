# SPDX-License-Identifier: Apache-2.0
"""A TCP relay in front of the test's server that breaks one request on demand."""

import contextlib
import select
import socket
import threading
from typing import Callable, Optional

# It gets the client, the server and the request. Then the relay closes both.
Fault = Callable[[socket.socket, socket.socket, bytes], None]

SYNC = b"S\0\0\0\4"  # the message that ends a pipeline


class Relay:
    def __init__(self, server_port: int) -> None:
        self.server_port = server_port
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port: int = self.listener.getsockname()[1]
        self.fault: Optional[Fault] = None
        self.is_down = False
        # Another name of the same length makes the relay look like another server.
        self.database = b"postgres"
        self.pipelines = 0
        self.last_request = b""
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _ = self.listener.accept()
                threading.Thread(target=self.serve, args=[client], daemon=True).start()

    def serve(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError):
            with socket.create_connection(("127.0.0.1", self.server_port)) as server:
                for end in client, server:
                    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                while self.forward(client, server):
                    pass

    def forward(self, client: socket.socket, server: socket.socket) -> bool:
        source = select.select([client, server], [], [])[0][0]
        data = source.recv(1 << 16)
        if not data or self.is_down:
            return False
        if source is server:
            client.sendall(data)
            return True
        fault, self.fault = self.fault, None
        if fault:
            fault(client, server, data)
            return False
        self.pipelines += data.count(SYNC)
        self.last_request = data
        key = b"\0database\0"
        server.sendall(data.replace(key + b"postgres", key + self.database))
        return True


def drain(end: socket.socket) -> None:
    """Returns when the other side has closed."""
    with contextlib.suppress(ConnectionError):
        while end.recv(1 << 16):
            pass


def cut_after(count: int) -> Fault:
    """The server handles the first bytes of the request, and no answer returns."""

    def fault(client: socket.socket, server: socket.socket, request: bytes) -> None:
        while len(request) < count and not request.endswith(SYNC):
            request += client.recv(1 << 16)
        server.sendall(request[:count])
        server.shutdown(socket.SHUT_WR)
        drain(server)

    return fault


def lose_answer(client: socket.socket, server: socket.socket, request: bytes) -> None:
    cut_after(1 << 30)(client, server, request)


def fall_silent(client: socket.socket, server: socket.socket, request: bytes) -> None:
    server.sendall(request)
    drain(client)
