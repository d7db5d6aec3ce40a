# SPDX-License-Identifier: Apache-2.0
"""Ethereum's methods on a real node: their answers, refusals and rights."""

import collections
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import evm_node as probe
from evm_node import ETHER, PAYEE, POOR, POOR_KEY, SENDER, EvmNode, shown, word
from harness import wait_until

NOBODY = "0x" + "00" * 20
STRANGER = "0x" + "22" * 20
TOKEN = "0x" + "1000".zfill(40)
ESCROW = "0x" + "1002".zfill(40)
UNKNOWN = "0x" + "ab" * 32
OPENRPC = Path(os.environ["VT_TEST_SRC_DIR"], "tests/support/openrpc.py")
NO_FUNDS = "insufficient funds for gas * price + value"
TRACER = {"tracer": "callTracer"}
ERROR = "08c379a0" + word(32) + word(6) + b'a "no"'.hex().ljust(64, "0")


def check_sending(node: EvmNode) -> None:
    before = node.number("eth_getBalance", SENDER, "latest")
    receipt = json.loads(node.cast("send", PAYEE, "--value", ETHER + 1, "--private-key",
                                   probe.KEY, "--poll-interval", 1, "--json"))
    fee = int(receipt["gasUsed"], 16) * int(receipt["effectiveGasPrice"], 16)
    assert receipt["status"] == "0x1" and int(receipt["gasUsed"], 16) == 21000
    assert node.number("eth_getBalance", PAYEE, "latest") == ETHER + 1
    assert node.number("eth_getBalance", SENDER, "latest") == before - ETHER - 1 - fee
    assert node.number("eth_getBalance", SENDER, "earliest") == before == 1000 * ETHER
    for tag in ({"blockHash": receipt["blockHash"]}, receipt["blockHash"], "safe",
                {"blockNumber": receipt["blockNumber"]}, "finalized", "pending"):
        assert node.number("eth_getTransactionCount", SENDER, tag) == 1
    node.fails(-32000, "header not found", "eth_getBalance", SENDER, "0xffff")
    node.fails(-32000, "header not found", "eth_getCode", PAYEE, {"blockHash": UNKNOWN})
    assert node.eth("net_version") == str(node.number("eth_chainId"))
    assert node.eth("web3_sha3", "0x1234") == node.cast("keccak", "0x1234")
    assert [node.eth(name) for name in (
        "eth_accounts", "eth_syncing", "eth_maxPriorityFeePerGas", "net_peerCount",
        "net_listening")] == [[], False, "0x0", "0x0", True]


def check_types(node: EvmNode, contract: str) -> None:
    """cast encodes each transaction again from its JSON."""
    access = json.dumps([{"address": contract, "storageKeys": ["0x" + word(0)]}])
    grant = node.cast("wallet", "sign-auth", contract, "--private-key", POOR_KEY)
    for kind, options in [(0, ["--legacy"]), (1, ["--legacy", "--access-list", access]),
                          (2, ["--access-list", access]), (4, ["--auth", grant])]:
        raw = node.sign(PAYEE, *options)
        receipt = node.receipt(node.eth("eth_sendRawTransaction", raw))
        tx = node.eth("eth_getTransactionByHash", receipt["transactionHash"])
        assert tx["type"] == receipt["type"] == hex(kind), tx
        assert node.cast("tx", tx["hash"], "--raw") == raw
        assert tx == node.eth("eth_getTransactionByBlockHashAndIndex", tx["blockHash"],
                              tx["transactionIndex"])
        call = {key: tx[key] for key in ("from", "to", "accessList",
                                         "authorizationList") if key in tx}
        estimate = node.number("eth_estimateGas", call)
        assert estimate == int(receipt["gasUsed"], 16), (estimate, receipt)
    assert node.eth("eth_getCode", POOR, "latest") == "0xef0100" + contract[2:]


def with_invalid_signature(node: EvmNode, raw: str) -> str:
    """Puts s out of range. RLP drops leading zeros, so its length varies."""
    fields = json.loads(node.cast("from-rlp", "0x" + raw[4:]))
    fields[-1] = "0x" + "ff" * 32
    return raw[:4] + node.cast("to-rlp", json.dumps(fields))[2:]


