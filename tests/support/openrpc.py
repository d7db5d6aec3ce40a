# SPDX-License-Identifier: Apache-2.0
"""Validates a node's real answers against its own OpenRPC document.

    openrpc.py HOST:PORT TX_ID [RECORD]
    openrpc.py --contract HOST:PORT TX_ID
    openrpc.py --exchange HOST:PORT OWNER
    openrpc.py --checkout HOST:PORT MERCHANT
    openrpc.py --custody HOST:PORT ASSET
    openrpc.py --evm HOST:PORT TX_HASH RAW KEY
    openrpc.py --events HOST:PORT CHAIN NAME...

TX_ID is a final transaction of the chain `main`. Every method must give a valid
result, with two exceptions that cover each other. Without RECORD, the methods in
NEEDS_FIXTURE are left out. With RECORD, the questions of tests/compat/stored.sh,
a method may need newer rules than the fixture has. The node is changed: it
forgets a cursor and leaves a subchain.

The methods in NEEDS_PACKAGE are left to the second form, whose TX_ID is a call to
the contract in tests/contracts/vault. Those in NEEDS_MARKET are left to the third,
whose OWNER has open orders on the chain `trade`. Those in NEEDS_CUSTODY are left to the
fourth, whose ASSET is an outside one. It also checks the pages of what waits.
The methods `evm.*` are left to the fifth, whose TX_HASH is an Ethereum transaction with
a log. RAW is one to send, and KEY has signed it.

The last form validates the chain's events from its first block on, until it has seen
each NAME. A NAME is an event of the stream, or one that a module adds to a `run`.
"""
import copy
import http.client
import json
import sys
import time
from pathlib import Path
from typing import Any, Iterator

import jsonschema

Json = dict[str, Any]
NEEDS_FIXTURE = """subchain.ini subchain.join subchain.leave move.proof contract.get
contract.check contract.ask events.ack events.forget events.seek exit.get
exit.proofs move.prove_controls""".split()
NEEDS_MARKET = ["exchange.ticker", "exchange.depth", "exchange.trades",
                "exchange.quote"]
NEEDS_CUSTODY = ["custody.quote"]
NEEDS_PACKAGE = ["contract.package", "contract.simulate", "contract.storage",
                 "contract.timers", "tx.simulate"]
# A contract decides what these members of an answer hold.
CONTRACT_VALUES = ("interface", "fields", "result", "key", "value")
PAGE_KEYS = {"account.get": "balances", "contract.get": "versions"}


def objects(value: Any, skip: tuple[str, ...] = ()) -> Iterator[Json]:
    """Yields every object in a JSON value, except below the keys in `skip`."""
    if isinstance(value, dict):
        yield value
        value = [child for key, child in value.items() if key not in skip]
    for child in value if isinstance(value, list) else []:
        yield from objects(child, skip)


def require(condition: object, message: str) -> None:
    if not condition:
        sys.exit(message)


