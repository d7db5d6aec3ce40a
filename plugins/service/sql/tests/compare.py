#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""compare.py API DATABASE [FIRST_HEIGHT | entries]: do the tables equal the chain?

The expected rows come from the node's API. The chain `main` must be idle.
Without a height, only balances, assets and the sums of entries are compared.
With the word `entries`, only those sums are.
"""
import functools
import json
import math
import sqlite3
import subprocess
import sys
import urllib.request
from collections import Counter
from decimal import Decimal, getcontext
from typing import Any

Row = dict[str, Any]

API, DATABASE = sys.argv[1:3]
BATCH = 8  # the node reads at most this many blocks at once
NATIVE = ("00" * 32, "01" + "00" * 31)
NO_ADDRESSES = ("supply", "fees", "escrow", "opening")
AMOUNTS = {"fee", "burned", "amount", "units", "supply", "supply_max"}
DOCUMENTS = {"header", "body", "run", "fields", "topics"}
getcontext().prec = 80
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def call_each(method: str, params: list[Row]) -> list[Row]:
    results = []
    for start in range(0, len(params), BATCH):
        batch = [{"jsonrpc": "2.0", "id": i, "method": method,
                  "params": {"chain": "main", **p}}
                 for i, p in enumerate(params[start:start + BATCH])]
        request = urllib.request.Request(
            f"http://{API}/rpc", json.dumps(batch).encode(),
            {"Content-Type": "application/json"})
        for answer in sorted(json.load(opener.open(request)),
                             key=lambda a: a["id"]):
            assert "result" in answer, answer
            results.append(answer["result"])
    return results


def call(method: str, **params: Any) -> Row:
    return call_each(method, [params])[0]


def with_decimals(row: Row) -> Row:
    return {k: Decimal(v) if k in AMOUNTS and v is not None else v
            for k, v in row.items()}


def read_table(name: str) -> list[Row]:
    if DATABASE.startswith("postgresql:"):
        text = subprocess.check_output(
            ["psql", "-XAt", "-d", DATABASE, "-c",
             f"SELECT row_to_json(t) FROM {name} t"])
        rows = [json.loads(x, parse_float=Decimal) for x in text.splitlines()]
    else:
        connection = sqlite3.connect(DATABASE)
        connection.row_factory = sqlite3.Row
        rows = [dict(x) for x in connection.execute(f"SELECT * FROM {name}")]
    return [with_decimals({k: json.loads(v) if k in DOCUMENTS and v else v
                           for k, v in row.items()}) for row in rows]


def expect_table(name: str, key: list[str], expected: list[Row]) -> None:
    def order(row: Row) -> list[Any]:
        return [row[k] for k in key]

    rows = sorted(read_table(name), key=order)
    assert len(rows) == len(expected), (name, len(rows), len(expected))
    for row, wanted in zip(rows, sorted(expected, key=order)):
        assert row == with_decimals(wanted), (name, row, wanted)


def pick(source: Row, keys: str) -> Row:
    return {key: source.get(key) for key in keys.split()}


def place(final: Row) -> Row:
    return {"height": final["height"], "tx_index": final["index"]}


def transaction_row(final: Row) -> Row:
    return {**place(final), "body": final["tx"], "run": final.get("run"),
            "recipient": final["tx"].get("to"),
            **pick(final["receipt"], "code fee burned gas_used"),
            **pick(final["tx"],
                   "id kind sender nonce asset amount memo contract")}


def posting_row(posting: Row) -> Row:
    return {**place(posting), "posting_index": posting["number"],
            "from_account": posting["from"], "to_account": posting["to"],
            **pick(posting, "origin reason reference reference_hex asset "
                   "amount units")}


def reference_subjects(tx: Row) -> set[str]:
    payloads = [tx, *(item["action"] or {} for item in tx.get("actions", []))]
    texts = [text for p in payloads for text in (
        p.get("memo"), p.get("reference"), p.get("terms", {}).get("reference"))]
    subjects = (f"ref:{text}".encode().lower() for text in texts if text)
    return {subject.decode() for subject in subjects if len(subject) <= 256}


def history_rows(final: Row, assets: list[Row],
                 postings: list[Row]) -> list[Row]:
    tx = final["tx"]
    subjects = set(pick(tx, "sender to asset contract base quote").values())
    subjects |= {p[side] for p in postings if p["tx"] == tx["id"]
                 for side in ("from", "to")}
    # A move names its recipient in the form of the other chain.
    local = {p["to"][3:-6]: p["to"] for p in postings}
    subjects = {local[s[3:-6]] if s and s.startswith("vs1") else s
                for s in subjects}
    if tx["kind"] == "move" and tx["act"] == "claim":
        subjects |= {p["asset"] for p in postings if p["tx"] == tx["id"]}
    if tx["kind"] == "asset_register":
        subjects |= {a["id"] for a in assets if a["symbol"] == tx["symbol"]}
    subjects |= reference_subjects(tx)
    return [{**place(final), "subject": subject}
            for subject in subjects - {None, *NATIVE, *NO_ADDRESSES}]


def event_rows(final: Row) -> list[Row]:
    return [{**place(final), "event_index": i,
             **pick(event, "contract name fields topics data")}
            for i, event in enumerate(final.get("run", {}).get("events", []))]


def read_events(name: str, first_height: int, last_height: int) -> list[Row]:
    events = []
    with opener.open(f"http://{API}/events?chain=main&types={name},final"
                     f"&from={first_height}") as stream:
        for line in stream:
            if not line.startswith(b"data:"):
                continue
            data = json.loads(line.removeprefix(b"data:"))
            if "index" in data:
                events.append(data)
            elif data["height"] == last_height:
                break
    return events


def check_totals(blocks: list[Row], finals: list[Row],
                 postings: list[Row]) -> None:
    """Each row exceeds the previous one by its block's sums."""
    rows = sorted(read_table("totals"), key=lambda row: row["height"])
    assert [r["height"] for r in rows] == [b["height"] for b in blocks]
    for before, row in zip(rows, rows[1:]):
        own = [with_decimals(f["receipt"]) for f in finals
               if f["height"] == row["height"]]
        fees = float(before["fees"]) + float(sum(r["fee"] for r in own))
        burns = [p for p in postings if p["reason"] == "burn"
                 and p["height"] == row["height"]]
        burned = before["burned"] + sum(Decimal(p["amount"]) for p in burns)
        assert sum(r["burned"] for r in own) == sum(
            Decimal(p["amount"]) for p in burns if p["tx"]), row
        assert row["transactions"] == before["transactions"] + len(own), row
        assert math.isclose(row["fees"], fees), (row, fees)
        assert row["burned"] == burned, (row, burned)


