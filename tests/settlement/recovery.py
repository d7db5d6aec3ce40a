# SPDX-License-Identifier: Apache-2.0
"""Two of three operators empty the vaults of both ledgers after the chain stops."""
import json
import os
import shutil
import subprocess
import sys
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

    def stop(self) -> None:
        for operator in list(self.running):
            self.kill(operator)

    def command(self, operator: str, *args: object) -> list[Any]:
        return ["settlement", "recover", *args, "--ini", self.ini(operator),
                *(self.key_options(operator) or ["--key", operator])]

    def step(self, operator: str, *args: object) -> Any:
        return chain.run(*self.command(operator, *args))

    def states(self, *plans: str) -> set[str]:
        return {row["state"] for row in self.step("op2", "send", *plans)["payouts"]}

    def refuse_edit(self, text: str, to: str, edit: Callable[[Any], None]) -> None:
        plan = json.loads(Path("plan.json").read_text())
        edit(plan["terms"]["payouts"][0])
        Path("edited.json").write_text(json.dumps(plan))
        chain.refused(text, *self.command("op1", "sign", "edited.json", to, "--yes"))

    def pay_out(self, to: str, *options: str) -> None:
        """op1 and op3 sign copies of plan.json, and op2 sends them."""
        shutil.copy("plan.json", "copy.json")
        for _ in range(2):
            self.step("op1", "sign", "plan.json", to, "--yes")
        again = self.step("op1", "plan", self.file, to, "--out=plan.json")
        assert {row["signatures"] for row in again["payouts"]} == {1}
        chain.refused("valid signatures", *self.command("op2", "send", "plan.json"))
        self.step("op3", "sign", "copy.json", to, "--yes")
        assert self.states("plan.json", "copy.json") == {"sent"}
        assert self.states("copy.json", "plan.json") <= {"sent", "done"}
        self.node.mine()
        assert self.states("plan.json", "copy.json") == {"done"}
        rest = self.step("op1", "plan", self.file, to, "--out=rest.json", *options)
        assert rest["payouts"] == [], rest
        for file in ("plan.json", "rest.json"):
            os.remove(file)


def fill_coins() -> Recovery:
    """The file is older than the slots of carol and dave."""
    network = Recovery(bitcoin_family())
    network.open_asset("COIN", 8)
    bob = network.address("bob")
    network.export()
    carol, dave = network.address("carol"), network.address("dave")
    network.stop()
    for address in [bob] * 16 + [carol, dave]:
        network.node.call("sendtoaddress", address, 1)
    network.node.mine()
    return network


def recover_coins(network: Recovery) -> None:
    node = network.node
    to, other = node.call("getnewaddress"), node.call("getnewaddress")
    plan = ("plan", network.file, to, "--out=plan.json")
    chain.refused("wrong checksum",
                  *network.command("op1", *plan[:2], to[:-1] + "b", plan[3]))
    # dave's slot is only found because carol's has funds.
    made = network.step("op1", *plan, "--look-ahead=1")
    assert [row["coins"] for row in made["payouts"]] == [16, 2], made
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
    network.refuse_edit("damaged", to, lambda row: row.update(amount="1"))
    network.refuse_edit("--max-fee-factor", to,
                        lambda row: row.update(amount="1", fee="15"))

    network.pay_out(to)
    assert node.call("getreceivedbyaddress", to) == 18 - fees


def fill_accounts() -> tuple[Recovery, str]:
    """An operator collects an unlisted token, and more waits at plain addresses."""
    evm = Evm()
    network = Recovery(evm)
    network.open_asset("ETH", 18)
    token = evm.deploy("Token", "uint8", PLAIN)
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
    network.stop()
    evm.run(dave, "0x", value=ETHER)
    evm.send(token, "transfer(address,uint256)", carol, 50)
    return network, token


def recover_accounts(network: Recovery, token: str) -> None:
    evm, to = network.node, "0x" + "12" * 20
    # dave's ETH is only found because carol's slot has tokens.
    options = ("--tokens", token, "--look-ahead=1")
    made = network.step("op1", "plan", network.file, to, "--out=plan.json", *options)
    assert [row["amount"] for row in made["payouts"]] == ["3", "0.00075"], made
    network.refuse_edit("damaged", to, lambda row: row.update(number=1))
    network.pay_out(to, *options)
    assert (evm.balance(to), evm.balance(to, token)) == (3 * ETHER, 750)

    # Later funds get a number that the vault has not paid.
    vault = json.loads(Path(network.file).read_text())["vaults"][0]["terms"]["locator"]
    evm.send(token, "transfer(address,uint256)", "0x" + vault, 5)
    network.step("op1", "plan", network.file, to, "--out=plan.json", *options)
    network.pay_out(to, *options)
    assert evm.balance(to, token) == 755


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
    recover_accounts(*accounts)
