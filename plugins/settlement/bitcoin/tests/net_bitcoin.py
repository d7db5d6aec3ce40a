# SPDX-License-Identifier: Apache-2.0
"""The adapter with real operators and a real node. Each step builds on the last."""
import contextlib
import re
import time
from decimal import Decimal
from typing import Any

from harness import Chain, Network, wait_until
from outside import Refused, bitcoin_family
from tools import EmptyNode, altered_view, conflicting_pair, derive, descriptor

COIN = "COIN"
PEOPLE = ("alice", "bob", "carol", "op4")


def balance(name):
    return chain.balance(name, COIN)


def address_of(name):
    return chain.run("settlement", "deposit", COIN, key=name)["address"]


def of_network(method):
    return chain.call(method, network=network.entry()["number"])["items"]


def started_batch() -> dict[str, Any]:
    """It has the coins and signatures of its withdrawals."""
    (batch,) = (row for row in of_network("custody.queue") if row["coins"])
    return dict(batch)


def mine_and_read(count):
    """Mines, and waits until each running operator has read the final blocks."""
    node.mine(count)
    tip = node.call("getblockcount")
    accounts = {chain.account(name) for name in network.running}
    wait_until(f"the operators read block {tip - 1}", lambda: all(
        int(row["height"]) == tip - 1 for row in network.entry()["progress"]
        if row["account"] in accounts))


def await_log(operator, pattern):
    return wait_until(f"{operator} logs {pattern}",
                      lambda: re.search(pattern, network.log(operator)))


def await_sent(*known):
    """Returns the id of the next transaction in the mempool."""
    return wait_until("a transaction is sent",
                      lambda: set(node.call("getrawmempool")) - set(known)).pop()


def restart(*operators, options=(), outside=None):
    network.options = options
    for operator in operators:
        network.kill(operator)
        network.start(operator, outside)
    network.options = ()


def reorganise(depth, transaction):
    """Replaces the newest blocks with as many, the first with this transaction."""
    first = node.call("getblockcount") - depth + 1
    node.call("invalidateblock", node.call("getblockhash", first))
    node.call("generateblock", node.miner, [transaction])
    for _ in range(depth - 1):
        node.mine()


def check_paid(withdrawal):
    """The node must show the exact amount at the recipient's script."""
    paid = withdrawal()
    assert paid["state"] == "paid", paid
    output = node.call("gettxout", paid["reference"], 0, False)
    script = node.call("validateaddress", paid["to"])["scriptPubKey"]
    assert output["value"] == Decimal(paid["amount"]), output
    assert output["scriptPubKey"]["hex"] == script, output
    return paid


def complete(withdrawal):
    """Mines the transaction of the only withdrawal, which must pay the same fee."""
    fee = node.call("getmempoolentry", await_sent())["fees"]["base"]
    mine_and_read(2)
    assert Decimal(check_paid(withdrawal)["fee"]) == fee


def held_outside():
    """What the node finds in each vault, from its descriptor alone."""
    return [node.holdings({
        "desc": descriptor(vault),
        "range": [vault["first_slot"], vault["first_slot"] + vault["slot_count"] - 1],
    }) for vault in of_network("custody.vaults")]


def check_reserves():
    issued = network.check_reserves(COIN)
    assert issued == sum(held_outside()) == sum(map(balance, PEOPLE))
    return issued


def deposits_in_one_transaction():
    amounts = {"alice": "0.3", "bob": "8.00000001", "carol": "0.29"}
    targets = {name: chain.run("settlement", "deposit", COIN, key=name)
               for name in amounts}
    text = descriptor(of_network("custody.vaults")[0])
    for slot, target in enumerate(targets.values(), 1):
        assert derive(node, text, [slot, slot]) == target["address"]
    node.call("sendmany", "", {targets[name]["address"]: amount
                               for name, amount in amounts.items()})
    mine_and_read(1)
    assert balance("bob") == 0
    mine_and_read(1)
    assert all(balance(name) == Decimal(amount) for name, amount in amounts.items())


def a_node_that_is_away():
    """It comes back with a new cookie, and Litecoin's now replaces transactions."""
    node.stop()
    await_log("op1", "cannot use the outside node")
    node.start(*["-mempoolreplacement=1"] if node.family == "litecoin" else [])
    mine_and_read(1)


def replaced_deposits():
    for raw in conflicting_pair(node, address_of("carol"), "1"):
        node.call("sendrawtransaction", raw)
    first = node.call("sendtoaddress", address_of("carol"), "0.01")
    second = node.call("bumpfee", first)["txid"]
    mine_and_read(2)
    assert balance("carol") == Decimal("0.3")
    deposits = chain.call("custody.deposits", account=chain.account("carol"))["items"]
    assert [row["reference"] for row in deposits[1:]] == [second]


def a_reorganisation_above_the_depth():
    deposit, rival = conflicting_pair(node, address_of("carol"), "1")
    node.call("sendrawtransaction", deposit)
    mine_and_read(1)
    reorganise(1, rival)
    mine_and_read(2)
    assert balance("carol") == Decimal("0.3")
    assert chain.asset(COIN)["paused"] == "no"


def a_reorganisation_below_the_depth():
    deposit, rival = conflicting_pair(node, address_of("carol"), "0.1")
    node.call("sendrawtransaction", deposit)
    mine_and_read(2)
    assert balance("carol") == Decimal("0.4")
    reorganise(2, rival)
    node.mine()
    for operator in network.running:
        await_log(operator, "was final and is gone")
    wait_until("the deposit is taken back", lambda: balance("carol") == Decimal("0.3"))
    chain.refused("paused", "settlement", "withdraw", 1, COIN, node.miner, key="bob")
    wait_until("a new count", lambda: chain.asset(COIN)["missing"] == "0")
    chain.run("settlement", "resume", COIN, "--rescan", 50, key="alice")
    mine_and_read(1)
    assert check_reserves() == Decimal("8.60000001")


