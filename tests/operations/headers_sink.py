# SPDX-License-Identifier: Apache-2.0
"""headers_sink.py PORT CERTIFICATE KEY: prints the headers of HTTPS requests."""
import ssl
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


class Sink(BaseHTTPRequestHandler):
    def do_GET(self):
        print(self.headers, flush=True)
        self.send_error(404)

    do_POST = do_GET


port, certificate, key = sys.argv[1:]
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(certificate, key)
server = HTTPServer(("127.0.0.1", int(port)), Sink)
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
