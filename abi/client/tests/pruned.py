# SPDX-License-Identifier: Apache-2.0
"""Stand-ins for a pruned node and its archives, and the rules for following them.

They need the folder `server`, as `vtchain ca issue server --hosts 127.0.0.1` makes
it, and a client that trusts its CA. As a program it checks the command `vtchain`.
"""
import json
import os
import ssl
import subprocess
import sys
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler
from socketserver import BaseServer, ThreadingTCPServer, ThreadingUnixStreamServer
from typing import Any

PRUNED, NOT_FOUND, PARAMS = -32007, -32001, -32602
TOKEN = "vt_0123456789abcdef"
TX = "ab" * 32
FOUND = {"result": {"where": "waiting", "stage": "received"}}
# Asks the node at an address, with TOKEN, for a method. Returns the outcome as text.
Ask = Callable[[str, str], str]


class Node:
    """Gives one answer to every call but access.get, and notes its Authorization."""

    def __init__(self, answer: dict[str, Any], unix_path: str = "",
                 tls: bool = False) -> None:
        self.answer = answer
        self.access: dict[str, Any] = {"result": {"rights": ["read"]}}
        self.tokens: list[str | None] = []
        node = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                answer = node.access
                if call["method"] != "access.get":
                    node.tokens.append(self.headers["Authorization"])
                    answer = node.answer
                body = json.dumps({"jsonrpc": "2.0", "id": call["id"], **answer})
                self.send_response(200)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))
                self.send_header("Connection", "close")
                self.end_headers()
                self.wfile.write(body.encode())

            def log_message(self, *_: Any) -> None:
                pass

        self.server: BaseServer
        if unix_path:
            self.server = ThreadingUnixStreamServer(unix_path, Handler)
            self.url = f"unix:{unix_path}"
        else:
            self.server = ThreadingTCPServer(("127.0.0.1", 0), Handler)
            self.url = f"http://127.0.0.1:{self.server.socket.getsockname()[1]}"
        if tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain("server/api.crt", "server/tls.key")
            self.server.socket = context.wrap_socket(self.server.socket,
                                                     server_side=True)
            self.url = self.url.replace("http:", "https:")
        threading.Thread(target=self.server.serve_forever, daemon=True).start()


def error(code: int, message: str) -> dict[str, Any]:
    return {"error": {"code": code, "message": message}}


def pruned(*urls: str | None, height: int | None = None,
           first: int = 0) -> dict[str, Any]:
    archives = [{"name": "data", "api": url, "first_height": first, "last_height": 90}
                for url in urls]
    data = {"chain": "main", "height": height, "first_height": 50, "archives": archives}
    return {"error": {"code": PRUNED, "message": "it is pruned", "data": data}}


def check(ask: Ask, origin: Node | None = None) -> None:
    node = origin or Node({})

    def expect(words: str, answer: dict[str, Any], method: str = "tx.get") -> None:
        node.answer, node.tokens = answer, []
        outcome = ask(node.url, method)
        assert words in outcome, f"no {words!r} in {outcome!r}"
        assert node.tokens == [f"Bearer {TOKEN}"], node.tokens

    archive, broken = Node(FOUND), Node({})
    hiding, stale = Node(error(NOT_FOUND, "no chain")), Node(pruned(archive.url))
    expect("waiting", pruned(None, "ftp://archive", broken.url, hiding.url, stale.url))
    for asked in (archive, broken, hiding, stale):
        assert asked.tokens == [None], asked.tokens

    expect("it is pruned", pruned(hiding.url))
    expect("it is pruned", pruned(archive.url, height=7, first=8))
    expect("it is pruned", pruned(archive.url), "chain.status")
    assert len(archive.tokens) == 1, archive.tokens
    expect("too old", pruned(Node(error(PARAMS, "too old")).url))

    secure = Node(pruned(archive.url), tls=True)
    expect("it is pruned", pruned(secure.url))
    assert secure.tokens == [None], secure.tokens
    if origin is None:
        assert "it is pruned" in ask(secure.url, "tx.get")
    secure.answer = pruned(archive.url, Node(FOUND, tls=True).url)
    expect("waiting", pruned(secure.url))
    assert len(archive.tokens) == 1, "it went from https to http"

    circle = [Node({}) for _ in range(6)]
    for number, member in enumerate(circle):
        member.answer = pruned(member.url, circle[(number + 1) % len(circle)].url)
    expect("it is pruned", pruned(circle[0].url))
    assert [len(member.tokens) for member in circle] == [1, 1, 1, 1, 0, 0]


def ask_command(url: str, method: str) -> str:
    words = ["tx", "show", TX] if method == "tx.get" else ["chain", "status", "main"]
    words.append("--allow-stale")  # These nodes cannot say that they have caught up.
    done = subprocess.run([sys.argv[1], *words, "--node", url, "--json"], text=True,
                          env={**os.environ, "VTCHAIN_TOKEN": TOKEN,
                               "VTCHAIN_TLS_CA": "server/ca.crt"},
                          capture_output=True, check=False)
    return done.stdout + done.stderr


if __name__ == "__main__":
    check(ask_command)
