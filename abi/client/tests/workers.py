# SPDX-License-Identifier: Apache-2.0
"""Usage: workers.py ORDERS SEED ADAPTER...

Two workers for each adapter share one key and a list of orders, each of which is
attempted at least twice. Workers are killed, and nodes freeze and restart. In the end
each order must be paid once, and every report of a worker must be true.

The seed fixes the orders and the faults, but not how the processes interleave.
"""
import hashlib
import random
import signal
import sys
import threading
import time
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from decimal import Decimal
from pathlib import Path
from queue import Queue
from typing import Any

from driver import Adapter
from network import Network, vtchain, wait_until

AMOUNTS = ("1", "1", "1", "2.5", "10")
PAYEES = ("carol", "dave")
# After so many orders a worker is killed. A fault of a node lasts as long.
ROUND = 50
NODE_FAULTS = 40
# The coordinator, which has the statements.
AUDITOR = 0
OPEN = ("unknown", "unavailable", "expired", "killed")


@dataclass(frozen=True)
class Order:
    number: str
    to: str
    amount: str
    # Such an order registers an asset that exists, so it fails in a block.
    is_doomed: bool


@dataclass(frozen=True)
class Attempt:
    order: Order
    # It has another amount than the order, which is paid already.
    is_conflict: bool = False


@dataclass(frozen=True)
class Report:
    worker: str
    attempt: Attempt
    reply: dict[str, Any]
    # The id of the last transaction that the worker signed for it, if that is known.
    signed: str | None

    @property
    def kind(self) -> str:
        error, code = self.reply.get("error"), self.reply.get("code")
        if error == "RejectedError":
            return {"request_expired": "expired",
                    "request_conflict": "conflict"}.get(str(code), "rejected")
        return {None: "final", "ExecutionError": "failed", "killed": "killed",
                "OutcomeUnknownError": "unknown",
                "UnavailableError": "unavailable"}.get(error, "other")


class Shop:
    """What the workers share."""

    def __init__(self, network: Network) -> None:
        self.network, self.payer = network, network.accounts["alice"]
        self.key = str(Path("net/keys/alice.key").resolve())
        self.queue: Queue[Attempt] = Queue()
        self.reports: list[Report] = []
        self.crashes: list[str] = []
        register = ["asset", "register", "GOLD", "--name", "Gold", "--key", self.key,
                    "--chain", "trade", "--node", network.addresses[AUDITOR]]
        self.doomed_raw = vtchain(*register)["raw"]

    def ask(self, method: str, node: int = AUDITOR, **params: Any) -> Any:
        return self.network.post(node, method, {"chain": "trade", **params})

    def balance(self, address: str, asset: str = "TRD") -> Decimal:
        return Decimal(self.ask("balance.get", address=address, asset=asset)["amount"])

    def entries(self, asset: str, reason: str) -> list[dict[str, Any]]:
        found: list[dict[str, Any]] = []
        query = {"address": self.payer, "asset": asset, "count": 1000}
        while True:
            page = self.ask("account.statement", AUDITOR, **query)
            found += [entry for entry in page["entries"] if entry["reason"] == reason]
            if page["next"] is None:
                return found
            query["page"] = page["next"]

    def await_backlog(self, size: int) -> None:
        while self.queue.unfinished_tasks > size:
            count = len(self.reports)
            wait_until("a worker reports", lambda: self.crashes
                       or len(self.reports) > count
                       or self.queue.unfinished_tasks <= size)
            assert not self.crashes, self.crashes

    def await_node(self, node: int, height: int) -> None:
        def has_caught_up() -> bool:
            with suppress(AssertionError):  # Its chain may not be open yet.
                return bool(self.ask("chain.status", node)["executed_height"] >= height)
            return False

        wait_until(f"node{node + 1} has reached block {height}", has_caught_up)

    def height(self, *nodes: int) -> int:
        return max(int(self.ask("chain.status", n)["final_height"]) for n in nodes)