def check_refusals(node: EvmNode) -> None:
    def state() -> list[Any]:
        return [node.eth(method, SENDER, "pending")
                for method in ("eth_getBalance", "eth_getTransactionCount")]

    before, price = state(), node.number("eth_gasPrice")
    good = node.sign(PAYEE)
    other_chain = subprocess.check_output(
        ["cast", "mktx", PAYEE, "--private-key", probe.KEY, "--chain=1", "--nonce=9",
         "--gas-limit=21000", "--gas-price=1", "--priority-gas-price=1", "--rpc-url",
         node.url], text=True).strip()
    for words, raw in [
            ("invalid chain id for signer", other_chain),
            ("rlp", good[:-2]), ("rlp", good + "00"),
            ("transaction type not supported", "0x03" + good[4:]),
            ("invalid sender", with_invalid_signature(node, good)),
            ("oversized data", "0x" + "02" * 70000),
            ("nonce too low", node.sign(PAYEE, nonce=0)),
            ("intrinsic gas too low", node.sign(PAYEE, gas_limit=20999)),
            ("exceeds block gas limit", node.sign(PAYEE, gas_limit=10**8)),
            ("less than block base fee",
             node.sign(PAYEE, "--legacy", gas_price=price - 1)),
            (NO_FUNDS, node.sign(PAYEE, value=2**200)),
            (NO_FUNDS, node.sign(PAYEE, value=1000 * ETHER)),
            (NO_FUNDS, node.sign(PAYEE, key=POOR_KEY))]:
        assert "data" not in node.fails(-32000, words, "eth_sendRawTransaction", raw)
    assert state() == before
    for method, *params in [
            ("eth_sendRawTransaction", "0x123"), ("eth_sendRawTransaction",),
            ("eth_getBalance", "0x12", "latest"), ("eth_getBalance", PAYEE, "newest"),
            ("eth_getTransactionReceipt", "0x12"), ("eth_call", {"data": "0x1"}),
            ("eth_feeHistory", "0x1", "latest", [50, 20]),
            ("eth_getLogs", {"topics": [None] * 5}), ("eth_newFilter", {"address": 1}),
            ("debug_traceCall", {"to": PAYEE}, "latest")]:
        node.fails(-32602, "", method, *params)
    for method, *params in [
            ("eth_getTransactionReceipt", UNKNOWN), ("eth_getBlockReceipts", UNKNOWN),
            ("eth_getTransactionByHash", UNKNOWN),
            ("eth_getBlockByHash", UNKNOWN, True),
            ("eth_getBlockByNumber", "0xffff", False),
            ("eth_getTransactionByBlockNumberAndIndex", "0x1", "0x99")]:
        assert node.eth(method, *params) is None


def check_burst(node: EvmNode, contract: str) -> None:
    """The transactions wait for the first nonce, and then run together."""
    first = node.number("eth_getTransactionCount", SENDER, "pending")
    watchers = [node.eth("eth_newPendingTransactionFilter"),
                node.eth("eth_newBlockFilter"),
                node.eth("eth_newFilter", {"address": contract})]
    raws = [node.sign(contract, probe.STORE + word(i + 1), nonce=first + i,
                      priority_gas_price=i * 10**6) for i in range(8)]
    hashes = [node.eth("eth_sendRawTransaction", raw) for raw in raws[1:]]
    node.fails(-32000, "already known", "eth_sendRawTransaction", raws[1])
    node.fails(-32000, "replacement transaction underpriced", "eth_sendRawTransaction",
               node.sign(PAYEE, nonce=first + 1, gas_limit=21000))
    assert node.eth("eth_getTransactionByHash", hashes[0])["blockNumber"] is None
    assert node.eth("eth_getTransactionReceipt", hashes[0]) is None
    assert node.number("eth_getTransactionCount", SENDER, "pending") == first
    assert node.eth("eth_getFilterChanges", watchers[0]) == hashes
    hashes.insert(0, node.eth("eth_sendRawTransaction", raws[0]))
    assert node.number("eth_getTransactionCount", SENDER, "pending") == first + 8
    receipts = [node.receipt(tx) for tx in hashes]
    last = probe.height_of(receipts[-1])
    pending, blocks, logs = (node.eth("eth_getFilterChanges", w) for w in watchers)
    assert pending == hashes[:1] and logs == [r["logs"][0] for r in receipts]
    heights = [int(node.eth("eth_getBlockByHash", block, False)["number"], 16)
               for block in blocks]
    assert heights == list(range(heights[0], heights[0] + len(heights))), heights
    assert receipts[0]["blockHash"] in blocks and last in heights
    for watcher, reported in zip(watchers, (hashes, blocks, logs)):
        assert all(item not in reported
                   for item in node.eth("eth_getFilterChanges", watcher))
    assert all(node.eth("eth_uninstallFilter", w) for w in watchers)
    node.fails(-32000, "filter not found", "eth_getFilterChanges", watchers[0])
    check_block(node, receipts[-1]["blockNumber"])


