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
from pathlib import Path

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

    def call(self, method, *params):
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=120)
        with contextlib.closing(connection):
            connection.request("POST", self.path, json.dumps(request, default=str),
                               self.headers())
            reply = json.load(connection.getresponse(), parse_float=decimal.Decimal)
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
            "-fallbackfee=0.0002", "-keypool=10", "-walletrbf=1", *options])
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


def bitcoin_family(name=None):
    """Bitcoin Core where it is installed, or else Litecoin Core."""
    return Coins("bitcoin" if shutil.which("bitcoind") else "litecoin", name)


class Anvil(Node):
    """anvil, which mines each transaction at once."""
    adapter = "ethereum"
    network = "anvil"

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
                         "--value", int(decimal.Decimal(amount) * 10**18),
                         target["address"], "deposit(uint32)", target["memo"])
