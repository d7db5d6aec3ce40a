# SPDX-License-Identifier: Apache-2.0
"""Compares the outcome of each transaction with the journal.

    outcomes.py HOST:PORT    asks a node for the history of all its chains
    outcomes.py FILE         reads what `blocks outcomes` has printed

It prints the kinds that it has seen. With VT_SENTENCES set, it also prints every
sentence.
"""
import http.client
import json
import os
import re
import sys
from collections import defaultdict
from decimal import Decimal, getcontext
from pathlib import Path
from typing import Any, Iterator

Json = dict[str, Any]
ADDRESS = r"v[ts]1[0-9a-z]{40}"
PLACE = ("chain", "block", "height", "time_ms", "tx", "number", "origin", "index")
LISTED = 16


def check_fee(tx: Json, outcome: Json, postings: list[Json]) -> None:
    paid: dict[str, Decimal] = defaultdict(Decimal)
    for p in postings:
        if p["reason"] == "fee" and p["to"] == "fees":
            paid[p["from"]] += Decimal(p["amount"])
        elif p["reason"] == "fee_refund":
            paid[p["to"]] -= Decimal(p["amount"])
    fee = outcome["fee"]
    assert paid.pop(fee["payer"], 0) == Decimal(fee["amount"]) and not paid, "fee"
    assert fee["payer"] == (tx.get("sponsor") or tx["sender"]), "payer"


def check_flows(tx: Json, english: str, payments: list[Json]) -> None:
    """What the sentence calls spent or received is the change of her balance."""
    gained: dict[str, Decimal] = defaultdict(Decimal)
    for p in payments:
        sign = (p["to"][6:35] == tx["sender"][6:35]) - (
            p["from"][6:35] == tx["sender"][6:35])
        if p["reason"] not in ("order", "order_refund"):
            gained[p.get("label", p["symbol"])] += sign * Decimal(p["amount"])
    for word, sums in re.findall(r", (spending|receiving) ([^,]*[^,.])", english):
        for amount, label in map(str.split, sums.split(" and ")):
            sign = 1 if word == "receiving" else -1
            assert gained[label] == sign * Decimal(amount), "flows"


def check_sentences(tx: Json, code: str, outcome: Json) -> None:
    english, chinese = (re.sub("“[^”]*”", "“”", outcome["says"][language])
                        for language in ("en", "zh"))
    for text in english, chinese:
        assert text.startswith(tx["sender"] + " "), "subject"
        assert not re.search(r"[{}/]|[0-9a-f]{20}|  |null|cannot read", re.sub(
            ADDRESS, "A", text)) or code in ("bad_payload", "unknown_kind",
                                             "not_action"), "placeholder or id"
    assert (" failed to " in english) == ("未能" in chinese) == (code != "done"), "result"
    assert not re.search(r"\b(?!v[ts]1)[a-z]{2,}\b", re.sub(r"@\S+", "", chinese),
                         re.ASCII), "English in the Chinese"
    assert code != "done" or "unknown" not in english, "asset"
    assert " lack 0 " not in english, "a shortfall of nothing"
    if tx["kind"] in ("payout_approve", "payout_sign", "report_payout"):
        assert len(re.findall(ADDRESS, english)) == 1, "a batch has no owner to name"
    amounts = [sorted(re.findall(r"[\d.]+ [A-Z]\w*", text, re.ASCII))
               for text in (english, chinese)]
    assert amounts[0] == amounts[1], "the languages differ"
    if code == "done" and tx["kind"] in ("transfer", "asset_issue", "asset_burn"):
        total = sum(Decimal(p["amount"]) for p in outcome["payments"]
                    if p["asset"] == tx["asset"])
        assert Decimal(re.findall(r" ([\d.]+) ", english)[0]) == total, "amount"


def check(tx: Json, code: str, outcome: Json, postings: list[Json]) -> None:
    payments = [{key: p[key] for key in p.keys() - set(PLACE)} for p in postings
                if p["reason"] != "fee" and p["from"] != "fees"]
    try:
        assert outcome["code"] == code, "code"
        assert outcome["result"] == ("done" if code == "done" else "failed"), "result"
        assert outcome["payments"] == payments, "payments"
        check_fee(tx, outcome, postings)
        check_flows(tx, outcome["says"]["en"], payments)
        check_sentences(tx, code, outcome)
    except AssertionError as error:
        sys.exit(f"{error}: {json.dumps([tx, outcome, postings], ensure_ascii=False)}")
    if os.environ.get("VT_SENTENCES"):
        print(*outcome["says"].values(), file=sys.stderr)


def call(address: str, method: str, /, **params: Any) -> Any:
    connection = http.client.HTTPConnection(address, timeout=60)
    request = dict(jsonrpc="2.0", id=1, method=method, params=params)
    connection.request("POST", "/rpc", json.dumps(request),
                       {"Content-Type": "application/json"})
    reply = json.load(connection.getresponse())
    assert "result" in reply, (method, params, reply)
    return reply["result"]


def events(address: str, chain: str, height: int) -> Iterator[Json]:
    """Yields the transactions and postings up to that height."""
    connection = http.client.HTTPConnection(address, timeout=60)
    connection.request(
        "GET", f"/events?chain={chain}&from=1&types=final,transaction,posting")
    for line in connection.getresponse():
        event = json.loads(line[5:]) if line.startswith(b"data:") else {}
        assert "last" not in event, event
        if "tx_count" in event and event["height"] >= height:
            return
        if "tx" in event:
            yield event


def check_chain(address: str, chain: str, height: int) -> Iterator[str]:
    """The event, tx.get, tx.outcomes and tx.list must all say the same."""
    history = list(events(address, chain, height))
    postings = defaultdict(list)
    for event in history:
        if "units" in event:
            postings[event["tx"]].append(event)
    brief = {}
    for event in (event for event in history if "units" not in event):
        tx = event["tx"]
        outcome = call(address, "tx.get", chain=chain, id=tx["id"])["outcome"]
        check(tx, event["code"], outcome, postings[tx["id"]])
        assert len(outcome["payments"]) > LISTED or event["outcome"] == outcome, event
        brief[tx["id"]] = event["outcome"]
        yield str(tx["kind"])
    ids = [*brief, "00" * 32]
    for page in (ids[at:at + 50] for at in range(0, len(ids), 50)):
        items = call(address, "tx.outcomes", chain=chain, ids=page[::-1])["items"]
        assert [i.get("outcome") for i in items] == [*map(brief.get, page[::-1])]
    for sender in {event["tx"]["sender"] for event in history if "code" in event}:
        for row in call(address, "tx.list", chain=chain, address=sender)["txs"]:
            assert row["height"] > height or row["outcome"] == brief[row["tx"]["id"]]


def main(source: str) -> None:
    getcontext().prec = 80
    kinds = []
    if Path(source).exists():
        for row in map(json.loads, Path(source).read_text("utf-8").splitlines()):
            check(row["tx"], row["receipt"]["code"], row["outcome"], row["postings"])
            kinds.append(str(row["tx"]["kind"]))
    else:
        for chain in call(source, "chain.list"):
            kinds += check_chain(source, chain["name"], chain["height"])
    print(len(kinds), "outcomes of", len(set(kinds)), "kinds:", *sorted(set(kinds)))
    sys.exit(not kinds)


if __name__ == "__main__":
    main(*sys.argv[1:])
