# SPDX-License-Identifier: Apache-2.0
"""bench-viewers.py memory|rate PID VIEWERS SITE PORT CONTRACT TOKEN

The viewers and the bidder of bench-viewers.sh. PID is that of the node for `memory`,
and that of `vtchain bench` for `rate`.
"""
import os
import re
import resource
import signal
import socket
import ssl
import subprocess
import sys
import time
from pathlib import Path

from client import Site

PART, PID, COUNT, SITE, PORT, CONTRACT, TOKEN = sys.argv[1:]
VIEWERS = int(COUNT)
BYTES_MAX = 32 << 10
RATIO_MIN = 0.8
PHASE_S = 20
SETTLE_S = 4
LOADED_RATE = 100  # transfers a second; less means that the load does not run
SIGNING_S = 900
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


def bid(seconds: int) -> int:
    """One each second, or as fast as they become final. Returns how many."""
    end, price = time.monotonic() + seconds, 0
    while (now := time.monotonic()) < end:
        price += 1
        subprocess.run(["vtchain", "contract", "call", CONTRACT, "bid", str(price),
                        "--key", os.environ["VTCHAIN_KEY"]],
                       check=True, stdout=subprocess.DEVNULL)
        time.sleep(max(0, now + 1 - time.monotonic()))
    return price


def check(viewers: list[socket.socket], bids: int) -> None:
    """The viewers read only now, so that they take no processor from the node."""
    for viewer in viewers:
        text = read_until(viewer, b'"price":%d' % bids)
        prices = [int(price) for price in re.findall(rb'"price":(\d+)', text)]
        assert prices == list(range(1, bids + 1)), f"a viewer got the bids {prices}"
        viewer.close()


def resident_bytes() -> int:
    pages = int(Path(f"/proc/{PID}/statm").read_text().split()[1])
    return pages * resource.getpagesize()


def measure_memory() -> bool:
    first = arrive(1)
    bid(SETTLE_S)
    before = resident_bytes()
    viewers = arrive(VIEWERS)
    bids = bid(PHASE_S)
    each = (resident_bytes() - before) / VIEWERS
    check(viewers, bids)
    first[0].close()
    print(f"{SITE.partition(':')[0]}: {VIEWERS} viewers each got {bids} bids, "
          f"for {each / 1024:.1f} KiB of the node's memory each")
    return each <= BYTES_MAX


def sample() -> tuple[int, float]:
    port = os.environ["VTCHAIN_NODE"].split(":")[1]
    status = Site(int(port)).call("chain.status", chain="main")
    return int(status["result"]["txs_total"]), time.monotonic()


def rate_since(first: tuple[int, float]) -> float:
    count, now = sample()
    return (count - first[0]) / (now - first[1])


def is_loaded() -> bool:
    first = sample()
    time.sleep(2)
    return rate_since(first) > LOADED_RATE


def measure_rate() -> bool:
    # The load lasts a fixed time, so its signing is held up while the viewers arrive.
    os.kill(int(PID), signal.SIGSTOP)
    try:
        bid(SETTLE_S)
        viewers = arrive(VIEWERS)
    finally:
        os.kill(int(PID), signal.SIGCONT)
    deadline = time.monotonic() + SIGNING_S
    while not (is_loaded() and is_loaded()):
        assert time.monotonic() < deadline, "the load does not start"
    first = sample()
    bids = bid(PHASE_S)
    watched = rate_since(first)
    time.sleep(SETTLE_S)
    for viewer in viewers:  # It leaves, and can still read what it has got.
        socket.socket.shutdown(viewer, socket.SHUT_WR)
    time.sleep(SETTLE_S)
    first = sample()
    bid(PHASE_S)
    alone = rate_since(first)
    assert is_loaded(), "the load has ended too soon"
    check(viewers, bids)
    print(f"transfers a second: {watched:.0f} while {VIEWERS} viewers each got {bids} "
          f"bids over TLS, {alone:.0f} without them; ratio {watched / alone:.2f}")
    return watched / alone > RATIO_MIN


files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
if files_max < VIEWERS + 4200:
    sys.exit(f"{VIEWERS} viewers need `ulimit -Hn` of {VIEWERS + 4200}")
resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
sys.exit(not (measure_memory() if PART == "memory" else measure_rate()))
