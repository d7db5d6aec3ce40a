# SPDX-License-Identifier: Apache-2.0
"""Usage: volume.sh [COUNT]

Many withdrawals from one large coin are paid within three depths, for at most half the
fees of single payouts. As many small deposits leave as one withdrawal, unaided. Blocks
are mined only when the operators have nothing left to do, so no result depends on time.
"""
import sys
from decimal import Decimal

from harness import Chain, Network
from outside import Anvil, bitcoin_family

DEPTH = 3
COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 40
SMALL = Decimal("0.01")
CHANGE_SIZE = 43  # virtual bytes of an output to a vault


def blocks_until(network, condition, limit):
    for blocks in range(limit + 1):
        network.work()
        if condition():
            return blocks
        network.node.mine(1)
    raise AssertionError(f"not done after {limit} blocks")


def settle(network):
    return blocks_until(network, lambda: network.entry()["payouts"] == 0, 6 * DEPTH)


def single_fee(network):
    """The fee of a lone withdrawal, as if its change were one coin."""
    node = network.node
    entry = network.chain.withdraw("bob", SMALL, "COIN", node.call("getnewaddress"))
    settle(network)
    paid = node.call("getrawtransaction", entry()["reference"], True)
    size = paid["vsize"] - CHANGE_SIZE * (len(paid["vout"]) - 2)
    return Decimal(entry()["fee"]) * size / paid["vsize"]


def withdraw_many(network):
    chain, node = network.chain, network.node
    node.deposit(chain.run("settlement", "deposit", "COIN", key="bob"), 100)
    network.mine_until("the credit", lambda: chain.balance("bob", "COIN") == 100)
    payees = [node.stranger(100 + number) for number in range(COUNT)]
    # The operators run meanwhile, so the first batch takes the only coin early.
    entries = [chain.withdraw("bob", SMALL, "COIN", payee) for payee in payees]
    network.stop()
    blocks = settle(network)
    paid = [entry() for entry in entries]
    assert {one["state"] for one in paid} == {"paid"}
    assert {node.holdings(f"addr({payee})") for payee in payees} == {SMALL}
    fees = sum(Decimal(one["fee"]) for one in paid)
    assert chain.balance("bob", "COIN") == 100 - COUNT * SMALL - fees
    ratio = fees / (COUNT * single_fee(network))
    transactions = {one["reference"] for one in paid}
    print(f"{COUNT} withdrawals from one coin: {len(transactions)} transactions, "
          f"{blocks / DEPTH:.1f} depths, {ratio:.2f} of the single fees", flush=True)
    assert blocks <= 3 * DEPTH and ratio <= 0.5
    # The small deposits must not find a large coin to leave with.
    chain.withdraw("bob", "all", "COIN", node.stranger(1))
    settle(network)


def gather_coins(network):
    chain, node = network.chain, network.node
    network.start_all()
    target = chain.run("settlement", "deposit", "COIN", key="carol")
    for number in range(1, COUNT + 1):
        node.deposit(target, SMALL)
        if number % 20 == 0:  # A mempool takes 25 transactions in a chain.
            node.mine(1)
    network.mine_until("the credits",
                       lambda: chain.balance("carol", "COIN") == COUNT * SMALL)
    network.stop()
    entry = chain.withdraw("carol", "all", "COIN", node.stranger(2))
    blocks = settle(network)
    amount = Decimal(entry()["amount"])
    assert entry()["state"] == "paid" and amount > COUNT * SMALL * Decimal("0.99")
    assert node.holdings(f"addr({node.stranger(2)})") == amount
    print(f"{COUNT} coins left as one withdrawal of {amount} "
          f"in {blocks / DEPTH:.1f} depths", flush=True)
    network.start_all()
    network.check_reserves("COIN")
    network.stop()


def gather_ether(network):
    chain, node = network.chain, network.node
    target = chain.run("settlement", "deposit", "ETH", key="dave")
    for _ in range(COUNT):
        node.transfer(target["plain_address"], SMALL)
    network.mine_until("the credits",
                       lambda: chain.balance("dave", "ETH") == COUNT * SMALL)
    payee = "0x" + "12" * 20
    entry = chain.withdraw("dave", "all", "ETH", payee)
    network.mine_until("the payout", lambda: entry()["state"] == "paid")
    assert node.holdings(payee) == COUNT * SMALL - Decimal("0.001")
    print(f"{COUNT} plain transfers of ETH left as one withdrawal")
    network.check_reserves("ETH")


with Chain() as chain:
    coins = Network(chain, bitcoin_family(), depth=DEPTH)
    coins.add_asset("COIN", 8, minimum="0.001", fee="0.0005")
    withdraw_many(coins)
    gather_coins(coins)
    ether = Network(chain, Anvil(), depth=DEPTH)
    ether.add_asset("ETH", 18, minimum="0.001", fee="0.001")
    gather_ether(ether)
