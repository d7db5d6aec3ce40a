# SPDX-License-Identifier: Apache-2.0
"""Old states and blocks: across a restart, with an archive, and with huge logs."""

import contextlib
import http.client
import itertools
import json
import re
import sqlite3
from pathlib import Path
from typing import Any

import evm_node as probe
from evm_node import PAYEE, SENDER, EvmNode, height_of, word
from harness import wait_until

TOO_OLD = "historical state is not available"
TRACER = {"tracer": "callTracer"}
LOG_DATA = "00" * 30720


def streamed(node: EvmNode, height: int) -> Any:
    connection = http.client.HTTPConnection(node.api, timeout=60)
    with contextlib.closing(connection):
        connection.request("GET", f"/events?chain=main&types=transaction&from={height}")
        return next(json.loads(line[6:]) for line in connection.getresponse()
                    if line.startswith(b"data: "))


def indexed(height: int) -> int:
    """The service creates its file and tables a moment after the node has started."""
    uri = "file:net/node1/data/index.sqlite?mode=ro"
    with (contextlib.suppress(sqlite3.OperationalError),
          contextlib.closing(sqlite3.connect(uri, uri=True)) as db):
        return int(db.execute("SELECT count(*) FROM events WHERE height = ?",
                              (height,)).fetchone()[0])
    return 0


def check_flood(node: EvmNode, receipt: Any) -> None:
    """900 KiB of logs pass through every reader of results."""
    tx, height = receipt["transactionHash"], int(receipt["blockNumber"], 16)
    assert node.receipt(tx) == receipt
    assert [log["data"] for log in receipt["logs"]] == ["0x" + LOG_DATA] * 30
    for answer in (node.call("tx.get", id=tx[2:]), streamed(node, height)):
        assert [event["data"] for event in answer["run"]["events"]] == [LOG_DATA] * 30
    wait_until("the index has the logs", lambda: indexed(height) == 30)


def check_too_many_logs(node: EvmNode, contract: str, first: Any) -> None:
    """The error names a range that fits, and a filter delivers all in parts."""
    watcher = node.eth("eth_newFilter", {"address": contract})
    for _ in range(3):
        node.send(contract, probe.FLOOD, gas_limit=8 * 10**6)
    error = node.fails(-32005, "query returned more than", "eth_getLogs",
                       {"fromBlock": first["blockNumber"]})
    start, end = re.findall("0x[0-9a-f]+", error["message"])
    assert len(node.eth("eth_getLogs", {"fromBlock": start, "toBlock": end})) == 90
    polls = [node.eth("eth_getFilterChanges", watcher) for _ in range(6)]
    assert [len(logs) for logs in polls] == [17, 17, 17, 17, 17, 5]
    assert [int(log["logIndex"], 16) for logs in polls for log in logs] == [
        *range(30)] * 3


def check_old_state(node: EvmNode, contract: str, stored: Any) -> None:
    number = stored["blockNumber"]
    assert node.number("eth_getStorageAt", contract, "0x0", number) == 7
    assert node.number("eth_call", {"to": contract, "data": probe.LOAD}, number) == 7
    assert node.eth("debug_traceTransaction", stored["transactionHash"],
                    TRACER)["gasUsed"] == stored["gasUsed"]


def check_new_price(node: EvmNode, old: Any) -> None:
    """Old blocks keep the base fee of their epoch."""
    before = node.eth("eth_gasPrice")
    node.run("chain", "set", "main", "contracts.gas_price=7", key="alice")
    wait_until("the new price", lambda: node.eth("eth_gasPrice") != before)
    new = node.send(PAYEE, "--legacy")
    assert new["effectiveGasPrice"] == node.eth("eth_gasPrice")
    assert node.receipt(old["transactionHash"]) == old
    fees = node.eth("eth_feeHistory", "0x400", "latest", [])["baseFeePerGas"]
    assert (fees[0], fees[-1]) == (before, new["effectiveGasPrice"])