class Node:
    def __init__(self, address: str) -> None:
        self.address = address
        self.headers = {"Content-Type": "application/json"}
        self.document = self.post("rpc.discover", {})["result"]
        self.methods = {m["name"]: m for m in self.document["methods"]}
        events = self.document["x-events"] + self.document["x-module-events"]
        self.events = {e["name"]: e["schema"] for e in events if "schema" in e}
        self.results: dict[str, Any] = {}
        self.errors: Json = {}
        self.count = 0

    def post(self, method: str, params: Json | list[Any]) -> Any:
        connection = http.client.HTTPConnection(self.address, timeout=90)
        call = dict(jsonrpc="2.0", id=1, method=method, params=params)
        connection.request("POST", "/rpc", json.dumps(call), self.headers)
        with connection.getresponse() as response:
            reply = json.load(response)
        path = reply.get("error", {}).get("data", {}).get("token_file")
        if path is None or "Authorization" in self.headers:
            return reply
        self.headers["Authorization"] = f"Bearer {Path(path).read_text()}"
        return self.post(method, params)

    def resolve(self, reference: Json) -> Any:
        _, _, section, name = reference["$ref"].split("/")
        return self.document["components"][section][name]

    def problem(self, schema: Json, value: Any) -> Any:
        root = {"allOf": [schema], "components": self.document["components"]}
        return jsonschema.exceptions.best_match(
            jsonschema.Draft7Validator(root).iter_errors(value))

    def call(self, name: str, params: Json) -> Any:
        """Returns the validated result, or None after a declared error."""
        method = self.methods[name]
        # Every other call gives its parameters by position, in the document's order.
        positional = [params.get(p["name"]) for p in method["params"]]
        reply = self.post(name, positional if self.count % 2 else params)
        if "error" in reply:
            declared = [self.resolve(error)["code"] for error in method["errors"]]
            require(reply["error"]["code"] in declared, f"{name} {params}: {reply}")
            self.errors[name] = reply["error"]["message"]
            return None
        schemas = {p["name"]: p["schema"] for p in method["params"]}
        for schema, value in [({"properties": schemas}, params),
                              (method["result"]["schema"], reply["result"])]:
            problem = self.problem(schema, value)
            require(problem is None, f"{name} {params}: {problem}")
        self.results[name] = reply["result"]
        self.count += 1
        return reply["result"]


def check_document(node: Node) -> None:
    """Checks the rules of the OpenRPC 1.3 specification that apply."""
    document = node.document
    require(set(document) == {"openrpc", "info", "methods", "components",
                              "x-events", "x-module-events"}
            and document["openrpc"].startswith("1.3.")
            and set(document["info"]) == {"title", "version"}, "the root is invalid")
    require(len(node.methods) == len(document["methods"]), "a method is repeated")
    for reference in (o for o in objects(document) if "$ref" in o):
        node.resolve(reference)
    schemas = list(document["components"]["schemas"].values())
    schemas += node.events.values()
    for name, method in node.methods.items():
        params = method["params"]
        required = [p["required"] for p in params]
        require(required == sorted(required, reverse=True),
                f"{name}: required parameters must come first")
        for values in ([p["name"] for p in params],
                       [node.resolve(error)["code"] for error in method["errors"]]):
            require(len(set(values)) == len(values), f"{name}: {values} repeats")
        schemas += [d["schema"] for d in [*params, method["result"]]]
    jsonschema.Draft7Validator.check_schema({"allOf": schemas})


def require_strict(node: Node, name: str, schema: Json, value: Any,
                   skip: tuple[str, ...]) -> None:
    """An undeclared field at any depth, or a missing one, must be noticed."""
    value = copy.deepcopy(value)
    for target in {tuple(o): o for o in objects(value, skip)}.values():
        target["undeclared"] = "x"
        require(node.problem(schema, value), f"{name} accepts {target}")
        del target["undeclared"]
    require(node.problem(schema, {}), f"{name} accepts an empty object")


def check_strictness(node: Node, skip: tuple[str, ...] = ()) -> None:
    for name in node.results.keys() - {"rpc.discover"}:
        schema = node.methods[name]["result"]["schema"]
        require_strict(node, name, schema, node.results[name], skip)


def pages_of_one(node: Node, name: str, params: Json, direction: str) -> Iterator[Json]:
    page = node.call(name, params | {"count": 1})
    yield page
    while page["next"] is not None:
        page = node.call(name, params | {"count": 1, direction: page["next"]})
        yield page


def check_pages(node: Node, name: str, params: Json) -> None:
    """Pages of one item must add up to the list without paging."""
    names = {p["name"] for p in node.methods[name]["params"]}
    whole = node.call(name, params)
    if whole is None or not ("before" in names and isinstance(whole, list)
                             or name in PAGE_KEYS):
        return
    key = PAGE_KEYS.get(name, "items")
    direction = "after" if "after" in names else "before"
    items: list[Json] = []
    for page in pages_of_one(node, name, params, direction):
        items = page[key] + items
    expected = whole[key] if name in PAGE_KEYS else whole
    if direction == "after":
        items, expected = (sorted(b["asset"] for b in x) for x in (items, expected))
    require(items == expected, f"{name}: the pages give {items}, not {expected}")


