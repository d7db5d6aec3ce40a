# SPDX-License-Identifier: Apache-2.0
"""custody.py HOST:PORT KEY_FOLDER: sends every kind of custody transaction.

It uses the release's Python SDK. The chain knows an outside ledger only from
the reports of its operators, bob and carol, so no such ledger has to run.
"""
import importlib
import sys
from typing import Any

# The SDK is built from the release's sources, where type checkers do not look.
sdk = importlib.import_module("vtchain_client")
records = importlib.import_module("vtchain_client.records")

client = sdk.Client([f"http://{sys.argv[1]}"])
alice, *operators = (sdk.Key.load(f"{sys.argv[2]}/{name}.key")
                     for name in ("alice", "bob", "carol"))
COIN = 10**8


def send(kind: str, key: Any = alice, **fields: Any) -> None:
    client.send(key, records.RECORDS[f"tx_{kind}"](**fields))


def report(kind: str, **fields: Any) -> None:
    for operator in operators:
        send(kind, operator, **fields)


def open_vault() -> str:
    """Returns the id of the outside asset."""
    send("custody_network", from_block=100, network=records.OutsideNetwork(
        name="outside", adapter="bitcoin", identity="bip122:fixture", model="coins",
        addresses="any", prefix="", versions=b"", depth=6))
    send("custody_vault", network=1, threshold=2, locator=b"", operators=[
        records.VaultOperator(account=key.address, key=bytes([2, number]))
        for number, key in enumerate(operators)])
    send("custody_asset", network=1, symbol="OUT", token="", decimals=8,
         amount_min=1000, withdrawal_fee=500, daily_max=0)
    return str(client.rpc.custody_assets()["items"][0]["asset"])


def deposit(asset: str) -> None:
    """The fourth deposit arrives during a pause, and the first one is lost."""
    send("deposit_open", network=1, account=alice.address)
    slot = client.rpc.custody_new_slots(network=1)["items"][0]["slot"]
    report("report_address", network=1, slot=slot, destination="vault", memo="")
    for number in range(1, 5):
        if number == 4:
            send("custody_pause", asset=asset, cause="by_hand")
        report("report_deposit", asset=asset, account=alice.address, slot=slot,
               amount=number * COIN, coin=bytes([number]), reference=f"in{number}")
    resets = client.rpc.custody_networks()["items"][0]["resets"]
    report("report_progress", network=1, resets=resets, outside_height=110,
           outside_block="ab" * 32, tip=116)
    send("custody_cover", asset=asset, vault=1, amount=COIN, coin=bytes([1]))
    send("custody_resume", asset=asset, rescan=5)
    send("deposit_release", account=alice.address, number=4)
    report("report_audit", asset=asset, missing=0)


def withdraw(asset: str) -> None:
    """One payout is cancelled, one is paid, and a sweep stays open."""
    for destination in ("first", "second"):
        send("withdraw", asset=asset, amount=COIN, fee_max=500, destination=destination)
    send("withdraw_cancel", owner=alice.address, number=1)
    send("withdraw_raise", number=2, asset=asset, fee_max=900)
    payout = dict(owner=alice.address, number=2)
    report("payout_approve", rate=3, **payout)
    attempt = client.rpc.custody_payout(**payout)["value"]["attempt"]
    report("payout_sign", attempt=attempt, outside_signature=b"signed", **payout)
    report("report_payout", is_paid=True, cost=700, coin=b"change", reference="out",
           **payout)
    send("custody_sweep", asset=asset, vault=1, fee_max=500)


outside_asset = open_vault()
deposit(outside_asset)
withdraw(outside_asset)
