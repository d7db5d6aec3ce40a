# SPDX-License-Identifier: Apache-2.0
"""What users and governors see while transfers of coins wait, and the commands
that they are given to go on."""
import os
import subprocess
import sys
from decimal import Decimal
from pathlib import Path

from harness import Chain, Network, spawn, wait_until
from outside import bitcoin_family
from watching import Json, Watcher, text_of

OPERATORS = ("op1", "op2", "op3")
OPENRPC = Path(os.environ["VT_TEST_SRC_DIR"], "tests/support/openrpc.py")


def quote(*args: object) -> Json:
    return dict(chain.run("settlement", "quote", "COIN", *args))


def await_payment(name: str) -> None:
    network.mine_until("the payment", lambda: not watcher.waits(name))
    rows = chain.run("settlement", "history", name)["withdrawals"]
    assert {row["state"] for row in rows} <= {"paid", "cancelled"}, rows


def follow_a_deposit() -> None:
    target = chain.run("settlement", "deposit", "COIN", key="alice")
    assert target["plain_address"] == target["address"]
    reference = node.deposit(target, "0.3")
    wait = watcher.reason("alice", "in_mempool")
    assert (wait["amount"], wait["confirmations"], wait["late"]) == ("0.3", 0, False)
    assert reference in wait["reference"]
    assert wait["late_ms"] - wait["since_ms"] == 6 * 3600 * 1000
    node.mine()
    assert watcher.reason("alice", "confirming")["confirmations"] == 1
    shown = text_of("settlement", "history", "alice")
    assert "It has 1 of 2 confirmations." in shown and reference in shown, shown
    assert watcher.waits("bob") == []
    network.mine_until("the credit", lambda: not watcher.waits("alice"))
    assert chain.balance("alice", "COIN") == Decimal("0.3")


def follow_a_withdrawal() -> None:
    process = spawn("follow", ["vtchain", "settlement", "withdraw", "0.01", "COIN",
                               node.call("getnewaddress"), "--follow", "--key=alice"])
    reference = watcher.reason("alice", "in_mempool")["reference"]
    node.mine()
    line = f"It has 1 of 2 confirmations. Its transaction is {reference}."
    wait_until("that line", lambda: line in Path("follow.log").read_text())
    network.mine_until("its end", lambda: process.poll() is not None)
    assert process.returncode == 0


def merge_and_take_all() -> None:
    target = chain.run("settlement", "deposit", "COIN", key="bob")
    for _ in range(20):
        node.deposit(target, "1")
    network.mine_until("the credits", lambda: chain.balance("bob", "COIN") == 20)
    wait_until("a live quote", lambda: quote()["live"])
    small, large = quote("0.5"), quote("19.5", "--for", "bob")
    assert (small["coins"], small["merges"]) == (1, 0), small
    assert (large["coins"], large["merges"]) == (20, 2), large
    assert Decimal(large["fee"]) > Decimal(small["fee"]) > 0
    assert Decimal(large["amount_max"]) + Decimal(large["amount_max_fee_limit"]) == 20
    to = node.call("getnewaddress")
    made = chain.run("settlement", "withdraw", "all", "COIN", to, key="bob")
    assert made["amount"] == large["amount_max"], (made, large)
    assert chain.balance("bob", "COIN") == 0
    watcher.reason("bob", "merging")
    subprocess.run([sys.executable, OPENRPC, "--custody", chain.api, "COIN"],
                   check=True)
    await_payment("bob")
    assert node.call("getreceivedbyaddress", to) == Decimal(made["amount"])
    rows = chain.run("settlement", "history", "bob")["withdrawals"]
    assert [row["kind"] for row in rows] == ["withdrawal", "merge", "merge"], rows
    chain.refused("dust", "settlement", "withdraw", "all", "COIN", to, key="bob")


