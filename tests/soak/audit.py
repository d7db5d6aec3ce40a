# SPDX-License-Identifier: Apache-2.0
"""The checker. It is only a client: it reads the API, its events and the SQL tables.

Each function yields findings, which begin with their kind.
"""
import sqlite3
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any

from book import Credit, Effects, units
from network import ALLOWANCE, ARCHIVE, CHAINS, COORDINATOR, SUBCHAINS, Network
from readers import Heard, Receiver, Subscriber, query_index
from sender import insist
from vtchain_client import GAS, TOKEN, Client, VTChainError
from watch import Failure, wait_for
from workload import USERS, Workload

ARCHIVE_SAMPLES = 50


def statements(workload: Workload) -> Iterator[str]:
    """The users' statements have what was acknowledged, once, and nothing else."""
    for chain in CHAINS:
        client = workload.network.client(chain, COORDINATOR)
        booked: dict[tuple[str, int], Effects] = defaultdict(dict)
        credits: Counter[Credit] = Counter()
        own = {each.id for each in workload.book.transactions}
        for address in (workload.keys[name].address for name in USERS):
            for asset in _assets(client, address):
                entries, findings = insist("a statement", partial(
                    _read_statement, client, address, asset))
                yield from findings
                for entry in entries:
                    amount = int(entry["units"])
                    if entry["origin"] == "timer" or (
                            entry["reason"] == "move" and entry["tx"] not in own):
                        credits[Credit(chain, address, asset, amount)] += 1
                    else:
                        effects = booked[entry["tx"], entry["height"]]
                        effects[address, asset] = (
                            effects.get((address, asset), 0) + amount)
        yield from _compare(workload, chain, booked, credits)


def _assets(client: Client, address: str) -> list[str]:
    found = insist("the assets", lambda: client.rpc.account_assets(address=address))
    return [item["asset"] for item in found["assets"]]


def _read_statement(client: Client, address: str,
                    asset: str) -> tuple[list[Any], list[str]]:
    statement = client.statement(address, asset, page_size=1000)
    entries, balance = list(statement), client.balance(address, asset)
    natives = (client.units("0", TOKEN)[0], client.units("0", GAS)[0])
    opening = ALLOWANCE if asset in natives else 0
    change = sum(int(entry["units"]) for entry in entries)
    if (statement.complete_from <= 1 and statement.opening == opening
            and statement.closing == balance
            and change == client.units(balance, asset)[1] - units(str(opening))):
        return entries, []
    return entries, [
        f"statement: {address} in {asset} goes from {statement.opening} at block "
        f"{statement.complete_from} by {change} units to {statement.closing}; it began "
        f"with {opening} and has {balance}"]


def _compare(workload: Workload, chain: str, booked: dict[tuple[str, int], Effects],
             credits: Counter[Credit]) -> Iterator[str]:
    for each in workload.book.transactions:
        if each.chain != chain:
            continue
        name = f"{each.kind} {each.id} in block {each.height} of {chain}"
        if (effects := booked.pop((each.id, each.height), None)) is None:
            yield f"lost: no statement has the {name}"
        elif effects != each.effects:
            yield f"wrong: the {name} did {effects} instead of {each.effects}"
    for (tx, height), effects in booked.items():
        yield (f"doubled: nobody was told of {tx} in block {height} of {chain}, which "
               f"did {effects}")
    due = Counter(credit for credit in workload.book.credits if credit.chain == chain)
    yield from (f"lost: {credit} has not arrived" for credit in due - credits)
    yield from (f"doubled: {credit} was not due" for credit in credits - due)


def leftovers(workload: Workload) -> Iterator[str]:
    """After the drain, nothing is held and no voucher exists."""
    for chain in CHAINS:
        client = workload.network.client(chain, COORDINATOR)
        for name in USERS:
            holds = insist("the holds", partial(client.rpc.account_holds,
                                                address=workload.keys[name].address))
            yield from (f"stuck: {chain} holds {hold} for {name}"
                        for hold in holds["items"])
        if chain in SUBCHAINS and (voucher := workload.moves.assets.get(chain)):
            found = insist("the voucher", partial(client.rpc.asset_get, asset=voucher))
            if units(found["supply"]):
                yield f"stuck: vouchers for {found['supply']} are left on {chain}"
        if chain == "main" and (kept := insist("a balance", partial(
                client.balance, workload.calls.contract.address, workload.share))):
            yield f"stuck: the contract keeps {kept} shares"


def files(workload: Workload) -> Iterator[str]:
    """Each stored file can be downloaded from the hosts that are left."""
    for name, content in workload.book.files.items():
        try:
            workload.network.file_command("get", name, "download", "--force")
        except Failure as error:
            yield f"file: {name} is lost: {error}"
            continue
        if Path("download").read_bytes() != content:
            yield f"file: {name} has other bytes"


def _common_status(network: Network, chain: str) -> dict[str, Any]:
    """Waits until all nodes are at one height, and returns their statuses."""
    found: dict[str, Any] = {}

    def obstacle() -> str | None:
        try:
            for host in network.hosts_of(chain):
                found[host] = network.ask(host, chain, "chain.status")
        except VTChainError as error:
            return str(error)
        heights = {host: status["executed_height"] for host, status in found.items()}
        return None if len(set(heights.values())) == 1 else f"they are at {heights}"

    wait_for(f"the nodes of {chain} to reach one height", obstacle)
    return found


