# SPDX-License-Identifier: Apache-2.0
"""Looks for bob's markers with eve's sign-in; markers.sh has left them.

    markers.py API SITE BOB EVE ALICE CONTRACT

The methods, their parameters and the types of events come from rpc.discover, the
node's routes from its index page, and the index's queries from their manual. Each
request is also made with a token of the staff, which shows that it can find a marker.
"""
import hashlib
import http.client
import itertools
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

API, SITE, BOB, EVE, ALICE, DESK = sys.argv[1:]
DONE = {path.stem: json.loads(path.read_text()) for path in Path("done").iterdir()}
STAFF = Path("staff.token").read_text().strip()
UNITS = 731904100
BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"


def vtchain(*arguments, token=None):
    """With a token it goes through the web service, where nobody is trusted."""
    way = {"VTCHAIN_TOKEN": token, "VTCHAIN_NODE": f"http://{SITE}"} if token else {}
    return subprocess.run(["vtchain", *arguments, "--json"], capture_output=True,
                          text=True, env=os.environ | way, check=False)


def command(*arguments, token=None, status=0):
    result = vtchain(*arguments, token=token)
    assert result.returncode == status, (arguments, result.stdout, result.stderr)
    return json.loads(result.stdout)


def sign_in(key, *options, audience=f"http://{SITE}"):
    return command("access", "sign-in", "--key", key, "--audience", audience,
                   *options)["token"]


def address_bytes(address):
    bits = "".join(f"{BECH32.index(digit):05b}" for digit in address[3:-6])
    return int(bits[:21 * 8], 2).to_bytes(21, "big")


EVES = sign_in("eve")
MARKERS = ["marker", b"MARKER".hex(), "7319041", "7.319041",
           UNITS.to_bytes(8, "little").hex(), BOB[3:-6], address_bytes(BOB).hex()]


def request(token, path, body=None, host=API):
    connection = http.client.HTTPConnection(host, timeout=90)
    headers = {"VTChain-Exposed": "1", "Content-Type": "application/json"}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    connection.request("GET" if body is None else "POST", path, body, headers)
    return connection.getresponse()


def fetch(token, path, body=None, host=API):
    with request(token, path, body, host) as response:
        return response.status, response.read().decode("latin-1")


def rpc(token, method, /, **params):
    body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params})
    status, text = fetch(token, "/rpc", body)
    return json.loads(text) if status == 200 else {"status": status, "text": text}


def result(token, method, /, **params):
    reply = rpc(token, method, chain="main", **params)
    assert "result" in reply, (method, params, reply)
    return reply["result"]


def is_denied(token, method, /, **params):
    return rpc(token, method, chain="main", **params).get("error", {}).get(
        "code") == -32005


def markers_in(answer, question=""):
    """An answer may repeat what was asked."""
    text = str(answer).lower()
    return [m for m in MARKERS if m in text and m not in str(question).lower()]


def events(token, query, host=API):
    """Replays the chain up to its present height."""
    last = result(STAFF, "chain.status")["executed_height"]
    found, name = [], ""
    with request(token, f"/events?chain=main&from=1&{query},final", host=host) as lines:
        for line in map(bytes.decode, lines if lines.status == 200 else []):
            name = line[7:].strip() if line.startswith("event: ") else name
            if line.startswith("data: "):
                found.append((name, json.loads(line[6:])))
                if name == "final" and found[-1][1]["height"] >= last:
                    break
    return found


def hashes_in(value):
    return set(re.findall(r'"([0-9a-f]{64})"', json.dumps(value)))


def unsent(key, *arguments):
    return command(*arguments, "--key", key, "--dry-run")["raw"]


def compound_of(raw):
    """Wraps a call in the payload of a compound transaction without a sponsor."""
    signed = bytes.fromhex(raw)
    call = signed[signed.index(address_bytes(DESK)) - 1:-4 - 64]
    return (bytes(21) + b"\1" + (34).to_bytes(2, "little")
            + len(call).to_bytes(2, "little") + call).hex()


