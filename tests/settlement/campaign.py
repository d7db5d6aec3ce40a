# SPDX-License-Identifier: Apache-2.0
"""Usage: campaign.sh [TRANSFERS [SEED]]

Deposits and withdrawals on both kinds of ledger, while operators are killed at random
moments and blocks above the depth are reorganised. Every few transfers bring a larger
fault: a fee spike, a reorganisation below the depth with an emptied mempool, a provider
that omits or throttles, or a mistyped setting. In the end every balance, on the chain
and outside, must be exact.
"""
import contextlib
import random
import sys
import time
from collections import Counter
from decimal import Decimal

from harness import Chain, Network, wait_until
from outside import Anvil, Provider, bitcoin_family

DEPTH = 3
USERS = ["bob", "carol", "dave"]
# Each user can pay an undone deposit back, so no governor has to cover a loss.
CUSHION = 30
TRANSFERS = int(sys.argv[1]) if len(sys.argv) > 1 else 16
rng = random.Random(int(sys.argv[2]) if len(sys.argv) > 2 else 1)
counts = Counter()


class Ledger:
    """One outside ledger, and what the campaign has done on it."""

    def __init__(self, chain, node, symbol, decimals, provider=None):
        self.chain, self.node, self.symbol = chain, node, symbol
        self.decimals = decimals
        self.network = Network(chain, node, "--bump-after=4s", depth=DEPTH,
                               provider=provider)
        self.network.add_asset(symbol, decimals, minimum="0.001", fee="0.001")
        self.targets = {user: chain.run("settlement", "deposit", symbol, key=user)
                        for user in USERS}
        self.deposits, self.withdrawals = [], []
        for user in USERS:
            self.deposit(user, Decimal(CUSHION))
        self.network.mine_until("the first deposits", lambda: all(
            chain.balance(user, symbol) == CUSHION for user in USERS))
        self.floor = self.tip()  # No reorganisation goes below it.

    def deposit(self, user, amount):
        self.deposits.append((user, amount, self.pay_in(self.targets[user], amount)))

    def mine_until(self, what, condition):
        """A payout that is sent again can uncover an undone deposit, and so another
        pause, which the governor ends once the deposit is taken back."""
        def is_met():
            asset = self.chain.asset(self.symbol)
            if asset["paused"] != "no":
                self.calm_down()
                self.network.start_all()
                if asset["missing"] == "0":
                    self.resume()
                return None
            return condition()
        return self.network.mine_until(what, is_met)

    def is_paused(self):
        return self.chain.asset(self.symbol)["paused"] != "no"

    def resume(self):
        self.chain.run("settlement", "resume", self.symbol, "--rescan", 5 * DEPTH,
                       key="alice")

    def withdraw(self, user, amount, to):
        try:
            return self.chain.withdraw(user, amount, self.symbol, to)
        except AssertionError as refusal:
            if "asset_paused" not in str(refusal):
                raise
        return None

    def transfer(self):
        user = rng.choice(USERS)
        # Amounts differ, so that no deposit repeats one that was undone.
        amount = Decimal(rng.randrange(10**6, 10**8)) / 10**8
        if self.chain.balance(user, self.symbol) > CUSHION - 10 and rng.random() < 0.6:
            to = self.new_address()
            entry = self.mine_until("a withdrawal",
                                    lambda: self.withdraw(user, amount, to))
            self.withdrawals.append((user, amount, to, entry))
            counts["withdrawals"] += 1
        else:
            self.deposit(user, 2 * amount)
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
        if rng.random() < 0.15 and self.tip() - DEPTH >= self.floor:
            self.reorganise(rng.randrange(1, DEPTH))
            counts["reorganisations"] += 1

    def catch_up(self):
        """Ends the faults, and lets the operators read all that is mined."""
        self.calm_down()
        self.network.start_all()
        tip = self.tip()
        self.mine_until("all blocks are read",
                        lambda: self.network.entry()["height"] >= tip)

    def deep_reorganisation(self):
        """The governor only ends what can never be mined, and resumes."""
        self.catch_up()
        # The depth counts from the tip, which catching up has moved on. Blocks that
        # fewer than k operators have read can be replaced without a pause.
        wait_until("all final blocks are read", lambda: (
            self.network.entry()["height"] + DEPTH >= self.tip()
            or self.is_paused()))
        self.network.stop()
        depth = rng.randrange(3 * DEPTH, 5 * DEPTH)
        self.lose_blocks(min(self.tip() - self.floor, depth))
        self.network.start_all()
        wait_until("the pause", self.is_paused)
        self.end_dead_payouts()
        since = time.time() * 1000
        self.network.mine_until("nothing is missing", lambda: (
            self.chain.asset(self.symbol)["audited_ms"] > since
            and self.chain.asset(self.symbol)["missing"] == "0" and self.is_mended()))
        self.resume()
        self.floor = self.tip()

    def is_mended(self):
        return all(self.received(to) == amount
                   for _, amount, to, entry in self.withdrawals
                   if entry()["state"] == "paid")

    def mistype(self):
        """Neither a vault with a false key nor a token's false terms take effect."""
        self.catch_up()
        number, name = self.network.entry()["number"], self.network.name
        operators = list(map(self.network.identity, ("op1", "op2", "op3")))
        operators[2] = operators[2].split(":")[0] + ":" + \
            self.network.identity("stranger").split(":")[1]
        self.chain.run("settlement", "vault", name, 2, *operators,
                       *self.locator_of(operators), key="alice")
        wait_until("the objection", lambda: any(
            check["problem"] for check in self.chain.call(
                "custody.vault_proposal", network=number)["value"]["checks"]))
        self.mistype_asset()

    def verify(self):
        self.catch_up()
        while open_count := self.network.entry()["payouts"]:
            self.mine_until(
                "one more withdrawal is paid",
                lambda: self.network.entry()["payouts"] != open_count)
        self.mine_until("the balances are exact", lambda: self.expected() == {
            user: self.chain.balance(user, self.symbol) for user in USERS})
        issued = self.network.check_reserves(self.symbol)
        assert issued == self.held(), (issued, self.held())
        balance = self.network.balance(self.symbol)
        assert int(balance["found"]) == issued * 10**self.decimals, balance
        assert balance["surplus"] == "0", balance
        assert self.network.entry()["vault"] == 1
        print(f"{self.symbol}: {issued} are issued, and the vault holds as much")

    def expected(self):
        expected = dict.fromkeys(USERS, Decimal(0))
        for user, amount, transaction in self.deposits:
            expected[user] += amount if self.is_mined(transaction) else 0
        for user, amount, to, entry in self.withdrawals:
            paid = entry()
            assert paid["state"] == "paid" or paid["number"] in self.cancelled(), paid
            amount = amount if paid["state"] == "paid" else 0
            assert self.received(to) == amount, (to, self.received(to), paid)
            expected[user] -= amount + Decimal(paid["fee"])
        return expected


