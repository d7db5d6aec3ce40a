# SPDX-License-Identifier: Apache-2.0
"""The operators mend the books after reorganisations, missed events and a restore."""
from decimal import Decimal

from harness import Chain, Network, wait_until
from outside import Anvil, bitcoin_family


def credit(network, name, symbol, amount):
    chain = network.chain
    expected = chain.balance(name, symbol) + amount
    target = chain.run("settlement", "deposit", symbol, "--for", chain.account(name),
                       key="alice")
    transaction = network.node.deposit(target, amount)
    if network.node.adapter == "bitcoin":
        network.node.broadcast(transaction)
    network.mine_until("the credit", lambda: chain.balance(name, symbol) == expected)
    return transaction


def pay(network, name, symbol, amount, to):
    entry = network.chain.withdraw(name, amount, symbol, to)
    network.mine_until("the payout", lambda: entry()["state"] == "paid")
    return entry


def deposit_states(chain, name, symbol):
    rows = chain.items("custody.deposits", account=chain.account(name))
    return [row["state"] for row in rows if row["symbol"] == symbol]


def resume(network, symbol):
    """Goes on without reading any block again, once nothing is missing."""
    chain = network.chain
    since = chain.asset(symbol)["audited_ms"]
    network.mine_until("the vaults are whole", lambda: (
        chain.asset(symbol)["audited_ms"] > since
        and chain.asset(symbol)["missing"] == "0"))
    chain.run("settlement", "resume", symbol, "--rescan", 0, key="alice")


def replace_coin_blocks(network, height, then=lambda: None):
    """Replaces the blocks after `height` with more, and loses their transactions."""
    node = network.node
    count = node.call("getblockcount") - height
    network.stop()
    node.call("invalidateblock", node.call("getblockhash", height + 1))
    node.restart_empty()
    node.miner = node.call("getnewaddress")
    then()
    node.mine(count + 1)
    network.start_all()
    wait_until("the pause", lambda: network.chain.asset("COIN")["paused"] != "no")


def coins_after_reorganisation(network):
    print("== two payouts in a chain are sent again, and a missed deposit is found")
    chain, node = network.chain, network.node
    credit(network, "bob", "COIN", 10)
    target = chain.run("settlement", "deposit", "COIN", key="dave")
    height = node.call("getblockcount")
    for number in (1, 2):
        pay(network, "bob", "COIN", 4, node.stranger(number))
    balance = chain.balance("bob", "COIN")
    replace_coin_blocks(network, height,
                        lambda: node.broadcast(node.deposit(target, 3)))
    network.mine_until("the payees have their coins again", lambda: node.holdings(
        *(f"addr({node.stranger(number)})" for number in (1, 2))) == 8)
    resume(network, "COIN")
    network.mine_until("the missed deposit", lambda: chain.balance("dave", "COIN") == 3)
    assert network.check_reserves("COIN") == balance + 3


def story(chain, name, kind):
    """The work of an account's newest transaction of a kind, in words.

    A step that lacks its transaction has a question mark."""
    rows = chain.call("tx.list", address=chain.account(name))["txs"]
    tx = next(row["tx"]["id"] for row in rows if row["tx"]["kind"] == kind)
    work = chain.call("tx.process", id=tx)["process"]
    brief = chain.call("tx.process", id=tx, brief=True)["process"]
    assert brief == work | {"steps": []}, brief
    return " ".join([work["type"], work["state"], *(
        step["step"] + ("" if "tx" in step or step.get("outside") else "?")
        for step in work["steps"])])


def paid_checkout(network, amount):
    """Returns the outside transaction that has paid carol's checkout."""
    chain = network.chain
    chain.run("checkout", "create", amount, "COIN", "--accept", "COIN",
              "--reference", "order", key="carol")
    chain.run("checkout", "expire", "order", key="carol")
    assert story(chain, "carol", "checkout_decide") == "checkout expired created closed"

    def offer():
        return chain.run("checkout", "show", "carol", "order")["value"]["assets"][0]

    wait_until("the address", lambda: offer()["address"])
    transaction = network.node.deposit(offer(), amount)
    network.node.broadcast(transaction)
    network.mine_until("the payment", lambda: chain.balance("carol", "COIN") == amount)
    chain.run("checkout", "accept", "order", key="carol")
    return transaction


def refunds_that_end_unpaid(chain, to):
    """The operators must be stopped, so that a payout waits."""
    chain.run("checkout", "refund", "order", 1, "--name", "link", key="carol")
    assert story(chain, "carol", "checkout_refund") == "refund under_way refunding"
    chain.run("checkout", "revoke", "order", "link", key="carol")
    for kind in ("checkout_refund", "checkout_decide"):
        assert story(chain, "carol", kind) == "refund cancelled refunding revoked"
    made = chain.run("checkout", "refund", "order", 2, "--name", "damaged", "--to", to,
                     key="carol")
    assert story(chain, "carol", "checkout_refund") == "refund under_way refunding"
    chain.run("settlement", "cancel", made["refund"]["payout"], key="carol")
    for kind in ("checkout_refund", "withdraw_cancel"):
        assert story(chain, "carol", kind) == "refund cancelled refunding cancelled"
    assert story(chain, "carol", "checkout_create") == (
        "checkout done created closed received accepted "
        "refunding revoked refunding refund_cancelled?")


