# SPDX-License-Identifier: Apache-2.0
"""Payouts on Bitcoin's family and on Ethereum, signed in SoftHSM."""
import os
import runpy
from decimal import Decimal

from harness import Chain, Network, wait_until
from outside import Anvil, Node, bitcoin_family, need
from softhsm import PIN, Token, TokenChain

TOOLS = runpy.run_path(
    os.environ["VT_TEST_SRC_DIR"] + "/plugins/settlement/bitcoin/tests/tools.py")


class TokenNetwork(Network):
    """A vault of 2 of 2. One operator has both of its keys in a token, and the
    other has a key file."""

    def __init__(self, chain: Chain, node: Node) -> None:
        self.chain, self.node, self.options = chain, node, ()
        self.name, self.running = node.network, {}
        self.token = Token(self.name)
        self.payout_keys: dict[str, str] = {}
        self.operator = f"{self.name}-token"
        self.token.add_key("account", "ed25519")
        self.token.add_key("payouts", "secp256k1")
        linked = chain.run("key", "link", self.operator, self.token.uri("account"))
        chain.accounts[self.operator] = linked["address"]
        chain.run("settlement", "network", self.name, "--depth=2", key="alice")
        self.add_vault(2, self.operator, "paper")

    def key_options(self, operator: str) -> list[str]:
        if operator in self.payout_keys:
            return ["--payout-key", self.payout_keys[operator]]
        return ["--payout-signer", self.token.uri("payouts")] * (
            operator == self.operator)

    def credit(self, symbol: str) -> str:
        target = self.chain.run("settlement", "deposit", symbol, key="bob")
        self.node.deposit(target, 2)
        self.mine_until("the credit", lambda: self.chain.balance("bob", symbol) == 2)
        return str(target["address"])

    def rotate_account(self, old: str, new: str) -> None:
        identity = self.identity(old)
        self.kill(old)
        self.chain.account(new)
        self.chain.run("tx", "send", self.chain.account(old), 9, "--wait=executed",
                       key="alice")
        rotate = ("account", "rotate", "--to", new, "--wait=executed")
        self.chain.refused("--payout-key", *rotate, key=old)
        self.chain.run(*rotate, "--keep-old-key", key=old)
        self.payout_keys[new] = old
        assert self.identity(new) == identity
        self.start(new)

    def change_outside_key(self, operator: str) -> None:
        """The sweep of the old vault then lacks this operator's signature."""
        self.payout_keys[operator] = "carol"
        self.add_vault(2, self.operator, operator)
        self.mine_until("the warning",
                        lambda: "has another outside key" in self.log(operator))
        for name in list(self.running):
            self.kill(name)

    def pay_out(self, symbol: str, to: str) -> None:
        """The token is away when the withdrawal starts, and then returns."""
        self.token.remove()
        payout = self.chain.withdraw("bob", 1, symbol, to)
        wait_until("the operator misses its token",
                   lambda: "token is not present" in self.log(self.operator))
        self.token.insert()
        self.mine_until("the payout", lambda: payout()["state"] == "paid")
        assert PIN not in self.log(self.operator)
        for operator in list(self.running):
            self.kill(operator)


def bitcoin() -> None:
    node = bitcoin_family()
    network = TokenNetwork(chain, node)
    network.add_asset("COIN", 8, minimum="0.001", fee="0.0005")
    address = network.credit("COIN")
    vault = chain.call("custody.vaults", network=network.entry()["number"])["items"][0]
    assert TOOLS["derive"](node, TOOLS["descriptor"](vault), [1, 1]) == address
    to = node.call("getnewaddress")
    network.pay_out("COIN", to)
    assert node.call("getreceivedbyaddress", to) == Decimal(1)
    command = ("settlement", "key", network.name)
    chain.refused("add --payout-signer", *command, key=network.operator)
    chain.refused("need a secp256k1 key", *command, "--payout-signer",
                  network.token.uri("account"), key="paper")


def ethereum() -> None:
    """The token also signs the transaction that deploys the vault."""
    node = Anvil()
    network = TokenNetwork(chain, node)
    network.add_asset("ETH", 18, minimum="0.01", fee="0.003")
    network.credit("ETH")
    to = "0x" + "12" * 20
    network.rotate_account("paper", "heir")
    network.pay_out("ETH", to)
    assert int(node.call("eth_getBalance", to, "latest"), 16) == 10**18
    network.change_outside_key("heir")


need("softhsm2-util", "openssl")
with TokenChain() as chain:
    bitcoin()
    ethereum()