def history(workload: Workload, subscriber: Subscriber,
            receiver: Receiver) -> Iterator[str]:
    """All nodes and all readers have the same history, without a gap."""
    network = workload.network
    for chain in CHAINS:
        statuses = _common_status(network, chain)
        height = statuses[COORDINATOR]["executed_height"]
        heard = _up_to(subscriber.heard[chain], height, f"the subscriber of {chain}")
        ends = {host: (status["final_id"], status["state_root"])
                for host, status in statuses.items()}
        if set(ends.values()) != {(heard.blocks[-1][1], ends[COORDINATOR][1])}:
            yield f"fork: {chain} ends in {heard.blocks[-1]}, and the nodes have {ends}"
        yield from (f"evidence: node {host} has seen a validator of {chain} sign twice"
                    for host, status in statuses.items() if status["evidence_count"])
        yield from _subscription(workload, chain, heard)
        yield from _webhook(workload, chain, heard, _up_to(
            receiver.heard[chain], height, f"the webhook of {chain}"))
        yield from _index(workload, chain, heard)


def _up_to(heard: Heard, height: int, name: str) -> Heard:
    wait_for(f"{name} to reach block {height}", lambda: (
        None if heard.height() >= height else f"it is at {heard.height()}"))
    return Heard([each for each in heard.blocks if each[0] <= height],
                 [each for each in heard.transactions if each[0] <= height],
                 [each for each in heard.timers if each[0] <= height])


def _differences(name: str, got: Sequence[object],
                 wanted: Sequence[object]) -> Iterator[str]:
    yield from (f"{name} lacks {each}" for each in Counter(wanted) - Counter(got))
    yield from (f"{name} has a surplus {each}"
                for each in Counter(got) - Counter(wanted))
    if got != wanted and Counter(got) == Counter(wanted):
        yield f"{name} has another order"


def _subscription(workload: Workload, chain: str, heard: Heard) -> Iterator[str]:
    name = f"subscriber: {chain}"
    yield from _differences(f"{name}, by block,", [each[0] for each in heard.blocks],
                            list(range(1, heard.height() + 1)))
    yield from _differences(
        f"{name}, by the block of each transaction,",
        [height for height, _ in heard.transactions],
        [height for height, _, count in heard.blocks for _ in range(count)])
    times = Counter(heard.transactions)
    for each in workload.book.transactions:
        if each.chain == chain and (count := times[each.height, each.id]) != 1:
            yield f"{name} has {count} events of the {each.kind} {each.id}"
    calls = workload.book.counts()["call"] if chain == "main" else 0
    if not len(heard.timers) == len({timer for _, timer in heard.timers}) == calls:
        yield f"{name} has {len(heard.timers)} events of {calls} timers"


def _webhook(workload: Workload, chain: str, heard: Heard,
             delivered: Heard) -> Iterator[str]:
    """A new webhook begins at the next block, so it owes what the users did."""
    first = min(each.height for each in workload.book.transactions
                if each.chain == chain)
    for part in ("blocks", "transactions", "timers"):
        got, wanted = ([each for each in getattr(reader, part) if each[0] >= first]
                       for reader in (delivered, heard))
        yield from _differences(f"webhook: {chain}, in its {part},", got, wanted)


def _index(workload: Workload, chain: str, heard: Heard) -> Iterator[str]:
    query, height = partial(query_index, workload.network, chain), heard.height()

    def lag() -> str | None:
        try:
            stored = query("SELECT max(height) FROM blocks")[0][0] or 0
        except sqlite3.Error as error:
            return str(error)
        return None if stored >= height else f"it is at {stored}"

    wait_for(f"the index of {chain} to reach block {height}", lag)
    within = f"WHERE height BETWEEN 1 AND {height} ORDER BY height"
    yield from _differences(f"index: {chain}, in its blocks,", query(
        f"SELECT height, id, tx_count FROM blocks {within}"), heard.blocks)
    yield from _differences(f"index: {chain}, in its transactions,", query(
        f"SELECT height, id FROM transactions {within}, tx_index"), heard.transactions)
    client = workload.network.client(chain, COORDINATOR)
    stored = {(address, asset): Decimal(amount) for address, asset, amount
              in query("SELECT address, asset, amount FROM balances")}
    for name in USERS:
        account = insist("an account", partial(client.rpc.account_get,
                                               address=workload.keys[name].address))
        for balance in account["balances"]:
            amount = stored.get((account["address"], balance["asset"]), 0)
            if amount != Decimal(balance["amount"]):
                yield f"index: {chain} gives {name} {amount} instead of {balance}"


def pruned_below(network: Network) -> int:
    """Returns the first height of the archive node's log, or 0 if it is down."""
    try:
        return int(network.ask(ARCHIVE, "main", "chain.status")["first_height"])
    except VTChainError:
        return 0


def archive(workload: Workload) -> Iterator[str]:
    """Transactions that the archive's node has pruned can still be looked up."""
    first = pruned_below(workload.network)
    pruned = [each for each in workload.book.transactions
              if each.chain == "main" and each.height < first]
    if not pruned:
        yield f"archive: its node has pruned nothing that was sent, but up to {first}"
    client = workload.network.client("main", ARCHIVE)
    for each in pruned[::len(pruned) // ARCHIVE_SAMPLES + 1]:
        found = insist("the archive", partial(client.rpc.tx_get, id=each.id))
        if found.get("height") != each.height:
            yield f"archive: {each.id} of block {each.height} is {found}"


def problems(network: Network) -> None:
    """Waits until no node reports a problem."""
    def reported(host: str) -> str | None:
        status = insist(host, partial(network.ask, host, "main", "node.status"))
        found = [problem for part in (status, *status["chains"])
                 for problem in part.get("problems", [])]
        return str(found) if found else None

    for host in network.machines():
        wait_for(f"the problems of node {host} to end", partial(reported, host))
