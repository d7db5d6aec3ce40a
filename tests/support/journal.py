# SPDX-License-Identifier: Apache-2.0
"""journal.py ADDRESS CHAIN [DATA_NODE]: compares all that a coordinator says about
postings.

The events from the genesis on, the statements in both orders, the exports and the
balances must agree for every account and asset. It prints the reasons that it has seen.
A data node, which has no index, must write the same exports.
"""

import csv
import io
import json
import subprocess
import sys
import urllib.request
from collections import defaultdict
from decimal import Decimal, getcontext

getcontext().prec = 80
NODE, CHAIN, *DATA_NODES = sys.argv[1:]
OWN_ACCOUNTS = ("supply", "fees", "escrow")
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def call(method, **params):
    body = dict(jsonrpc="2.0", id=1, method=method, params=params | {"chain": CHAIN})
    request = urllib.request.Request(
        f"http://{NODE}/rpc", json.dumps(body).encode(),
        {"Content-Type": "application/json"})
    reply = json.load(OPENER.open(request))
    assert "result" in reply, (method, params, reply)
    return reply["result"]


def events(types, last_height, after=""):
    """Yields the name, id and data of each event up to the end of that block."""
    request = urllib.request.Request(
        f"http://{NODE}/events?chain={CHAIN}&types=final,{types}&from=0",
        headers={"Last-Event-ID": after} if after else {})
    fields = {}
    with OPENER.open(request, timeout=300) as stream:
        for line in stream:
            name, _, value = line.decode().rstrip("\n").partition(": ")
            fields[name] = value
            if name != "" or "data" not in fields:
                continue
            data = json.loads(fields.pop("data"))
            assert fields["event"] != "evicted", data
            if fields["event"] != "final":
                yield fields["event"], fields["id"], data
            elif data["height"] == last_height:
                return
    raise AssertionError("the stream has ended")


def read_postings(height):
    """Checks that transactions and timers carry their own postings."""
    carried, postings, ids = defaultdict(list), [], []
    for name, event_id, data in events("transaction,timer,posting", height):
        if name == "posting":
            postings.append(data)
            ids.append(event_id)
            continue
        for posting in data["postings"]:
            assert (posting["origin"], posting["index"]) == (name, data["index"])
            parties = {posting["from"], posting["to"]} - set(OWN_ACCOUNTS)
            assert parties <= set(data["accounts"]), data
            carried[data["height"]].append(posting["number"])
    caused = defaultdict(list)
    for posting in postings:
        if posting["origin"] != "block":
            caused[posting["height"]].append(posting["number"])
    assert carried == caused
    for middle in (len(ids) // 2, len(ids) // 2 + 1):
        resumed = [event[1] for event in events("posting", height, ids[middle])]
        assert resumed == ids[middle + 1:]
    return postings


def read_statement(address, asset, **options):
    pages = [call("account.statement", address=address, asset=asset, **options)]
    while pages[-1]["next"] is not None:
        pages.append(call("account.statement", address=address, asset=asset,
                          page=pages[-1]["next"], **options))
    entries = [entry for page in pages for entry in page["entries"]]
    if options.get("newest_first"):
        pages.reverse()
        entries.reverse()
    for earlier, later in zip(pages, pages[1:]):
        assert earlier["closing"] == later["opening"]
    return Decimal(pages[0]["opening"]), entries, Decimal(pages[-1]["closing"])


def check_account(address, asset, sides, end_ms):
    opening, entries, closing = read_statement(address, asset, to_ms=end_ms, count=97)
    assert opening == sum(amount for height, _, amount in sides if height == 0)
    assert [(e["height"], e["number"], Decimal(e["amount"])) for e in entries] == [
        side for side in sides if side[0] > 0], (address, asset)
    assert closing == sum(amount for _, _, amount in sides)
    assert (opening, entries, closing) == read_statement(
        address, asset, to_ms=end_ms, count=53, newest_first=True)

    # A later period begins where this one ends, and leads to today's balance.
    for _ in range(20):
        later_opening, _, newest = read_statement(address, asset, from_ms=end_ms)
        assert later_opening == closing
        balance = call("balance.get", address=address, asset=asset)["amount"]
        if newest == Decimal(balance):
            break
    else:
        raise AssertionError(f"{address} has another balance of {asset}")
    listed = call("account.assets", address=address)["assets"]
    assert asset in [item["asset"] for item in listed]


def check_search(address, postings, height):
    found, page = [], "0.0"
    while page is not None and int(page.partition(".")[0]) <= height:
        result = call("account.postings", address=address, page=page, count=61)
        found += [entry for entry in result["entries"] if entry["height"] <= height]
        page = result["next"]
    wanted = [p for p in postings if address in (p["from"], p["to"])]
    ignored = {"block": None, "decimals": 0}
    assert [entry | {"chain": CHAIN} | ignored for entry in found] == [
        p | ignored for p in wanted], address


def export(node, address, first, last):
    command = ["vtchain", "tx", "export", address, "--node", node, "--chain", CHAIN,
               "--from", str(first), "--to", str(last), "--allow-stale"]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout


def check_export(address, accounts, first, last):
    """The rows that are done must add up to the postings of those blocks."""
    text = export(NODE, address, first, last)
    for node in DATA_NODES:
        assert export(node, address, first, last) == text, (node, address, first)
    rows = list(csv.DictReader(io.StringIO(text.decode("utf-8-sig"))))
    natives = {item["symbol"]: item["asset"]
               for item in call("account.assets", address=address)["assets"][:2]}
    rest = defaultdict(Decimal)
    for (party, asset), sides in accounts.items():
        if party == address:
            rest[asset] = sum(amount for height, _, amount in sides
                              if height >= first or first == 1)
    for row in rows:
        if row["result"] == "done":
            amount = Decimal(row["amount"].lstrip("'") or 0)
            net = amount - Decimal(row["burned"].lstrip("'") or 0)
            change = net * (row["to"] == address) - amount * (row["from"] == address)
            rest[natives.get(row["asset"], row["asset"])] -= change
    assert not any(rest.values()), (address, first, rest)
    heights = [int(row["height"]) for row in rows]
    assert heights == sorted(heights), address


def main():
    gas = call("asset.get", asset=call("chain.status")["gas"]["symbol"])
    height = gas["height"]
    end_ms = call("block.get", height=height)["time_ms"] + 1
    postings = read_postings(height)
    accounts = defaultdict(list)
    for p in postings:
        for party, sign in ((p["from"], -1), (p["to"], 1)):
            side = (p["height"], p["number"], sign * Decimal(p["amount"]))
            accounts[party, p["asset"]].append(side)
    for (party, asset), sides in accounts.items():
        total = sum(amount for _, _, amount in sides)
        if party not in OWN_ACCOUNTS:
            check_account(party, asset, sides, end_ms)
        assert party != "fees" or total == 0
        assert party != "escrow" or total >= 0
    issued = -sum(amount for _, _, amount in accounts["supply", gas["id"]])
    assert issued == Decimal(gas["supply"]), (issued, gas)
    for address in {party for party, _ in accounts} - set(OWN_ACCOUNTS):
        check_search(address, postings, height)
        for first in (1, height // 2 + 1):
            check_export(address, accounts, first, height)
    reasons = " ".join(sorted({posting["reason"] for posting in postings}))
    print(f"{len(postings)} postings for {reasons} in {len(accounts)} accounts")


main()