def check_empty_blocks(node: EvmNode) -> int:
    """The governors start and stop them. Returns the last height, beyond 140."""
    def wait_for(height: int) -> None:
        wait_until(f"block {height}", lambda: node.number("eth_blockNumber") >= height)

    def set_interval(interval: str) -> None:
        epoch = node.call("chain.status")["epoch"]
        node.run("chain", "set", "main", f"chain.empty_block_interval={interval}",
                 key="alice")
        wait_until("a new epoch", lambda: node.call("chain.status")["epoch"] != epoch)

    def keeps_pace() -> bool:
        """A node that stalls for an interval may miss it, so this is repeated."""
        first = height_of(node.send(PAYEE))
        wait_for(first + 10)
        times = [node.call("block.get", height=first + i)["time_ms"] for i in range(11)]
        gaps = [later - earlier for earlier, later in itertools.pairwise(times)]
        return bool(gaps[0] >= 3 * 50 and min(gaps) >= 50)

    set_interval("50ms")
    wait_for(max(node.number("eth_blockNumber") + 10, 140))
    wait_until("a pause follows a transaction, and no burst", keeps_pace)
    set_interval("0s")
    return height_of(node.send(PAYEE))


def check_filters_survive(node: EvmNode, contract: str) -> None:
    """After a crash, a filter reports what it had not, and nothing twice."""
    logs = node.eth("eth_newFilter", {"address": contract})
    blocks, ended = node.eth("eth_newBlockFilter"), node.eth("eth_newBlockFilter")
    assert node.eth("eth_uninstallFilter", ended)
    reported = node.send(contract, probe.STORE + word(1))
    assert node.eth("eth_getFilterChanges", logs) == reported["logs"]
    unreported = node.send(contract, probe.STORE + word(2))
    damaged = Path("net/node1/data/eth.filters", "0x" + "f" * 32)
    damaged.write_bytes(damaged.with_name(logs).read_bytes()[:-1])
    node.running[0].kill()
    node.stop()
    node.start()
    later = node.send(contract, probe.STORE + word(3))
    assert node.eth("eth_getFilterChanges", logs) == unreported["logs"] + later["logs"]
    assert {receipt["blockHash"] for receipt in (reported, unreported, later)} <= set(
        node.eth("eth_getFilterChanges", blocks))
    for lost in (ended, damaged.name):
        node.fails(-32000, "filter not found", "eth_getFilterChanges", lost)
    assert not damaged.exists()


def check_without_postings(node: EvmNode) -> None:
    """A node that had no service and no other reason to keep them lacks them."""
    with_service = node.ini.read_text()
    node.stop()
    node.ini.write_text(re.sub(
        r"(?ms)^\[(services|service\.\w+|archive)\].*?(?=^\[|\Z)", "", with_service))
    node.edit(node.ini, "node", roles="consensus")
    node.start()
    paid = [node.run("tx", "send", node.account("bob"), 1, key="alice") for _ in "123"]
    node.stop()
    node.edit(node.ini, "services", eth="ethrpc")
    node.edit(node.ini, "service.eth", chains="main")
    node.start()
    number = hex(paid[0]["height"])
    [tx] = node.eth("eth_getBlockByNumber", number, False)["transactions"]
    node.fails(4444, "postings", "eth_getTransactionReceipt", tx)
    node.fails(4444, "postings", "eth_getLogs", {"fromBlock": number})
    assert node.send(PAYEE)["status"] == "0x1"


def main() -> None:
    with EvmNode() as node:
        node.stop()
        node.edit(node.ini, "services", index="sql")
        node.edit(node.ini, "service.index", chains="main")
        node.start()
        contract = node.deploy_probe()
        stored = node.send(contract, probe.STORE + word(7))
        node.send(contract, probe.STORE + word(8))
        flood = node.send(contract, probe.FLOOD, gas_limit=8 * 10**6)
        check_flood(node, flood)
        check_too_many_logs(node, contract, flood)
        check_old_state(node, contract, stored)
        check_new_price(node, stored)
        height = check_empty_blocks(node)
        assert node.number("eth_getBalance", SENDER, hex(height - 127)) > 0
        node.fails(-32000, TOO_OLD, "eth_getBalance", SENDER, hex(height - 129))

        node.stop()
        node.start()
        assert node.number("eth_getBalance", SENDER, hex(height)) > 0
        node.fails(-32000, TOO_OLD, "eth_getCode", contract, stored["blockNumber"])
        check_flood(node, flood)
        for _ in range(2):  # The second search skips blocks by their summaries.
            assert len(node.eth("eth_getLogs", {"fromBlock": "0x0", "address": contract,
                                                "topics": [None]})) == 2

        node.stop()
        node.edit(node.ini, "node", roles="consensus, data")
        node.edit(node.ini, "archive", folder=Path("archive").resolve())
        node.start()
        wait_until("the archive rebuilds the state", lambda: "result" in node.ask(
            "eth_getCode", contract, stored["blockNumber"]))
        check_old_state(node, contract, stored)
        check_filters_survive(node, contract)
        check_without_postings(node)


main()
