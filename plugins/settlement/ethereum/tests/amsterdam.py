# SPDX-License-Identifier: Apache-2.0
"""Custody on Hardhat's node with the prices of new state that EIP-8037 sets."""

import os
from pathlib import Path

import contracts
from contracts import ETHER, Evm
from harness import Chain, Network, spawn

MODULES = Path(os.environ["VT_TEST_BUILD_DIR"]) / "servers/evm-tools/node_modules"
CONFIG = """export default { networks: { node: {
  type: 'edr-simulated', hardfork: 'amsterdam', throwOnTransactionFailures: false,
  gasEstimationMode: 'topLevelSuccess' /* as geth estimates */ } } };
"""
UNIT = 10**6
# What the manual says that a withdrawal with two signatures can use.
PAYOUT_GAS = 1_250_000


class Hardhat(Evm):
    def start(self, *options: str) -> None:
        Path("node_modules").symlink_to(MODULES)
        Path("package.json").write_text('{"type": "module"}')
        Path("hardhat.config.js").write_text(CONFIG)
        os.environ["HARDHAT_DISABLE_TELEMETRY"] = "true"
        self.process = spawn(self.name, [
            MODULES / ".bin/hardhat", "node", "--hostname", "127.0.0.1",
            "--port", self.port])
        self.await_answer("eth_chainId")

    def mine(self, count: int = 1) -> None:
        self.call("hardhat_mine", hex(count))

    def give_gas(self, address: str) -> None:
        self.call("hardhat_setBalance", address, hex(100 * ETHER))


def withdraw(symbol: str, to: str) -> tuple[str, int]:
    """Withdraws one unit, and returns the payout's state and the gas that it used."""
    payout = chain.withdraw("bob", 1, symbol, to)
    network.mine_until("its end", lambda: payout()["state"] in ("paid", "failed"))
    log = evm.call("eth_getLogs", {"address": vault, "fromBlock": "0x0"})[-1]
    return payout()["state"], int(evm.receipt(log["transactionHash"])["gasUsed"], 16)


with Chain() as chain:
    evm = Hardhat()
    network = Network(chain, evm)
    token = evm.deploy("Token", "uint8", contracts.KEEPS_HISTORY)
    network.add_asset("ETH", 18, minimum="0.01", fee="0.003")
    network.add_asset("USD", 6, "--token", token, minimum="1", fee="0.1")
    target = chain.run("settlement", "deposit", "ETH", key="bob")
    vault = target["address"]
    plain = chain.call("custody.slot_address", network=1,
                       slot=int(target["memo"]) // 1000)["value"]["plain"]

    # This collection needs more than the 600,000 gas that `collect` gives a slot.
    evm.transfer(plain, 5 * UNIT, token)
    network.mine_until("the token", lambda: chain.balance("bob", "USD") == 5)
    evm.run(plain, "0x", value=5 * ETHER)
    network.mine_until("the ETH", lambda: chain.balance("bob", "ETH") == 5)

    burner = evm.deploy("Recipient", "uint8", contracts.BURNS_ALL_GAS)
    for symbol, to, expected in (("USD", "0x" + "12" * 20, "paid"),
                                 ("ETH", "0x" + "13" * 20, "paid"),
                                 ("ETH", burner, "failed")):
        state, gas = withdraw(symbol, to)
        print(symbol, state, gas)
        assert state == expected and gas <= PAYOUT_GAS

    network.add_vault(2, "op1", "op2", "op4")
    network.mine_until("the sweeps", lambda: not (
        evm.balance(vault) or evm.balance(vault, token)))
