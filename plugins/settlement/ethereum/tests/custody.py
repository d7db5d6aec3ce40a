# SPDX-License-Identifier: Apache-2.0
"""ETH and tokens from anvil through a chain with three operators, and back."""

import re
import subprocess
from decimal import Decimal
from typing import Any, Callable

import contracts
from contracts import ETHER, NOBODY, Evm, cast
from gateway import Pruned
from harness import Chain, Network, wait_until
from outside import Anvil, Node, Refused

OUTSIDER = "0x" + "12" * 20
OPERATORS = ("op1", "op2", "op3")
TOKENS = {
    "MUTE": contracts.RETURNS_NOTHING,
    "TAXED": contracts.TAKES_FEE,
    "STUCK": contracts.RETURNS_FALSE,
}
UNIT = 10**6  # of each token
TIP = UNIT // 10  # a much smaller stray would count as surplus


class Upgraded(Network):
    """A network whose first vault is of release 0.2.0."""

    def add_vault(self, threshold: int, *operators: str) -> None:
        if self.running:
            super().add_vault(threshold, *operators)
            return
        command = ["settlement", "vault", self.name, threshold,
                   *map(self.identity, operators), "--locator"]
        # The proposal tells the order of the keys.
        self.chain.run(*command, OUTSIDER[2:], key="alice")
        terms = self.chain.call("custody.vault_proposal", network=1)["value"]["terms"]
        keys = ["0x" + row["key"] for row in terms["operators"]]
        locator = self.node.deploy_basic_vault(threshold, *keys)
        self.chain.run(*command, locator[2:], key="alice")
        for operator, key in zip(operators, keys):
            self.node.give_gas(key)
            self.start(operator)
        wait_until("the proof", lambda: not self.chain.call(
            "custody.vault_proposal", network=1)["value"])