def coins_gone_for_good(network):
    print("== a payout whose coin is gone is refunded, and the deposit is taken back")
    chain, node = network.chain, network.node
    issued, height = network.check_reserves("COIN"), node.call("getblockcount")
    transaction = paid_checkout(network, 40)
    network.stop()
    refunds_that_end_unpaid(chain, node.stranger(3))
    # These two are paid in one batch.
    chain.run("checkout", "refund", "order", 10, "--to", node.stranger(4), key="carol")
    entry = chain.withdraw("carol", 20, "COIN", node.stranger(3))
    network.start_all()
    network.mine_until("the payout", lambda: entry()["state"] == "paid")
    assert story(chain, "carol", "checkout_refund") == "refund done refunding paid_out"
    assert chain.call("custody.batch_of", number=entry()["number"])["value"]
    replace_coin_blocks(network, height,
                        lambda: node.call("abandontransaction", transaction))
    wait_until("the note", network.undone_count)
    assert story(chain, "carol", "withdraw") == "withdrawal under_way requested undone"
    assert story(chain, "carol", "checkout_refund") == (
        "refund under_way refunding undone")
    assert "refunded" not in story(chain, "carol", "checkout_create")
    refunds = chain.run("checkout", "show", "carol", "order")["refunds"]
    assert [row["state"] for row in refunds if row["name"] == "refund"] == ["sending"]
    rows = chain.run("settlement", "history", "carol")["withdrawals"]
    assert [row["progress"] for row in rows] == ["cancelled", "sending", "sending"]
    chain.run("settlement", "cancel", entry()["number"], "--owner",
              chain.account("carol"), key="alice")
    network.mine_until("the deposit is undone",
                       lambda: deposit_states(chain, "carol", "COIN") == ["undone"])
    assert entry()["state"] == "cancelled" and chain.balance("carol", "COIN") == 0
    resume(network, "COIN")
    assert network.check_reserves("COIN") == issued


def covered_coin_turns_up(network):
    print("== a coin whose loss was covered can be given back when it turns up")
    chain, node = network.chain, network.node
    height = node.call("getblockcount")
    transaction = credit(network, "carol", "COIN", 6)
    chain.run("tx", "send", chain.account("alice"), 6, "COIN", key="carol")
    replace_coin_blocks(network, height)
    asset = chain.asset("COIN")["asset"]
    coin = next(row for row in chain.items("custody.coins", asset=asset, vault=1)
                if row["id"].startswith(transaction))
    chain.run("settlement", "cover", "COIN", 1, 6, "--coin", coin["id"], key="alice")
    resume(network, "COIN")
    node.broadcast(transaction)
    stray, = network.mine_until("the stray", lambda: chain.items(
        "custody.strays", network=network.entry()["number"]))
    chain.run("settlement", "assign", network.name, stray["number"],
              chain.account("alice"), key="alice")
    chain.attempt("settlement", "claim", network.name, stray["number"], key="alice")
    wait_until("the credit", lambda: chain.balance("alice", "COIN") == 6)
    assert chain.balance("carol", "COIN") == 0
    network.check_reserves("COIN")


def batch_after_restore(network):
    print("== a batch that a restore has undone pays nobody twice")
    chain, node = network.chain, network.node
    network.stop()
    before = chain.balance("dave", "COIN")
    kept = chain.withdraw("dave", 1, "COIN", node.stranger(4))
    chain.run("backup", "create", "backups")
    lost = chain.withdraw("dave", Decimal("0.5"), "COIN", node.stranger(5))
    network.start_all()
    network.mine_until("the batch", lambda: lost()["state"] == "paid")
    assert kept()["reference"] == lost()["reference"]
    credit(network, "newcomer", "COIN", 2)
    network.go_back("backups")
    assert kept()["state"] == "waiting"
    network.start_all()
    network.mine_until("the spend", lambda: chain.asset("COIN")["paused"] != "no")
    chain.refused("without an owner", "settlement", "reconcile", "--unsent")
    chain.run("settlement", "deposit", "COIN", "--for", chain.account("newcomer"),
              key="alice")
    network.mine_until("the loss", lambda: chain.asset("COIN")["missing"] == "0.5")
    assert kept()["state"] == "paid"
    assert chain.balance("dave", "COIN") == before - 1 - Decimal(kept()["fee"])
    chain.run("settlement", "reconcile", "--unsent")
    asset = chain.asset("COIN")["asset"]
    coin = next(row for row in chain.items("custody.coins", asset=asset, vault=1)
                if row["units"] == 50_000_000)
    chain.run("tx", "send", chain.account("alice"), "0.5", "COIN", key="dave")
    chain.run("settlement", "cover", "COIN", 1, "0.5", "--coin", coin["id"],
              key="alice")
    resume(network, "COIN")
    wait_until("the credit", lambda: chain.balance("newcomer", "COIN") == 2)
    network.check_reserves("COIN")
    assert node.holdings(f"addr({node.stranger(4)})") == 1
    network.stop()


