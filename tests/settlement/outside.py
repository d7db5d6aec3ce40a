# SPDX-License-Identifier: Apache-2.0
"""Real outside nodes for the tests of settlement, on the loopback interface."""
import base64
import contextlib
import decimal
import http.client
import json
import shutil
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from harness import next_port, spawn, wait_until


class Refused(Exception):
    """The node answered a call with an error."""


def need(*programs):
    for program in programs:
        if not shutil.which(program):
            print(f"skipped: {program} is missing")
            sys.exit(77)


class Node:
    """`network` is its name in `settlement network`, and `adapter` its plugin."""
    path = "/"

    def __init__(self, name):
        self.name = name
        self.port = next_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.process = None

    def headers(self):
        return {"Content-Type": "application/json"}

    def options(self):
        """The rows of an operator's INI file."""
        return {"url": self.url, "hosts": f"127.0.0.1:{self.port}"}

    def ask(self, method: str, *params: Any) -> dict[str, Any]:
        """Returns the member `result` or `error` of the reply."""
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=120)
        with contextlib.closing(connection):
            connection.request("POST", self.path, json.dumps(request, default=str),
                               self.headers())
            reply = json.load(connection.getresponse(), parse_float=decimal.Decimal)
        return {key: reply[key] for key in ("result", "error") if key in reply}

    def call(self, method, *params):
        reply = self.ask(method, *params)
        if reply.get("error"):
            raise Refused(f"{method}: {reply['error']}")
        return reply["result"]

    def await_answer(self, method):
        def answers():
            with contextlib.suppress(OSError, Refused, ValueError):
                return self.call(method) is not None
        wait_until(f"{self.name} answers", answers)

    def stop(self):
        self.process.terminate()
        self.process.wait()


class Coins(Node):
    """litecoind or bitcoind in regtest mode, with a funded wallet."""
    adapter = "bitcoin"

    def __init__(self, family="litecoin", name=None):
        super().__init__(name or family)
        need(f"{family}d", f"{family}-cli")
        self.family = family
        self.network = f"{family}-regtest"
        self.folder = Path(self.name).absolute()
        self.cookie = self.folder / "regtest/.cookie"
        self.folder.mkdir()
        self.common = ["-regtest", f"-datadir={self.folder}", f"-rpcport={self.port}"]
        self.start()
        self.call("createwallet", "test")
        self.miner = self.call("getnewaddress")
        self.mine(110)

    def start(self, *options):
        if self.family == "litecoin":
            options += ("-vbparams=mweb:-2:0",)
        self.process = spawn(self.name, [
            f"{self.family}d", *self.common, "-listen=0", "-connect=0", "-dnsseed=0",
            "-fallbackfee=0.0002", "-keypool=10", "-walletrbf=1", "-txindex", *options])
        self.await_answer("getblockcount")
        with contextlib.suppress(Refused):
            self.call("loadwallet", "test")

    def headers(self):
        secret = base64.b64encode(self.cookie.read_bytes()).decode()
        return {**super().headers(), "Authorization": f"Basic {secret}"}

    def options(self):
        return {**super().options(), "cookie_file": self.cookie}

    def cli(self, *args):
        return subprocess.check_output(
            [f"{self.family}-cli", *self.common, *map(str, args)], text=True).strip()

    def mine(self, count=1):
        return self.call("generatetoaddress", count, self.miner)

    def deposit(self, target, amount):
        """`target` is the answer of `settlement deposit`."""
        return self.call("sendtoaddress", target["address"], amount)

    def restart_empty(self, *options: str) -> None:
        """Loses the mempool. The wallet then broadcasts nothing by itself."""
        self.stop()
        self.start("-persistmempool=0", "-walletbroadcast=0", "-mempoolreplacement=1",
                   *options)

    def broadcast(self, transaction: str) -> None:
        """Sends a transaction of the wallet, if the node takes it."""
        with contextlib.suppress(Refused):
            raw = self.call("gettransaction", transaction)["hex"]
            self.call("sendrawtransaction", raw)

    def stranger(self, number: int) -> str:
        """An address that is in no wallet."""
        script = self.call("decodescript", f"08{number:016x}")["segwit"]
        return str(script.get("address") or script["addresses"][0])

    def holdings(self, *descriptors: str | dict[str, Any]) -> Any:
        """What these hold in the newest block. An operator may be scanning, too."""
        def scan() -> Any:
            with contextlib.suppress(Refused):
                return self.call("scantxoutset", "start", descriptors)
        return wait_until("the coins are scanned", scan)["total_amount"]


