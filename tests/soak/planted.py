# SPDX-License-Identifier: Apache-2.0
"""Tests the checker: faults are planted in a network that has just passed it."""
import shutil
import sqlite3
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

import audit
from hosts import Host
from readers import Receiver, Subscriber, index_file
from resources import JUDGED_FROM, Sample, growth, trends
from sender import insist
from vtchain_client import SendOptions
from watch import Failure, say
from workload import Workload


def _expect(findings: Iterable[str], **clues: str) -> None:
    """There is a finding of each kind, with its clue, and of no other kind."""
    found = list(findings)
    for kind, clue in clues.items():
        hits = [each for each in found if each.startswith(f"{kind}:") and clue in each]
        if not hits:
            raise Failure(f"the checker missed the planted fault '{kind}': {found}")
        say(f"planted and found: {hits[0][:120]}")
    if others := [each for each in found if each.partition(":")[0] not in clues]:
        raise Failure(f"the checker found what was not planted: {others}")


def _miss_events(workload: Workload, subscriber: Subscriber,
                 receiver: Receiver) -> None:
    """Each reader lacks one payment, on a chain of its own."""
    ids = {}
    for name, heard, chain in (("webhook", receiver.heard, "gold"),
                               ("subscriber", subscriber.heard, "silver")):
        heard[chain].is_deaf = True
        ids[name] = workload.payments[chain].step()
    first = workload.book.transactions[0].id
    with closing(sqlite3.connect(index_file(workload.network, "main"),
                                 timeout=30)) as database, database:
        database.execute("DELETE FROM transactions WHERE id = ?", [first])
    _expect(audit.history(workload, subscriber, receiver), index=first, **ids)


def _pay_twice(workload: Workload) -> None:
    """A payment runs although its sender was told nothing."""
    client = workload.network.client("main")
    payer, payee = workload.keys["ann"], workload.keys["ben"].address
    paid = insist("a payment", lambda: client.transfer(
        payer, payee, "0.00000001", options=SendOptions(request_id="planted")))
    workload.network.wait_until_healthy()
    _expect(audit.statements(workload), doubled=paid.id)


def _copy_disks(hosts: Iterable[Host], is_back: bool) -> None:
    for host in hosts:
        host.stop()
    for host in hosts:
        for part in ("disk/data", "disk/archive", "node.key.votes"):
            live, saved = host.folder / part, Path("snapshots", host.name, part)
            source, target = (saved, live) if is_back else (live, saved)
            if source.exists():
                shutil.rmtree(target, ignore_errors=True)
                shutil.copytree(source, target)
    for host in hosts:
        host.start()


def _roll_back(workload: Workload) -> None:
    """All machines return to a snapshot of their disks, which undoes a payment."""
    network = workload.network
    _copy_disks(network.machines().values(), is_back=False)
    network.wait_until_healthy()
    undone = workload.payments["main"].step()
    _copy_disks(network.machines().values(), is_back=True)
    network.wait_until_healthy()
    _expect((finding for finding in audit.statements(workload)
             if not finding.startswith("doubled:")), lost=undone)


def _lose_files(workload: Workload) -> None:
    """The data nodes lose their chunks."""
    for host in workload.network.guest_hosts.values():
        for chunk in host.disk.glob("data/files.d/main/chunks/**/*"):
            if chunk.is_file():
                chunk.unlink()
    _expect(audit.files(workload), file=next(iter(workload.book.files)))


def _leak() -> None:
    """The node a loses a MiB a minute."""
    samples = [Sample(time, "a", 1, 20 + time / 60, 40, 1)
               for time in range(int(JUDGED_FROM) + 1)]
    _expect(growth(trends(samples)), growth="memory of node a")


def plant_all(workload: Workload, subscriber: Subscriber, receiver: Receiver) -> None:
    _leak()
    _miss_events(workload, subscriber, receiver)
    workload.trades.step()
    workload.network.wait_until_healthy()
    _expect(audit.leftovers(workload), stuck="maker")
    _pay_twice(workload)
    _roll_back(workload)
    _lose_files(workload)
