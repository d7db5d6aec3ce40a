# SPDX-License-Identifier: Apache-2.0
"""Records a release's answers, or compares the current ones with the record.

    answers.py record HOST:PORT COMMANDS RECORD
    answers.py compare HOST:PORT RECORD [PATTERN]

COMMANDS has the arguments of one vtchain command per line. RECORD has one JSON
array per line: a question and its answer. PATTERN is a regular expression that
selects questions by their JSON, for another node than the recorded one.
"""
import hashlib
import http.client
import json
import os
import re
import subprocess
import sys
from pathlib import Path
from typing import Any, Iterator

CHAIN_METHODS = """chain.status chain.epochs chain.borders chain.evidence
chain.offences chain.revocations chain.registrars chain.channel chain.directory
subchain.list stake.candidates events.cursors""".split()
# The fixtures recorded these commands under their names in the first release.
RENAMED = {"chain ini": "chain genesis", "channel show": "read-policy show",
           "contract ask": "contract query"}

# These values describe the running process or today's date, not stored data.
# They must be present and keep their type, or be null.
VOLATILE = re.compile(r"""
    (node\.status|status)/(version|ready|reason|uptime_ms|certificate/\w*warning)
  | (node\.status/peers|status/peers|peer\.list|peers)/\d+/(address|last_error)
  | chain.status[^/]*/(engine_values/\w+|mempool_\w+|head_height|syncing|voting_paused)
  | contract.(ask|query)[^/]*/time_ms
  | exchange.(book|trades)[^/]*/rate
  | plugin\.list/\d+/(version|sha256)
  | (chain\.epochs|chain.requirements[^/]*)/\d+/version
  | chain.params[^/]*/rules_supported
""", re.VERBOSE)


def abridge(value: Any) -> Any:
    """Replaces long strings, such as a contract's code, with their hashes."""
    if isinstance(value, dict):
        return {key: abridge(member) for key, member in value.items()}
    if isinstance(value, list):
        return [abridge(element) for element in value]
    if isinstance(value, str) and len(value) > 400:
        return "sha256:" + hashlib.sha256(value.encode()).hexdigest()
    return value


def without_indirect_rows(old: Any, new: Any) -> tuple[Any, Any]:
    """A corrected result: the releases listed only the transactions that name an
    account, so their pages reach further back."""
    rows = new.get("txs", []) if "next" in new else []
    named = [row for row in rows if "indirect" not in row]
    if named == rows:
        return old, new
    if new["next"] is not None:
        old = dict(old, txs=old["txs"][:len(named)], next=new["next"])
    return old, dict(new, txs=named)


def differences(old: Any, new: Any, path: str) -> Iterator[str]:
    """Yields what is changed or missing. Only new fields are allowed.

    >>> list(differences({"a": [{"b": 1}]}, {"a": [{"b": 1, "c": 2}]}, ""))
    []
    >>> list(differences({"a": None, "b": [1]}, {"b": [True]}, ""))
    ['/a is missing', '/b/0 was 1 and is True']
    >>> list(differences([1], [1, 2], "list"))
    ['list was [1] and is [1, 2]']
    >>> list(differences({"uptime_ms": 1}, {"uptime_ms": "2"}, "status"))
    ["status/uptime_ms was 1 and is '2'"]
    >>> [len(list(differences(abridge("a" * 500), c * 500, ""))) for c in "ab"]
    [0, 1]
    """
    same_type = type(old) is type(new)
    if same_type and path in ("node.status/plugins", "status/plugins"):
        # A corrected result: the releases left out some plugins that a node runs.
        new = [row for row in new if row["stem"] in {known["stem"] for known in old}]
    if same_type and isinstance(old, dict):
        old, new = without_indirect_rows(old, new)
        # The recorded node was alone, so it did not know the next nonce.
        if old.get("caught_up") is False:
            old = {key: old[key] for key in old.keys() - {"caught_up", "next_nonce"}}
        # A corrected result: the release gave a nonce that might be stale.
        if "next_nonce" in old and new.get("caught_up") is False:
            old = dict(old, next_nonce=None)
        for key, value in old.items():
            if key in new:
                yield from differences(value, new[key], f"{path}/{key}")
            else:
                yield f"{path}/{key} is missing"
    elif same_type and isinstance(old, list) and len(old) == len(new):
        for i, pair in enumerate(zip(old, new)):
            yield from differences(*pair, f"{path}/{i}")
    elif VOLATILE.fullmatch(path) and (same_type or None in (old, new)):
        return
    elif not same_type or old not in (new, abridge(new)):
        yield f"{path} was {old!r:.200} and is {new!r:.200}"