def check_blocks(first_height: int, assets: list[Row]) -> None:
    blocks = [call("block.get", height=height) for height in
              range(first_height, call("block.get")["height"] + 1)]
    header = " ".join(read_table("blocks")[0]["header"])
    expect_table("blocks", ["height"], [
        {**pick(b, "height id time_ms epoch proposer tx_count"),
         "header": pick(b, header)} for b in blocks])
    finals = call_each("tx.get", [{"id": i} for b in blocks for i in b["txs"]])
    assert len(finals) == sum(b["tx_count"] for b in blocks)
    postings = read_events("posting", first_height, blocks[-1]["height"])
    check_totals(blocks, finals, postings)
    key = ["height", "tx_index"]
    expect_table("transactions", key, [transaction_row(f) for f in finals])
    expect_table("history", key + ["subject"], [
        row for f in finals for row in history_rows(f, assets, postings)])
    openings = [row for row in read_table("postings")
                if row["height"] < first_height and row["origin"] == "opening"]
    expect_table("postings", ["height", "posting_index"],
                 openings + [posting_row(p) for p in postings])
    timers = read_events("timer", first_height, blocks[-1]["height"])
    expect_table("events", key + ["event_index"],
                 [row for f in finals + timers for row in event_rows(f)])


@functools.cache
def read_escrow() -> Counter[str]:
    """What orders, stakes and moves hold of each asset."""
    held: Counter[str] = Counter()
    for p in read_events("posting", 0, call("block.get")["height"]):
        sign = (p["to"] == "escrow") - (p["from"] == "escrow")
        held[p["asset"]] += sign * Decimal(p["amount"])
    return held


def check_balances(assets: list[Row]) -> None:
    """Each row is right, and no row is missing because they add up."""
    rows = read_table("balances")
    decimals = {asset["id"]: asset["decimals"] for asset in assets}
    totals: Counter[str] = Counter()
    answers = call_each("balance.get", [pick(r, "address asset") for r in rows])
    for row, answer in zip(rows, answers):
        assert row["amount"] == Decimal(answer["amount"]) > 0, (row, answer)
        assert row["units"] == row["amount"].scaleb(decimals[row["asset"]])
        totals[row["asset"]] += row["amount"]
    for asset in assets:
        real = with_decimals(call("asset.get", asset=asset["id"]))
        rest = real["supply"] - totals[asset["id"]]
        assert rest == 0 or rest == read_escrow()[asset["id"]], (real, rest)
        if asset["id"] in NATIVE:
            real["supply"] = None
        columns = "symbol name decimals issuer supply supply_max"
        assert pick(asset, columns) == pick(real, columns), (asset, real)
    assert set(NATIVE) <= set(decimals)


def check_entries() -> None:
    """The entries of each address add up to its balance, or to 0 without one."""
    entries = read_table("account_entries")
    assert entries
    for column in ("amount", "units"):
        sums: Counter[tuple[str, str]] = Counter()
        for entry in entries:
            if entry["account"] not in NO_ADDRESSES:
                sums[entry["account"], entry["asset"]] += entry[column]
        for row in read_table("balances"):
            sums[row["address"], row["asset"]] -= row[column]
        assert not any(sums.values()), {k: v for k, v in sums.items() if v}


if sys.argv[3:] != ["entries"]:
    if len(sys.argv) > 3:
        check_blocks(int(sys.argv[3]), read_table("assets"))
    check_balances(read_table("assets"))
check_entries()
