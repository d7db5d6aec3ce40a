# SPDX-License-Identifier: Apache-2.0
"""Usage: campaign.sh [TRANSFERS [SEED]]

Deposits and withdrawals on both kinds of ledger, while operators are killed at random
moments and blocks above the depth are reorganised. In the end every balance, on the
chain and outside, must be exact.
"""
import random
import sys
import time
from collections import Counter
from decimal import Decimal

from harness import Chain, Network
from outside import Anvil, bitcoin_family

DEPTH = 3
USERS = ["bob", "carol", "dave"]
TRANSFERS = int(sys.argv[1]) if len(sys.argv) > 1 else 16
rng = random.Random(int(sys.argv[2]) if len(sys.argv) > 2 else 1)
counts = Counter()


class Ledger:
    """One outside ledger, and what the campaign has done on it."""

    def __init__(self, chain, node, symbol, decimals):
        self.chain, self.node, self.symbol = chain, node, symbol
        self.network = Network(chain, node, "--bump-after=4s", depth=DEPTH)
        self.network.add_asset(symbol, decimals, minimum="0.001", fee="0.001")
        self.targets = {user: chain.run("settlement", "deposit", symbol, key=user)
                        for user in USERS}
        self.deposits, self.withdrawals = [], []

    def transfer(self):
        user = rng.choice(USERS)
        # Amounts differ, so that no deposit repeats one that was undone.
        amount = Decimal(rng.randrange(10**6, 10**8)) / 10**8
        if self.chain.balance(user, self.symbol) > amount + 1 and rng.random() < 0.8:
            to = self.new_address()
            entry = self.chain.withdraw(user, amount, self.symbol, to)
            self.withdrawals.append((user, amount, to, entry))
            counts["withdrawals"] += 1
        else:
            self.deposits.append(
                (user, 3 * amount, self.node.deposit(self.targets[user], 3 * amount)))
            counts["deposits"] += 1

    def disturb(self):
        operator = rng.choice(["op1", "op2", "op3"])
        if operator not in self.network.running:
            self.network.start(operator)
        elif rng.random() < 0.7:
            self.network.kill(operator)
            counts["kills"] += 1
            if rng.random() < 0.7:
                self.network.start(operator)
        if rng.random() < 0.15:
            self.reorganise(rng.randrange(1, DEPTH))
            counts["reorganisations"] += 1

    def verify(self):
        for operator in {"op1", "op2", "op3"} - set(self.network.running):
            self.network.start(operator)
        while open_count := self.network.entry()["payouts"]:
            self.network.mine_until(
                "one more withdrawal is paid",
                lambda: self.network.entry()["payouts"] < open_count)
        self.node.mine(1)
        tip = self.tip()
        self.network.mine_until("all blocks are read",
                                lambda: self.network.entry()["height"] >= tip)
        expected = Counter()
        for user, amount, transaction in self.deposits:
            expected[user] += amount if self.is_mined(transaction) else 0
        for user, amount, to, entry in self.withdrawals:
            assert entry()["state"] == "paid", entry()
            assert self.received(to) == amount, (to, self.received(to), amount)
            expected[user] -= amount + Decimal(entry()["fee"])
        for user in USERS:
            balance = self.chain.balance(user, self.symbol)
            assert balance == expected[user], (user, balance, expected[user])
        issued = self.network.check_reserves(self.symbol)
        assert issued == self.held(), (issued, self.held())
        print(f"{self.symbol}: {issued} are issued, and the vault holds as much")


class Coins(Ledger):
    def new_address(self):
        return self.node.call("getnewaddress")

    def reorganise(self, depth):
        self.node.call("invalidateblock",
                       self.node.call("getblockhash", self.tip() - depth + 1))
        self.node.miner = self.new_address()
        self.node.mine(depth + 1)

    def tip(self):
        return self.node.call("getblockcount")

    def is_mined(self, transaction):
        return self.node.call("gettransaction", transaction)["confirmations"] > 0

    def received(self, address):
        return self.node.call("getreceivedbyaddress", address)

    def held(self):
        """What the deposit addresses and the change script hold."""
        scripts = {f"addr({target['address']})" for target in self.targets.values()}
        for *_, entry in self.withdrawals:
            paid = self.node.call("gettransaction", entry()["reference"], True, True)
            scripts |= {f"raw({output['scriptPubKey']['hex']})"
                        for output in paid["decoded"]["vout"][1:]}
        return self.node.call("scantxoutset", "start", sorted(scripts))["total_amount"]


class Accounts(Ledger):
    def new_address(self):
        return f"0x{rng.getrandbits(160):040x}"

    def reorganise(self, depth):
        self.node.call("anvil_reorg", depth, [])

    def tip(self):
        return int(self.node.call("eth_blockNumber"), 16)

    def is_mined(self, transaction):
        receipt = self.node.call("eth_getTransactionReceipt", transaction)
        return receipt is not None and receipt["status"] == "0x1"

    def received(self, address):
        wei = int(self.node.call("eth_getBalance", address, "latest"), 16)
        return Decimal(wei) / 10**18

    def held(self):
        return self.received(self.targets["bob"]["address"])


with Chain() as chain:
    ledgers = [Coins(chain, bitcoin_family(), "COIN", 8),
               Accounts(chain, Anvil(), "ETH", 18)]
    for number in range(1, TRANSFERS + 1):
        rng.choice(ledgers).transfer()
        for ledger in ledgers:
            time.sleep(rng.random() * 0.3)
            ledger.disturb()
            ledger.node.mine(1)
        if number % 20 == 0 or number == TRANSFERS:
            print(f"{number} of {TRANSFERS}: {dict(counts)}", flush=True)
    for ledger in ledgers:
        ledger.verify()
    assert not chain.findings(), chain.findings()
    chain.run("settlement", "pause", "ETH", key="alice")
    ledgers[1].network.mine_until(
        "the monitor's finding", lambda: chain.findings() == {"custody_paused"})