class Node:
    """Each public method asks one kind of question and returns a JSON value."""

    def __init__(self, address: str) -> None:
        self.address = address

    def _request(self, path: str, body: str | None = None) -> http.client.HTTPResponse:
        connection = http.client.HTTPConnection(self.address, timeout=60)
        connection.request("POST" if body else "GET", path, body,
                           {"Content-Type": "application/json"})
        return connection.getresponse()

    def _run(self, arguments: str) -> str:
        done = subprocess.run(["vtchain", *arguments.split()], text=True,
                              env=dict(os.environ, VTCHAIN_NODE=self.address),
                              capture_output=True)
        if done.returncode != 0:
            sys.exit(f"vtchain {arguments} failed: {done.stdout}{done.stderr}")
        return done.stdout.replace(os.getcwd(), ".")

    def rpc(self, method: str, params: dict[str, Any]) -> Any:
        call = dict(jsonrpc="2.0", id=1, method=method, params=params)
        with self._request("/rpc", json.dumps(call)) as response:
            reply = json.load(response)
        return reply["result"] if "result" in reply else reply

    def events(self, query: str, count: int) -> Any:
        with self._request("/events?" + query) as response:
            data = (line[5:] for line in response if line.startswith(b"data:"))
            return [json.loads(next(data)) for _ in range(count)]

    def metrics(self, path: str) -> Any:
        with self._request(path) as response:
            return dict(re.findall(r"# TYPE (\S+) (\S+)", response.read().decode()))

    def command(self, arguments: str) -> Any:
        return json.loads(self._run(arguments + " --json"))


class Recorder:
    """Explores a node and remembers each question with its answer."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.lines: list[str] = []

    def ask(self, how: str, *question: Any) -> Any:
        answer = getattr(self.node, how)(*question)
        self.lines.append(json.dumps([[how, *question], abridge(answer)]) + "\n")
        return answer

    def chain(self, name: str, height: int, ids: list[str]) -> None:
        def rpc(method: str, **params: Any) -> Any:
            return self.ask("rpc", method, dict(params, chain=name))

        for method in CHAIN_METHODS:
            rpc(method)
        rpc("block.get", height=10**6)
        txs = [tx for at in range(1, height + 1)
               for tx in rpc("block.get", height=at, txs=True)["txs"]]
        contracts = set()
        for tx in txs:
            rpc("tx.proof", id=tx["id"])
            stored = rpc("tx.get", id=tx["id"])
            contracts.add((stored.get("run") or {}).get("contract"))
        timers = 0
        for address in sorted(filter(None, contracts)):
            contract = rpc("contract.get", address=address)
            timers += bool(contract.get("last_timer"))
            if not contract.get("package"):
                rpc("contract.ask", address=address, input="")
            for storage in (contract.get("interface") or {}).get("storage", []):
                rpc("contract.storage", address=address, storage=storage["name"])
        if timers:
            self.ask("events", f"chain={name}&from=1&types=timer", timers)
        for address in sorted({tx["sender"] for tx in txs}):
            for method in ("account.get", "stake.get", "tx.list"):
                rpc(method, address=address)
            rpc("balance.get", address=address, asset="BVC")
        rpc("asset.get", asset="BVC")
        for other in ids:
            rpc("move.list", id=other)
            rpc("move.get", id=other, number=0)
        self.ask("events", f"chain={name}&from=1&types=final,transaction", len(txs))


def record(node: Node, commands: Path, output: Path) -> None:
    recorder = Recorder(node)
    for method in ("node.status", "peer.list", "plugin.list", "settlement.list"):
        recorder.ask("rpc", method, {})
    chains = recorder.ask("rpc", "chain.list", {})
    for chain in chains:
        recorder.chain(chain["name"], chain["height"], [c["id"] for c in chains])
    for line in commands.read_text().splitlines():
        recorder.ask("command", line)
    recorder.ask("metrics", "/metrics")
    output.write_text("".join(recorder.lines))
    print(f"{len(recorder.lines)} answers recorded")


def compare(node: Node, recorded: Path, pattern: str = "") -> None:
    # The first two fixtures also list their release's commands and flags.
    lines = [line for line in recorded.read_text().splitlines()
             if not line.startswith('[["names"')
             and re.search(pattern, json.dumps(json.loads(line)[0]))]
    count = 0
    for (how, subject, *details), old in map(json.loads, lines):
        # A node without its peers cannot know that it has caught up.
        asked = f"{subject} --allow-stale" if how == "command" else subject
        # The first release stored proofs without a receipt.
        asked = asked.replace("tx verify ", "tx verify --inclusion-only ")
        for before, now in RENAMED.items():
            asked = asked.replace(f"{before} ", f"{now} ")
        new = getattr(node, how)(asked, *details)
        if pattern and subject == "block.get":
            # Each node keeps the quorum of signatures that reached it first.
            old = {key: old[key] for key in old.keys() - {"seal", "proof"}}
        for difference in differences(old, new, subject):
            print(difference, *details)
            count += 1
    print(f"{len(lines)} answers compared, {count} differences")
    sys.exit(count > 0 or not lines)


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["record", address, commands, output]:
            record(Node(address), Path(commands), Path(output))
        case ["compare", address, recorded, *pattern] if len(pattern) < 2:
            compare(Node(address), Path(recorded), *pattern)
        case _:
            sys.exit(__doc__)