def ask_recorded(node: Node, record: Path, address: str) -> Json:
    """Repeats the recorded calls, and returns parameters that the fixture has."""
    samples = {"name": "raft", "cursor": "audit", "event": "2"}
    for (how, name, *params), old in map(json.loads, record.read_text().splitlines()):
        if how == "rpc":
            check_pages(node, name, params[0])
        if how == "rpc" and name == "contract.get":
            samples |= {"bytecode": old["bytecode"], "code": old["code"]}
    chains = {chain["name"]: chain["id"] for chain in node.results["chain.list"]}
    about = {"chain": "main", "id": chains["raft"]}
    height = node.call("move.proof", about | {"number": 0})["height"]
    node.call("move.prove_controls", about)
    node.call("exit.proofs", about | {"address": address, "height": height})
    return samples


def sample(param: Json, samples: Json) -> Any:
    """Finds a value by name, or for the queries of modules by format."""
    text = json.dumps(param)
    if param["name"] == "asset" and "{32}" in text:
        return samples["id"]
    if param["name"] == "id" and ("number" in text or "integer" in text):
        return samples["number"]
    return samples.get(param["name"], next(
        (samples[name] for word, name in [("address", "address"), ("{32}", "id"),
                                          ("number", "number"), ("integer", "number")]
         if word in text), "00"))


def sample_posting(node: Node, samples: Json) -> Json:
    """Names a posting that a header proves: the first reward of a proposer."""
    for height in range(1, 10):
        block = node.call("block.get", {"chain": "main", "height": height})
        account = {"chain": "main", "address": block["proposer"],
                   "asset": samples["asset"]}
        for entry in node.call("account.statement", account)["entries"]:
            leaves = node.call("account.anchor", account)["leaves"]
            return account | {"height": entry["height"], "leaves": leaves}
    return {}


def main(address: str, tx_id: str, record: str = "") -> None:
    node = Node(address)
    check_document(node)
    is_light = "ordinary" in node.call("node.status", {})["roles"]
    samples = {"chain": "main", "id": tx_id}
    samples |= {"address": node.call("tx.get", samples)["tx"]["sender"],
                "raw": node.call("tx.proof", samples)["tx"],
                "asset": node.call("chain.status", {"chain": "main"})["gas"]["symbol"],
                "number": 0, "kind": 1, "name": "shop", "ids": [tx_id, "00" * 32]}
    samples |= ask_recorded(node, Path(record), samples["address"]) if record else {}
    names = [name for name, method in node.methods.items()
             if (method["x-light-node"] or not is_light)
             and name not in NEEDS_PACKAGE + NEEDS_MARKET + NEEDS_CUSTODY
             and not name.startswith("evm.") and name != "access.sign_out"
             and (record or name not in NEEDS_FIXTURE)]
    # The node must leave the subchain before it can join it.
    for name in sorted(names, key=lambda name: name == "subchain.join"):
        declared = node.methods[name]["params"]
        params = {p["name"]: sample(p, samples) for p in declared if p["required"]}
        if name == "backup.read":
            params["session"] = node.call("backup.begin", {"chain": "main"})["session"]
        if name == "exit.get":
            params["name"] = samples["name"]
        if name == "tx.list":
            params["address"] = samples["address"]
        if name == "account.prove_postings":
            params |= sample_posting(node, samples)
        if name == "chain.draft_recovery":
            params["raw"] = "00" * 20  # A switch that changes nothing.
            deadline = time.monotonic() + 60  # It waits for a quiet moment.
            while node.call(name, params) is None and time.monotonic() < deadline:
                time.sleep(0.1)
        if any(p["name"] == "proof" for p in declared):
            node.call(name, params | {"proof": True})
        if name not in node.results or name not in NEEDS_FIXTURE:
            check_pages(node, name, params)
        error = node.errors.get(name, "")
        require(name in node.results or record and "rule version" in error,
                f"{name} {params} has no validated result: {error}")
    check_strictness(node)
    print(f"{node.count} results of {len(node.results)} methods are valid")


