# SPDX-License-Identifier: Apache-2.0
"""bench.py API [SHELL...]: prints the lag of an index as JSON, once the node stops.

SHELL is a command that answers each line of SQL with a line. Without it only
the node is asked, so that a run without an index bears that cost, too.
"""
import http.client
import json
import statistics
import subprocess
import sys
import time
from typing import NamedTuple

PAUSE_S = 0.1
STATUS = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "chain.status",
                     "params": ["main"]})


class Sample(NamedTuple):
    time: float
    height: int
    transactions: int = 0


def ask_node(node: http.client.HTTPConnection) -> Sample:
    node.request("POST", "/rpc", STATUS, {"Content-Type": "application/json"})
    status = json.load(node.getresponse())["result"]
    return Sample(time.monotonic(), status["executed_height"],
                  status["txs_total"])


def ask_database(shell: "subprocess.Popen[str]") -> Sample:
    assert shell.stdin is not None and shell.stdout is not None
    print("SELECT stored_height FROM indexed_chain;", file=shell.stdin, flush=True)
    height = int(shell.stdout.readline())
    return Sample(time.monotonic(), height)


def watch(api: str, shell: "subprocess.Popen[str] | None"
          ) -> tuple[list[Sample], list[Sample]]:
    node = http.client.HTTPConnection(api, timeout=60)
    chain: list[Sample] = []
    index: list[Sample] = []
    is_running = True
    while is_running:
        time.sleep(PAUSE_S)
        try:
            chain.append(ask_node(node))
        except (OSError, KeyError, http.client.HTTPException):
            is_running = False
        if shell is not None:
            index.append(ask_database(shell))
    return chain, index


def report(chain: list[Sample], index: list[Sample]) -> None:
    """A block's lag ends when the database has it, whatever came since."""
    # The first transactions only fund the accounts.
    load = [now for before, now in zip(chain, chain[1:])
            if now.transactions > max(before.transactions, 1000)]
    lags = [next((s.time - block.time for s in index
                  if s.height >= block.height and s.time >= block.time), None)
            for block in load]
    known = [lag for lag in lags if lag is not None]
    print(json.dumps({"lag_median_s": statistics.median(known),
                      "lag_max_s": max(known)}))


if len(sys.argv) == 2:
    watch(sys.argv[1], None)
    print("{}")
else:
    with subprocess.Popen(sys.argv[2:], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE, text=True) as process:
        report(*watch(sys.argv[1], process))
