# SPDX-License-Identifier: Apache-2.0
"""A chain with custody and its operators, for tests that run.sh starts.

    with Chain() as chain:
        node = bitcoin_family()
        network = Network(chain, node)
        network.add_asset("LTC", 8, minimum="0.001", fee="0.0005")
        node.deposit(chain.run("settlement", "deposit", "LTC", key="bob"), "2")
        network.mine_until("the credit", lambda: chain.balance("bob", "LTC") == 2)

alice is the governor. Every process ends with the `with` block.
"""
import contextlib
import http.client
import itertools
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from decimal import Decimal
from pathlib import Path
from typing import Any

processes = []
ports = itertools.count(int(os.environ["VT_FIRST_PORT"]) + 150)


def next_port():
    return next(ports)


def spawn(name, command):
    """Starts a process whose output goes to NAME.log."""
    with open(f"{name}.log", "a") as log:
        processes.append(subprocess.Popen(
            list(map(str, command)), stdin=subprocess.DEVNULL, stdout=log, stderr=log))
    return processes[-1]


def wait_until(what, condition, between=lambda: None, pause=0.1, patience=90):
    deadline = time.monotonic() + patience
    while time.monotonic() < deadline:
        if result := condition():
            return result
        between()
        time.sleep(pause)
    raise AssertionError(f"this never happened: {what}")


class Chain:
    """A development network whose main chain has short blocks."""

    def __init__(self, nodes=1):
        self.nodes = nodes

    def __enter__(self):
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
        made = self.run("dev", "--no-web", "--keep", "net", "--for=1ms", "--engines=",
                        "--nodes", self.nodes, "--port", os.environ["VT_FIRST_PORT"])
        self.api = os.environ["VTCHAIN_NODE"] = made["nodes"][0]["api"]
        self.accounts = {row["name"]: row["address"] for row in made["accounts"]}
        shutil.copytree("net/keys", Path(os.environ["XDG_DATA_HOME"], "vtchain/keys"))
        subprocess.run("rm -rf net/node*/data net/node*/*.votes", shell=True,
                       check=True)
        ini = Path("net/chains/main.ini")
        text = re.sub(r"(?m)^block_interval *=.*\n", "", ini.read_text())
        ini.write_text(text.replace("[chain]\n", "[chain]\nblock_interval = 10ms\n"))
        for number in range(1, self.nodes + 1):
            with open(f"net/node{number}/node.ini", "a") as node:
                node.write("\n[monitor]\nscan_interval = 1s\n")
        self.start()
        return self

    def start(self):
        self.running = [
            spawn(f"node{number}", ["vtchain", "node", f"net/node{number}/node.ini"])
            for number in range(1, self.nodes + 1)]
        wait_until("the node is ready", self.is_ready)

    def stop(self):
        for process in self.running:
            process.terminate()
            process.wait()

    def __exit__(self, error, *_):
        for process in processes:
            process.kill()
            process.wait()
        if error:
            subprocess.run("tail -n 12 ./*.log", shell=True)

    def is_ready(self):
        with contextlib.suppress(OSError):
            return self.call("node.status", chain=None)["ready"]

    def attempt(self, *args, key=None):
        """Runs a command, and returns its exit code and its JSON."""
        done = subprocess.run(
            ["vtchain", *map(str, args), *(["--key", key] if key else []), "--json"],
            text=True, capture_output=True, stdin=subprocess.DEVNULL)
        assert done.stdout, f"vtchain {args}: {done.stderr}"
        return done.returncode, json.loads(done.stdout)

    def run(self, *args, key=None):
        code, answer = self.attempt(*args, key=key)
        assert code == 0, f"vtchain {args}: {answer}"
        return answer

    def refused(self, text, *args, key=None):
        """The command must fail with this text in its error."""
        code, answer = self.attempt(*args, key=key)
        assert code != 0 and text in json.dumps(answer), f"vtchain {args}: {answer}"

    def call(self, method, chain="main", **params):
        params.update({"chain": chain} if chain else {})
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        connection = http.client.HTTPConnection(self.api, timeout=60)
        with contextlib.closing(connection):
            connection.request("POST", "/rpc", json.dumps(request))
            reply = json.load(connection.getresponse())
        assert "result" in reply, f"{method}: {reply}"
        return reply["result"]

    def has_checks(self) -> bool:
        """Whether the operators check new vaults and assets."""
        return bool(self.call("chain.status")["rules"] >= 3)

    def items(self, method: str, **params: Any) -> list[Any]:
        """All pages of a list."""
        page = self.call(method, count=200, **params)
        items = list(page["items"])
        while page["next"]:
            page = self.call(method, count=200, after=page["next"], **params)
            items += page["items"]
        return items

    def account(self, name):
        """The address of a key, which is made if it is new."""
        if name not in self.accounts:
            self.accounts[name] = self.run("key", "new", name,
                                           "--no-password")["address"]
        return self.accounts[name]

    def balance(self, name, asset):
        return Decimal(self.call("balance.get", address=self.account(name),
                                 asset=asset)["amount"])

    def asset(self, symbol):
        """The entry of an outside asset."""
        return next(row for row in self.call("custody.assets")["items"]
                    if row["terms"]["symbol"] == symbol)

    def withdraw(self, name, amount, symbol, to, *options):
        """Returns a function that gives the withdrawal's present entry."""
        made = self.run("settlement", "withdraw", amount, symbol, to, *options,
                        key=name)
        return lambda: self.call("custody.payout", owner=made["owner"],
                                 number=made["number"])["value"]

    def findings(self):
        return {row["kind"] for row in self.run("monitor")["findings"]
                if row["active"]}


