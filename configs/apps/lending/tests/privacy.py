# SPDX-License-Identifier: Apache-2.0
"""privacy.py NODE: wei tries every method of the contracts on the sample's accounts and
requests. The methods come from the chain, so a new one is tried without a change here.

In the sample, wei has loan 1 from pine. Requests 2 to 4 are lina's.
"""
import json
import sys
from collections.abc import Iterator
from http.client import HTTPConnection
from itertools import product
from pathlib import Path
from typing import Any

Json = dict[str, Any]

ADDRESSES = dict(line.split() for line in Path("addresses").read_text().splitlines())
NAMES = ("lina", "wei", "harbour", "bureau", "market")
SAMPLES: dict[str, list[Any]] = {
    "address": [ADDRESSES[name] for name in NAMES],
    "int": [0, 1, 2, 3, 4],
    "int32": [1],
    "amount": ["99999999"],
    "bool": [True],
    "string": ["text"],
    "bytes": ["00" * 32],
    "asset": ["RFT"],
}
DENIED = -32005
node = HTTPConnection(sys.argv[1])


def call(key: str, method: str, params: Json) -> Json:
    body = {"jsonrpc": "2.0", "id": 1, "method": method,
            "params": {"chain": "lending"} | params}
    token = Path(f"{key}.token").read_text().strip()
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    node.request("POST", "/rpc", json.dumps(body), headers)
    return dict(json.load(node.getresponse()))


def ask(key: str, contract: str, method: str, *args: Any) -> Any:
    params = {"address": ADDRESSES[contract], "method": method, "args": args}
    answer = call(key, "contract.ask", params)
    assert "result" in answer.get("result", {}), (key, method, answer)
    return answer["result"]["result"]


def values(kind: str, interface: Json) -> list[Any]:
    if kind.endswith("?"):
        return [None]
    if kind in SAMPLES:
        return SAMPLES[kind]
    named = next(one for one in interface["types"] if one["name"] == kind)
    return named.get("values") or [
        {one["name"]: values(one["type"], interface)[0] for one in named["fields"]}]


def attempts(contract: str, currency: str) -> Iterator[tuple[str, Json]]:
    address = {"address": ADDRESSES[contract]}
    interface = call("wei", "contract.get", address)["result"]["interface"]
    for method in interface["methods"]:
        choices = [values(one["type"], interface) for one in method.get("params", [])]
        funds = {"units": "100", "asset": currency} if method.get("payable") else {}
        for args in product(*choices):
            params = address | {"method": method["name"], "args": args}
            yield "contract.simulate", params | funds
            if method.get("view"):
                yield "contract.ask", params
                yield "contract.ask", params | {"caller": ADDRESSES["lina"]}


def concerns_others(params: Json) -> bool:
    """Whether the only right answer is a refusal."""
    method, args = params["method"], params["args"]
    if method in ("deal", "recordOf", "burnedOf", "close", "review", "repay",
                  "cancel", "accept"):
        return bool(args[0] != 1)
    return (method not in ("lenders", "consent", "forget", "allowPayer")
            and ADDRESSES["wei"] not in args
            and any(one in SAMPLES["address"] for one in args))


def is_public(event: Json) -> bool:
    """Whether the auction shows the event, and so the buyer, to all customers."""
    return (event["contract"] == ADDRESSES["auction"]
            and event["name"] in ("BidPlaced", "BestBid", "Sold", "Titled"))


def check_events(markers: list[str]) -> None:
    """Replays what wei is told, until his default, the last request and lina's bid."""
    stream = HTTPConnection(sys.argv[1], timeout=60)
    token = Path("wei.token").read_text().strip()
    stream.request("GET", "/events?chain=lending&types=contract&from=1",
                   headers={"Authorization": f"Bearer {token}"})
    response = stream.getresponse()
    assert response.status == 200, response.read()
    told = set()
    while not told >= {("Defaulted", 1), ("Listed", 4), ("Sold", 1)}:
        line = response.readline().decode()
        assert line, told
        if line.startswith("data:"):
            message = json.loads(line.removeprefix("data:"))
            events = message.get("events", [])
            told |= {(event["name"], event["fields"].get("id")) for event in events}
            private = [event for event in events if not is_public(event)]
            line = json.dumps(message | {"events": private})
        assert not any(marker in line for marker in markers), line
    for name in ("QuoteReceived", "PaidOut", "InstalmentDue", "InstalmentLate"):
        assert (name, 1) in told, (name, told)
    assert {name for name, number in told if number in (2, 3, 4)} == {"Listed"}, told


def main() -> None:
    lina = ADDRESSES["lina"]
    record = ask("auditor", "records", "consentOf", lina)["attestation"]["file"]
    markers = [lina, record, '"800000"', '"2400000"', '"1500000"']
    seen = json.dumps([ask("auditor", "market", "deal", n, None) for n in (2, 3, 4)])
    assert all(marker in seen + record for marker in markers), "a marker is not in use"
    assert ask("wei", "market", "ids", "BORROWED", ADDRESSES["wei"], None) == [1]
    assert ask("wei", "market", "standing", ADDRESSES["wei"])["score"]
    storage = {"address": ADDRESSES["market"], "storage": "requests"}
    assert call("wei", "contract.storage", storage)["error"]["code"] == DENIED
    check_events(markers)

    currency = ask("wei", "market", "overview")["setup"]["currency"]
    answered = refused = 0
    for contract in ("market", "records", "scoring"):
        for method, params in attempts(contract, currency):
            answer = call("wei", method, params)
            text = json.dumps(answer)
            for marker in markers:
                # An answer may repeat the address that it was given.
                is_given = marker in json.dumps(params["args"])
                assert is_given or marker not in text, (params, text)
            result = answer.get("result", {})
            if "error" in answer or result.get("run", result).get("error"):
                code = answer.get("error", {}).get("code", DENIED)
                assert code == DENIED, (params, text)
                refused += 1
            else:
                assert not concerns_others(params), (params, text)
                answered += 1
    assert answered > 50 and refused > 200, (answered, refused)
    print(f"{answered} answers and {refused} refusals show nothing of another borrower")


main()
