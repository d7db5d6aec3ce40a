# SPDX-License-Identifier: Apache-2.0
"""On Ethereum: wrong terms, funds that are not credited, and operators without gas."""
import os
import sys
from decimal import Decimal

from harness import Chain, Network, wait_until
from watching import Watcher, text_of

sys.path.append(os.environ["VT_TEST_SRC_DIR"] + "/plugins/settlement/ethereum/tests")
from contracts import ETHER, PLAIN, Evm  # noqa: E402

OUTSIDER = "0x" + "12" * 20
UNIT = 10**6  # of the tokens


def pay(to: str, wei: int) -> None:
    evm.run(to, "0x", value=wei)


def await_stray(name: str) -> dict[str, str]:
    return dict(network.mine_until(
        "a stray deposit", lambda: chain.run("settlement", "strays", name))[0])


def deposit_plainly() -> None:
    shown = text_of("settlement", "deposit", "ETH", "--key", "bob")
    rows = {line[:13].strip(): line[13:].strip() for line in shown.splitlines()}
    assert rows["pay to"] == target["plain_address"] != target["address"], shown
    assert (rows["address"], rows["memo"]) == (target["address"], target["memo"])
    pay(target["plain_address"], ETHER // 1000)
    wait = watcher.reason("bob", "below_minimum")
    assert wait["amount"] == "0.001" and "confirmations" not in wait, wait
    pay(target["plain_address"], ETHER - ETHER // 1000)
    network.mine_until("the credit", lambda: chain.balance("bob", "ETH") == 1)
    network.mine_until("no wait", lambda: not watcher.waits("bob"))


def correct_a_listing(token: str) -> None:
    terms = ("anvil", "--token", token, "--min", 1, "--withdrawal-fee", 1, "--follow")
    chain.refused("objects", "settlement", "asset", "USE", *terms, "--decimals", 18,
                  key="alice")
    row = watcher.reserves("USE")
    problem = row["checks"][0]["problem"]
    assert row["state"] == "refused" and "decimal" in problem, row
    assert problem in text_of("settlement", "reserves")
    assert problem in watcher.finds("asset_refused")
    chain.refused(problem, "settlement", "deposit", "USE", "--timeout=1s", key="bob")
    done = chain.run("settlement", "asset", "USD", *terms, "--decimals", 6, key="alice")
    assert done["set_up"] == watcher.reserves("USD")["state"] == "open"
    watcher.lacks("asset_refused")


def return_a_transfer_to_the_vault(token: str) -> None:
    evm.send(token, "transfer(address,uint256)", target["address"], 2500 * UNIT)
    stray, = network.mine_until("a stray", lambda: chain.run("settlement", "strays"))
    assert (stray["reason"], stray["account"]) == ("no_account", None), stray
    wait_until("a count", lambda: watcher.reserves("USD").get("outside") == "2500")
    row = watcher.reserves("USD")
    assert (row["issued"], row["strays"], row["surplus"]) == ("0", "2500", "0"), row
    watcher.obey(stray["forward"].replace("ACCOUNT", "carol"), "alice")
    watcher.obey(await_stray("carol")["back"].replace("ADDRESS", OUTSIDER), "carol")
    network.mine_until("the return", lambda: not watcher.waits("carol"))
    assert evm.balance(OUTSIDER, token) == 2499 * UNIT


def assign_a_surplus() -> None:
    """ETH can arrive without a call, as a block's reward does."""
    vault = target["address"]
    evm.call("anvil_setBalance", vault, hex(evm.balance(vault) + 2 * ETHER))
    evm.mine(2)  # The operators compare only between two blocks.
    assert "hold 2 that" in watcher.finds("reserves_surplus")
    assert watcher.reserves("ETH")["surplus"] == "2"
    assign = ("settlement", "assign", "anvil", "surplus", "carol", "--asset", "ETH")
    chain.refused("no_stray", *assign, "--amount", 3, key="alice")
    chain.run(*assign, "--amount", 2, key="alice")
    watcher.obey(await_stray("carol")["forward"], "carol")
    assert chain.balance("carol", "ETH") == 2
    watcher.lacks("reserves_surplus")


def return_an_unlisted_token(token: str) -> None:
    evm.deposit_token(target["address"], token, 7 * UNIT, target["memo"])
    stray = await_stray("bob")
    assert (stray["reason"], stray["units"]) == ("unlisted_token", str(7 * UNIT))
    back = stray["back"].replace("ADDRESS", OUTSIDER).split()[1:]
    assert "returns all of the token" in text_of(*back, "--key", "bob")
    assert "unlisted token" in text_of("settlement", "history", "bob")
    network.mine_until("the return", lambda: not watcher.waits("bob"))
    assert evm.balance(OUTSIDER, token) == 7 * UNIT
    assert chain.balance("bob", "ETH") == Decimal("0.997")


def return_from_a_plain_address(token: str) -> None:
    evm.send(token, "transfer(address,uint256)", target["plain_address"], 2 * UNIT)
    wait = watcher.reason("bob", "unlisted_token")
    assert f"--slot {wait['slot']} --ini FILE --token {token}" in wait["back"], wait
    evm.send(target["address"], "collectSlot(uint32,address)", wait["slot"], token)
    watcher.obey(await_stray("bob")["back"].replace("ADDRESS", OUTSIDER), "bob")
    network.mine_until("the return", lambda: not watcher.waits("bob"))
    assert evm.balance(OUTSIDER, token) == 9 * UNIT


def run_out_of_gas() -> None:
    accounts = ["0x" + network.identity(name).split(":")[1] for name in network.running]
    for account in accounts:
        evm.call("anvil_setBalance", account, "0x0")
    entry = chain.withdraw("bob", "0.5", "ETH", OUTSIDER)
    wait = watcher.reason("bob", "no_gas")
    assert wait["reporter"] in map(chain.account, network.running)
    watcher.finds("operator_no_gas")
    raise_to = ("settlement", "raise", wait["number"])
    chain.refused("low_outside_fee", *raise_to, "0.003", key="bob")
    for _ in range(2):
        chain.run(*raise_to, "0.006", "--request-id", "once", key="bob")
    assert entry()["fee_max"] == "0.006"
    for account in accounts:
        evm.give_gas(account)
    network.mine_until("the payment", lambda: entry()["state"] == "paid")
    watcher.lacks("operator_no_gas")


def meet_dear_gas(token: str) -> None:
    evm.deposit_token(target["address"], token, 100 * UNIT, target["memo"])
    network.mine_until("the credit", lambda: chain.balance("bob", "USD") == 100)
    evm.call("anvil_setNextBlockBaseFeePerGas", hex(1000 * 10**9))
    evm.mine(1)
    chain.withdraw("bob", "10", "USD", OUTSIDER)
    wait = watcher.reason("bob", "fee_too_low")
    assert "forward" not in wait and "gas_price_max" in wait["text"], wait
    chain.refused("gas_price_max", "settlement", "raise", wait["number"], 50, key="bob")
    shown = text_of("settlement", "quote", "ETH")
    assert "is fixed" in shown and "wait for gas" in shown, shown
    entry = chain.withdraw("carol", "0.1", "ETH", OUTSIDER)
    wait = watcher.reason("carol", "fee_too_low")
    assert "whole raise is charged" in wait["text"], wait
    watcher.obey(wait["forward"], "carol")
    assert Decimal("0.55") < Decimal(entry()["fee_max"]) < Decimal("0.75"), entry()
    network.mine_until("the payment", lambda: entry()["state"] == "paid")


with Chain() as chain:
    evm = Evm()
    network = Network(chain, evm)
    watcher = Watcher(chain)
    network.add_asset("ETH", 18, minimum="0.01", fee="0.003")
    target = chain.run("settlement", "deposit", "ETH", key="bob")
    dollar, other = (evm.deploy("Token", "uint8", PLAIN) for _ in range(2))
    deposit_plainly()
    correct_a_listing(dollar)
    return_a_transfer_to_the_vault(dollar)
    assign_a_surplus()
    return_an_unlisted_token(other)
    return_from_a_plain_address(other)
    run_out_of_gas()
    meet_dear_gas(dollar)