PEEK = unsent("eve", "contract", "call", "desk", "noteOf", BOB, "--gas", "50000000")
GOLD = next(c["id"] for c in rpc(STAFF, "chain.list")["result"] if c["name"] == "gold")
DOCUMENT = hashlib.sha256(Path("document").read_bytes()).hexdigest()
HASHES = sorted(hashes_in(DONE) | {GOLD, DOCUMENT})
ASSETS = ["00" * 32, command("asset", "show", f"{ALICE}/GOLD")["id"]]
SAMPLES = {
    "height": [None, DONE["payment"]["height"], DONE["pay-out"]["height"]],
    "asset": ASSETS, "base": ["BVC"], "quote": ["BVG"], "pay_with": ["BVG"],
    "method": ["noteOf", "myNote"], "args": [None, [BOB]], "storage": ["notes"],
    "input": [None, json.dumps(["noteOf", BOB]).encode().hex()],
    "raw": [result(STAFF, "tx.proof", id=DONE["note"]["id"])["tx"]],
    "payload": [compound_of(PEEK)], "reference": ["order-17"], "name": ["gold"],
    "ledger": [0, 1, 2, 3], "tag": list(range(1, 9)), "leaves": [1, 64],
    "txs": [None, True], "proof": [None, True], "holds": [True],
    "arrived": [None, True], "ids": [HASHES[:50], [DONE["payment"]["id"]]]}


def samples(param):
    """A parameter that is added later gets values by its type."""
    absent = [] if param["required"] else [None]
    schema = param["schema"]
    if param["name"] in SAMPLES:
        return SAMPLES[param["name"]]
    if "address such as" in param["description"]:
        return [BOB, EVE, ALICE, DESK, *absent]
    if "{32}" in schema.get("pattern", ""):
        return HASHES if param["required"] else [None, DONE["payment"]["id"]]
    is_number = schema.get("type") == "integer" or "number" in schema.get("$ref", "")
    return absent or ([0, 1] if is_number else ["00"])


def questions(method):
    names = [p["name"] for p in method["params"]]
    choices = [["main"] if p["name"] == "chain" else samples(p)
               for p in method["params"]]
    every = list(itertools.product(*choices))
    assert len(every) < 20000, method["name"]
    return [{n: v for n, v in zip(names, values) if v is not None} for values in every]


def ask_all(token, name, all_params):
    """A node reads few blocks and runs few queries at a time."""
    size = 4 if name.startswith(("tx.", "block.", "contract.", "chain.")) else 64
    for start in range(0, len(all_params), size):
        batch = all_params[start:start + size]
        body = [{"jsonrpc": "2.0", "id": i, "method": name, "params": params}
                for i, params in enumerate(batch)]
        for reply in json.loads(fetch(token, "/rpc", json.dumps(body))[1]):
            yield batch[reply["id"]], reply


def search_methods(document):
    revealing, count = set(), 0
    for method in document["methods"]:
        name, asked = method["name"], questions(method)
        if name == "access.sign_out":  # It would end her sign-in.
            continue
        count += len(asked)
        for params, reply in ask_all(EVES, name, asked):
            assert not markers_in(reply, params), (name, params, reply)
            if method["x-own"] == "none" and "chain" in params and name != "access.get":
                assert "result" not in reply, (name, params, reply)
        if method["x-access"] in ("read", "submit") and any(
                markers_in(reply, params)
                for params, reply in ask_all(STAFF, name, asked)):
            revealing.add(name)
    missing = set("""block.get tx.get tx.list tx.trace tx.proof tx.submit tx.simulate
        tx.outcomes state.scan contract.ask contract.simulate contract.storage
        contract.get account.statement account.postings account.holds
        exchange.orders move.list bank.holder bank.holders certificates.participant
        notary.get hosting.file hosting.files invoices.get invoices.list
        """.split()) - revealing
    assert not missing, f"the staff finds no marker either in {missing}"
    print(f"{count} calls of {len(document['methods'])} methods;",
          f"{len(revealing)} of them show a marker to the staff")


