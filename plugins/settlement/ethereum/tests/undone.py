# SPDX-License-Identifier: Apache-2.0
"""Payouts that may be undone ones. Two of three operators run, round by round."""

from typing import Any, Callable

import contracts
from contracts import Evm
from gateway import Pruned
from harness import Chain, Network
from outside import Node

OUTSIDER = "0x" + "12" * 20
Payout = Callable[[], Any]


def operate(operator: str, node: Node | None = None, *options: str) -> str:
    """Works until nothing is left to do, and returns the troubles."""
    return network.operate_once(operator, node, "--handover=0s", *options)


def operate_both(node: Node | None = None) -> str:
    return "".join(operate(operator, node) for operator in ("op1", "op2"))


def deposit(node: Node | None = None) -> str:
    before = chain.balance("bob", "ETH")
    evm.receipt(evm.deposit(target, 5))
    evm.mine()
    troubles = operate_both(node)
    assert chain.balance("bob", "ETH") == before + 5, troubles
    return troubles


def relay() -> tuple[Payout, int]:
    """Gives a withdrawal that another contract has relayed, and its block."""
    payout = chain.withdraw("bob", 1, "ETH", OUTSIDER)
    evm.call("evm_setAutomine", False)
    assert operate_both() + operate("op1") == ""
    (own,) = evm.call("txpool_content")["pending"].values()
    (offer,) = own.values()
    evm.call("anvil_dropAllTransactions")
    evm.call("evm_setAutomine", True)
    hidden = bytes(byte ^ 0xFF for byte in bytes.fromhex(offer["input"][2:]))
    evm.deploy("HidingRelay", "address,bytes", offer["to"], "0x" + hidden.hex())
    return payout, int(evm.call("eth_blockNumber"), 16)


def heights() -> list[int]:
    return [row["height"] for row in network.entry()["progress"]
            if row["account"] != chain.account("op3")]


def a_failing_trace_holds_only_its_payout(payout: Payout) -> None:
    number = payout()["number"]
    pruned.refusal = "execution timeout"
    troubles = deposit(pruned)
    assert f"payout {number} is held" in troubles, troubles
    assert f"relayed = {number}:paid" in troubles, troubles
    assert payout()["state"] == "started"


def a_split_vote_is_taken_again(payout: Payout, block: int) -> None:
    number = payout()["number"]
    for operator, outcome in (("op1", "paid"), ("op2", "failed")):
        pruned.relayed = f"{number}:{outcome}"
        assert "too few operators agree" in operate(operator, pruned, "--bump-after=0s")
    assert payout()["state"] == "started" and max(heights()) < block, heights()
    pruned.relayed = f"{number}:paid"
    assert operate("op2", pruned) + operate("op1", pruned) == ""
    assert payout()["state"] == "paid" and min(heights()) >= block, heights()


def a_payout_without_a_trace_or_an_effect_is_held() -> None:
    payout, _ = relay()
    pruned.refusal, pruned.relayed = "missing trie node", ""
    assert "or an undone one" in deposit(pruned)
    assert operate_both() == "" and payout()["state"] == "paid"


def a_governor_records_a_restore() -> None:
    assert chain.call("custody.restore")["value"] is None
    chain.refused("not_operator", "settlement", "restored", "--network", 1, key="bob")
    chain.run("settlement", "restored", key="alice")
    assert "custody_restored_ms" not in chain.call("chain.status")


def a_held_payout_catches_up_in_a_running_operator() -> None:
    payout, block = relay()
    pruned.refusal = "execution timeout"
    before = chain.balance("bob", "ETH")
    evm.receipt(evm.deposit(target, 5))
    for operator in ("op1", "op2"):
        network.start(operator, pruned)
    network.mine_until("the deposit", lambda: chain.balance("bob", "ETH") == before + 5)
    assert payout()["state"] == "started" and max(heights()) < block, heights()
    pruned.refusal = ""
    network.mine_until("the payout", lambda: payout()["state"] == "paid")
    network.mine_until("the progress", lambda: min(heights()) > block)
    for operator in ("op1", "op2"):
        network.kill(operator)


def use_a_number_and_go_back() -> None:
    """The undone payout fails, so the vault stays whole."""
    chain.run("backup", "create", "before")
    reverts = evm.deploy("Recipient", "uint8", contracts.REVERTS)
    payout = chain.withdraw("bob", 1, "ETH", reverts)
    operate_both()
    operate("op1")
    evm.mine()
    operate_both()
    assert payout()["state"] == "failed"
    network.go_back("before")
    operate_both()
    chain.run("settlement", "reconcile", "--unsent")


def a_used_number_does_not_start() -> Payout:
    payout = chain.withdraw("bob", 1, "ETH", OUTSIDER)
    pruned.throttled = contracts.cast("sig", "isDone(uint64)")
    assert "cannot look up the number of payout" in operate_both(pruned)
    assert "cannot start" in operate_both()
    assert (payout()["state"], payout()["rates"]) == ("waiting", [])
    return payout


def a_second_restore_starts_it_and_names_the_cure(payout: Payout) -> None:
    chain.run("backup", "create", "waiting")
    chain.run("tx", "send", chain.account("bob"), 1, key="alice")
    network.go_back("waiting")
    assert "resume --rescan" in operate_both()
    assert payout()["state"] == "started"
    chain.run("settlement", "pause", "ETH", key="alice")
    chain.run("settlement", "resume", "ETH", "--rescan", 1000, key="alice")
    assert "--rescan" not in operate_both()
    assert payout()["state"] == "failed"


with Chain() as chain:
    evm = Evm()
    pruned = Pruned(evm)
    network = Network(chain, evm)
    network.add_asset("ETH", 18, minimum="0.01", fee="0.003")
    target = chain.run("settlement", "deposit", "ETH", key="bob")
    for name in list(network.running):
        network.kill(name)
    deposit()
    relayed, relayed_at = relay()
    a_failing_trace_holds_only_its_payout(relayed)
    a_split_vote_is_taken_again(relayed, relayed_at)
    a_payout_without_a_trace_or_an_effect_is_held()
    a_governor_records_a_restore()
    a_held_payout_catches_up_in_a_running_operator()
    use_a_number_and_go_back()
    a_second_restore_starts_it_and_names_the_cure(a_used_number_does_not_start())
