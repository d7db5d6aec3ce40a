# SPDX-License-Identifier: Apache-2.0
"""Two of three operators empty the vaults of both ledgers after the chain stops."""
import json
import os
import shutil
import subprocess
import sys
import threading
from decimal import Decimal
from pathlib import Path
from typing import Any, Callable

from harness import Chain, Network
from outside import Node, bitcoin_family
from remote import link_key, serve_key

sys.path.append(os.environ["VT_TEST_SRC_DIR"] + "/plugins/settlement/ethereum/tests")
from contracts import ETHER, PLAIN, Evm  # noqa: E402


class Recovery(Network):
    """Both keys of op3 are in remote signers."""

    def __init__(self, node: Node) -> None:
        self.file = f"{node.network}.json"
        super().__init__(chain, node)

    def key_options(self, operator: str) -> list[str]:
        return ["--payout-signer", payout_signer] * (operator == "op3")

    def export(self) -> None:
        chain.run("settlement", "export", self.name, "--out", self.file)

    def address(self, name: str) -> str:
        """The account's address for plain transfers."""
        chain.run("settlement", "deposit", self.symbol, "--for", chain.account(name),
                  key="alice")
        number = self.entry()["number"]
        slot = chain.call("custody.address", network=number,
                          account=chain.account(name))["value"]["slot"]
        value = chain.call("custody.slot_address", network=number, slot=slot)["value"]
        return str(value["plain"])

    def open_asset(self, symbol: str, decimals: int) -> None:
        self.symbol = symbol
        self.add_asset(symbol, decimals, minimum="0.01", fee="0.003")

    def rotate(self) -> str:
        """Returns an address of the retired vault."""
        address = self.address("frank")
        self.add_vault(2, "op1", "op3", "op4")
        return address

    def command(self, operator: str, *args: object) -> list[Any]:
        return ["settlement", "recover", *args, "--ini", self.ini(operator),
                *(self.key_options(operator) or ["--key", operator])]

    def step(self, operator: str, *args: object) -> Any:
        return chain.run(*self.command(operator, *args))

    def states(self, *plans: str) -> set[str]:
        return {row["state"] for row in self.step("op2", "send", *plans)["payouts"]}

    def refuse_edit(self, text: str, to: str, edit: Callable[[Any], None],
                    *options: str) -> None:
        plan = json.loads(Path("plan.json").read_text())
        edit(plan["terms"]["payouts"][0])
        Path("edited.json").write_text(json.dumps(plan))
        chain.refused(text, *self.command("op1", "sign", "edited.json", to, "--yes",
                                          *options))

    def pay_out(self, to: str, *options: str) -> Any:
        """Signs and sends copies of plan.json, and returns what is left."""
        shutil.copy("plan.json", "copy.json")
        for _ in range(2):
            self.step("op1", "sign", "plan.json", to, "--yes")
        again = self.step("op1", "plan", self.file, to, "--out=plan.json")
        assert {row["signatures"] for row in again["payouts"]} == {1}
        chain.refused("valid signatures", *self.command("op2", "send", "plan.json"))
        self.step("op3", "sign", "copy.json", to, "--yes", "--offline")
        assert self.states("plan.json", "copy.json") == {"sent"}
        assert self.states("copy.json", "plan.json") <= {"sent", "done"}
        self.node.mine()
        assert self.states("plan.json", "copy.json") == {"done"}
        rest = self.step("op1", "plan", self.file, to, "--out=rest.json", *options)
        assert rest["payouts"] == [], rest
        for file in ("plan.json", "rest.json"):
            os.remove(file)
        return rest["left"]


def outdate_plan(network: Recovery, bob: str) -> None:
    """A withdrawal spends the only coin of a plan, and leaves change."""
    node = network.node
    to = node.call("getnewaddress")
    node.call("sendtoaddress", bob, 1)
    network.mine_until("the credit", lambda: chain.balance("bob", "COIN") == 1)
    network.stop()
    network.step("op1", "plan", network.file, to, "--out=early.json", "--look-ahead=0")
    for operator in ("op1", "op3"):
        network.start(operator)
    payee = node.call("getnewaddress")
    chain.withdraw("bob", "0.4", "COIN", payee)
    network.mine_until("the payout", lambda: node.call("getreceivedbyaddress", payee))
    network.stop()
    code, answer = chain.attempt(*network.command("op2", "send", "early.json"))
    assert code == 1 and "vault 2 holds others" in json.dumps(answer), answer
    assert '"done"' not in json.dumps(answer), answer