def check_contract(address: str, tx_id: str) -> None:
    node = Node(address)
    tx = node.call("tx.get", {"chain": "main", "id": tx_id})
    vault = {"chain": "main", "address": tx["run"]["contract"]}
    sender = tx["tx"]["sender"]
    package = node.call("contract.get", vault)["package"]
    # No sponsor and one action: a transfer of one smallest unit to nobody.
    transfer = "00" * 53 + "01" + "00" * 19
    compound = "00" * 21 + "01" + "0100" + "4900" + transfer
    calls: list[tuple[str, Json]] = [
        ("tx.simulate", {"chain": "main", "caller": sender, "payload": compound}),
        ("contract.ask", vault | {"method": "refuse", "args": ["why"]}),
        ("contract.ask", vault | {"method": "who", "caller": sender}),
        ("contract.simulate", vault | {"method": "deposit", "units": "9" * 30}),
        ("contract.simulate", {"chain": "main", "package": package}),
        ("contract.simulate", vault | {"package": package}),
        ("contract.simulate", vault | {"method": "put", "args": [sender, 1, "x"]}),
        ("contract.storage", vault | {"storage": "notes", "prefix": [sender]}),
        ("contract.storage", vault | {"storage": "notes", "count": 1}),
        ("contract.timers", vault | {"count": 1}),
        ("contract.package", vault | {"first": 4}),
        ("contracts.file", {"chain": "main", "id": package}),
        ("chain.status", {"chain": "main"})]
    for name, params in calls:
        require(node.call(name, params), f"{name} {params}: {node.errors.get(name)}")
    require(node.results.keys() >= set(NEEDS_PACKAGE), "a method was not called")
    check_strictness(node, CONTRACT_VALUES)


def check_app(address: str, name: str) -> None:
    node = Node(address)
    status = node.call("app.status", {"chain": "main", "name": name})
    require(status and "bundle" in status, f"app.status: {node.errors}")


def check_exchange(address: str, owner: str) -> None:
    node = Node(address)
    pair = {"base": "TRD", "quote": "TGAS"}
    calls: list[tuple[str, Json]] = [
        ("exchange.ticker", pair),
        ("exchange.depth", pair),
        ("exchange.trades", pair),
        ("exchange.quote", {"asset": "TRD", "units": "1000", "pay_with": "TGAS"}),
        ("exchange.markets", {}),
        ("exchange.orders", {"owner": owner}),
        ("exchange.candles", {"market": 1, "seconds": 60}),
        ("rates.feeders", {}),
        ("rates.list", {})]
    for name, params in calls:
        result = node.call(name, params | {"chain": "trade"})
        require(result and result.get("items", True), f"{name}: {node.errors}")


def check_custody(address: str, asset: str) -> None:
    node = Node(address)
    main_chain = {"chain": "main"}
    quote = main_chain | {"asset": asset, "units": "1000000", "balance_units": "9" * 9}
    require(node.call("custody.quote", quote), f"custody.quote: {node.errors}")
    # The operators keep working, so the pages count only if the list stayed the same
    # while they were read.
    for _ in range(20):
        whole = node.call("custody.waiting", main_chain | {"count": 100})["items"]
        pages = pages_of_one(node, "custody.waiting", main_chain, "after")
        items = [item for page in pages for item in page["items"]]
        if node.call("custody.waiting", main_chain | {"count": 100})["items"] == whole:
            break
    require(items and items == whole, f"the pages give {items}, not {whole}")
    check_strictness(node)


def check_checkout(address: str, merchant: str) -> None:
    node = Node(address)
    shop = {"chain": "main", "merchant": merchant}
    whole = node.call("checkout.list", shop)["items"]
    first = node.call("checkout.list", shop | {"count": 1})
    rest = node.call("checkout.list", shop | {"before": first["next"]})
    require(first["items"] + rest["items"] == whole, "the pages do not add up")
    for item in whole:
        answer = node.call("checkout.get", shop | {"reference": item["reference"]})
        require(answer["value"] == item, f"{answer} differs from {item}")
    check_strictness(node)


