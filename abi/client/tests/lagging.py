# SPDX-License-Identifier: Apache-2.0
"""A proxy that acts as a node which is behind until a transaction reaches it."""
import http.client
import json
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


@contextmanager
def lagging_node(target: str) -> Iterator[str]:
    """Yields an address that repeats its first answers about height and nonce."""
    first_results: dict[str, object] = {}

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            request = self.rfile.read(int(self.headers["Content-Length"]))
            with closing(http.client.HTTPConnection(target, timeout=60)) as node:
                node.request("POST", self.path, request)
                reply = json.load(node.getresponse())
            method = json.loads(request)["method"]
            if method in ("chain.status", "account.get"):
                reply["result"] = first_results.setdefault(method, reply["result"])
            body = json.dumps(reply).encode()
            self.send_response_only(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(body)

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