def fill_coins() -> Recovery:
    """The file is older than the slots of carol and dave."""
    network = Recovery(bitcoin_family())
    network.open_asset("COIN", 8)
    retired = network.rotate()
    bob = network.address("bob")
    network.export()
    carol, dave = network.address("carol"), network.address("dave")
    outdate_plan(network, bob)
    for address in [retired] + [bob] * 16 + [carol, dave]:
        network.node.call("sendtoaddress", address, 1)
    network.node.mine()
    return network


def shift_point(row: Any) -> None:
    """The same smallest units, which look a hundred times less."""
    row["decimals"] += 2
    coins = [(coin, "amount") for coin in row["coins"]]
    for entry, key in [(row, "fee"), (row, "amount"), *coins]:
        entry[key] = f"{Decimal(entry[key]) / 100:f}"


def recover_coins(network: Recovery) -> None:
    node = network.node
    to, other = node.call("getnewaddress"), node.call("getnewaddress")
    plan = ("plan", network.file, to, "--out=plan.json")
    chain.refused("wrong checksum",
                  *network.command("op1", *plan[:2], to[:-1] + "b", plan[3]))
    # dave's slot is only found because carol's has funds.
    made = network.step("op1", *plan, "--look-ahead=1")
    assert [(row["vault"], row["coins"]) for row in made["payouts"]] == [
        (1, 1), (2, 16), (2, 3)], made
    fees = sum(Decimal(row["fee"]) for row in made["payouts"])
    assert 0 < fees < Decimal("0.01")

    sign = ("sign", "plan.json", to)
    chain.refused("another plan", *network.command("op1", *plan[:2], other, plan[3]))
    chain.refused("another address", *network.command("op1", *sign[:2], other))
    chain.refused("has your outside key", *network.command("bob", *sign))
    asked = subprocess.run(["vtchain", *map(str, network.command("op1", *sign))],
                           input="n\n", text=True, capture_output=True)
    assert asked.returncode == 1 and "nothing was signed" in asked.stderr
    assert to in asked.stderr and made["payouts"][0]["amount"] in asked.stderr
    network.refuse_edit("damaged", to, lambda row: row.update(amount="0.5"))
    network.refuse_edit("damaged", to, lambda row: row.update(rate=1))
    network.refuse_edit("8 decimals", to, shift_point, "--offline")
    network.refuse_edit("--max-fee-factor", to,
                        lambda row: row.update(amount="0.1", fee="0.9"))

    shutil.copy("plan.json", "offline.json")
    # Without an INI file, the adapter may reach no host.
    shown = chain.run("settlement", "recover", "sign", "offline.json", to, "--offline",
                      "--yes", key="op1")["payouts"]
    assert [(row["amount"], row["unit"], row["signatures"]) for row in shown] == [
        (row["amount"], "whole", 1) for row in made["payouts"]], shown

    assert network.pay_out(to) == []
    paid = sum(Decimal(row["amount"]) for row in made["payouts"])
    assert node.call("getreceivedbyaddress", to) == paid > Decimal("19.58")
    block = node.call("getblockstats", node.call("getblockcount"), ["totalfee"])
    assert block["totalfee"] == fees * 10**8


def fill_accounts() -> tuple[Recovery, str, str, str]:
    """An operator collects an unlisted token, and more waits at plain addresses."""
    evm = Evm()
    network = Recovery(evm)
    network.open_asset("ETH", 18)
    token = evm.deploy("Token", "uint8", PLAIN)
    retired = network.rotate()
    bob = network.address("bob")
    network.export()
    carol, dave = network.address("carol"), network.address("dave")
    evm.run(bob, "0x", value=2 * ETHER)
    network.mine_until("the credit", lambda: chain.balance("bob", "ETH") == 2)
    evm.send(token, "transfer(address,uint256)", bob, 700)
    collect = ("settlement", "collect", network.name, "bob", "--token", token,
               "--ini", network.ini("op1"))
    assert chain.run(*collect, key="op1")["collected"]
    assert evm.balance(bob, token) == 0
    assert not chain.run(*collect, key="op1")["collected"]
    evm.send(token, "transfer(address,uint256)", retired, 20)
    assert chain.run(*collect[:3], "--slot=1", *collect[4:], key="op1")["collected"]
    assert evm.balance(retired, token) == 0
    network.stop()
    evm.run(retired, "0x", value=ETHER)
    evm.run(dave, "0x", value=ETHER)
    evm.send(token, "transfer(address,uint256)", carol, 50)
    return network, token, bob, carol