def check_evm(address: str, tx_hash: str, raw: str, key: str) -> None:
    node = Node(address)
    samples = {"chain": "main", "hash": tx_hash}
    tx = node.call("evm.transaction", samples)
    samples |= {"raw": raw, "sender_key": key, "holder": tx["to"], "slot": "0x0",
                "at": tx["blockHash"], "index": tx["transactionIndex"], "txs": True,
                "message": {"to": tx["to"], "input": tx["input"]}, "overrides": {},
                "options": {"tracer": "callTracer"}, "blocks": 2, "percentiles": [50],
                "filter": {"fromBlock": tx["blockNumber"]}, "first": 1,
                "first_log": 0, "alias": tx["to"], "proof": False}
    for name in (name for name in node.methods if name.startswith("evm.")):
        params = {p["name"]: samples[p["name"]] for p in node.methods[name]["params"]}
        if name == "evm.bytecode":
            params["hash"] = tx_hash.removeprefix("0x")
        require(node.call(name, params), f"{name} {params}: {node.errors.get(name)}")
    node.call("evm.changes", {"chain": "main", "filter": "transactions"})
    # The SDKs' types follow these schemas, so native readers rely on them too.
    native = {"chain": "main", "id": tx_hash.removeprefix("0x")}
    sender = {"chain": "main", "address": node.call("tx.get", native)["tx"]["sender"]}
    block = {"chain": "main", "height": int(tx["blockNumber"], 16), "txs": True}
    for name, params in (("tx.proof", native), ("block.get", block),
                         ("tx.list", sender),
                         ("account.statement", sender | {"asset": "BVG"})):
        require(node.call(name, params), f"{name} {params}: {node.errors.get(name)}")


def read_events(node: Node, query: str) -> Iterator[tuple[str, Json]]:
    """Yields the name and data of each event, and of the modules' events in it."""
    connection = http.client.HTTPConnection(node.address, timeout=90)
    connection.request("GET", f"/events?{query}")
    name = ""
    deadline = time.monotonic() + 90  # Heartbeats keep a quiet stream open.
    with connection.getresponse() as stream:
        require(stream.status == 200, f"{query}: status {stream.status}")
        for line in stream:
            key, _, value = line.decode().rstrip("\n").partition(": ")
            if key == "event":
                name = value
            elif key == "data":
                data = json.loads(value)
                yield name, data
                yield from ((event["name"], event["fields"])
                            for event in data.get("run", {}).get("events", [])
                            if event.get("name") in node.events)
                deadline = time.monotonic() + 90
            elif time.monotonic() > deadline:
                return


def check_events(address: str, chain: str, *names: str) -> None:
    node = Node(address)
    # A node without the journal evicts a subscriber of postings.
    types = [e["name"] for e in node.document["x-events"] if not e["always"]
             and (e["name"] != "posting" or {"posting", "evicted"} & set(names))]
    query = f"chain={chain}&types={','.join(types)}&from=1&proof=true"
    missing = set(names)
    for name, data in read_events(node, query):
        require(name in node.events, f"the event {name} is not declared")
        problem = node.problem(node.events[name], data)
        require(problem is None, f"{name}: {problem}")
        if name in missing:
            require_strict(node, name, node.events[name], data, CONTRACT_VALUES)
            missing.remove(name)
        if not missing:
            return
    sys.exit(f"{chain} has no event {', '.join(missing)}")


if __name__ == "__main__":
    if sys.argv[1] == "--events":
        check_events(*sys.argv[2:])
    elif sys.argv[1] == "--app":
        check_app(*sys.argv[2:])
    elif sys.argv[1] == "--checkout":
        check_checkout(*sys.argv[2:])
    elif sys.argv[1] == "--exchange":
        check_exchange(*sys.argv[2:])
    elif sys.argv[1] == "--custody":
        check_custody(*sys.argv[2:])
    elif sys.argv[1] == "--evm":
        check_evm(*sys.argv[2:])
    elif sys.argv[1] == "--contract":
        check_contract(*sys.argv[2:])
    else:
        main(*sys.argv[1:])