class Scenario:
    def __init__(self, chain: Chain, evm: Evm) -> None:
        self.chain, self.evm = chain, evm
        self.network = Upgraded(chain, evm)
        self.network.add_asset("ETH", 18, minimum="0.01", fee="0.003")
        self.target = self.address()
        self.vaults = [self.target["address"]]
        self.tokens = {"ETH": NOBODY}
        self.dollar = NOBODY
        self.ether = Decimal(0)  # what bob should have

    def address(self) -> Any:
        return self.chain.run("settlement", "deposit", "ETH", key="bob")

    def await_ether(self, change: int | str) -> None:
        """Lets the operators read all that is mined, and checks bob's balance."""
        self.ether += Decimal(change)
        tip = int(self.evm.call("eth_blockNumber"), 16)
        self.network.mine_until("a scan", lambda: self.network.entry()["height"] >= tip)
        assert self.chain.balance("bob", "ETH") == self.ether

    def await_every_operator(self) -> None:
        """The network's height is that of a quorum, so one operator may be behind."""
        tip = int(self.evm.call("eth_blockNumber"), 16)
        self.network.mine_until("every operator's progress", lambda: all(
            row["height"] >= tip for row in self.network.entry()["progress"]))

    def await_state(self, payout: Callable[[], Any], state: str) -> None:
        self.network.mine_until(state, lambda: payout()["state"] in ("paid", "failed"))
        assert payout()["state"] == state, payout()

    def await_log(self, words: str, operator: str = "op1") -> None:
        wait_until(words, lambda: words in self.network.log(operator))

    def restart(self, operator: str, node: Node | None = None) -> None:
        self.network.kill(operator)
        self.network.start(operator, node)

    def deposit(self, amount: int) -> str:
        """Returns the signed transaction, once it is mined."""
        transaction = self.evm.deposit(self.target, amount)
        self.evm.receipt(transaction)
        return str(self.evm.call("eth_getRawTransactionByHash", transaction))

    def plain(self) -> str:
        slot = int(self.target["memo"]) // 1000
        return str(self.chain.call(
            "custody.slot_address", network=1, slot=slot)["value"]["plain"])

    def await_dollars(self, amount: int) -> None:
        self.network.mine_until(
            f"{amount} USD", lambda: self.chain.balance("bob", "USD") == amount)

    def strays(self) -> list[tuple[str, int]]:
        rows = self.chain.call("custody.strays", network=1)["items"]
        return sorted((row["token"], int(row["units"])) for row in rows)

    def await_note(self, reason: str) -> Any:
        return wait_until(f"the note {reason}", lambda: next((
            row["note"] for row in self.chain.call("custody.notes", network=1)["items"]
            if row["note"]["reason"] == reason), None))

    def basic_vault(self) -> None:
        """It works as before, and is swept into a vault with plain addresses."""
        evm, old = self.evm, self.target["address"]
        usd = self.dollar = evm.deploy("Token", "uint8", contracts.PLAIN)
        self.network.add_asset("USD", 6, "--token", usd, minimum="1", fee="1")
        assert self.plain() == ""
        self.deposit(2)
        evm.deposit_token(old, usd, 20 * UNIT, self.target["memo"])
        evm.transfer(old, TIP, usd)
        self.await_ether(2)
        assert self.strays() == [(usd, TIP)], self.strays()
        self.await_state(self.chain.withdraw("bob", 9, "USD", OUTSIDER), "paid")
        self.network.add_vault(2, *OPERATORS)
        self.target = self.address()
        new = self.target["address"]
        self.vaults.append(new)
        self.network.mine_until("the sweeps", lambda: (
            evm.balance(new), evm.balance(new, usd)) == (2 * ETHER, 11 * UNIT))
        self.await_ether(0)
        assert self.strays() == [(usd, TIP)], self.strays()

    def plain_deposits(self) -> None:
        evm, usd, plain = self.evm, self.dollar, self.plain()
        sent = evm.transfer(plain, UNIT // 2, usd)  # too little, so it waits for more
        note = self.await_note("uncollected")
        assert (note["token"], int(note["units"])) == (usd, UNIT // 2), note
        wait_until("the sender's transaction", lambda: (
            self.await_note("uncollected")["reference"] == sent["transactionHash"]))
        evm.transfer(plain, 19 * UNIT // 2, usd)
        self.await_dollars(20)
        evm.transfer(plain, ETHER)
        evm.deploy("Stingy", "address", plain, value=2 * ETHER)
        wait_until("the collection", lambda: evm.balance(plain) == 0)
        self.await_ether(3)
        self.await_state(self.chain.withdraw("bob", 5, "USD", plain), "paid")
        self.await_dollars(19)
        self.await_state(self.chain.withdraw("bob", 1, "ETH", plain), "paid")
        wait_until("the collection", lambda: evm.balance(plain) == 0)
        self.await_ether("-0.003")
        assert self.strays() == [(usd, TIP)], self.strays()

    def blocked_address(self) -> None:
        evm, usd, plain = self.evm, self.dollar, self.plain()
        evm.send(usd, "setBlocked(address,bool)", plain, "true")
        height = evm.transfer(plain, UNIT, usd)["blockNumber"]
        self.await_log("refuses to leave the address of slot")
        assert evm.call("eth_blockNumber") == height, "it has cost gas"
        evm.send(usd, "setBlocked(address,bool)", plain, "false")
        self.await_dollars(20)

    def stray_deposits(self) -> None:
        evm, usd = self.evm, self.dollar
        vault, memo = self.target["address"], int(self.target["memo"])
        batch = evm.deploy("Batch", "uint8", 0)
        evm.transfer(batch, 3 * UNIT, usd)
        gift = (usd, cast("calldata", "transfer(address,uint256)", vault, UNIT))
        evm.together(
            batch, (usd, cast("calldata", "approve(address,uint256)", vault, UNIT)),
            gift, (vault, cast("calldata", "depositToken(address,uint256,uint32)",
                               usd, UNIT, memo)), gift)
        evm.send(vault, "deposit(uint32)", memo + 997_000, value=ETHER)
        unlisted = evm.deploy("Token", "uint8", contracts.PLAIN)
        evm.transfer(self.plain(), 9, unlisted)
        wait_until("the unlisted token", lambda: (
            self.await_note("uncollected")["token"] == unlisted))
        evm.send(vault, "collect(uint32[],address)", [memo // 1000], unlisted)
        self.await_ether(0)
        assert self.chain.balance("bob", "USD") == 21
        expected = [("", ETHER), (usd, TIP), (usd, UNIT), (usd, UNIT), (unlisted, 9)]
        assert self.strays() == sorted(expected), self.strays()
        numbers = {row["token"]: row["number"]
                   for row in self.chain.call("custody.strays", network=1)["items"]}
        self.chain.run("settlement", "assign", "anvil", numbers[""], "bob", key="alice")
        self.chain.run("settlement", "claim", "anvil", numbers[""], key="bob")
        self.chain.run("settlement", "return", "anvil", numbers[unlisted], OUTSIDER,
                       key="bob")
        wait_until("the return", lambda: evm.balance(OUTSIDER, unlisted) == 9)
        self.await_ether("0.997")
        payout = self.chain.withdraw("bob", 1, "USD", self.vaults[0])
        self.await_log("is a vault, which credits nobody")
        assert payout()["state"] == "waiting"
        self.chain.run("settlement", "cancel", payout()["number"], key="bob")

    def omitted_logs(self) -> None:
        """The transfer of a deposit whose event is missing is no stray either."""
        pruned, strays = Pruned(self.evm), self.strays()
        pruned.refusal, pruned.omits = "", True
        for operator in OPERATORS:
            self.restart(operator, pruned)
        for vault, slot in zip(self.vaults, (1, int(self.target["memo"]) // 1000)):
            memo = slot * 1000 + (int(vault, 16) - slot * 1000) % 997
            self.evm.deposit_token(vault, self.dollar, UNIT, memo)
            self.evm.mine(2)
            self.await_log("has left out logs of a vault")
        pruned.omits = False
        self.await_dollars(23)
        assert self.strays() == strays, self.strays()
        for operator in OPERATORS:
            self.restart(operator)
        self.network.mine_until("the sweep", lambda: not self.chain.call(
            "custody.queue", network=1)["items"])

    def deposits(self) -> None:
        vault, memo = self.target["address"], self.target["memo"]
        self.deposit(5)
        self.evm.deploy("Twice", "address,uint32", vault, memo, value=2 * ETHER)
        self.evm.call("evm_setAutomine", False)
        nonce = int(self.evm.cast("nonce", self.evm.payer))
        data = cast("calldata", "deposit(uint32)", memo)
        for amount, gwei in ((100, 10), (1, 20)):  # the second replaces the first
            numbers = {"nonce": nonce, "gasPrice": gwei * 10**9, "gas": 100_000}
            offer = self.evm.transaction(vault, data, value=amount * ETHER, **numbers)
            self.evm.call("eth_sendTransaction", offer)
        self.evm.mine()
        self.evm.call("evm_setAutomine", True)
        self.await_ether(8)

    def shallow_reorganisation(self) -> None:
        fork = self.evm.call("evm_snapshot")
        transaction = self.deposit(1)
        tip = int(self.evm.call("eth_blockNumber"), 16)
        wait_until("the operators see it", lambda: all(
            row["tip"] == tip for row in self.network.entry()["progress"]))
        self.evm.call("evm_revert", fork)
        self.evm.mine(2)
        self.await_ether(0)
        self.evm.receipt(self.evm.call("eth_sendRawTransaction", transaction))
        self.await_ether(1)

    def deep_reorganisation(self) -> None:
        fork = self.evm.call("evm_snapshot")
        transaction = self.deposit(1)
        self.await_ether(1)
        self.await_every_operator()
        self.evm.call("evm_revert", fork)
        self.evm.mine()
        self.evm.receipt(self.evm.call("eth_sendRawTransaction", transaction))
        self.network.mine_until("every operator's alarm", lambda: all(
            "was final and is gone" in self.network.log(name) for name in OPERATORS))
        wait_until("a pause", lambda: self.chain.asset("ETH")["paused"] != "no")
        self.resume("ETH", "--rescan", 1000)
        self.await_ether(0)  # the deposit is in another block now, and counts once

    def resume(self, symbol: str, *options: object) -> None:
        wait_until("whole reserves", lambda: all(
            row["missing"] == "0" for row in self.chain.asset(symbol)["audits"]))
        self.chain.run("settlement", "resume", symbol, *options, key="alice")

    def wrong_nodes(self) -> None:
        other = Anvil("other", "--chain-id", "5")
        for operator in ("op2", "op3"):
            self.restart(operator, other)
        self.deposit(1)
        tip = int(self.evm.call("eth_blockNumber"), 16)
        self.await_log("on another network: eip155:5, not eip155:31337", "op2")
        other.stop()
        away = re.compile("cannot use the outside node: (?!.*another network)")
        wait_until("a complaint", lambda: away.search(self.network.log("op2")))
        self.network.mine_until("op1 reads the deposit", lambda: any(
            row["height"] >= tip for row in self.network.entry()["progress"]))
        assert self.chain.balance("bob", "ETH") == self.ether
        for operator in ("op2", "op3"):
            self.restart(operator)
        self.await_ether(1)

    def offers(self) -> dict[tuple[str, str], int]:
        """The prices in the pool, by sender and nonce."""
        return {
            (account, nonce): int(transaction["maxFeePerGas"], 16)
            for account, own in self.evm.call("txpool_content")["pending"].items()
            for nonce, transaction in own.items()
        }

    def await_bumps(self, before: dict[tuple[str, str], int]) -> Any:
        def bumped() -> Any:
            now = self.offers()
            return all(now.get(key, 0) > before[key] for key in before) and now

        after = wait_until("higher prices", bumped)
        assert after.keys() == before.keys(), after
        return after

    def stuck_withdrawal(self) -> None:
        accounts = ["0x" + self.network.identity(name)[-40:] for name in OPERATORS]
        for account in accounts:
            self.evm.call("anvil_setBalance", account, "0x0")
        payout = self.chain.withdraw("bob", "1.5", "ETH", OUTSIDER)
        self.await_log(f"too little ETH to pay for gas; send some to {accounts[0]}")
        self.await_note("no_gas")
        self.evm.call("evm_setAutomine", False)
        for account in accounts:
            self.evm.give_gas(account)
        wait_until("each operator's turn", lambda: len(self.offers()) == 3)
        offers = self.offers()
        assert self.evm.call(
            "eth_getTransactionByHash", self.await_note("in_mempool")["reference"])
        self.evm.call("evm_setBlockGasLimit", hex(100_000))  # no payout fits
        self.evm.mine(3)
        self.evm.call("evm_setBlockGasLimit", hex(30_000_000))
        offers = self.await_bumps(offers)
        for operator in OPERATORS:
            self.restart(operator)
        self.await_bumps(offers)
        self.evm.mine()
        self.evm.call("evm_setAutomine", True)
        self.await_state(payout, "paid")
        mined = self.evm.call("eth_getTransactionByHash", payout()["reference"])
        try:
            self.evm.run(mined["to"], mined["input"])
            raise AssertionError("a payout was replayed")
        except Refused as refusal:
            assert "done already" in str(refusal), refusal
        assert self.evm.balance(OUTSIDER) == 3 * ETHER // 2
        self.ether -= Decimal("1.503")

    def odd_tokens(self) -> None:
        vault, memo = self.target["address"], self.target["memo"]
        for symbol, kind in TOKENS.items():
            token = self.tokens[symbol] = self.evm.deploy("Token", "uint8", kind)
            self.network.add_asset(symbol, 6, "--token", token, minimum="1", fee="0.3")
            self.evm.deposit_token(vault, token, 100 * UNIT, memo)
        self.await_ether(0)
        assert [self.chain.balance("bob", name) for name in TOKENS] == [100, 99, 100]

    def odd_withdrawals(self) -> None:
        reverts = self.evm.deploy("Recipient", "uint8", contracts.REVERTS)
        payouts = [self.chain.withdraw("bob", 10, name, OUTSIDER) for name in TOKENS]
        payouts.append(self.chain.withdraw("bob", 1, "ETH", reverts))
        for payout, state in zip(payouts, ("paid", "paid", "failed", "failed")):
            self.await_state(payout, state)
        received = [self.evm.balance(OUTSIDER, self.tokens[name]) for name in TOKENS]
        assert received == [10 * UNIT, 99 * UNIT // 10, 0], received
        left = [str(self.chain.balance("bob", name)) for name in TOKENS]
        assert left == ["89.7", "88.7", "99.7"], left
        self.await_ether("-0.003")

    def false_vault(self) -> None:
        """It has the right code and keys, but another constructor could have run."""
        identities = [self.network.identity(name) for name in OPERATORS]
        keys = ",".join("0x" + identity[-40:] for identity in identities)
        false = self.evm.deploy("Vault", "uint256,address[]", 2, f"[{keys}]")
        self.chain.run("settlement", "vault", self.network.name, 2, *identities,
                       "--locator", false[2:], key="alice")
        self.await_log(f"{false} is not a vault contract with these keys")
        self.deposit(1)
        self.await_ether(1)
        assert self.evm.balance(false) == 0

    def rotation(self) -> None:
        old = self.target["address"]
        self.network.add_vault(2, "op2", "op3", "op4")
        self.deposit(1)  # to the retired vault
        self.target = self.address()
        self.vaults.append(self.target["address"])
        self.deposit(1)
        self.await_ether(2)
        movable = [self.tokens[name] for name in ("ETH", "MUTE", "TAXED")]
        self.network.mine_until("the sweeps", lambda: not any(
            self.evm.balance(old, token) for token in movable))
        self.await_log("refuses to leave the retired vault", "op2")
        self.network.mine_until(
            "a shortfall", lambda: self.chain.asset("TAXED")["paused"] == "shortfall")
        governor = self.chain.account("alice")
        self.chain.run("tx", "send", governor, "0.89", "TAXED", key="bob")
        self.chain.run("settlement", "cover", "TAXED", 3, "0.89", key="alice")
        self.resume("TAXED")
        self.await_state(self.chain.withdraw("bob", 16, "ETH", OUTSIDER), "paid")
        assert self.evm.balance(OUTSIDER) == 35 * ETHER // 2
        self.network.mine_until("only the refused sweep is left", lambda: {
            (row["symbol"], row["state"])
            for row in self.chain.call("custody.queue", network=1)["items"]
        } == {("STUCK", "waiting")})

    def undone_withdrawal(self) -> None:
        """A relay hides its signatures, after a new withdrawal has got its number."""
        chain, network, evm = self.chain, self.network, self.evm
        operators = list(network.running)
        undone_to, new_to = "0x" + "34" * 20, "0x" + "56" * 20
        self.ether = chain.balance("bob", "ETH")
        self.deposit(2)
        self.await_ether(2)
        chain.run("backup", "create", "backups")
        evm.call("evm_setAutomine", False)
        number = chain.withdraw("bob", 1, "ETH", undone_to)()["number"]
        pending = wait_until("the offer", lambda: [
            offer for own in evm.call("txpool_content")["pending"].values()
            for offer in own.values()])[0]
        network.go_back("backups")
        evm.call("anvil_dropAllTransactions")
        chain.refused("no record of the restore", "settlement", "reconcile")
        for operator in operators:
            network.start(operator)
        chain.refused("add --unsent", "settlement", "reconcile")
        wait_until("the reconciliation", lambda: chain.attempt(
            "settlement", "reconcile", "--unsent", "--unpaid")[0] == 0, pause=0.4)
        assert chain.call("custody.restore")["value"]
        payout = chain.withdraw("bob", 1, "ETH", new_to)
        assert payout()["number"] == number
        wait_until("the start", lambda: payout()["state"] == "started")
        for operator in operators:
            network.kill(operator)
        evm.call("anvil_dropAllTransactions")
        evm.call("evm_setAutomine", True)
        hidden = bytes(byte ^ 0xFF for byte in bytes.fromhex(pending["input"][2:]))
        evm.deploy("HidingRelay", "address,bytes", pending["to"], "0x" + hidden.hex())
        chain.stop()  # The record of the restore must outlive the node, too.
        chain.start()
        self.held_withdrawal(operators, payout)
        assert (evm.balance(undone_to), evm.balance(new_to)) == (ETHER, 0)
        assert chain.balance("bob", "ETH") == self.ether - Decimal("0.003")
        wait_until("a shortfall", lambda: chain.asset("ETH")["missing"] == "1")

    def held_withdrawal(self, operators: list[str], payout: Callable[[], Any]) -> None:
        """Without proof only that withdrawal waits, for a trace or for `relayed`."""
        network, pruned, number = self.network, Pruned(self.evm), payout()["number"]
        for operator in operators:
            network.start(operator, pruned)
        before = self.chain.balance("bob", "ETH")
        self.deposit(1)
        self.ether += 1
        network.mine_until("a later deposit", lambda: (
            self.chain.balance("bob", "ETH") == before + 1))
        self.await_log(f"payout {number} is held: transaction 0x", "op4")
        assert payout()["state"] == "started"
        self.evm.mine(40)
        wait_until("the finding", lambda: "payout_held" in self.chain.findings())
        listing = subprocess.check_output(
            ["vtchain", "settlement", "networks"], text=True)
        assert "is stalled" in listing and "set `relayed`" in listing, listing
        network.kill("op2")
        self.chain.refused(
            f"relayed = {number}:paid", "settlement", "operate", network.name,
            "--once", "--ini", network.ini("op2", pruned), key="op2")
        pruned.relayed = f"{number}:failed"
        network.start("op2", pruned)
        self.restart("op3")
        self.await_state(payout, "failed")
        self.await_every_operator()
        wait_until("its end", lambda: "payout_held" not in self.chain.findings())

    def reserves(self) -> None:
        for symbol, token in self.tokens.items():
            held = sum(self.evm.balance(vault, token) for vault in self.vaults)
            issued = self.network.check_reserves(symbol)
            assert issued * (ETHER if token == NOBODY else UNIT) == held, symbol


with Chain() as chain:
    scenario = Scenario(chain, Evm())
    for step in (
        scenario.basic_vault,
        scenario.plain_deposits,
        scenario.blocked_address,
        scenario.stray_deposits,
        scenario.omitted_logs,
        scenario.deposits,
        scenario.shallow_reorganisation,
        scenario.deep_reorganisation,
        scenario.wrong_nodes,
        scenario.stuck_withdrawal,
        scenario.odd_tokens,
        scenario.odd_withdrawals,
        scenario.false_vault,
        scenario.rotation,
        scenario.reserves,
        scenario.undone_withdrawal,
    ):
        step()
        print("ok:", step.__name__, flush=True)