class Coins(Ledger):
    def __init__(self, chain):
        self.lost, self.ended = set(), set()
        node = bitcoin_family()
        node.mine(20)
        node.restart_empty()
        super().__init__(chain, node, "COIN", 8)

    def new_address(self):
        return self.node.stranger(rng.getrandbits(64))

    def pay_in(self, target, amount):
        transaction = self.node.deposit(target, amount)
        self.node.broadcast(transaction)
        return transaction

    def unmined(self):
        return [transaction for *_, transaction in self.deposits
                if transaction not in self.lost and not self.is_mined(transaction)]

    def restart(self, *options):
        self.node.restart_empty(*options)
        for transaction in self.unmined():
            self.node.broadcast(transaction)

    def fee_spike(self):
        self.restart("-minrelaytxfee=0.008")

    def calm_down(self):
        self.restart()

    def reorganise(self, depth):
        self.node.call("invalidateblock",
                       self.node.call("getblockhash", self.tip() - depth + 1))
        self.node.miner = self.node.call("getnewaddress")
        self.node.mine(depth + 1)

    def lose_blocks(self, depth):
        self.node.call("invalidateblock",
                       self.node.call("getblockhash", self.tip() - depth + 1))
        self.node.restart_empty()
        self.node.miner = self.node.call("getnewaddress")
        self.node.mine(depth + 1)
        is_for_good = rng.random() < 0.5
        for transaction in self.unmined():
            if is_for_good:
                self.node.call("abandontransaction", transaction)
                self.lost.add(transaction)
                counts["lost deposits"] += 1
            else:
                self.node.broadcast(transaction)

    def end_dead_payouts(self):
        number = self.network.entry()["number"]
        payouts = [row["payout"] for row in
                   self.chain.items("custody.recent_payouts", network=number)]
        payouts += self.chain.items("custody.queue", network=number)
        dead = []
        for payout in sorted(payouts, key=lambda payout: payout["number"]):
            if any(coin["id"][:64] in self.lost for coin in payout["coins"]):
                self.lost.add(payout["reference"])
                dead.append(payout)
        paid_count = sum(payout["state"] == "paid" for payout in dead)
        self.network.mine_until("only dead payouts are undone",
                                lambda: self.network.undone_count() == paid_count)
        for payout in reversed(dead):
            items = self.chain.items("custody.batch_items", batch=payout["number"])
            self.ended |= {item["number"] for item in items}
            self.chain.run("settlement", "cancel", payout["number"], "--owner",
                           payout["owner"], key="alice")
            counts["dead payouts"] += 1

    def cancelled(self):
        return self.ended

    def locator_of(self, _):
        return []

    def mistype_asset(self):
        self.chain.refused("error", "settlement", "asset", "COIN", self.network.name,
                           "--decimals", 18, "--min", 1, "--withdrawal-fee", 1,
                           key="alice")

    def tip(self):
        return self.node.call("getblockcount")

    def is_mined(self, transaction):
        return self.node.call("gettransaction", transaction)["confirmations"] > 0

    def received(self, address):
        return self.node.holdings(f"addr({address})")

    def held(self):
        """What the deposit addresses and the change script hold."""
        scripts = {f"addr({target['address']})" for target in self.targets.values()}
        for row in self.chain.items("custody.recent_payouts",
                                    network=self.network.entry()["number"]):
            paid = self.node.call("getrawtransaction", row["payout"]["reference"], True)
            outputs = [paid["vout"][int(coin["id"][64:], 16)] for coin in row["change"]]
            scripts |= {f"raw({output['scriptPubKey']['hex']})" for output in outputs}
        return self.node.holdings(*scripts)