def bitcoin_family(name=None):
    """Bitcoin Core where it is installed, or else Litecoin Core."""
    return Coins("bitcoin" if shutil.which("bitcoind") else "litecoin", name)


class Anvil(Node):
    """anvil, which mines each transaction at once."""
    adapter = "ethereum"
    network = "anvil"
    GAS_PRICE_MAX = 2000 * 10**9  # of a deposit, which no test's fee spike reaches

    def __init__(self, name="anvil", *options):
        super().__init__(name)
        need("anvil", "cast")
        self.start(*options)
        self.payer = self.call("eth_accounts")[0]

    def start(self, *options):
        self.process = spawn(self.name, ["anvil", "--host", "127.0.0.1",
                                         "--port", self.port, *options])
        self.await_answer("eth_chainId")

    def cast(self, *args):
        return subprocess.check_output(
            ["cast", *map(str, args), "--rpc-url", self.url], text=True).strip()

    def mine(self, count=1):
        self.call("anvil_mine", hex(count))

    def give_gas(self, address):
        self.call("anvil_setBalance", address, hex(100 * 10**18))

    def deposit(self, target, amount):
        return self.cast("send", "--async", "--unlocked", "--from", self.payer,
                         "--gas-price", self.GAS_PRICE_MAX,
                         "--value", int(decimal.Decimal(amount) * 10**18),
                         target["address"], "deposit(uint32)", target["memo"])

    def transfer(self, to: str, amount: decimal.Decimal) -> str:
        """A plain transfer, as an exchange sends it."""
        return str(self.call("eth_sendTransaction", {
            "from": self.payer, "to": to, "value": hex(int(amount * 10**18)),
            "gas": hex(21000), "maxFeePerGas": hex(self.GAS_PRICE_MAX)}))

    def holdings(self, address: str) -> decimal.Decimal:
        wei = int(self.call("eth_getBalance", address, "latest"), 16)
        return decimal.Decimal(wei) / 10**18


class Provider(Node):
    """A hosted Ethereum node, whose `fault` is "omits", "throttles", "narrow" or ""."""
    adapter = "ethereum"

    def __init__(self, behind: Anvil) -> None:
        super().__init__("provider")
        self.behind = behind
        self.fault = ""
        provider = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                status, reply = provider.answer(call["method"], call.get("params", []))
                with contextlib.suppress(OSError):
                    self.send_response(status)
                    self.send_header("Retry-After", "1")
                    self.end_headers()
                    reply.update(jsonrpc="2.0", id=call["id"])
                    self.wfile.write(json.dumps(reply, default=float).encode())

            def log_message(self, *_: object) -> None:
                """The test's output needs no line for each request."""

        server = ThreadingHTTPServer(("127.0.0.1", self.port), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def answer(self, method: str, params: list[Any]) -> tuple[int, dict[str, Any]]:
        if self.fault == "throttles":
            return 429, {"error": {"code": 429, "message": "too many requests"}}
        if method == "eth_getLogs" and self.fault == "omits":
            return 200, {"result": []}
        if (method == "eth_getLogs" and self.fault == "narrow"
                and params[0].get("toBlock") != params[0].get("fromBlock")):
            return 400, {"error": {"code": -32600, "message": "block range too wide"}}
        try:
            return 200, self.behind.ask(method, *params)
        except OSError as error:
            return 502, {"error": {"code": -32000, "message": str(error)}}