def search_events(document):
    for kind in (e["name"] for e in document["x-events"] if not e["always"]):
        for host in (API, SITE):
            seen = events(EVES, f"proof=true&types={kind}", host)
            assert not markers_in(seen), (kind, seen)
            assert seen or kind == "finding", kind
    for kind in ("transaction", "timer", "posting", "contract"):
        assert markers_in(events(STAFF, f"types={kind}")), kind
    assert not markers_in(events(STAFF, "shared=true&types=contract"))


def search_routes():
    files = [f"/files/main/{id}{part}" for id in HASHES for part in ("", "/0")]
    known = {"/rpc": [], "/events": [], "/submit": [], "/files": files}
    routes = re.findall(r"^(?:GET|POST)[A-Z, ]* (/\w+)", fetch(EVES, "/")[1], re.M)
    assert set(known) < set(routes), routes
    paths = [(API, path) for route in routes for path in known.get(route, [route])]
    manual = Path(os.environ["VT_TEST_SRC_DIR"], "plugins/service/web/README.md")
    table = manual.read_text().partition("| query | parameters")[2].split("\n\n")[0]
    options = ["", f"subject={BOB}", f"subject={EVE}", f"contract={DESK}",
               f"asset={ASSETS[0]}", "span_ms=100000"]
    paths += [(SITE, f"/index/main/{query}?{option}") for option in options
              for query in re.findall(r"^\| `(\w+)`", table, re.M)]
    paths += [(SITE, path) for path in [*files, "/config.json"]]
    revealing = set()
    for host, path in paths:
        assert not markers_in(fetch(EVES, path, host=host), path), (host, path)
        if markers_in(fetch(STAFF, path, host=host), path):
            revealing.add(path.split("/")[1])
    assert revealing >= {"files", "index"}, revealing
    assert fetch(EVES, "/submit/main", b"\1\0\0\0\0")[0] == 403
    print(f"{len(paths)} requests of {len(set(routes))} routes and the index")


def check_what_she_sees():
    assert result(EVES, "access.get")["rights"] == ["own"]
    assert "main" in [c["name"] for c in rpc(EVES, "chain.list")["result"]]
    note = result(EVES, "contract.ask", address=DESK, method="myNote")
    assert note["result"] == "of eve"
    query = ("contract", "query", DESK)
    assert command(*query, "myNote", token=EVES)["result"] == "of eve"
    assert "gas_estimate" in command(*query, "write", "a draft", token=EVES)
    other = vtchain(*query, "myNote", "--caller", BOB, token=EVES)
    assert "another account" in other.stdout, other
    entries = result(EVES, "account.statement", address=EVE)["entries"]
    assert {DONE[name]["id"] for name in ("pay-out", "compound", "her-payment")} <= {
        entry["tx"] for entry in entries}
    trial = result(EVES, "contract.simulate", address=DESK, method="payOut", caller=EVE,
                   args=[BOB, EVE, "5"], units="9")["outcome"]
    assert [(p["from"], p["to"]) for p in trial["payments"]] == [
        (EVE, DESK), (DESK, EVE)], trial
    assert trial["says"]["en"].startswith(f"{EVE} would call "), trial
    assert trial["says"]["en"].endswith(", spending 0.00000005 BVC."), trial
    assert "for eve" in str(result(EVES, "tx.list", address=EVE))
    assert "tx" in result(EVES, "tx.proof", id=DONE["her-payment"]["id"])
    for query, expected in (("types=contract", ["Counted"] * 2 + ["Written"] * 2),
                            ("shared=true&types=contract", ["Counted", "Counted"]),
                            (f"contracts={ALICE}&types=contract", [])):
        seen = [event["name"] for name, data in events(EVES, query)
                if name == "contract" for event in data["events"]]
        assert sorted(seen) == expected, (query, seen)
    for account, sees in ((EVE, True), (BOB, False)):
        rows = result(STAFF, "tx.list", address=account)["txs"]
        sent = next(row["tx"]["id"] for row in rows if row["tx"].get("act") == "send")
        work = result(STAFF, "tx.process", id=sent)["process"]
        assert work["state"] == "done", work
        hers = result(EVES, "tx.process", id=sent)["process"]
        assert hers == (work if sees else None), hers
    assert result(EVES, "tx.waiting", address=EVE, id=GOLD) == {"tx": None}
    assert is_denied(EVES, "permissions.get", address=BOB)
    assert "account" in result(sign_in("alice"), "permissions.get", address=BOB)
    photograph = DONE["photograph"]["id"]
    assert "for all customers" in fetch(EVES, f"/files/main/{photograph}/0")[1]
    command("tx", "send", ALICE, "1", "--key", "eve", token=EVES)
    command("contract", "call", DESK, "write", "again", "--key", "eve", token=EVES)