class Accounts(Ledger):
    def __init__(self, chain):
        node = Anvil()
        self.provider = Provider(node)
        super().__init__(chain, node, "ETH", 18, self.provider)

    def new_address(self):
        return f"0x{rng.getrandbits(160):040x}"

    def pay_in(self, target, amount):
        if rng.random() < 0.5:
            return self.node.deposit(target, amount)
        return self.node.transfer(target["plain_address"], amount)

    def fee_spike(self):
        self.node.call("anvil_setNextBlockBaseFeePerGas", hex(500 * 10**9))

    def provider_omits(self):
        self.provider.fault = "omits"

    def provider_throttles(self):
        self.provider.fault = rng.choice(["throttles", "narrow"])

    def calm_down(self):
        self.provider.fault = ""
        self.node.call("anvil_setNextBlockBaseFeePerGas", hex(10**9))

    def reorganise(self, depth):
        self.node.call("anvil_reorg", depth, [])

    def lose_blocks(self, depth):
        self.node.call("anvil_dropAllTransactions")
        self.reorganise(depth)
        self.node.mine(1)

    def end_dead_payouts(self):
        """A payout from a vault with accounts can always be sent again."""

    def cancelled(self):
        return set()

    def locator_of(self, operators):
        # A running operator would compete for its own account's next nonce.
        self.node.give_gas("0x" + self.network.identity("stranger").split(":")[1])
        made = self.chain.run("settlement", "deploy", self.network.name, 2, *operators,
                              "--ini", self.network.ini("stranger"), key="stranger")
        return ["--locator", made["locator"]]

    def mistype_asset(self):
        self.chain.run("settlement", "asset", "USD", self.network.name, "--token",
                       self.new_address(), "--decimals", 6, "--min", 1,
                       "--withdrawal-fee", 1, key="alice")
        wait_until("the objections", lambda: [
            check["problem"] != ""
            for row in self.chain.items("custody.asset_proposals")
            for check in row["checks"]] == [True] * 3)

    def tip(self):
        return int(self.node.call("eth_blockNumber"), 16)

    def is_mined(self, transaction):
        receipt = self.node.call("eth_getTransactionReceipt", transaction)
        return receipt is not None and receipt["status"] == "0x1"

    def received(self, address):
        return self.node.holdings(address)

    def held(self):
        return self.received(self.targets["bob"]["address"])


with Chain() as chain:
    ledgers = coins, accounts = Coins(chain), Accounts(chain)
    faults = [coins.fee_spike, accounts.provider_omits, coins.mistype,
              accounts.fee_spike, coins.deep_reorganisation, accounts.mistype,
              accounts.provider_throttles, accounts.deep_reorganisation]
    for number in range(1, TRANSFERS + 1):
        rng.choice(ledgers).transfer()
        for ledger in ledgers:
            time.sleep(rng.random() * 0.3)
            ledger.disturb()
            ledger.node.mine(1)
        if number % (2 if TRANSFERS < 50 else 5) == 0:
            fault = faults[counts["faults"] % len(faults)]
            name = f"{fault.__self__.symbol} {fault.__name__}"
            counts.update(["faults", name])
            print(f"{number} of {TRANSFERS}: {name}", flush=True)
            fault()
    print(dict(counts))
    for ledger in ledgers:
        ledger.verify()
    mistakes = {"vault_unproven"} if counts["COIN mistype"] else set()
    mistakes |= {"asset_refused"} if counts["ETH mistype"] else set()
    with contextlib.suppress(AssertionError):
        wait_until("the findings end", lambda: chain.findings() == mistakes)
    assert chain.findings() == mistakes, chain.run("monitor")
    chain.run("settlement", "pause", "ETH", key="alice")
    wait_until("the monitor's finding",
               lambda: chain.findings() == mistakes | {"custody_paused"})
