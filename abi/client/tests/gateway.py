# SPDX-License-Identifier: Apache-2.0
"""A proxy that serves a node below a path prefix, and can make it seem cut off."""
import http.client
import json
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

PREFIX = "/a/ledger"
REFUSED = -32000


class Gateway:
    """Its event streams have only keep-alive comments, like those of a cut-off node.

    `status` replaces members of chain.status, and `methods` lists the calls so far.
    `on_submit` gets the bytes of each tx.submit in hexadecimal, and may return the code
    of a refusal to give in the node's place; an OSError in it closes the connection.
    `account` replaces members of account.get. `clock_offset` shifts the node's clock.
    `on_statement` gets the parameters and the result of each account.statement, and may
    change the result. `error_message` replaces the message of the node's errors.
    Each contract.get takes the first of `contracts`, which replaces its members.
    A method takes the first of its `failures`: an HTTP status, the code of a JSON-RPC
    error, or 0 for a lost connection.
    """

    def __init__(self, target: str, **status: Any) -> None:
        self.status = status
        self.account: dict[str, Any] = {}
        self.contracts: list[dict[str, Any]] = []
        self.on_submit: Callable[[str], str | None] = lambda _: None
        self.on_statement: Callable[[Any, Any], object] = lambda _, __: None
        self.failures: dict[str, list[int]] = {}
        self.clock_offset = 0.0
        self.error_message = ""
        self.methods: list[str] = []
        self.connections = self.streams = 0
        gateway = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def handle(self) -> None:
                gateway.connections += 1
                with suppress(OSError):
                    super().handle()

            def do_POST(self) -> None:
                assert self.path in (PREFIX + "/rpc", PREFIX + "/submit/trade")
                path = self.path.removeprefix(PREFIX)
                request = self.rfile.read(int(self.headers["Content-Length"]))
                call = json.loads(request) if path == "/rpc" else {"method": path}
                method = call["method"]
                status, reply = gateway.intercept(call)
                reply = reply or self.forward(path, request)
                gateway.methods.append(method)
                if method == "chain.status" and "result" in reply:
                    reply["result"] |= gateway.status
                if method == "account.get" and "result" in reply:
                    reply["result"] |= gateway.account
                if method == "contract.get" and gateway.contracts:
                    reply["result"] |= gateway.contracts.pop(0)
                if method == "account.statement" and "result" in reply:
                    gateway.on_statement(call["params"], reply["result"])
                if gateway.error_message and "error" in reply:
                    reply["error"]["message"] = gateway.error_message
                body = json.dumps(reply).encode()
                self.send_response_only(status)
                self.send_header("Date", formatdate(time.time() + gateway.clock_offset,
                                                    usegmt=True))
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def forward(self, path: str, request: bytes) -> Any:
                with closing(http.client.HTTPConnection(target, timeout=60)) as node:
                    node.request("POST", path, request,
                                 {"Content-Type": self.headers["Content-Type"]})
                    return json.load(node.getresponse())

            def do_GET(self) -> None:
                assert self.path.startswith(PREFIX + "/events?"), self.path
                self.send_response_only(200)
                self.send_header("Connection", "close")
                self.end_headers()
                gateway.streams += 1
                while True:
                    self.wfile.write(b":\n\n")
                    time.sleep(0.2)

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{server.server_port}{PREFIX}/"
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def intercept(self, call: dict[str, Any]) -> tuple[int, Any]:
        """Returns the HTTP status, and a reply in the node's place or None."""
        method = call["method"]
        reply = {"jsonrpc": "2.0", "id": call.get("id")}
        if failures := self.failures.get(method):
            if not (failure := failures.pop(0)):
                raise ConnectionResetError
            error = {"code": failure, "message": "it has failed"}
            return max(200, failure), reply | {"error": error}
        if method == "tx.submit" and (code := self.on_submit(call["params"]["raw"])):
            error = {"code": REFUSED, "message": code, "data": {"code": code}}
            return 200, reply | {"error": error}
        return 200, None