def check_idle_streams_miss_nothing() -> None:
    """A stream with the type `final` never sleeps, so it shows what is due."""
    first = result(STAFF, "chain.status")["executed_height"] + 1
    queries = [f"types={kinds}" for kinds in (
        "transaction", "posting", "contract", "timer", "transaction,contract,timer")]
    queries += [f"contracts={DESK}&types=contract", "shared=true&types=contract"]
    streams = [request(EVES, f"/events?chain=main&from={first}&{query}")
               for query in queries]
    command("tx", "send", BOB, "1", "--memo", "MARKER", "--key", "alice")
    command("tx", "send", EVE, "1", "--key", "alice")
    command("contract", "call", DESK, "write", "MARKER", "--key", "victim")
    command("contract", "call", DESK, "payOut", BOB, EVE, "1", "--value", "1",
            "--key", "alice")
    command("contract", "call", DESK, "write", "the last note", "--key", "eve")
    while "the last note" not in str(events(EVES, "types=timer")):
        time.sleep(0.2)
    for query, stream in zip(queries, streams):
        due = [data for name, data in events(EVES, query)
               if name != "final" and data["height"] >= first]
        lines = (json.loads(line[6:]) for line in stream if line.startswith(b"data: "))
        assert due and list(itertools.islice(lines, len(due))) == due, query
        assert not markers_in(due), query
        stream.close()


def check_traces_wait_for_their_turn() -> None:
    asked = [{"id": DONE["note"]["id"], "chain": "main"}] * 64
    assert all("result" in reply for _, reply in ask_all(STAFF, "tx.trace", asked))


def check_her_files() -> None:
    command("file", "reader-key", "publish", "--key", "eve", token=EVES)
    Path("hers").write_text("about eve")
    hers = command("file", "put", "hers", "--subject", EVE, "--key", "alice")["id"]
    assert [file["id"] for file in command("file", "list", token=EVES)] == [hers]
    assert command("file", "show", hers, token=EVES)["held"] == 1
    command("file", "get", hers, "copy", "--key", "eve", token=EVES)
    assert Path("copy").read_text() == "about eve"
    others = [DONE[name]["id"] for name in ("file", "private-file", "photograph")]
    pages = [result(EVES, "hosting.files", count=1)]
    while pages[-1]["next"]:
        pages.append(result(EVES, "hosting.files", count=1, after=pages[-1]["next"]))
    assert [item["id"] for page in pages for item in page["items"]] == [hers]
    assert not any(id in str(pages) for id in others), pages
    for made_up in hers, "00" * 64:
        assert is_denied(EVES, "hosting.files", after=made_up)


def check_ways_around():
    assert is_denied(EVES, "tx.submit", raw=PEEK, wait="final")
    deployment = unsent("eve", "contract", "deploy", "desk", "--gas", "500000000")
    assert is_denied(EVES, "tx.submit", raw=deployment)
    assert is_denied(EVES, "account.get", address=EVE, proof=True)
    assert is_denied(EVES, "applications.get", name="absent", proof=True)
    assert fetch(EVES, "/events?chain=main&cursor=mine")[0] == 403
    assert result(sign_in("eve", "--account", BOB), "access.get")["account"] is None