def stuck_withdrawals():
    """The first is mined in its oldest attempt. The second needs that change, and
    is mined in a later attempt."""
    before = balance("bob")
    first = chain.withdraw("bob", 1, COIN, node.call("getnewaddress"))
    oldest = await_sent()
    raw = node.call("getrawtransaction", oldest)
    restart(*network.running, options=["--bump-after=2s"])
    second = chain.withdraw("bob", 2, COIN, node.call("getnewaddress"))
    await_sent(oldest)
    assert oldest not in node.call("getrawmempool")
    assert second()["state"] == "waiting"
    node.call("generateblock", node.miner, [raw])
    mine_and_read(1)
    assert check_paid(first)["reference"] == oldest
    replaced = await_sent()
    assert [coin["id"] for coin in started_batch()["coins"]] == [oldest + "00000001"]
    await_sent(replaced)
    mine_and_read(2)
    assert check_paid(second)["reference"] != replaced
    assert node.call("getrawmempool") == []
    fees = Decimal(first()["fee"]) + Decimal(second()["fee"])
    assert balance("bob") == before - 3 - fees
    assert not any("cannot send" in network.log(name) for name in network.running)
    restart(*network.running)


def every_address_type():
    """The last is a deposit address, so that withdrawal is credited again."""
    addresses = [node.call("getnewaddress", "", kind)
                 for kind in ("legacy", "p2sh-segwit", "bech32")]
    point = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"
    addresses += [derive(node, f"raw(5120{point})"), address_of("carol")]
    for address in addresses:
        complete(chain.withdraw("bob", "0.05000001", COIN, address))
    assert balance("carol") == Decimal("0.35000001")


def a_lying_operator():
    """The vault's first operator signs a payment to a thief instead."""
    owner, thief = node.call("getnewaddress"), node.call("getnewaddress")
    network.kill("op3")
    with altered_view(chain.api, owner, thief) as api:
        restart("op1", options=["--node", api])
        withdrawal = chain.withdraw("bob", "0.1", COIN, owner)
        for operator in ("op1", "op2"):
            await_log(operator, "1 of 2 valid signatures")
        assert len(started_batch()["signatures"]) == 2
        assert node.call("getrawmempool") == []
        network.start("op3")
        complete(withdrawal)
        restart("op1")
    assert node.call("getreceivedbyaddress", thief, 0) == 0


def nodes_that_cannot_be_used():
    """Without op3, nothing is credited until op2 has a node that is up to date."""
    before = balance("bob")
    node.call("sendtoaddress", address_of("bob"), "0.5")
    network.kill("op3")
    foreign = EmptyNode(node.family, "foreign", is_regtest=False)
    restart("op2", outside=foreign)
    node.mine(2)
    await_log("op2", f"on another network: {node.family}, not {node.network}")
    late = EmptyNode(node.family, "late", is_regtest=True)
    earlier = network.log("op2").count("is behind")
    restart("op2", outside=late)
    foreign.stop()
    wait_until("op2 is behind", lambda: network.log("op2").count("is behind") > earlier)
    header = node.call("getblockheader", node.call("getblockhash", 1), False)
    late.call("submitheader", header)
    await_log("op2", "catching up: it has block 0 of 1")
    assert balance("bob") == before
    late.copy_blocks(node)
    wait_until("the credit", lambda: balance("bob") == before + Decimal("0.5"))
    restart("op2")
    late.stop()
    network.start("op3")


def rotation():
    """The new vault's op4 pays for the sweeps, also for that of a late deposit."""
    def sweep():
        await_sent()
        mine_and_read(2)
        assert held_outside()[0] == 0

    retired = address_of("carol")
    before = balance("carol")
    chain.run("tx", "send", chain.account("op4"), "0.01", COIN, key="bob")
    network.add_vault(3, "op4", "op3", "op2")
    network.kill("op1")
    sweep()
    assert address_of("carol") != retired
    node.call("sendtoaddress", retired, "0.25")
    mine_and_read(2)
    assert balance("carol") == before + Decimal("0.25")
    sweep()
    assert 0 < balance("op4") < Decimal("0.01")
    assert check_reserves() > 0


def the_last_coins():
    """The rate rises until the rest of the limit is dust, which then goes too."""
    def lacks_change() -> bool:
        with contextlib.suppress(Refused):
            return len(node.call("getrawtransaction", await_sent(), 1)["vout"]) == 1
        return False

    limit = Decimal("0.0002")
    restart(*network.running, options=["--bump-after=2s"])
    network.add_asset(COIN, 8, minimum="0.001", fee=limit)
    for name in set(PEOPLE) - {"bob"}:
        chain.run("tx", "send", chain.account("bob"), balance(name), COIN, key=name)
    withdrawal = chain.withdraw("bob", balance("bob") - limit, COIN, node.miner)
    wait_until("a transaction without change", lacks_change)
    complete(withdrawal)
    assert node.call("gettxout", withdrawal()["reference"], 1) is None
    assert check_reserves() == 0


with Chain() as chain:
    node = bitcoin_family()
    network = Network(chain, node)
    network.add_asset(COIN, 8, minimum="0.001", fee="0.0005")
    for step in (deposits_in_one_transaction, a_node_that_is_away, replaced_deposits,
                 a_reorganisation_above_the_depth, a_reorganisation_below_the_depth,
                 stuck_withdrawals, every_address_type, a_lying_operator,
                 nodes_that_cannot_be_used, rotation, the_last_coins):
        start = time.monotonic()
        step()
        print(f"ok: {step.__name__} ({time.monotonic() - start:.1f} s)", flush=True)