def check_block(node: EvmNode, number: str) -> None:
    block = node.eth("eth_getBlockByNumber", number, True)
    receipts = node.eth("eth_getBlockReceipts", number)
    assert block["hash"][2:] == node.call("block.get", height=int(number, 16))["id"]
    assert block == node.eth("eth_getBlockByHash", block["hash"], True)
    assert node.number("eth_getBlockTransactionCountByNumber", number) == len(receipts)
    gas = bloom = 0
    for tx, receipt in zip(block["transactions"], receipts, strict=True):
        gas += int(receipt["gasUsed"], 16)
        bloom |= int(receipt["logsBloom"], 16)
        assert receipt == node.receipt(tx["hash"])
        assert int(receipt["cumulativeGasUsed"], 16) == gas
    assert (int(block["gasUsed"], 16), int(block["logsBloom"], 16)) == (gas, bloom)
    logs = [log for receipt in receipts for log in receipt["logs"]]
    assert [int(log["logIndex"], 16) for log in logs] == list(range(len(logs)))
    assert logs == node.eth("eth_getLogs", {"blockHash": block["hash"]})
    for part in [logs[0]["address"], *logs[0]["topics"]]:
        digest = node.cast("keccak", part)
        assert all(bloom >> (int(digest[at:at + 4], 16) & 2047) & 1
                   for at in (2, 6, 10))
    base = int(block["baseFeePerGas"], 16)
    tips = [int(receipt["effectiveGasPrice"], 16) - base for receipt in receipts]
    fees = node.eth("eth_feeHistory", "0x2", number, [0, 100.0])
    assert fees["oldestBlock"] == hex(int(number, 16) - 1)
    assert fees["baseFeePerGas"] == [node.eth("eth_gasPrice")] * 3 == [hex(base)] * 3
    assert fees["reward"][1] == [hex(min(tips)), hex(max(tips))], fees
    assert abs(fees["gasUsedRatio"][1] - gas / int(block["gasLimit"], 16)) < 1e-8