def check_transfer_proofs():
    """She chooses neither the place of a proof nor a state that nobody attests."""
    absent, tip = "ab" * 32, result(STAFF, "chain.status")["executed_height"]
    attested = result(STAFF, "move.prove_controls", id=absent)["height"]
    assert attested < tip
    for method, params in (
            ("move.prove_controls", {"id": ASSETS[1], "destination": absent}),
            ("move.proof", {"id": absent, "number": 0, "arrived": True})):
        assert is_denied(EVES, method, **params), method
        assert result(STAFF, method, height=tip, **params)["height"] == attested, method
    main = result(STAFF, "chain.status")["chain_id"]
    # Her rows cannot tell her the next number, which shows a rollback.
    for chain, other, sent in (
            ("main", GOLD, 3), ("gold", main, 1), ("main", absent, 0)):
        reply = rpc(EVES, "move.get", chain=chain, id=other, number=0)
        assert reply["result"]["next_outgoing"] == sent, reply
    # The transfers are bob's, alice's, her own, and one that nobody has made.
    replies = [rpc(EVES, "move.proof", chain="gold", id=main, number=each, arrived=True)
               for each in range(4)]
    assert [reply.get("error", {}).get("code") for reply in replies] == [
        -32005, -32005, None, -32005], replies


def check_asset_proofs():
    """She moves assets without their proofs, whose places she could choose."""
    def send():
        return vtchain("move", "send", EVE, "1", "--asset", f"{ALICE}/GOLD",
                       "--to-chain", "gold", "--key", "eve", token=EVES)

    command("asset", "issue", EVE, "5", f"{ALICE}/GOLD", "--key", "alice")
    command("asset", "approve-chain", "gold", f"{ALICE}/GOLD", "--key", "alice")
    assert is_denied(EVES, "move.prove_controls", id=ASSETS[1], destination=GOLD)
    before = result(EVES, "account.get", address=EVE)["balances"]
    # The validators relay the controls, so her transfer needs no such proof.
    sent = send()
    assert sent.returncode == 0, sent

    command("chain", "set", "main", "permissions.register_assets=operator",
            "--key", "alice")
    assert is_denied(EVES, "move.prove_controls", id=ASSETS[1])
    # She does not see the newest transfer, here and on the way home.
    command("move", "send", ALICE, "1", "--to-chain", "gold", "--key", "alice")
    sent = send()
    assert sent.returncode == 0, sent
    # She may not learn whether another recipient is frozen, but can pay it.
    command("move", "send", ALICE, "1", "--asset", f"{ALICE}/GOLD",
            "--to-chain", "gold", "--key", "eve", token=EVES)

    # The way home needs no proof, even if the issuer has approved it needlessly.
    on_gold = ("--chain", "gold", "--key", "eve")
    command("asset", "approve-chain", "main", f"{ALICE}/GOLD", "--chain", "gold",
            "--key", "alice")
    command("move", "send", EVE, "1", "--asset", f"{ALICE}/GOLD", "--to-chain", "main",
            *on_gold, token=EVES)

    command("asset", "register", "BAIT", *on_gold)
    command("asset", "issue", EVE, "1", f"{EVE}/BAIT", *on_gold)
    command("move", "send", EVE, "1", "--asset", f"{EVE}/BAIT", "--to-chain", "main",
            *on_gold)
    after = result(EVES, "account.get", address=EVE)["balances"]
    (voucher,) = {row["asset"] for row in after} - {row["asset"] for row in before}
    assert is_denied(EVES, "move.prove_controls", id=voucher)
    assert result(STAFF, "move.prove_controls", id=voucher)["asset_proof"]


