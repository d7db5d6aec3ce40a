# SPDX-License-Identifier: Apache-2.0
"""The commands that change a payout, the daily limit, an operator's mistakes,
and a restore that undoes payouts."""
import subprocess
from decimal import Decimal
from pathlib import Path

from harness import Chain, Network, wait_until
from outside import bitcoin_family

OPERATORS = ("op1", "op2", "op3")


def coins():
    entry = chain.asset("COIN")
    return chain.call("custody.coins", asset=entry["asset"], vault=1)["items"]


def holds():
    """The kind, amount and command of each of alice's holds."""
    items = chain.run("account", "holds", chain.account("alice"))["items"]
    return [(item["kind"], item["amount"], item["command"]) for item in items]


def delay_a_deposit():
    target = chain.run("settlement", "deposit", "COIN", "--for", "alice", key="bob")
    for amount in ("1", "2"):
        node.deposit(target, amount)
    network.mine_until("two deposits", lambda: len(coins()) == 2)
    node.deposit(target, "9")
    network.mine_until("three deposits", lambda: len(coins()) == 3)
    assert chain.balance("alice", "COIN") == 5
    assert chain.asset("COIN")["delayed"] == "7"
    (kind, amount, command), = holds()
    assert (kind, amount) == ("deposit", "7")
    wait, = chain.run("settlement", "waiting", "--late")
    assert (wait["reason"], wait["forward"]) == ("daily_limit", command), wait
    chain.refused("daily_limit", *command.split()[1:], key="bob")
    network.add_asset("COIN", 8, minimum="0.001", fee="0.0005")
    wait_until("the release", lambda: chain.balance("alice", "COIN") == 12)


def raise_and_cancel():
    entry = chain.withdraw("alice", "1", "COIN", node.call("getnewaddress"))
    number = entry()["number"]
    chain.refused("low_outside_fee", "settlement", "raise", number, "0.0005",
                  key="alice")
    chain.refused("has no withdrawal", "settlement", "raise", number, "1", key="bob")
    chain.run("settlement", "raise", number, "0.002", key="alice")
    assert chain.balance("alice", "COIN") == Decimal("10.998")
    assert holds() == [
        ("withdrawal", "1.002", f"vtchain settlement cancel {number} --chain main")]
    chain.refused("not_governor", "settlement", "cancel", number, "--owner", "alice",
                  key="bob")
    chain.run("settlement", "cancel", number, key="alice")
    assert (entry()["state"], chain.balance("alice", "COIN")) == ("cancelled", 12)
    assert holds() == []


def repeat_a_withdrawal():
    """The repeat reports its own payout, although an equal one is newer."""
    command = ("settlement", "withdraw", "1", "COIN", node.call("getnewaddress"))
    numbers = [chain.run(*command, "--request-id", order, key="alice")["number"]
               for order in ("one", "two", "one")]
    assert numbers[0] == numbers[2] != numbers[1], numbers
    for number in numbers[:2]:
        chain.run("settlement", "cancel", number, key="alice")


def refuse_mistakes():
    operate = ("settlement", "operate", network.name, "--once", "--ini")
    good = network.ini("op1")
    wrong = Path("wrong.ini")
    chain.refused("no vault of this network", *operate, good, key="bob")
    for old, new, text in [
        ("hosts", "; hosts", "add it to `hosts`"),
        ("cookie_file", "; cookie_file", "refused the credentials"),
        (".bitcoin]", ".litecoin]", "belong in [settlement.bitcoin]"),
    ]:
        wrong.write_text(good.read_text().replace(old, new))
        chain.refused(text, *operate, wrong, key="op1")
    chain.refused("needs no contract", "settlement", "deploy", network.name, 2,
                  *map(network.identity, OPERATORS), key="op1")


def merge_coins():
    chain.run("settlement", "sweep", "COIN", 1, key="alice")
    network.mine_until("one coin", lambda: len(coins()) == 1)
    sweep = chain.run("settlement", "history", "alice")["withdrawals"][-1]
    assert sweep["state"] == "paid" and Decimal(sweep["fee"]) > 0, sweep
    assert network.check_reserves("COIN") == 12 - Decimal(sweep["fee"])
    shown, = chain.run("settlement", "networks")
    assert shown["height"] > 110 and len(shown["progress"]) == 3, shown


