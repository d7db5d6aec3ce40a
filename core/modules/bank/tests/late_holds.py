# SPDX-License-Identifier: Apache-2.0
"""late_holds.py NODE ADDRESS KEY: reads the account's statement through a relay that
interferes with account.holds. The statement must survive, and say what is wrong.
"""

import json
import subprocess
import sys
import threading
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

NODE, ADDRESS, KEY = sys.argv[1:]
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
REPLIES = {
    "old": {"error": {"code": -32601, "message": "no such method"}},
    "endless": {"result": {"items": [], "next": "01", "height": 1}},
}


def vtchain(node: str, *words: str) -> str:
    return subprocess.check_output(["vtchain", *words, "--node", node], text=True)


class Relay(BaseHTTPRequestHandler):
    mode = ""
    pages = 0

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        call = json.loads(body)
        is_holds = call["method"] == "account.holds"
        Relay.pages += is_holds
        if is_holds and self.mode == "busy":
            vtchain(NODE, "stake", "add", "1", "--key", KEY)
        if is_holds and self.mode in REPLIES:
            reply = {"jsonrpc": "2.0", "id": call["id"]} | REPLIES[self.mode]
            answer = json.dumps(reply).encode()
        else:
            request = urllib.request.Request(
                f"http://{NODE}/rpc", body, {"Content-Type": "application/json"})
            answer = OPENER.open(request).read()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(answer)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(answer)


server = ThreadingHTTPServer(("127.0.0.1", 0), Relay)
threading.Thread(target=server.serve_forever, daemon=True).start()


def statement(mode: str, *options: str) -> str:
    Relay.mode, Relay.pages = mode, 0
    relay = f"127.0.0.1:{server.server_port}"
    return vtchain(relay, "account", "statement", ADDRESS, *options)


def fields(mode: str) -> Any:
    return json.loads(statement(mode, "--json"))


quiet = fields("quiet")
assert "holds_notice" not in quiet, quiet
for mode, pages in ("old", 1), ("endless", 20):
    bare = fields(mode)
    assert bare["closing"] == quiet["closing"] and "held" not in bare, bare
    assert "not shown" in bare["holds_notice"] and Relay.pages == pages, bare
assert 'closing,,"holds are not shown' in statement("old", "--format", "csv")
busy = fields("busy")
assert busy["closing"] == quiet["closing"] and busy["held"] != quiet["held"], busy
assert "has changed" in busy["holds_notice"], busy