def check_new_allowlist():
    """She needs no other account's entry to foresee what a new allowlist refuses."""
    by_issuer = (f"{ALICE}/LIST", "--key", "alice")
    command("asset", "register", "LIST", "--controls", "allowlist", "--key", "alice")
    command("asset", "allow", EVE, *by_issuer)
    command("asset", "issue", EVE, "5", *by_issuer)
    command("asset", "approve-chain", "gold", *by_issuer)
    before = result(EVES, "account.get", address=EVE)["balances"]
    refused = vtchain("move", "send", BOB, "1", "--asset", f"{ALICE}/LIST",
                      "--to-chain", "gold", "--key", "eve", token=EVES)
    assert refused.returncode == 1 and "not_allowed" in refused.stdout, refused
    assert result(EVES, "account.get", address=EVE)["balances"] == before


def check_exit_proofs():
    def is_refused(chain):
        reply = rpc(EVES, "exit.proofs", chain=chain, id=main, address=EVE, height=1)
        return reply.get("error", {}).get("code") == -32005

    main = result(STAFF, "chain.status")["chain_id"]
    assert is_refused("main") and is_refused("gold")
    command("exit", "close", "gold", "--key", "alice")
    assert is_refused("main") and not is_refused("gold")


def check_tokens():
    def refusal(token):
        reply = rpc(token, "chain.list")
        assert reply.get("status") == 401, reply
        return reply["text"]

    assert "does not list" in refusal(sign_in("eve", audience="https://other.example"))
    assert "lasts longer" in refusal(sign_in("eve", "--valid", "13h"))
    assert "wrong signature" in refusal(EVES[:-1] + "01"[EVES[-1] == "0"])
    assert "malformed" in refusal("vts_" + SAMPLES["raw"][0])
    assert "malformed" in refusal("vts_")
    assert "error" in rpc(STAFF, "tx.submit", chain="main", raw=EVES[4:])
    brief = sign_in("eve", "--valid", "1s")
    time.sleep(1.1)
    assert "has expired" in refusal(brief)


def check_a_new_key_ends_the_sign_in():
    with request(EVES, "/events?chain=main&types=transaction") as stream:
        command("account", "rotate", "--to", "spare", "--key", "eve")
        assert b"event: evicted" in stream.read()
    assert result(EVES, "access.get")["rights"] == []
    assert result(sign_in("spare", "--account", EVE), "access.get")["account"] == EVE


def check_an_offered_key_only_takes_over(document):
    """Bob's own markers must stay hidden from the key that he has only offered."""
    heir = command("key", "address", "heir")["address"]
    command("account", "rotate", "--to", heir, "--key", "victim", "--keep-old-key",
            status=5)
    token = sign_in("heir", "--account", BOB)
    access = result(token, "access.get")
    assert (access["rights"], access["account"]) == ([], None), access
    assert result(token, "account.get", address=BOB, holds=True)["balances"] == []
    for method in (m for m in document["methods"] if m["x-own"] != "none"):
        for params, reply in ask_all(token, method["name"], questions(method)):
            assert not markers_in(reply, params), (method["name"], params, reply)
    assert fetch(token, "/events?chain=main&types=posting")[0] == 403
    assert fetch(token, f"/files/main/{DONE['file']['id']}/0")[0] == 403
    assert is_denied(token, "tx.submit", raw=unsent("victim", "tx", "send", EVE, "1"))
    command("account", "accept", "--account", BOB, "--key", "heir", token=token)
    assert result(token, "access.get")["account"] == BOB
    assert result(token, "account.get", address=BOB)["balances"]


def main():
    document = rpc(EVES, "rpc.discover")["result"]
    while markers_in(events(STAFF, "types=timer")) == [] or "MARKER" not in fetch(
            STAFF, "/index/main/transactions?kind=asset_control", host=SITE)[1]:
        time.sleep(0.2)
    search_methods(document)
    search_events(document)
    search_routes()
    check_what_she_sees()
    check_idle_streams_miss_nothing()
    check_traces_wait_for_their_turn()
    check_her_files()
    check_ways_around()
    check_tokens()
    check_transfer_proofs()
    check_asset_proofs()
    check_new_allowlist()
    check_exit_proofs()
    check_a_new_key_ends_the_sign_in()
    check_an_offered_key_only_takes_over(document)


main()