class Worker(threading.Thread):
    """Takes attempts from the queue, and puts back those that stay open."""

    def __init__(self, shop: Shop, command: str, name: str, seed: int) -> None:
        super().__init__(name=name, daemon=True)
        self.shop, self.command, self.rng = shop, command, random.Random(seed)
        self.sdk: Adapter | None = None
        self.signed: str | None = None

    def kill(self) -> None:
        if sdk := self.sdk:
            sdk.process.kill()

    def run(self) -> None:
        try:
            while True:
                attempt = self.shop.queue.get()
                report = self.report(attempt)
                self.shop.reports.append(report)
                if report.kind in OPEN:
                    self.shop.queue.put(attempt)
                self.shop.queue.task_done()
        except Exception as error:
            self.shop.crashes.append(f"{self.name}: {error!r}")
            raise

    def report(self, attempt: Attempt) -> Report:
        try:
            return self.send(self.sdk or self.launch(), attempt)
        except (OSError, ValueError):
            if not self.sdk or self.sdk.process.wait(60) != -signal.SIGKILL:
                raise
            with suppress(OSError), self.sdk.process:
                self.sdk = self.signed = None
            return Report(self.name, attempt, {"error": "killed"}, None)

    def launch(self) -> Adapter:
        self.sdk = Adapter(self.command)
        self.shop.network.processes.append(self.sdk.process)
        self.connect(self.sdk)
        return self.sdk

    def connect(self, sdk: Adapter) -> None:
        """An impatient worker with few nodes is often left without an outcome."""
        nodes = self.rng.sample(self.shop.network.addresses, self.rng.randint(1, 4))
        sdk.ok("connect", nodes=nodes, chain="trade", request_timeout_ms=1000,
               timeout_ms=self.rng.choice([1, 300, 3000]))

    def send(self, sdk: Adapter, attempt: Attempt) -> Report:
        order, rng = attempt.order, self.rng
        # The expiries differ, so that two attempts are two transactions.
        expiry_ms = rng.randint(*(1, 50) if rng.random() < 0.05 else (60_000, 600_000))
        options = {"key": self.shop.key, "request_id": order.number,
                   "request_expiry_ms": expiry_ms}
        if order.is_doomed:
            reply = sdk.ask("send", raw=self.shop.doomed_raw, **options)
        else:
            [reply] = sdk.ok("pay", to=order.to, memo=order.number, **options,
                             amounts=["7" if attempt.is_conflict else order.amount],
                             asynchronous=rng.random() < 0.5)
        earlier = self.signed
        if earlier or not order.is_doomed and reply.get("error") != "UnavailableError":
            self.signed = sdk.ok("last_signed")["id"]
        report = Report(self.name, attempt, reply,
                        self.signed if self.signed != earlier else None)
        if report.kind in OPEN or rng.random() < 0.02:
            self.connect(sdk)
        return report


class Faults:
    """One node at a time freezes or dies. Sometimes the quorum is lost as well."""

    def __init__(self, shop: Shop, rng: random.Random) -> None:
        self.shop, self.network, self.rng = shop, shop.network, rng
        self.counts: Counter[str] = Counter()
        self.node: int | None = None

    def begin(self) -> None:
        self.node, other = self.rng.sample(range(4), 2)
        if self.counts["frozen"] <= self.counts["restarted"]:
            self.counts["frozen"] += 1
            self.network.processes[self.node].send_signal(signal.SIGSTOP)
        else:
            self.counts["restarted"] += 1
            self.network.kill(self.node)
        if self.rng.random() < 0.15:
            self.counts["without quorum"] += 1
            self.network.processes[other].send_signal(signal.SIGSTOP)
            time.sleep(self.rng.uniform(0.5, 3))
            self.network.processes[other].send_signal(signal.SIGCONT)

    def end(self) -> None:
        node, self.node = self.node, None
        if node is None:
            return
        if self.network.processes[node].returncode is None:
            self.network.processes[node].send_signal(signal.SIGCONT)
        else:
            self.network.processes[node] = self.network.launch(node)
        self.shop.await_node(node, self.shop.height((node + 1) % 4))


