# SPDX-License-Identifier: Apache-2.0
"""An Ethereum node that withholds some answers, for the tests."""

import contextlib
import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from contracts import Evm
from outside import Node, Refused


class Pruned(Node):
    """anvil behind a gateway that gives neither traces nor old balances."""
    adapter = "ethereum"

    def __init__(self, evm: Evm) -> None:
        super().__init__("pruned")
        self.relayed = ""
        self.refusal = "missing trie node"  # "" lets everything through
        self.throttled = ""  # the start of the data of calls that get HTTP 429
        self.omits = False  # the logs of vaults, but not those of tokens
        node = self

        class Gateway(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                method, params = call["method"], call.get("params", [])
                reply = {"jsonrpc": "2.0", "id": call["id"]}
                if (method == "eth_call" and node.throttled
                        and params[0]["data"].startswith(node.throttled)):
                    self.send_error(429)
                    return
                try:
                    if node.refusal and (method == "debug_traceTransaction" or (
                            method == "eth_getBalance" and params[1].startswith("0x"))):
                        raise Refused(node.refusal)
                    reply["result"] = evm.call(method, *params)
                    if node.omits and method == "eth_getLogs" and (
                            "topics" not in params[0]):
                        reply["result"] = []
                except (Refused, OSError) as refusal:
                    reply["error"] = {"code": -32000, "message": str(refusal)}
                self.send_response(200)
                self.end_headers()
                with contextlib.suppress(ConnectionError):  # The operator was ended.
                    self.wfile.write(json.dumps(reply, default=float).encode())

            def log_message(self, *_: object) -> None:
                """The test's output needs no line for each request."""

        server = ThreadingHTTPServer(("127.0.0.1", self.port), Gateway)
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def options(self) -> dict[str, str]:
        return {**super().options(), "relayed": self.relayed}