def claim_and_return() -> None:
    target = chain.run("settlement", "deposit", "COIN", key="carol")
    for amount in ("0.0009", "0.0004"):
        node.deposit(target, amount)
    network.mine_until("two strays",
                       lambda: len(chain.run("settlement", "strays")) == 2)
    assert watcher.reserves("COIN")["strays"] == "0.0013"
    small, large = sorted(chain.run("settlement", "strays", "carol"),
                          key=lambda row: int(row["units"]))
    assert (large["reason"], large["late"]) == ("below_minimum", False)
    chain.refused("not_claimant", "settlement", "claim", network.name, large["number"],
                  "--owner", "carol", key="bob")
    watcher.obey(large["forward"], "carol")
    assert chain.balance("carol", "COIN") == Decimal("0.0009")
    to = node.call("getnewaddress")
    back = ("settlement", "return", network.name, small["number"], to)
    chain.refused("--amount 0.0004", *back, key="carol")
    chain.run(*back, "--amount", "0.0004", key="carol")
    await_payment("carol")
    assert node.call("getreceivedbyaddress", to) == Decimal("0.0004")
    assert chain.run("settlement", "strays") == []


def meet_a_higher_fee() -> None:
    to = node.call("getnewaddress")
    chain.run("tx", "send", chain.account("dave"), "0.0105", "COIN", key="alice")
    network.kill("op2")
    network.kill("op3")
    entry = chain.withdraw("dave", "0.01", "COIN", to)
    watcher.reason("dave", "approving")
    network.kill("op1")
    node.stop()
    node.start("-minrelaytxfee=0.004", "-fallbackfee=0.005")
    # The chain knows the new fee before any operator may start the withdrawal.
    chain.run("settlement", "pause", "COIN", key="alice")
    watcher.reason("dave", "paused")
    for name in OPERATORS:
        network.start(name)
    wait_until("the new quote", lambda: Decimal(quote()["fee"]) > Decimal("0.0005"))
    chain.run("settlement", "resume", "COIN", "--rescan", 0, key="alice")
    wait = watcher.reason("dave", "fee_below_quote")
    assert "settlement cancel" in wait["back"]

    ask = ("settlement", "withdraw", "0.01", "COIN", to)
    chain.refused("fee_below_quote", *ask, "--max-fee", "0.0005", key="alice")
    chain.run("tx", "send", chain.account("bob"), "0.0105", "COIN", key="alice")
    balance, fee = chain.balance("bob", "COIN"), Decimal(quote()["fee"])
    chain.refused("the most that it can withdraw", "settlement", "withdraw",
                  balance - Decimal("0.0005"), "COIN", to, key="bob")
    tight = chain.withdraw("bob", balance - fee - Decimal("1e-8"), "COIN", to)
    assert Decimal(tight()["fee_max"]) == fee + Decimal("1e-8")

    before = chain.balance("alice", "COIN")
    watcher.obey(wait["forward"], "alice")
    assert Decimal(entry()["fee_max"]) == 2 * fee
    assert before - chain.balance("alice", "COIN") == 2 * fee - Decimal("0.0005")
    wait = watcher.reason("dave", "in_mempool")
    assert wait["reference"] in node.call("getrawmempool")
    chain.refused(f"of its batch {wait['batch']}", "settlement", "cancel",
                  wait["number"], key="dave")
    await_payment("dave")
    await_payment("bob")
    chain.refused("revert", "settlement", "cancel", wait["number"], key="dave")


def lose_operators() -> None:
    late = {"deposit_late", "withdrawal_late", "operator_silent"}
    target = chain.run("settlement", "deposit", "COIN", key="alice")
    watcher.lacks(*late)
    network.kill("op2")
    network.kill("op3")
    node.deposit(target, "2")
    node.mine()
    watcher.reason("alice", "confirming")
    chain.withdraw("alice", "0.01", "COIN", node.call("getnewaddress"))
    assert chain.run("settlement", "waiting", "--late") == []
    node.mine(36)
    watcher.finds(*late)
    rows = chain.run("settlement", "waiting", "--late")
    assert [(row["kind"], row["reason"]) for row in rows] == [
        ("withdrawal", "too_few_operators"), ("deposit", "too_few_operators")], rows
    chain.refused("the number at work is 1", "settlement", "deposit", "COIN",
                  "--for", chain.account("frank"), "--timeout=1s", key="alice")
    network.start("op2")
    network.start("op3")
    await_payment("alice")
    watcher.lacks(*late)