def work(shop: Shop, workers: list[Worker], orders: list[Order],
         rng: random.Random) -> Counter[str]:
    faults = Faults(shop, rng)
    period = ROUND * max(2, len(orders) // ROUND // NODE_FAULTS)
    for start in range(0, len(orders), ROUND):
        # Neighbours in the queue race each other, and the old ones come late.
        for order in orders[start:start + ROUND]:
            shop.queue.put(Attempt(order))
            shop.queue.put(Attempt(order))
        for order in rng.sample(orders[:start], min(start, ROUND // 10)):
            shop.queue.put(Attempt(order))
        shop.await_backlog(rng.randint(ROUND, ROUND * 3 // 2))
        rng.choice(workers).kill()
        if start % period == 0:
            faults.begin()
        else:
            faults.end()
    faults.end()
    shop.await_backlog(0)
    for order in rng.sample(orders, len(orders) // 20):
        shop.queue.put(Attempt(order, is_conflict=not order.is_doomed))
    shop.await_backlog(0)
    shop.await_node(AUDITOR, shop.height(*range(4)))
    return faults.counts


def audit(shop: Shop, orders: list[Order],
          opening: dict[str, Decimal]) -> dict[str, dict[str, Any]]:
    """Checks the books, and returns the entry of each paid order."""
    entries = shop.entries("TRD", "transfer")
    due = [(o.number, o.to, -Decimal(o.amount)) for o in orders if not o.is_doomed]
    paid = Counter((e.get("reference"), e["to"], Decimal(e["amount"]))
                   for e in entries)
    assert paid == Counter(due), (f"paid too often: {paid - Counter(due)}; "
                                  f"not paid: {Counter(due) - paid}")
    balances = dict(opening)
    for order in orders:
        if order.is_doomed:
            tag = hashlib.sha256(b"VTC/requestkey/1").digest()
            key = hashlib.sha256(tag + tag + order.number.encode()).hexdigest()
            entry = shop.ask("ledger.request", sender=shop.payer, id=key)["value"]
            assert entry and entry["code"], f"{order} did not fail: {entry}"
        else:
            balances[order.to] += Decimal(order.amount)
            balances[shop.payer] -= Decimal(order.amount)
    actual = {address: shop.balance(address) for address in balances}
    assert actual == balances, f"the balances are {actual}, not {balances}"
    # One more is that of the asset's registration.
    fees = len(shop.entries("TGAS", "fee"))
    assert fees == len(orders) + 1, f"{fees - 1} fees for {len(orders)} orders"
    return {entry["reference"]: entry for entry in entries}


def is_true(report: Report, entry: dict[str, Any] | None) -> bool:
    """`entry` is the order's line in the statement, unless the order failed."""
    reply, ran = report.reply, entry and entry["tx"]
    match report.kind:
        case "final":
            outcome = reply["result"]
            return (entry is not None and not report.attempt.is_conflict
                    and (outcome["id"], outcome["height"], outcome["repeated"])
                    == (ran, f"{entry['height']}n", report.signed != ran))
        case "failed":
            return entry is None and reply["code"] == "asset_exists"
        case "conflict":
            return report.attempt.is_conflict and str(ran) in reply["message"]
        case "expired" | "unavailable":
            return entry is None or report.signed != ran
        case "unknown":
            return entry is None or reply["transaction"]["id"] == report.signed
    return report.kind == "killed"


def main() -> None:
    count, seed, commands = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3:]
    rng, began = random.Random(seed), time.monotonic()
    with Network() as network:
        network.start()
        shop = Shop(network)
        payees = [shop.ask("account.get", address=network.accounts[name])["address"]
                  for name in PAYEES]
        opening = {address: shop.balance(address) for address in (shop.payer, *payees)}
        orders = [Order(f"order-{number}", rng.choice(payees), rng.choice(AMOUNTS),
                        number >= count) for number in range(count + count // 50)]
        rng.shuffle(orders)
        workers = [Worker(shop, command, f"{Path(command).name}-{number}",
                          rng.getrandbits(64))
                   for command in commands for number in (1, 2)]
        for worker in workers:
            worker.start()
        faults = work(shop, workers, orders, rng)
        entries = audit(shop, orders, opening)

    for worker in workers:
        print(worker.name, dict(Counter(
            report.kind for report in shop.reports if report.worker == worker.name)))
    false = [report for report in shop.reports
             if not is_true(report, entries.get(report.attempt.order.number))]
    assert not false, f"{len(false)} false reports, such as {false[:5]}"
    pairs = {(report.attempt.order.number, report.worker) for report in shop.reports}
    shared = sum(n > 1 for n in Counter(number for number, _ in pairs).values())
    assert shared > count // 2, f"only {shared} orders had several workers"
    print(f"seed {seed}: {len(entries)} orders were paid once and "
          f"{len(orders) - len(entries)} failed once; {shared} had several workers")
    print(f"{len(shop.reports)} attempts, no false report:",
          dict(Counter(report.kind for report in shop.reports)))
    print(f"faults of nodes: {dict(faults)}; {time.monotonic() - began:.0f} s")


if __name__ == "__main__":
    main()