def ether_read_by_one(network):
    print("== an operator that alone has read undone blocks stops, and names the cure")
    chain, node = network.chain, network.node
    network.stop()
    network.work()
    node.mine(20)
    assert network.operate_once("op1") == ""
    node.call("anvil_reorg", 10, [])
    node.mine(1)
    network.work()
    assert "`settlement pause` must come first" in network.operate_once("op1")
    assert chain.asset("ETH")["paused"] == "no"
    chain.run("settlement", "pause", "ETH", key="alice")
    chain.run("settlement", "resume", "ETH", key="alice")
    assert network.operate_once("op1") == ""
    network.start_all()


def ether_after_reorganisation(network):
    print("== on Ethereum, a payout is sent again, and deposits are undone and found")
    chain, node = network.chain, network.node
    payee = "0x" + "34" * 20
    credit(network, "bob", "ETH", 10)
    target = chain.run("settlement", "deposit", "ETH", key="dave")
    height, state = int(node.call("eth_blockNumber"), 16), node.call("evm_snapshot")
    credit(network, "carol", "ETH", 2)
    pay(network, "bob", "ETH", 4, payee)
    network.stop()
    count = int(node.call("eth_blockNumber"), 16) - height
    node.call("evm_revert", state)
    node.deposit(target, 3)
    node.mine(count + 1)
    network.start_all()
    network.mine_until("the payee has its ETH again", lambda: node.holdings(payee) == 4)
    network.mine_until("the deposit is undone",
                       lambda: deposit_states(chain, "carol", "ETH") == ["undone"])
    node.mine(120)  # So the missed deposit is booked long after its block.
    resume(network, "ETH")
    network.mine_until("the missed deposit", lambda: chain.balance("dave", "ETH") == 3)
    assert network.check_reserves("ETH") == node.holdings(target["address"]) == 9
    assert node.holdings(payee) == 4


def ether_spent_and_undone(network):
    print("== a spent deposit that is undone leaves a debt to collect and to cover")
    chain, node = network.chain, network.node
    debtor, state = chain.account("debtor"), node.call("evm_snapshot")
    credit(network, "debtor", "ETH", 3)
    chain.run("tx", "send", chain.account("alice"), 3, "ETH", key="debtor")
    network.stop()
    node.call("evm_revert", state)
    node.mine(20)
    network.start_all()
    network.mine_until("the deposit is undone",
                       lambda: deposit_states(chain, "debtor", "ETH") == ["undone"])

    def debts():
        rows = chain.items("custody.debts", asset=chain.asset("ETH")["asset"])
        return [(row["amount"], row["creditor"]) for row in rows]

    assert debts() == [("3", None)]
    number = chain.items("custody.deposits", account=debtor)[0]["number"]
    chain.refused("no_funds", "settlement", "collect-debt", debtor, number, key="bob")
    chain.refused("no_debt", "settlement", "cover-debt", debtor, number + 1,
                  key="alice")
    chain.run("tx", "send", debtor, 1, "ETH", key="alice")
    chain.run("settlement", "collect-debt", debtor, number, key="bob")
    chain.run("settlement", "cover-debt", debtor, number, key="alice")
    assert debts() == [("2", chain.account("alice"))]
    assert chain.balance("alice", "ETH") == chain.balance("debtor", "ETH") == 0
    resume(network, "ETH")
    assert network.check_reserves("ETH") == 9


def ether_found_late(network):
    print("== a deposit that was found late outlasts the next reorganisation")
    chain, node = network.chain, network.node
    state = node.call("evm_snapshot")
    credit(network, "carol", "ETH", 1)
    network.stop()
    node.call("evm_revert", state)
    node.deposit(chain.run("settlement", "deposit", "ETH", key="bob"), 5)
    node.mine(20)
    network.start_all()
    network.mine_until("the new deposit is undone",
                       lambda: deposit_states(chain, "carol", "ETH") == ["undone"] * 2)
    assert deposit_states(chain, "dave", "ETH") == ["credited"]


with Chain() as chain:
    coins = Network(chain, bitcoin_family())
    coins.add_asset("COIN", 8, minimum="0.001", fee="0.0005")
    coins_after_reorganisation(coins)
    coins_gone_for_good(coins)
    covered_coin_turns_up(coins)
    batch_after_restore(coins)
    ether = Network(chain, Anvil())
    ether.add_asset("ETH", 18, minimum="0.001", fee="0.001")
    ether_read_by_one(ether)
    ether_after_reorganisation(ether)
    ether_spent_and_undone(ether)
    ether_found_late(ether)
