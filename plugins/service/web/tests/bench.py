# SPDX-License-Identifier: Apache-2.0
"""bench.py growth|load PORT: the measurements of bench.sh."""
import http.client
import random
import statistics
import sys
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from client import EXPLORER_BYTES_MAX, Site

ROUNDS = 200
RATIO_MAX = 2
BLOCKS = {"trade": 1_000, "scratch": 100_000}
# A query, its filters, and its cursor for a block's height.
QUERIES: list[tuple[str, dict[str, Any], str]] = [
    ("transactions", {}, "{}.0"),
    ("transactions", {"kind": "k1"}, "{}.0"),
    ("transactions", {"subject": "s1"}, "{}.0"),
    ("events", {}, "{}.0.0"),
    ("events", {"contract": "c1"}, "{}.0.0"),
    ("events", {"contract": "c1", "name": "e1"}, "{}.0.0"),
    ("contracts", {}, "{}.0"),
    ("holders", {"asset": "x"}, "1{:06}.a"),
    ("assets", {}, ""),
    ("assets", {"symbol": "s"}, ""),
    ("assets", {"name": "n"}, ""),
    ("series", {"span_ms": 10 ** 12}, ""),
]


def milliseconds(action: Callable[[], object]) -> float:
    start = time.perf_counter()
    action()
    return (time.perf_counter() - start) * 1000


def full_page(site: Site, path: str, params: dict[str, Any]) -> None:
    assert len(site.query(path, **params)["items"]) >= 50, (path, params)


def medians(site: Site, name: str, filters: dict[str, Any],
            cursor: str) -> list[float]:
    """Alternates between the sizes, with pages from random places."""
    times: dict[str, list[float]] = {chain: [] for chain in BLOCKS}
    for _ in range(ROUNDS):
        for chain, blocks in BLOCKS.items():
            place = cursor.format(random.randrange(210, blocks))
            params = {**filters, "from": place} if cursor else filters
            times[chain].append(milliseconds(
                partial(full_page, site, f"{chain}/{name}", params)))
    return [statistics.median(values) for values in times.values()]


def growth(port: int) -> bool:
    random.seed(1)
    size = Site(port).explorer_bytes()
    print(f"The explorer is {size / 1024:.1f} KiB compressed.")
    worst = 0.0
    for database, site in ("SQLite", Site(port)), ("PostgreSQL", Site(port + 2)):
        print(f"\n{database + ', median ms':30}    10,000 1,000,000  ratio")
        for name, filters, cursor in QUERIES:
            small, large = medians(site, name, filters, cursor)
            worst = max(worst, large / small)
            print(f"{' '.join([name, *filters]):30}"
                  f"{small:10.2f}{large:10.2f}{large / small:7.2f}")
    return size <= EXPLORER_BYTES_MAX and worst <= RATIO_MAX


def wait_for_load(site: Site) -> None:
    deadline = time.monotonic() + 300
    while time.monotonic() < deadline:
        try:
            status = site.call("chain.status", chain="main")
            # The first transactions only fund the accounts.
            if status.get("result", {}).get("txs_total", 0) > 1000:
                return
        except (OSError, http.client.HTTPException):
            site.connection.close()
        time.sleep(0.1)
    sys.exit("no load arrived")


def load(port: int) -> bool:
    """Asks as an open explorer does, until the network stops."""
    site = Site(port)
    actions: dict[str, Callable[[], object]] = {
        "the page's files": site.explorer_bytes,
        "chain.list": lambda: site.call("chain.list")["result"],
        "block.get": lambda: site.call("block.get", chain="main", txs=True,
                                       count=50)["result"],
        "transactions": partial(site.query, "main/transactions"),
        "holders": partial(site.query, "main/holders", asset="00" * 32),
        "series": partial(site.query, "main/series", span_ms=3_600_000),
    }
    times: dict[str, list[float]] = {name: [] for name in actions}
    refusals = 0
    wait_for_load(site)
    while True:
        try:
            for name, action in actions.items():
                times[name].append(milliseconds(action))
        except (AssertionError, KeyError):
            refusals += 1
        except (OSError, http.client.HTTPException):
            break
        time.sleep(0.1)
    print(f"{'ms':30}    median       p95    max")
    for name, values in times.items():
        p95 = statistics.quantiles(values, n=20, method="inclusive")[-1]
        print(f"{name:30}{statistics.median(values):10.1f}"
              f"{p95:10.1f}{max(values):7.0f}")
    print(f"{len(times['series'])} rounds, and {refusals} with a refusal")
    return refusals <= 1  # The last round may meet the node's shutdown.


sys.exit(not {"growth": growth, "load": load}[sys.argv[1]](int(sys.argv[2])))