def amounts(plan: Any) -> list[str]:
    return [row["amount"] for row in plan["payouts"]]


def recover_accounts(network: Recovery, token: str) -> None:
    evm, to = network.node, "0x" + "12" * 20
    # dave's ETH is only found because carol's slot has tokens.
    options = ("--tokens", token, "--look-ahead=1")
    plan = ("op1", "plan", network.file, to, *options)
    made = network.step(*plan, "--out=vaults.json", "--no-collect")
    assert amounts(made) == ["0.00002", "2", "0.0007"], made
    made = network.step(*plan, "--out=plan.json")
    assert amounts(made) == ["1", "0.00002", "3", "0.00075"], made
    shutil.copy("plan.json", "offline.json")
    shown = network.step("op1", "sign", "offline.json", to, "--offline", "--yes")
    assert amounts(shown) == [str(ETHER), "20", str(3 * ETHER), "750"], shown
    assert {row["unit"] for row in shown["payouts"]} == {"smallest"}
    network.refuse_edit("damaged", to, lambda row: row.update(number=1))
    network.pay_out(to, *options)
    assert (evm.balance(to), evm.balance(to, token)) == (4 * ETHER, 770)

    # Later funds get a number that the vault has not paid.
    vault = json.loads(Path(network.file).read_text())["vaults"][0]["terms"]["locator"]
    evm.send(token, "transfer(address,uint256)", "0x" + vault, 5)
    network.step("op1", "plan", network.file, to, "--out=plan.json", *options)
    network.pay_out(to, *options)
    assert evm.balance(to, token) == 775


def recover_despite_obstacles(network: Recovery, token: str, bob: str,
                              carol: str) -> None:
    evm = network.node
    plan = ("op1", "plan", network.file, "0x" + "12" * 20, "--tokens", token,
            "--look-ahead=1")
    evm.transfer(bob, ETHER)
    evm.transfer(bob, 9, token)
    evm.transfer(carol, 8, token)
    evm.send(token, "setBlocked(address,bool)", bob, "true")

    evm.call("evm_setAutomine", False)
    made = network.step(*plan, "--out=late.json", "--wait=1s")
    assert made["payouts"] == [] and "longer --wait" in made["left"][0]["reason"], made
    evm.call("evm_setAutomine", True)
    evm.mine()

    def drip() -> None:
        while not is_planned.wait(0.2):
            evm.run(bob, "0x", value=1)

    evm.transfer(bob, ETHER)
    evm.transfer(carol, 1)
    is_planned = threading.Event()
    dripping = threading.Thread(target=drip, daemon=True)
    dripping.start()
    made = network.step(*plan, "--out=dripped.json", "--wait=1m")
    is_planned.set()
    dripping.join()
    assert [round(Decimal(one), 6) for one in amounts(made)] == [2, Decimal("8e-6")]
    dust, blocked = (row["reason"] for row in made["left"])
    assert "--collect-dust" in dust and "refuses to leave" in blocked, made
    assert evm.balance(carol) == 1
    network.step(*plan, "--out=dust.json", "--collect-dust")
    assert evm.balance(carol) == 0


with Chain() as chain:
    link_key(chain, "op3")
    payout_signer = serve_key(chain, "payouts", "--custody")
    coins, accounts = fill_coins(), fill_accounts()
    export = ("settlement", "export", coins.name)
    chain.refused("another name", *export, "--out", accounts[0].file)
    chain.run(*export, "--out=running.json")
    chain.stop()
    chain.run(*export, "--out=stopped.json", "--stopped=net/node1/node.ini")
    assert Path("stopped.json").read_text() == Path("running.json").read_text()
    recover_coins(coins)
    recover_accounts(*accounts[:2])
    recover_despite_obstacles(*accounts)
