# SPDX-License-Identifier: Apache-2.0
"""forgeries.py MODE FILE GENESIS: a proven statement holds, and no altered one does.

With the mode `fields`, it needs an entry on each side of its period, and two or more
in it. With `pairs`, it has the amounts of AMOUNTS, each in a block of its own.
"""

import copy
import hashlib
import json
import struct
import subprocess
import sys
from pathlib import Path

AMOUNTS = ["20", "-20", "100", "50", "-50", "7", "5", "-5"]
MODE, FILE, GENESIS = sys.argv[1:]
TRUE = json.loads(Path(FILE).read_text())


def tagged(tag, message):
    prefix = hashlib.sha256(tag.encode()).digest()
    return hashlib.sha256(prefix + prefix + message).digest()


def climb(node, index, count, path):
    """Follows a Merkle path in which an odd node is lifted."""
    siblings = bytes.fromhex(path)
    while count > 1:
        if index ^ 1 < count:
            sibling, siblings = siblings[:32], siblings[32:]
            node = tagged("VTC/merkle/1",
                          sibling + node if index % 2 else node + sibling)
        index, count = index // 2, (count + 1) // 2
    return node


def check_hashes():
    """The hashes are those of core/ledger/README.md."""
    for block in TRUE["proof"]["blocks"]:
        for posting in block["postings"]:
            leaf = tagged("VTC/posting/1",
                          bytes.fromhex(posting["tx"] + posting["bytes"]))
            root = climb(leaf, posting["number"], block["posting_count"],
                         posting["path"])
            assert root.hex() == block["root"]
        leaf = tagged("VTC/postedblock/1", struct.pack(
            "<QQII", block["height"], block["time_ms"], block["tx_count"],
            block["posting_count"]) + root)
        width = 2 ** (len(block["path"]) // 64)
        peak = climb(leaf, block["leaf"] % width, width, block["path"])
        assert peak.hex() in TRUE["proof"]["state"]["proof"]


def verify(statement):
    return subprocess.run(
        ["vtchain", "account", "verify-statement", "-", "--genesis", GENESIS, "--json"],
        input=json.dumps(statement), capture_output=True, text=True, check=False)


def refused(what, edit, reason=""):
    forged = copy.deepcopy(TRUE)
    edit(forged)
    done = verify(forged)
    assert done.returncode == 1 and "bad_proof" in done.stdout, (what, done)
    assert reason in done.stdout, (what, done.stdout)


def values(node, path=()):
    if isinstance(node, (dict, list)):
        for key in node if isinstance(node, dict) else range(len(node)):
            yield from values(node[key], (*path, key))
    else:
        yield path, node


def altered(value):
    if isinstance(value, str):
        return value[:-1] + ("1" if value[-1:] != "1" else "2")
    return 1 if value is None else value + 1


def replace(statement, path, value):
    for key in path[:-1]:
        statement = statement[key]
    statement[path[-1]] = value


def without_first_entry(statement):
    """The rest still adds up."""
    statement["opening"] = statement["entries"].pop(0)["balance"]
    del statement["proof"]["blocks"][1]["postings"][0]


def without_last_entry(statement):
    del statement["entries"][-1]
    statement["closing"] = statement["entries"][-1]["balance"]
    del statement["proof"]["blocks"][-2]["postings"][-1]


def check_fields():
    # These may change without making the statement false, or belong to other proofs.
    free = [("from_ms",), ("to_ms",), ("proof", "asset"), ("proof", "state", "key")]
    # Entries have the same fields, and so have blocks.
    for place, value in values(TRUE):
        if place not in free and not any(isinstance(k, int) and k for k in place):
            refused(place, lambda s: replace(s, place, altered(value)))
    refused("first", without_first_entry, "missing before")
    refused("last", without_last_entry, "missing before")
    refused("no opening", lambda s: s["proof"]["blocks"].pop(0), "missing before")
    refused("no closing", lambda s: s["proof"]["blocks"].pop(), "missing at the end")
    refused("twice", lambda s: s["proof"]["blocks"].insert(1, s["proof"]["blocks"][1]),
            "out of order")
    refused("earlier", lambda s: s.pop("from_ms"))
    refused("future", lambda s: s.update(to_ms=2 ** 50), "ends after")
    refused("remark", lambda s: s.update(notice="audited"), "does not prove")


def excerpt(shown, start, end):
    """Keeps the postings `shown`, which add up, for a period of entries[start:end]."""
    def edit(statement):
        entries, blocks = statement["entries"], statement["proof"]["blocks"]

        def balance_before(index):
            return ["0", *(entries[i]["balance"] for i in shown if i < index)][-1]

        if start > 0:
            statement["from_ms"] = entries[start]["time_ms"]
        if end < len(entries):
            statement["to_ms"] = entries[end]["time_ms"]
        statement.update(opening=balance_before(start), closing=balance_before(end),
                         entries=[entries[i] for i in shown if start <= i < end])
        statement["proof"]["blocks"] = [blocks[i] for i in shown]
    return edit


def check_pairs():
    assert [entry["amount"] for entry in TRUE["entries"]] == AMOUNTS, TRUE["entries"]
    for what, shown, pair, start, end, reason in [
            ("in the middle", range(1, 7), (3, 4), 2, 6, "missing before"),
            ("across the start", range(2, 7), (3, 4), 4, 6, "missing before"),
            ("across the end", range(1, 6), (3, 4), 2, 4, "missing before"),
            ("the oldest", range(4), (0, 1), 0, 3, "missing before"),
            ("the newest", range(4, 8), (6, 7), 5, 8, "missing at the end"),
            ("the newest, across the end", range(4, 8), (6, 7), 5, 7,
             "missing at the end")]:
        honest = copy.deepcopy(TRUE)
        excerpt(shown, start, end)(honest)
        assert verify(honest).returncode == 0, what
        refused(what, excerpt([i for i in shown if i not in pair], start, end), reason)
    refused("all", excerpt([], 0, 8), "missing at the end")


check_hashes()
checked = json.loads(verify(TRUE).stdout)
assert checked == {key: TRUE[key] for key in TRUE if key != "proof"}, checked
{"fields": check_fields, "pairs": check_pairs}[MODE]()