def start_operators() -> None:
    for operator in OPERATORS:
        network.start(operator)


def reconcile() -> str:
    """Returns the state of the asset."""
    chain.refused("add --unsent", "settlement", "reconcile")
    answer = wait_until("the reconciliation", lambda: chain.attempt(
        "settlement", "reconcile", "--unsent")[1].get("assets"), pause=0.4)
    assert "unreconciled" not in str(chain.run("status"))
    return answer[0]["state"]


def give_back_an_address(target: dict, reference: str) -> None:
    """Bob's address is undone, and has been paid."""
    words = f"slot 2 got 0.5 COIN in {reference}"
    wait_until("the warning", lambda: words in network.log("op1"))
    chain.refused(words, "settlement", "reconcile", network.name, "--unsent",
                  "--ini", network.ini("op1"), key="bob")
    chain.refused("too few operators", "settlement", "reconcile", "--unsent")
    chain.refused("custody is paused", "settlement", "deposit", "COIN", key="op1")
    again = chain.run("settlement", "deposit", "COIN", "--for", "bob", key="alice")
    assert again["address"] == target["address"]
    wait_until("the credit", lambda: chain.balance("bob", "COIN") == Decimal("0.5"))


def undo_payouts() -> None:
    for operator in OPERATORS:
        network.kill(operator)
    to = node.call("getnewaddress")
    chain.run("backup", "create", "before")
    entries = [chain.withdraw("alice", amount, "COIN", to) for amount in (1, 2)]
    chain.run("backup", "create", "waiting")
    start_operators()
    network.mine_until("the payments", lambda: all(
        entry()["state"] == "paid" for entry in entries))
    paid = [entry()["reference"] for entry in entries], chain.balance("alice", "COIN")

    # They wait again, and are found to be paid instead of being paid twice.
    assert {"payout_sign", "report_batch"} <= set(network.go_back("waiting"))
    assert [entry()["state"] for entry in entries] == ["waiting"] * 2
    assert "unreconciled" in str(chain.run("status"))
    assert "settlement reconcile" in str(chain.attempt("doctor", "--watch", "1s"))
    chain.refused("too few operators", "settlement", "reconcile", "--unsent")
    chain.refused("custody is paused", "settlement", "cancel", entries[0]()["number"],
                  key="alice")
    chain.refused("custody is paused", "settlement", "withdraw", "1", "COIN", to,
                  key="alice")
    signatures = sum(network.log(name).count("signed attempt") for name in OPERATORS)

    # The operators find the payment even while the asset is paused.
    chain.run("settlement", "pause", "COIN", key="alice")
    start_operators()
    wait_until("the spend", lambda: entries[1]()["state"] == "paid")
    chain.run("settlement", "resume", "COIN", "--rescan", 0, key="alice")
    assert reconcile() == "whole"
    assert paid == (
        [entry()["reference"] for entry in entries], chain.balance("alice", "COIN"))
    assert signatures == sum(
        network.log(name).count("signed attempt") for name in OPERATORS)
    assert node.call("getreceivedbyaddress", to, 0) == 3

    chain.run("backup", "create", "paid")
    target = chain.run("settlement", "deposit", "COIN", key="bob")
    reference = node.deposit(target, "0.5")
    node.mine(2)
    network.go_back("paid")
    start_operators()
    give_back_an_address(target, reference)
    assert reconcile() == "whole"

    # They are undone, so the vault is short and the governors take over.
    assert "withdraw" in network.go_back("before")
    start_operators()
    chain.run("settlement", "deposit", "COIN", "--for", "bob", key="alice")
    wait_until("a count", lambda: chain.asset("COIN")["missing"] != "0")
    assert reconcile() == "paused"
    assert chain.asset("COIN")["paused"] == "shortfall"
    done = subprocess.run(["vtchain", "settlement", "reserves"], text=True,
                          capture_output=True)
    assert done.returncode == 1 and "the vaults lack" in done.stderr, done


with Chain() as chain:
    node = bitcoin_family()
    network = Network(chain, node)
    network.add_asset("COIN", 8, "--daily", 5, minimum="0.001", fee="0.0005")
    delay_a_deposit()
    for operator in OPERATORS:
        network.kill(operator)
    raise_and_cancel()
    repeat_a_withdrawal()
    refuse_mistakes()
    start_operators()
    merge_coins()
    undo_payouts()
