# SPDX-License-Identifier: Apache-2.0
"""traffic.py NODE KEYS send|miss|claim SOURCE DESTINATION - the transfers of busy.sh
that the command line would complete by itself."""
import sys
import time
from pathlib import Path

from vtchain_client import TOKEN, Client, Key, RejectedError, SendOptions
from vtchain_client.records import TxMove

NODE, KEYS, ACTION, SOURCE, DESTINATION = sys.argv[1:]
source, destination = (Client([f"http://{NODE}"], name)
                       for name in (SOURCE, DESTINATION))
source_id, destination_id = (client.call("chain.status", {})["chain_id"]
                             for client in (source, destination))


def send_one(key_name, seconds):
    key = Key.load(f"{KEYS}/{key_name}.key")
    until_ms = int((time.time() + seconds) * 1000)
    source.send(key, TxMove(act="send", chain=destination_id, to=key.address,
                            asset=TOKEN, amount=1, until_ms=until_ms))


def send():
    """Puts a transfer into each block, and completes none."""
    while not Path("load.stop").exists():
        send_one("carol", 3600)
        time.sleep(0.03)


def miss():
    """Prints the number of a transfer whose deadline has passed."""
    send_one("alice", 10)
    row, = source.call("move.list", {"id": destination_id, "count": 1})["items"]
    time.sleep(max(0, row["until_ms"] / 1000 - time.time()))
    print(row["number"])


def claim():
    """Prints why a free claim against a false height is refused."""
    proof = source.call("move.proof", {"id": destination_id, "number": 0})["proof"]
    payload = TxMove(act="claim", chain=source_id, number=0, height=1 << 40,
                     proof=bytes.fromhex(proof))
    try:
        destination.send(Key.load(f"{KEYS}/bob.key"), payload, SendOptions(fee="0"))
    except RejectedError as error:
        print(error.code)


{"send": send, "miss": miss, "claim": claim}[ACTION]()
