#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A proxy in front of each data node that alters its downloads on request.

Usage: liar.py OFFSET PORT...

It listens at OFFSET above each PORT of 127.0.0.1. The file `lie` in the working
directory names the lie: none, list, chunk, once (one chunk), endless or
redirect. Each request's path and Authorization header go to standard output.
"""

import http.client
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

OFFSET = int(sys.argv[1])
LIE = Path("lie")


class Liar(BaseHTTPRequestHandler):
    """Passes requests on to the honest node."""

    def forward(self, lie: str) -> None:
        """Sends the honest response, with the lie."""
        print(self.path, self.headers.get("Authorization", "-"), flush=True)
        port = self.connection.getsockname()[1] - OFFSET
        honest = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        honest.request(self.command, self.path, sent or None)
        response = honest.getresponse()
        body = bytearray(response.read())
        is_list = self.path.count("/") == 3
        if lie in (("list",) if is_list else ("chunk", "once")):
            body[-1] ^= 1
            if lie == "once":
                LIE.write_text("none", encoding="ascii")
        elif lie == "endless":
            body += bytes(3 << 20)
        self.send_response(302 if lie == "redirect" else response.status)
        self.send_header("Location", "/redirected")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        """Serves a download."""
        self.forward(LIE.read_text(encoding="ascii").strip())

    def do_POST(self) -> None:
        """Serves an upload."""
        self.forward("none")


if __name__ == "__main__":
    for argument in sys.argv[2:]:
        server = ThreadingHTTPServer(("127.0.0.1", int(argument) + OFFSET), Liar)
        threading.Thread(target=server.serve_forever).start()
