# SPDX-License-Identifier: Apache-2.0
"""The users. Each job has its own keys and knows what its orders must do."""
import itertools
import os
import random
import shutil
import threading
import time
from abc import ABC, abstractmethod
from functools import partial
from pathlib import Path

from book import Book, Credit, units
from network import ARCHIVE, CHAINS, SUBCHAINS, VALIDATORS, Network
from sender import Sender, insist
from vtchain_client import GAS, TOKEN, Contract, Key
from vtchain_client.records import (TxAssetIssue, TxAssetRegister, TxMove, TxOrder,
                                    TxOrderCancel, TxTransfer)
from watch import Failure, sleep, spawn, wait_for

HOSTS = VALIDATORS + ARCHIVE
PAYERS = ("ann", "ben", "cyd")
USERS = (*PAYERS, "maker", "taker", "caller", "payee", "mover")
# These pay fees for what commands send, so the book does not cover them.
HELPERS = ("carrier", "deployer", "filer", "careless")
SHARES = 10**12
# An order's price has 18 decimal places.
PRICE_ONE = 10**18
KINDS = {"payment", "order", "cancellation", "call", "move", "file"}


class Workload:
    def __init__(self, network: Network, seed: int) -> None:
        self.network, self.seed, self.book = network, seed, Book()
        self.keys = {name: Key(random.Random(f"{seed} {name}").randbytes(32))
                     for name in USERS + HELPERS}
        self._hosts = itertools.cycle(HOSTS[i:] + HOSTS[:i] for i in range(len(HOSTS)))
        self._is_ending = threading.Event()
        self._threads: list[threading.Thread] = []
        for name in HELPERS:
            self.keys[name].save(f"{name}.key", None)
        shutil.copytree(Path(os.environ["VTCHAIN_SDK_DIR"], "c/tests/courier"),
                        "courier", copy_function=shutil.copyfile)
        Path("courier").chmod(0o700)
        network.current.command("contract", "build", "courier")

    def sender(self, chain: str) -> Sender:
        """Each sender prefers another node."""
        return Sender(self.network, self.book, chain, next(self._hosts))

    def start(self) -> None:
        self.share = self._issue_shares()
        self.payments = {chain: Payments(self, chain) for chain in CHAINS}
        self.trades, self.calls, self.moves = Trades(self), Calls(self), Moves(self)
        for job in (*self.payments.values(), self.trades, self.calls, self.moves,
                    Files(self)):
            self._threads.append(spawn(job.name, partial(self._work, job)))

    def _issue_shares(self) -> str:
        sender, maker = self.sender("main"), self.keys["maker"]
        sender.send("setup", maker, TxAssetRegister(
            symbol="SHARE", name="Share", decimals=0, supply_max=0), lambda _: {})
        share = sender.asset(f"{maker.address}/SHARE")
        for to in (maker.address, self.keys["caller"].address):
            sender.send("setup", maker, TxAssetIssue(asset=share, to=to, amount=SHARES),
                        lambda _: {(to, share): SHARES})
        return share

    def _work(self, job: "Job") -> None:
        while not self._is_ending.is_set():
            job.step()
            self._is_ending.wait(job.random.uniform(0, 2 * job.pause))

    def stop(self) -> None:
        """Returns when every order has its outcome and every timer has run."""
        self._is_ending.set()
        for thread in self._threads:
            thread.join()
        sleep(0)
        wait_for("the timers", self.calls.waiting_timers)

    def drain(self) -> None:
        """The users take back what the chains hold for them."""
        self.trades.cancel_all()
        self.moves.bring_home()


class Job(ABC):
    # The mean of the seconds between two steps.
    pause: float

    def __init__(self, workload: Workload, name: str) -> None:
        self.name, self.keys, self.book = name, workload.keys, workload.book
        self.random = random.Random(f"{workload.seed} {name}")

    @abstractmethod
    def step(self) -> object:
        """Returns when its outcome is in the book."""


class Payments(Job):
    def __init__(self, workload: Workload, chain: str) -> None:
        super().__init__(workload, f"payments on {chain}")
        self.pause = 0.7 if chain == "main" else 3.0
        self.sender = workload.sender(chain)
        self.token = self.sender.asset(TOKEN)

    def step(self) -> str:
        payer, payee = (self.keys[name] for name in self.random.sample(PAYERS, 2))
        amount = self.random.randrange(1, units("10"))
        return self.sender.send(
            "payment", payer,
            TxTransfer(to=payee.address, asset=self.token, amount=amount, memo="soak"),
            lambda burned: {(payer.address, self.token): -amount,
                            (payee.address, self.token): amount - burned}).id


class Trades(Job):
    """The maker offers shares, and the taker buys a part. The rest stays in the book
    until the next offer, and so does the last one until the drain."""

    pause = 5.0

    def __init__(self, workload: Workload) -> None:
        super().__init__(workload, "trades")
        self.sender, self.share = workload.sender("main"), workload.share
        self.token = self.sender.asset(TOKEN)
        self._ids = itertools.count(1)
        self._resting: dict[int, int] = {}

    def step(self) -> None:
        self.cancel_all()
        maker, taker = self.keys["maker"], self.keys["taker"]
        number, price = next(self._ids), self.random.randint(1, 5)
        bought = self.random.randint(1, 9)
        offered, cost = bought + self.random.randint(1, 9), units(str(bought * price))
        order = partial(TxOrder, id=number, type="limit", base=self.share,
                        quote=self.token, price=price * PRICE_ONE, spread=0,
                        expires_ms=0)
        self.sender.send("order", maker, order(side="sell", quantity=offered),
                         lambda _: {(maker.address, self.share): -offered})
        self.sender.send("order", taker, order(side="buy", quantity=bought),
                         lambda _: {(taker.address, self.share): bought,
                                    (taker.address, self.token): -cost,
                                    (maker.address, self.token): cost})
        self._resting[number] = offered - bought

    def cancel_all(self) -> None:
        maker = self.keys["maker"]
        while self._resting:
            number, rest = self._resting.popitem()
            self.sender.send("cancellation", maker, TxOrderCancel(id=number),
                             lambda _: {(maker.address, self.share): rest})