def check_calls(node: EvmNode, contract: str) -> None:
    def call(data: str, **more: str) -> dict[str, str]:
        return {"from": SENDER, "to": contract, "data": data, **more}

    old = node.send(contract, probe.STORE + word(7))["blockNumber"]
    last = probe.height_of(node.send(contract, probe.STORE + word(8)))
    assert int(node.cast("call", contract, "--data", probe.LOAD), 16) == 8
    assert node.number("eth_call", call(probe.LOAD), old) == 7
    assert node.eth("eth_getStorageAt", contract, "0x0", old) == "0x" + word(7)
    block = node.eth("eth_getBlockByNumber", old, False)
    assert node.eth("eth_call", call(probe.BLOCK), old) == "0x" + "".join(
        word(block[key]) for key in (
            "number", "timestamp", "parentHash", "mixHash", "baseFeePerGas"))
    pending = int(node.eth("eth_call", call(probe.BLOCK), "pending")[:66], 16)
    assert last < pending <= node.number("eth_blockNumber") + 1
    for method in ("eth_call", "eth_estimateGas"):
        assert node.fails(3, 'execution reverted: a "no"', method,
                          call(probe.REVERT + ERROR))["data"] == "0x" + ERROR
        assert node.fails(3, "reverted", method, call(probe.REVERT))["data"] == "0x"
        node.fails(-32000, NO_FUNDS, method, call(probe.LOAD, value=hex(2**200)))
    node.fails(-32000, "out of gas", "eth_call", call(probe.SPIN, gas="0x10000"))
    node.fails(-32000, "gas required exceeds allowance (16777216)", "eth_estimateGas",
               call(probe.SPIN))
    affordable = node.number("eth_getBalance", SENDER, "latest") // (ETHER // 100)
    node.fails(-32000, f"exceeds allowance ({affordable})", "eth_estimateGas",
               call(probe.SPIN, gasPrice=hex(ETHER // 100)))
    # A refund, the floor of EIP-7623, and 1/64 that each of 20 calls keeps back.
    for data in (probe.STORE + word(0), probe.LOAD + "ff" * 2000,
                 probe.NEST + probe.NEST[2:] * 19 + probe.STORE[2:] + word(9)):
        gas = node.number("eth_estimateGas", call(data))
        assert "error" in node.ask("eth_call", call(data, gas=hex(gas * 62 // 64)))
        assert node.send(contract, data, gas_limit=gas)["status"] == "0x1"


def check_halts(node: EvmNode) -> None:
    """The Graph takes a failure for the contract's own only by these words."""
    for code, words in [("fe", "invalid opcode"), ("5f56", "invalid jump destination"),
                        ("50", "stack underflow"),
                        ("5f" * 1025, "stack limit reached 1024")]:
        for method in ("eth_call", "eth_estimateGas"):
            node.fails(-32000, words, method, {"data": "0x" + code})


def check_overrides(node: EvmNode, contract: str) -> None:
    def call(to: str, data: str, overrides: Any, **more: str) -> int:
        return node.number("eth_call", {"to": to, "data": data, **more}, "latest",
                           overrides)

    def slot(key: int, value: int) -> dict[str, str]:
        return {"0x" + word(key): "0x" + word(value)}

    def code(program: str) -> dict[str, str]:
        """The program leaves its result on the stack."""
        return {"code": f"0x{program}5f5260205ff3"}

    node.send(contract, probe.STORE + word(7))
    for override, value in [({"stateDiff": slot(0, 5)}, 5), ({"state": slot(0, 5)}, 5),
                            ({"stateDiff": slot(1, 5)}, 7), ({"state": slot(1, 5)}, 0),
                            (code("5f54600101"), 8), ({}, 7),
                            (code("60095f555f54") | {"state": {}}, 9)]:
        assert call(contract, probe.LOAD, {contract: override}) == value, override
    # SELFBALANCE, after a payment from an address that has nothing.
    for payer in (STRANGER, NOBODY, shown(node.account("alice"))):
        for funds in (10**6 * ETHER + 3, 2**256 - 1):
            overrides = {payer: {"balance": hex(funds)},
                         PAYEE: code("47") | {"balance": hex(10**10 - 1)}}
            assert call(PAYEE, "0x", overrides, value=hex(10**6 * ETHER + 2),
                        **{"from": payer}) == 10**6 * ETHER + 10**10 + 1
    created = node.cast("compute-address", STRANGER, "--nonce", 9)[-40:]
    assert node.number("eth_call", {"from": STRANGER, "data": code("30")["code"]},
                       "latest", {STRANGER: {"nonce": "0x9"}}) == int(created, 16)
    store = {"to": contract, "data": probe.STORE + word(1)}
    fresh = node.number("eth_estimateGas", store, "latest", {contract: {"state": {}}})
    assert fresh > node.number("eth_estimateGas", store) + 15000
    assert node.eth("debug_traceCall", {"to": PAYEE}, "latest", TRACER | {
        "stateOverrides": {PAYEE: code("6003")}})["output"] == "0x" + word(3)
    assert node.eth("eth_getCode", PAYEE) == "0x"

    for words, overrides in [
            ("256 addresses", {f"0x{i:040x}": {} for i in range(257)}),
            ("256 addresses", [1]), ("40 hexadecimal", {"0x12": {}}),
            ("2048", {PAYEE: {"state": {f"0x{i:064x}": UNKNOWN for i in range(2049)}}}),
            ("24576", {PAYEE: {"code": "0x" + "00" * 24577}}),
            ("64 hexadecimal", {PAYEE: {"state": {"0x1": UNKNOWN}}}),
            ("either state or", {PAYEE: {"state": {}, "stateDiff": {}}}),
            ("only balance", {PAYEE: {"movePrecompileToAddress": POOR}}),
            ("chain's own", {"0x" + "1".zfill(40): code("")}),
            ("chain's own", {NOBODY: code("")}),
            ("ERC-20", {TOKEN: code("")}),
            ("bank's data", {TOKEN: {"stateDiff": slot(int(PAYEE, 16), 1)}})]:
        node.fails(-32602, words, "eth_call", {"to": PAYEE}, "latest", overrides)
    node.fails(-32602, "block overrides", "debug_traceCall", {"to": PAYEE}, "latest",
               TRACER | {"blockOverrides": {"number": "0x1"}})


def check_request_id(node: EvmNode) -> None:
    """Blockscout stores a nonce in 32 signed bits."""
    paid = node.run("tx", "send", node.account("bob"), 1, "--request-id", "order-1",
                    key="alice")
    node.receipt("0x" + paid["id"])
    assert node.eth("eth_getTransactionByHash", "0x" + paid["id"])["nonce"] == hex(
        2**31 - 1)


def check_traces(node: EvmNode, contract: str) -> None:
    inner = probe.STORE + word(5)
    receipt = node.send(contract, probe.NEST + inner[2:])
    options = TRACER | {"tracerConfig": {"withLog": True}}
    trace = node.eth("debug_traceTransaction", receipt["transactionHash"], options)
    [child] = trace["calls"]
    assert (trace["type"], trace["from"], trace["gasUsed"]) == (
        "CALL", SENDER, receipt["gasUsed"])
    assert (child["from"], child["to"], child["input"]) == (contract, contract, inner)
    assert child["logs"][0]["topics"] == receipt["logs"][0]["topics"]
    assert "calls" not in node.eth("debug_traceTransaction", receipt["transactionHash"],
                                   TRACER | {"tracerConfig": {"onlyTopCall": True}})
    call = {"to": contract, "data": probe.SWALLOW + probe.REVERT[2:] + ERROR}
    trace = node.eth("debug_traceCall", call, "latest", TRACER)
    assert "error" not in trace and [trace["calls"][0][key] for key in (
        "error", "revertReason")] == ["execution reverted", 'a "no"']
    sys.setrecursionlimit(10000)
    trace = node.eth("debug_traceCall", {"to": contract, "data": probe.RECURSE},
                     "latest", TRACER)
    for _ in range(300):
        [trace] = trace["calls"]
    failed = node.send(contract, probe.REVERT + ERROR)
    assert failed["status"] == "0x0" and failed["logs"] == []
    assert node.eth("debug_traceTransaction", failed["transactionHash"],
                    TRACER)["output"] == "0x" + ERROR
    node.fails(-32000, "transaction not found", "debug_traceTransaction", UNKNOWN,
               TRACER)
    # It pins a height, and reads the state there.
    assert "successfully" in node.cast("run", receipt["transactionHash"])


def check_native_payments(node: EvmNode) -> None:
    """An indexer's sums of the Transfer logs are the balances."""
    alice, bob = node.account("alice"), node.account("bob")
    alias, gold = probe.alias_of(SENDER), f"{alice}/GOLD"
    for key, *command in [
            ("alice", "asset", "register", "GOLD", "--decimals", 8),
            ("alice", "asset", "issue", bob, 100, gold),
            ("bob", "tx", "send", alias, 30, gold, "--memo", "ERC-20"),
            ("bob", "tx", "send", alice, 9, gold),
            ("alice", "asset", "burn", 4, gold),
            ("alice", "tx", "send", alias, 500, "--memo", "ERC-20"),
            ("alice", "tx", "send", bob, 3, "BVG"),
            ("bob", "exchange", "sell", 10, gold, "--for", "BVC", "--price", 2),
            ("alice", "exchange", "buy", 6, gold, "--with", "BVC", "--price", 2)]:
        node.run(*command, key=key)
    asset = "0x" + node.run("asset", "show", gold)["id"][24:]
    for token in (TOKEN, asset):
        receipt = node.send(token, "transfer(address,uint256)", shown(bob), 10**8)
        assert len(receipt["logs"]) == (2 if token == TOKEN else 1), receipt
    topic = node.cast("keccak", "Transfer(address,address,uint256)")
    logs = node.eth("eth_getLogs", {"fromBlock": "earliest", "topics": [topic]})
    sums: Any = collections.defaultdict(collections.Counter)
    for log in logs:
        for side, sign in ((1, -1), (2, 1)):
            sums[log["address"]]["0x" + log["topics"][side][26:]] += sign * int(
                log["data"], 16)
    assert set(sums) == {TOKEN, asset} and sums[asset][ESCROW] == 4 * 10**8, sums
    assert sums[asset][NOBODY] == -96 * 10**8
    for token in sums:
        for holder in (SENDER, shown(alice), shown(bob)):
            call = {"to": token, "data": "0x70a08231" + word(holder)}
            assert sums[token][holder] == node.number("eth_call", call), (token, holder)
    paid = {"fromBlock": "0x0", "address": [asset, PAYEE],
            "topics": [topic, None, ["0x" + word(SENDER), UNKNOWN]]}
    [log] = node.eth("eth_getFilterLogs", node.eth("eth_newFilter", paid))
    assert int(log["data"], 16) == 30 * 10**8
    # The genesis balances belong to a system transaction.
    for log in (logs[0], log):
        assert log in node.receipt(log["transactionHash"])["logs"]
        assert node.eth("debug_traceTransaction", log["transactionHash"], TRACER)
        for command in (["block", "--full", int(log["blockNumber"], 16)],
                        ["receipt", log["transactionHash"]]):
            assert log["transactionHash"] in node.cast(*command)
    node.fails(-32005, "exceed maximum block range: 100000", "eth_getLogs",
               {"fromBlock": "0x0", "toBlock": hex(100000)})
    node.fails(-32602, "invalid block range", "eth_getLogs",
               {"fromBlock": "0x2", "toBlock": "0x1"})


def check_rights(node: EvmNode) -> None:
    raw = node.sign(PAYEE)
    node.stop()
    node.edit(node.ini, "api", expose="on", anonymous="read")
    node.edit(node.ini, "service.eth", filters_max=1, filter_timeout="2s")
    for name, rights in (("reader", "main:read"), ("writer", "main:submit")):
        node.run("access", "token", name, "--config", node.ini, "--rights", rights,
                 "--out", name)
    node.start()
    reader, writer = (Path(name).read_text().strip() for name in ("reader", "writer"))
    node.fails(-32005, "main:submit", "eth_sendRawTransaction", raw, token=reader)
    node.fails(-32005, "main:read", "eth_getBalance", SENDER, token=writer)
    node.receipt(node.eth("eth_sendRawTransaction", raw, token=writer))
    # One batch, so that the filter cannot expire in between.
    batch = [dict(jsonrpc="2.0", id=i, method="eth_newBlockFilter") for i in (0, 1)]
    made, refused = sorted(node.post(batch, reader), key=lambda reply: reply["id"])
    assert "too many filters" in refused["error"]["message"]
    node.fails(-32000, "filter not found", "eth_getFilterChanges", made["result"])
    assert node.eth("eth_uninstallFilter", made["result"]) is False
    wait_until("the filter expires",
               lambda: "result" in node.ask("eth_newBlockFilter", token=reader))
    node.fails(-32000, "filter not found", "eth_getFilterChanges", made["result"],
               token=reader)


def check_own(node: EvmNode, tx: str) -> None:
    """A customer reads her own balance natively, and does not see the service."""
    site = "https://apps.example"
    node.stop()
    node.edit(node.ini, "api", anonymous="none", sign_in=site,
              sign_in_rights="main:own")
    node.start()
    alice = node.account("alice")
    token = subprocess.check_output(
        ["vtchain", "access", "sign-in", "--key", "net/keys/alice.key",
         "--audience", site], text=True).strip()
    assert "result" in node.post(
        dict(jsonrpc="2.0", id=1, method="account.get",
             params=dict(chain="main", address=alice)), token, "/rpc")
    for method, *params in (("eth_getBalance", shown(alice)), ("eth_getLogs", {}),
                            ("eth_getTransactionReceipt", tx),
                            ("eth_call", {"from": shown(alice), "to": PAYEE})):
        call = dict(jsonrpc="2.0", id=1, method=method, params=params)
        assert "result" in node.post(call, Path("reader").read_text().strip(), "/rpc")
        assert node.post(call, token, "/rpc")["error"]["code"] == -32601, method
        assert node.post(call, token) == 404, method


def check_long_batch(node: EvmNode) -> None:
    batch = [dict(jsonrpc="2.0", id=i, method="eth_chainId") for i in range(65)]
    assert len(node.post(batch[:64])) == 64
    assert "64 requests; split it" in node.post(batch)["error"]["message"]


class ValidatingNode(EvmNode):
    def start(self) -> None:
        self.edit(self.ini, "plugins", validate="on")
        super().start()


def main() -> None:
    with ValidatingNode() as node:
        check_sending(node)
        contract = node.deploy_probe()
        assert node.eth("eth_getCode", contract) == "0x" + probe.assemble(probe.PROBE)
        check_refusals(node)
        for check in (check_types, check_burst, check_calls, check_overrides,
                      check_traces):
            check(node, contract)
        check_halts(node)
        check_native_payments(node)
        check_request_id(node)
        tx = node.send(contract, probe.STORE + word(1))["transactionHash"]
        subprocess.run(
            [sys.executable, OPENRPC, "--evm", node.api, tx, node.sign(PAYEE)[2:],
             node.cast("wallet", "public-key", "--private-key", probe.KEY)[2:]],
            check=True)
        check_long_batch(node)
        check_rights(node)
        check_own(node, tx)
        assert "misbehaving" not in Path("node1.log").read_text()
        print(f"{len(node.published.checked)} methods fit the published schemas")


main()
