# SPDX-License-Identifier: Apache-2.0
"""On `vtchain dev --settlement`, carol deposits LTC and pays dave, who wants ETH.

Both withdraw, and the outside nodes' own tools confirm the balances.
"""
import json
import os
import re
import subprocess
from decimal import Decimal
from pathlib import Path

from harness import Chain, spawn, wait_until
from outside import need
from watching import text_of

PAYER = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266"  # anvil's first account
RECIPIENT = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed"


class Development(Chain):
    def __enter__(self):
        self.process = spawn("dev", [
            "vtchain", "dev", "--settlement", "--no-web", "--engines=", "--keep", "net",
            "--json", "--port", os.environ["VT_FIRST_PORT"]])
        log = Path("dev.log")
        wait_until("a description", lambda: log.read_text().endswith("\n"),
                   patience=300)
        about = json.loads(log.read_text())
        assert "settlement" in about, about
        self.settlement = about["settlement"]
        self.api = about["nodes"][0]["api"]
        self.accounts = {row["name"]: row["address"] for row in about["accounts"]}
        return self

    def __exit__(self, *failure):
        self.process.terminate()
        self.process.wait()
        super().__exit__(*failure)

    def litecoin(self, *args):
        return subprocess.check_output([
            "litecoin-cli", "-regtest", "-datadir=net/settlement",
            f"-rpcport={self.settlement['litecoin_port']}", *args], text=True).strip()

    def cast(self, *args):
        return subprocess.check_output(
            ["cast", *args, "--rpc-url", self.settlement["anvil"]], text=True).strip()


def refuse_mistakes(chain, address):
    before = chain.balance("carol", "LTC")
    typo = address[:-1] + ("q" if address[-1] != "q" else "p")
    for text, *args in [
        ("bad_destination", "1", "LTC", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"),
        ("bad_destination", "1", "LTC", typo),
        ("bad_destination", "1", "LTC", RECIPIENT),
        ("bad_destination", "0.01", "ETH", RECIPIENT[:-1] + "D"),
        ("dust", "0.0009", "LTC", address),
        ("decimal places", "0.123456789", "LTC", address),
        ("no_funds", str(before), "LTC", address),
        ("not an asset of an outside ledger", "1", "BVC", address),
    ]:
        chain.refused(text, "settlement", "withdraw", *args, key="carol")
    assert chain.balance("carol", "LTC") == before
    assert chain.run("settlement", "history", "carol")["withdrawals"] == []


def withdraw(chain, name, *args):
    done = chain.run("settlement", "withdraw", *args, "--follow", key=name)
    assert done["state"] == "paid", done
    return Decimal(done["fee"])


def pause_and_resume(chain, address):
    chain.refused("not_operator", "settlement", "pause", "LTC", key="carol")
    chain.run("settlement", "pause", "LTC", key="alice")
    chain.refused("asset_paused", "settlement", "withdraw", "1", "LTC", address,
                  key="carol")
    chain.run("settlement", "resume", "LTC", "--rescan", 20, key="alice")


need("litecoind", "litecoin-cli", "anvil", "cast")
with Development() as chain:
    target = chain.run("settlement", "deposit", "LTC", key="carol")
    chain.litecoin("sendtoaddress", target["address"], "10")
    wait_until("the credit", lambda: chain.balance("carol", "LTC") == 10)
    address = chain.litecoin("getnewaddress")
    refuse_mistakes(chain, address)
    pause_and_resume(chain, address)

    chain.run("pay", "dave", "0.1", "ETH", "--with", "LTC", "--yes", key="carol")
    left = chain.balance("carol", "LTC")
    assert Decimal("6.98") < left < 7, left  # 0.1 ETH are 3 LTC, and two spreads.
    fee = withdraw(chain, "dave", "0.09", "ETH", RECIPIENT)
    assert chain.cast("balance", RECIPIENT) == str(9 * 10**16)
    assert chain.balance("dave", "ETH") == Decimal("0.01") - fee
    fee = withdraw(chain, "carol", "5", "LTC", address)
    assert Decimal(chain.litecoin("getreceivedbyaddress", address)) == 5
    assert chain.balance("carol", "LTC") == left - 5 - fee

    # Reading the blocks again after the pause has credited nothing twice.
    issued = {row["symbol"]: Decimal(row["issued"])
              for row in chain.run("settlement", "reserves")}
    assert issued == {"LTC": 1105 - fee, "ETH": Decimal("54.91")}, issued
    target = chain.run("settlement", "deposit", "ETH", key="dave")
    assert Decimal(chain.cast("balance", "--ether", target["address"])) == issued["ETH"]

    # A plain transfer comes in, and all of it leaves again.
    chain.cast("send", "--unlocked", "--from", PAYER, "--value", "1ether",
               target["plain_address"])
    wait_until("the credit", lambda: chain.balance("dave", "ETH") > 1)
    shown = text_of("settlement", "withdraw", "all", "ETH", RECIPIENT, "--follow",
                    "--key", "dave", "--keys", "net/keys", "--node", chain.api)
    assert re.search(r"(?m)^amount +1\.0094$", shown), shown
    assert chain.balance("dave", "ETH") == 0