class Calls(Job):
    """The contract takes shares, and a timer passes them on."""

    pause = 3.0

    def __init__(self, workload: Workload) -> None:
        super().__init__(workload, "calls")
        self.sender, self.share = workload.sender("main"), workload.share
        client, deployer = self.sender.client, self.keys["deployer"]
        package = Path("courier/build/courier.vtc").read_bytes()
        self.contract = insist("the deployment",
                               lambda: Contract.deploy(client, deployer, package))
        insist("the gas for timers", lambda: client.transfer(
            deployer, self.contract.address, "100000", asset=GAS))

    def step(self) -> None:
        caller, payee = self.keys["caller"], self.keys["payee"].address
        amount = self.random.randrange(1, 10**6)
        action = insist("the call", partial(
            self.contract.action, "sendLater", payee, self.random.randrange(8000),
            amount=str(amount), asset=self.share))
        self.sender.send("call", caller, action,
                         lambda _: {(caller.address, self.share): -amount})
        self.book.credits.append(Credit("main", payee, self.share, amount))

    def waiting_timers(self) -> str | None:
        count = insist("the contract", partial(self.contract.view, "waiting"))
        return f"{count} have not run" if count else None


class Files(Job):
    """Many files have one copy, so that no data node may go before its files."""

    pause = 10.0

    def __init__(self, workload: Workload) -> None:
        super().__init__(workload, "files")
        self.network = workload.network

    def step(self) -> None:
        content = self.random.randbytes(self.random.randrange(1, 20_000))
        Path("upload").write_bytes(content)
        stored = insist("a file", partial(self._put, self.random.randint(1, 2)),
                        (Failure,))
        self.book.files[stored] = content

    def _put(self, copies: int) -> str:
        keepers = sum(guest.keeps_files for guest in list(self.network.guests.values()))
        return str(self.network.file_command(
            "put", "upload", "--copies", min(copies, keepers), "--key", "./filer.key",
            "--timeout", "10s")["id"])


class Moves(Job):
    """The token goes to a subchain, and a part of it comes back."""

    pause = 8.0

    def __init__(self, workload: Workload) -> None:
        super().__init__(workload, "moves")
        self.network, self.key = workload.network, self.keys["mover"]
        self.senders = {chain: workload.sender(chain) for chain in CHAINS}
        self.ids = {chain: insist(chain, sender.client.rpc.chain_status)["chain_id"]
                    for chain, sender in self.senders.items()}
        self.assets = {"main": self.senders["main"].asset(TOKEN)}
        self.away = dict.fromkeys(SUBCHAINS, 0)
        self._hosts = itertools.cycle(HOSTS)

    def step(self) -> None:
        chain = self.random.choice(list(SUBCHAINS))
        if self.away[chain] > 1 and self.random.random() < 0.5:
            self._move(chain, "main", self.random.randrange(1, self.away[chain]))
        else:
            self._move("main", chain, self.random.randrange(1, units("10")))

    def bring_home(self) -> None:
        for chain in SUBCHAINS:
            if self.away[chain]:
                self._move(chain, "main", self.away[chain])

    def _move(self, source: str, target: str, amount: int) -> None:
        sender, owner = self.senders[source], self.key.address
        asset, until_ms = self.assets[source], int(time.time() * 1000) + 3_600_000
        sender.send("move", self.key,
                    TxMove(act="send", chain=self.ids[target], to=owner, asset=asset,
                           amount=amount, until_ms=until_ms),
                    lambda _: {(owner, asset): -amount})
        ask = partial(sender.client.call, "move.list",
                      {"id": self.ids[target], "count": 1})
        newest = insist("the list of moves", ask)["items"]
        if [row["until_ms"] for row in newest] != [until_ms]:
            raise Failure(f"{source} does not list its newest move, but {newest}")
        ending = insist(f"the move from {source} to {target}",
                        partial(self._finish, source, target, newest[0]["number"]),
                        (Failure,))
        if ending != "arrived":
            raise Failure(f"a move from {source} to {target} has {ending} early")
        if target not in self.assets:
            self.assets[target] = self._voucher(target)
        self.book.credits.append(Credit(target, owner, self.assets[target], amount))
        if source == "main":
            self.away[target] += amount
        else:
            self.away[source] -= amount

    def _finish(self, source: str, target: str, number: int) -> str:
        ending = self.network.command(
            next(self._hosts), "move", "finish", number, "--chain", source,
            "--to-chain", target, "--key", "./carrier.key", "--timeout", "10s")
        return str(ending["state"])

    def _voucher(self, chain: str) -> str:
        """Returns the mover's one asset there besides the token and the gas asset."""
        def third_asset() -> str:
            found = self.senders[chain].client.rpc.account_get(address=self.key.address)
            return found["balances"][2]["asset"]

        return insist(f"the voucher on {chain}", third_asset, (Exception,))
