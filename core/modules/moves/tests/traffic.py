# SPDX-License-Identifier: Apache-2.0
"""traffic.py NODE KEYS ACTION SOURCE DESTINATION [MORE] - the transfers of
busy.sh and exit.sh that the command line would complete by itself."""
import sys
import time
from pathlib import Path

from vtchain_client import (TOKEN, Client, Key, RejectedError, SendOptions,
                            format_address)
from vtchain_client.records import TxMove

KEYLESS = format_address(bytes([0] + [7] * 20))
NODE, KEYS, ACTION, SOURCE, DESTINATION = sys.argv[1:6]
source, destination = (Client([f"http://{NODE}"], name)
                       for name in (SOURCE, DESTINATION))
source_id, destination_id = (client.call("chain.status", {})["chain_id"]
                             for client in (source, destination))


def send_one(key_name, seconds, to=None):
    key = Key.load(f"{KEYS}/{key_name}.key")
    until_ms = int((time.time() + seconds) * 1000)
    source.send(key, TxMove(act="send", chain=destination_id, to=to or key.address,
                            asset=TOKEN, amount=1, until_ms=until_ms))


def send():
    """Puts a transfer into each block, and completes none."""
    while not Path("load.stop").exists():
        send_one("carol", 3600)
        time.sleep(0.03)


def strand():
    """Sends a transfer that neither arrives nor times out."""
    send_one("alice", 3600, KEYLESS)


def miss():
    """Prints the number of a transfer that could not arrive before its deadline."""
    send_one("alice", 10, KEYLESS)
    row, = source.call("move.list", {"id": destination_id, "count": 1})["items"]
    time.sleep(max(0, row["until_ms"] / 1000 - time.time()))
    print(row["number"])


def send_claim(height, proof):
    payload = TxMove(act="claim", chain=source_id, number=0, height=height,
                     proof=bytes.fromhex(proof))
    destination.send(Key.load(f"{KEYS}/bob.key"), payload, SendOptions(fee="0"))


def claim():
    """Prints why a free claim against a false height is refused."""
    proof = source.call("move.proof", {"id": destination_id, "number": 0})["proof"]
    try:
        send_claim(1 << 40, proof)
    except RejectedError as error:
        print(error.code)


def relay():
    """Claims the first transfer with a proof of a node that runs only the source."""
    prover = Client([f"http://{sys.argv[6]}"], SOURCE)
    assert [chain["name"] for chain in prover.call("chain.list", {})] == [SOURCE]
    first = {"id": source_id, "number": 0}
    height = destination.call("move.get", first)["attested_height"]
    asked = {"id": destination_id, "number": 0, "height": height}
    controls = {"id": TOKEN, "destination": destination_id, "height": height}
    proven = [prover.call("move.proof", asked),
              prover.call("move.proof", asked | {"arrived": True}),
              prover.call("move.prove_controls", controls)]
    assert [each["height"] for each in proven] == [height] * 3, proven
    try:
        send_claim(height, proven[0]["proof"])
    except RejectedError as error:
        # The ledger checks the proof before it sees that the validators were faster.
        assert error.code == "move_over", error
    assert destination.call("move.get", first)["arrived"]


def imitate():
    """Sends transfers with the deadline of the given one, of which the first is equal
    to it and each other differs in one respect."""
    page = {"id": destination_id, "count": 1, "before": int(sys.argv[6]) + 1}
    model, = source.call("move.list", page)["items"]
    assert model["amount"] == "0.00000001"
    alice, carol = (Key.load(f"{KEYS}/{name}.key") for name in ("alice", "carol"))
    for key, to, amount in ((alice, model["to"], 1), (carol, model["to"], 1),
                            (alice, carol.address, 1), (alice, model["to"], 2)):
        source.send(key, TxMove(act="send", chain=destination_id, to=to, asset=TOKEN,
                                amount=amount, until_ms=model["until_ms"]))


{"send": send, "miss": miss, "claim": claim, "relay": relay,
 "imitate": imitate, "strand": strand}[ACTION]()