class Network:
    """An outside network with a vault of 2 of 3 running operators."""
    provider = None

    def __init__(self, chain, node, *options, depth=2, provider=None):
        """`options` are those of `settlement operate`, which may ask a provider."""
        self.provider = provider
        self.chain, self.node, self.options = chain, node, options
        self.name = node.network
        self.running = {}
        chain.run("settlement", "network", self.name, "--depth", depth, key="alice")
        self.add_vault(2, "op1", "op2", "op3")

    def ini(self, operator, node=None):
        node = node or self.provider or self.node
        path = Path(f"{self.name}-{operator}.ini")
        path.write_text(f"[settlement.{node.adapter}]\n" + "".join(
            f"{key} = {value}\n" for key, value in node.options().items()))
        return path

    def key_options(self, operator: str) -> list[str]:
        """More options of each command that uses this operator's outside key."""
        return []

    def identity(self, operator):
        self.chain.account(operator)
        return self.chain.run("settlement", "key", self.name,
                              *self.key_options(operator), key=operator)["operator"]

    def add_vault(self, threshold, *operators):
        """Makes the first vault or rotates, and starts the new operators."""
        args = [self.name, threshold, *map(self.identity, operators)]
        if self.node.adapter == "ethereum":
            for identity in args[2:]:
                self.node.give_gas("0x" + identity.split(":")[1])
            made = self.chain.run("settlement", "deploy", *args, "--ini",
                                  self.ini(operators[0]),
                                  *self.key_options(operators[0]), key=operators[0])
            args += ["--locator", made["locator"]]
        self.chain.run("settlement", "vault", *args, key="alice")
        for operator in operators:
            if operator not in self.running:
                self.start(operator)
        if self.chain.has_checks():
            wait_until("the vault is proven", lambda: not self.chain.call(
                "custody.vault_proposal", network=self.entry()["number"])["value"])

    def add_asset(self, symbol, decimals, *options, minimum, fee):
        self.chain.run("settlement", "asset", symbol, self.name, "--decimals", decimals,
                       "--min", minimum, "--withdrawal-fee", fee, *options, key="alice")
        if self.chain.has_checks():
            asset = self.chain.asset(symbol)["asset"]
            wait_until(f"{symbol} opens", lambda: all(
                row["asset"] != asset
                for row in self.chain.call("custody.asset_proposals")["items"]))

    def start(self, operator, node=None):
        """Starts an operator, perhaps on another outside node."""
        self.running[operator] = spawn(f"{self.name}-{operator}", [
            "vtchain", "settlement", "operate", self.name, "--key", operator,
            "--ini", self.ini(operator, node), "--every=200ms", "--handover=1s",
            "--audit-every=2s", *self.key_options(operator), *self.options])

    def operate_once(self, operator: str, node: Any = None, *options: str) -> str:
        """Runs an operator until it has no more work, and returns its troubles."""
        done = subprocess.run(
            ["vtchain", "settlement", "operate", self.name, "--once", "--key", operator,
             "--ini", self.ini(operator, node), *options],
            text=True, capture_output=True, stdin=subprocess.DEVNULL, timeout=90)
        return done.stderr if done.returncode != 0 else ""

    def work(self, times: int = 2) -> None:
        """Each operator does all that it can, in turn. None may be running."""
        for operator in ["op1", "op2", "op3"] * times:
            self.operate_once(operator, None, "--handover=0s", *self.options)

    def stop(self) -> None:
        for operator in list(self.running):
            self.kill(operator)

    def start_all(self) -> None:
        for operator in {"op1", "op2", "op3"} - set(self.running):
            self.start(operator)

    def kill(self, operator):
        process = self.running.pop(operator)
        assert process.poll() is None, f"{operator} has ended by itself"
        process.kill()
        process.wait()

    def go_back(self, backups: str) -> list[str]:
        """Ends the operators, restores, and returns the undone steps of payouts."""
        self.stop()
        self.chain.stop()
        restore = ("backup", "restore", backups, "net/node1/node.ini", "--replace",
                   "--no-roll-forward")
        self.chain.refused("undoes_blocks", *restore)
        rows = self.chain.run(*restore, "--accept-loss")["chains"]
        row = next(row for row in rows if row["name"] == "main")
        assert row["custody_paused"], row
        self.chain.start()
        return [step["action"]["kind"] for step in row["undone"]["outside_payouts"]]

    def log(self, operator):
        return Path(f"{self.name}-{operator}.log").read_text()

    def entry(self):
        return next(row for row in self.chain.call("custody.networks")["items"]
                    if row["ledger"]["name"] == self.name)

    def mine_until(self, what, condition):
        return wait_until(what, condition, self.node.mine, pause=0.4)

    def balance(self, symbol: str) -> Any:
        """What the operators have last found in the vaults, in smallest units."""
        asset = self.chain.asset(symbol)["asset"]
        found = self.chain.call("custody.balance", asset=asset)
        return found["value"] or {"time_ms": 0}

    def undone_count(self) -> int:
        """How many paid payouts the operators have noted as undone."""
        notes = self.chain.items("custody.notes", network=self.entry()["number"])
        return sum(row["note"]["reason"] == "undone" for row in notes)

    def check_reserves(self, symbol):
        """Waits for a new count of the vaults. Returns the issued amount."""
        since = time.time() * 1000
        wait_until("an audit", lambda: self.chain.asset(symbol)["audited_ms"] > since)
        if self.chain.has_checks():
            wait_until("a balance", lambda: self.balance(symbol)["time_ms"] > since)
        row = next(row for row in self.chain.run("settlement", "reserves")
                   if row["symbol"] == symbol)
        assert (row["missing"], row["paused"]) == ("0", "no"), row
        assert row["issued"] == row["found"], row
        return Decimal(row["issued"])
