# SPDX-License-Identifier: Apache-2.0
"""A proxy that serves a node below a path prefix, and can make it seem cut off."""
import http.client
import json
import threading
import time
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

PREFIX = "/a/ledger"


class Gateway:
    """Its event streams have only keep-alive comments, like those of a cut-off node.

    `status` replaces members of chain.status, and `methods` lists the calls so far.
    """

    def __init__(self, target: str, **status: Any) -> None:
        self.status = status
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
                with closing(http.client.HTTPConnection(target, timeout=60)) as node:
                    node.request("POST", path, request,
                                 {"Content-Type": self.headers["Content-Type"]})
                    reply = json.load(node.getresponse())
                method = json.loads(request)["method"] if path == "/rpc" else path
                gateway.methods.append(method)
                if method == "chain.status" and "result" in reply:
                    reply["result"] |= gateway.status
                body = json.dumps(reply).encode()
                self.send_response_only(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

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
