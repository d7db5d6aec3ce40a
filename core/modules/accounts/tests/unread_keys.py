# SPDX-License-Identifier: Apache-2.0
"""unread_keys.py NODE ACCOUNT - pays an account that has replaced its key only on main,
through a relay that changes one answer. wages.csv pays that account too."""
import json
import subprocess
import sys
import threading
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

NODE, ACCOUNT = sys.argv[1:]
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
SEND = ("tx", "send", ACCOUNT, "1", "TGAS", "--chain", "trade")
IMPORT = ("tx", "import", "wages.csv", "--chain", "trade")
MOVE = ("move", "send", ACCOUNT, "1", "--to-chain", "trade")
BUSY, DENIED = -32002, -32005
replies: dict[tuple[str, str], dict[str, Any]] = {}


class Relay(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        call = json.loads(body)
        reply = isinstance(call, dict) and replies.get(
            (call["method"], call.get("params", {}).get("chain")))
        if reply:
            answer = json.dumps({"jsonrpc": "2.0", "id": call["id"]} | reply).encode()
        else:
            request = urllib.request.Request(
                f"http://{NODE}/rpc", body, {"Content-Type": "application/json"})
            answer = OPENER.open(request).read()
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(answer)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(answer)


def failure(code: int) -> dict[str, Any]:
    return {"error": {"code": code, "message": "it has failed"}}


def check(command: tuple[str, ...], question: tuple[str, str], reply: dict[str, Any],
          passes: bool, error: str = "it has failed") -> None:
    replies.clear()
    replies[question] = reply
    done = subprocess.run(
        ["vtchain", *command, "--key", "alice", "--dry-run",
         "--node", f"127.0.0.1:{server.server_port}"],
        capture_output=True, text=True, check=False)
    assert (done.returncode == 0) == passes, (question, done)
    assert passes or error in done.stderr, (question, done)


server = ThreadingHTTPServer(("127.0.0.1", 0), Relay)
threading.Thread(target=server.serve_forever, daemon=True).start()
for words in (SEND, IMPORT):
    check(words, ("moves.key", "main"), failure(DENIED), True)
    check(words, ("moves.key", "main"), failure(BUSY), False)
    check(words, ("accounts.get", "trade"), failure(BUSY), False)
check(IMPORT, ("chain.status", "main"), failure(BUSY), False)
retry = (*SEND, "--request-id", "pending")
check(retry, ("tx.waiting", "trade"), {"result": {"tx": "00" * 32}}, True)
check(retry, ("ledger.request", "trade"), failure(BUSY), False)
retry = (*MOVE, "--request-id", "pending")
check(retry, ("tx.waiting", "main"), {"result": {"tx": "00" * 32}}, True)
check(retry, ("tx.waiting", "main"), {"result": {"tx": None}}, False, "another key")
# A signed-in account may not read the entries of other accounts.
for words in (SEND, IMPORT, MOVE):
    check(words, ("accounts.get", "trade"), failure(DENIED), False, "another key")
