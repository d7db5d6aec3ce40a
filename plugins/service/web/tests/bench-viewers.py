# SPDX-License-Identifier: Apache-2.0
"""bench-viewers.py memory PID | rate API, then VIEWERS SITE PORT CONTRACT TOKEN.

The viewers and the bidder of bench-viewers.sh.
"""
import os
import re
import resource
import socket
import ssl
import subprocess
import sys
import time
from pathlib import Path

from client import Site

PART, NODE, COUNT, SITE, PORT, CONTRACT, TOKEN = sys.argv[1:]
VIEWERS = int(COUNT)
BYTES_MAX = 32 << 10
RATIO_MIN = 0.8
BIDS = 20  # in each phase
WARM_UP_BIDS = 5
GROUP = 100  # viewers that arrive together
# The header fields are those of Chromium, because the service keeps them.
REQUEST = (
    f"GET /events?chain=main&types=contract&contracts={CONTRACT}&shared=true "
    "HTTP/1.1\r\n"
    f"Host: apps.example\r\nConnection: keep-alive\r\nAuthorization: Bearer {TOKEN}\r\n"
    "Pragma: no-cache\r\nCache-Control: no-cache\r\nAccept: text/event-stream\r\n"
    'sec-ch-ua: "Chromium";v="140", "Not=A?Brand";v="24"\r\nsec-ch-ua-mobile: ?1\r\n'
    'sec-ch-ua-platform: "Android"\r\nUser-Agent: Mozilla/5.0 (Linux; Android 10; K) '
    "AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36\r\n"
    "Sec-Fetch-Site: same-origin\r\nSec-Fetch-Mode: cors\r\nSec-Fetch-Dest: empty\r\n"
    f"Referer: {SITE}/apps/\r\nAccept-Encoding: gzip, deflate, br, zstd\r\n"
    "Accept-Language: en-GB,en;q=0.9\r\n\r\n").encode()


def read_until(viewer: socket.socket, mark: bytes) -> bytes:
    text = b""
    while mark not in text:
        piece = viewer.recv(1 << 16)
        assert piece, f"a stream has ended: {text[-300:]!r}"
        text += piece
    return text


def arrive(count: int) -> list[socket.socket]:
    context = ssl.create_default_context(cafile="server/ca.crt")
    viewers: list[socket.socket] = []
    while len(viewers) < count:
        group = []
        for _ in range(min(GROUP, count - len(viewers))):
            viewer = socket.create_connection(("127.0.0.1", int(PORT)), 120)
            if SITE.startswith("https:"):
                viewer = context.wrap_socket(viewer, server_hostname="127.0.0.1")
            viewer.sendall(REQUEST)
            group.append(viewer)
        for viewer in group:
            read_until(viewer, b": here you are")
        viewers += group
    return viewers


def bid(count: int) -> None:
    """One each second, or as fast as they become final."""
    for price in range(1, count + 1):
        due = time.monotonic() + 1
        subprocess.run(["vtchain", "contract", "call", CONTRACT, "bid", str(price),
                        "--key", os.environ["VTCHAIN_KEY"]],
                       check=True, stdout=subprocess.DEVNULL)
        time.sleep(max(0, due - time.monotonic()))


def check_and_leave(viewers: list[socket.socket]) -> None:
    """The viewers read only now, so that they take no processor from the node."""
    for viewer in viewers:
        text = read_until(viewer, b'"price":%d' % BIDS)
        prices = [int(price) for price in re.findall(rb'"price":(\d+)', text)]
        assert prices == list(range(1, BIDS + 1)), f"a viewer got the bids {prices}"
        viewer.close()


def resident_bytes() -> int:
    pages = int(Path(f"/proc/{NODE}/statm").read_text().split()[1])
    return pages * resource.getpagesize()


def measure_memory() -> bool:
    first = arrive(1)
    bid(WARM_UP_BIDS)
    before = resident_bytes()
    viewers = arrive(VIEWERS)
    bid(BIDS)
    each = (resident_bytes() - before) / VIEWERS
    check_and_leave(viewers)
    first[0].close()
    print(f"{SITE.partition(':')[0]}: {VIEWERS} viewers each got {BIDS} bids, "
          f"for {each / 1024:.1f} KiB of the node's memory each")
    return each <= BYTES_MAX


def rate_while_bidding() -> float:
    def sample() -> tuple[int, float]:
        status = Site(int(NODE.split(":")[1])).call("chain.status", chain="main")
        return int(status["result"]["txs_total"]), time.monotonic()

    first, began = sample()
    bid(BIDS)
    last, ended = sample()
    return (last - first) / (ended - began)


def measure_rate() -> bool:
    bid(WARM_UP_BIDS)
    before = rate_while_bidding()
    viewers = arrive(VIEWERS)
    watched = rate_while_bidding()
    check_and_leave(viewers)
    after = rate_while_bidding()
    ratio = watched / ((before + after) / 2)
    print(f"transfers a second: {before:.0f} before, {watched:.0f} with {VIEWERS} "
          f"viewers over TLS, {after:.0f} after; ratio {ratio:.2f}")
    return ratio > RATIO_MIN


files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
if files_max < VIEWERS + 4200:
    sys.exit(f"{VIEWERS} viewers need `ulimit -Hn` of {VIEWERS + 4200}")
resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
sys.exit(not (measure_memory() if PART == "memory" else measure_rate()))
