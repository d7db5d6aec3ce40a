# SPDX-License-Identifier: Apache-2.0
"""A proxy of a node's API that damages every seal in the pages of its log.

usage: forger.py PORT NODE TOKEN_FILE
"""
import http.client
import http.server
import json
import sys
from pathlib import Path

FINAL_SPACE = 2


def forge(page: bytearray) -> bytearray:
    """Inverts the last byte of each record, as docs/backup.md describes them."""
    end = 0
    while end < len(page):
        end += 1 + page[end]
        end += 4 + int.from_bytes(page[end:end + 4], "little")
        page[end - 1] ^= 0xFF
    return page


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        request = self.rfile.read(int(self.headers["Content-Length"]))
        node = http.client.HTTPConnection(sys.argv[2], timeout=60)
        headers = {"Content-Type": "application/json",
                   "Authorization": f"Bearer {Path(sys.argv[3]).read_text()}"}
        node.request("POST", "/rpc", request, headers)
        answer = json.load(node.getresponse())
        node.close()
        if json.loads(request)["params"].get("space") == FINAL_SPACE:
            result = answer["result"]
            result["data"] = forge(bytearray.fromhex(result["data"])).hex()
        body = json.dumps(answer).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