def rotate() -> None:
    keys = [network.identity(name) for name in OPERATORS]
    wrong = keys[2].split(":")[0] + ":" + network.identity("bob").split(":")[1]
    vault = ("settlement", "vault", network.name, 2, *keys[:2])
    chain.refused("the listed key is not", *vault, wrong, "--follow", key="alice")
    assert "the listed key is not" in watcher.finds("vault_unproven")
    shown = text_of("settlement", "networks")
    assert f"{chain.account('op3')} objects: the listed key" in shown, shown
    assert chain.run(*vault, keys[2], "--follow", key="alice")["set_up"] == "open"

    # No operator has coins for the fee of a sweep.
    watcher.finds("retired_funds")
    chain.withdraw("alice", "1", "COIN", node.call("getnewaddress"))
    sweep = watcher.reason("alice", "retired_vault")["forward"]
    watcher.obey(f"{sweep} --max-fee 0.0005", "alice")
    watcher.obey(watcher.reason("alice", "fee_below_quote")["back"], "alice")
    assert "the sender pays" in text_of(*sweep.split()[1:], "--key", "alice")
    await_payment("alice")
    watcher.lacks("retired_funds", "vault_unproven")


def refuse_wrong_settings() -> None:
    def approve(*args: object) -> dict[str, str]:
        return dict(chain.run("settlement", *args, key="alice"))

    def refuse(text: str, *args: object) -> None:
        chain.refused(text, "settlement", *args, key="alice")

    for name in ("bitcoin-testnet4", "litecoin-testnet", "ethereum"):
        refuse("give --from-block", "network", name)
        assert "needs a vault" in approve("network", name, "--from-block", 900)["next"]
    assert "after block 500" in approve("network", name, "--from-block", 500)["next"]
    assert "after block 500" in approve("network", name, "--depth", 70)["next"]
    refuse("0 would change nothing", "network", name, "--from-block", 0)

    keys = [2, *(f"{chain.account(name)}:{'0' * 39}{digit}"
                 for digit, name in enumerate(OPERATORS))]
    refuse("give --locator", "vault", "ethereum", *keys)
    refuse("--locator: give what", "vault", "ethereum", *keys, "--locator", "ab" * 19)
    refuse("has no contract", "vault", network.name, *keys, "--locator", "ab" * 20)
    done = approve("vault", "ethereum", *keys, "--locator", "ab" * 20)
    assert done["set_up"] == "checking" and "prove their keys" in done["next"], done
    assert text_of("settlement", "networks").count("has not proven its key") == 3

    terms = ("--min", 1, "--withdrawal-fee")
    refuse("has 18", "asset", "ETH", "ethereum", "--decimals", 8, *terms, 1)
    refuse("has 8", "asset", "BTC", network.name, "--decimals", 18, *terms, 1)
    refuse("without a fee", "asset", "BTC", network.name, "--decimals", 8, *terms, 0)
    done = approve("asset", "ETH", "ethereum", "--decimals", 18, *terms, 1)
    assert done["set_up"] == "checking", done
    assert "not confirmed the terms of ETH" in text_of("settlement", "reserves")
    refuse("not all proven their keys", "deposit", "ETH", "--timeout=1s")


with Chain() as chain:
    node = bitcoin_family()
    network = Network(chain, node)
    watcher = Watcher(chain)
    network.add_asset("COIN", 8, minimum="0.001", fee="0.0005")
    follow_a_deposit()
    merge_and_take_all()
    follow_a_withdrawal()
    claim_and_return()
    meet_a_higher_fee()
    lose_operators()
    rotate()
    refuse_wrong_settings()
