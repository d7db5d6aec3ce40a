# SPDX-License-Identifier: Apache-2.0
"""echo_ledger.py PORT: a ledger whose receipt is the block id it was sent."""
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


class Echo(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        length = self.headers["Content-Length"]
        self.send_response(200)
        self.send_header("Content-Length", length)
        self.end_headers()
        self.wfile.write(self.rfile.read(int(length)))


HTTPServer(("127.0.0.1", int(sys.argv[1])), Echo).serve_forever()
