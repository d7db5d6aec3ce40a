# SPDX-License-Identifier: Apache-2.0
"""api_callers.py API: the clients of api_callers.sh, which prepares the node."""
import http.client
import itertools
import json
import re
import select
import socket
import subprocess
import sys
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

API = sys.argv[1]
PATIENCE = 120  # seconds
BUSY = -32002
Caller = dict[str, str]  # its header fields


def command(*words: str) -> Any:
    return json.loads(subprocess.check_output(["vtchain", *words, "--json"]))


def bearer(token: str) -> Caller:
    return {"Authorization": f"Bearer {token}"}


def member(name: str) -> Caller:
    return bearer(Path(f"{name}.token").read_text().strip())


def guest(number: int) -> Caller:
    return {"X-Forwarded-For": f"192.0.2.{number}"}


def call(method: str, **params: Any) -> dict[str, Any]:
    return {"jsonrpc": "2.0", "id": 1, "method": method,
            "params": {"chain": "main", **params}}


def wait_until(condition: Callable[[], object]) -> None:
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end, "the condition never held"
        time.sleep(0.01)


def send(caller: Caller, path: str, body: object = None) -> http.client.HTTPConnection:
    connection = http.client.HTTPConnection(API, timeout=PATIENCE)
    text = None if body is None else json.dumps(body)
    connection.request("GET" if body is None else "POST", path, text, caller)
    return connection


def ask(caller: Caller, path: str, body: object = None) -> tuple[int, str]:
    connection = send(caller, path, body)
    response = connection.getresponse()
    answer = response.status, response.read().decode()
    connection.close()
    return answer


def metric(name: str) -> int:
    text = ask(OPERATOR, "/metrics")[1]
    return int(re.findall(rf"^vtchain_{name} (\d+)$", text, re.M)[0])


def pay(to: str, *options: str) -> Any:
    return command("tx", "send", to, "1", "--key", "alice", *options)


def answered(connections: list[http.client.HTTPConnection]) -> list[socket.socket]:
    return select.select([each.sock for each in connections], [], [], 0)[0]


OPERATOR = member("operator")
STATUS = call("chain.status")
BOB = command("key", "address", "bob")["address"]
# It waits for the nonces before its own, which never come.
STUCK = call("tx.submit", wait="final", timeout_ms=60000,
             raw=pay(BOB, "--nonce", "40", "--dry-run")["raw"])


class Case(unittest.TestCase):
    def setUp(self) -> None:
        wait_until(lambda: metric("api_subscribers") == 0)

    def keep(self, caller: Caller, path: str,
             body: object = None) -> http.client.HTTPConnection:
        connection = send(caller, path, body)
        self.addCleanup(connection.close)
        return connection

    def subscribe(self, caller: Caller, query: str) -> http.client.HTTPResponse:
        response = self.keep(caller, f"/events?chain=main&{query}").getresponse()
        self.addCleanup(response.close)
        return response

    def assert_served(self, caller: Caller) -> None:
        self.assertIn('"result"', ask(caller, "/rpc", STATUS)[1])


class Shares(Case):
    """The order matters, because the last test leaves the node full."""

    def fill(self, caller: Caller) -> int:
        """Keeps connections busy until the caller is refused."""
        for count in itertools.count():
            # Its requests are served in order, so the previous one is counted.
            if ask(caller, "/rpc", STATUS)[0] == 503:
                break
            self.keep(caller, "/rpc", STUCK)
        return count

    def test_1_leaked_connections_refuse_nobody(self) -> None:
        for _ in range(400):
            connection = self.keep(guest(1), "/rpc", STATUS)
            self.addCleanup(connection.sock.dup().close)
            self.assertEqual(connection.getresponse().status, 200)
        self.assert_served(guest(2))

    def test_2_waiting_calls_leave_room(self) -> None:
        alice = command("key", "address", "alice")["address"]
        nonce = int(command("account", "show", alice)["nonce"])
        batch = call("tx.submit", wait="final", timeout_ms=60000,
                     raw=pay(BOB, "--nonce", str(nonce + 1), "--dry-run")["raw"])
        waiting = [self.keep(member("mine"), "/rpc", [batch] * 64) for _ in range(70)]
        wait_until(lambda: len(answered(waiting)) >= 24)
        refusal = json.loads(ask(member("mine"), "/rpc", STATUS)[1])
        self.assertEqual(refusal["error"]["code"], BUSY)
        self.assert_served(guest(1))
        pay(BOB, "--nonce", str(nonce))  # This ends all the waiting.
        wait_until(lambda: len(answered(waiting)) == len(waiting))

    def test_3_busy_connections_leave_room_for_each_rank(self) -> None:
        self.assertEqual(self.fill(guest(1)), 169)
        self.assertIn("this caller has too many", ask(guest(1), "/rpc", STATUS)[1])
        self.assertEqual(ask(guest(1), "/health")[0], 200)
        self.assert_served(guest(2))
        self.assertEqual(169 + sum(self.fill(guest(n)) for n in range(2, 9)), 224)
        members = map(member, ("shop", "bank", "mill"))
        self.assertEqual(sum(map(self.fill, members)), 16)
        self.assertIn("too many clients", ask(member("farm"), "/rpc", STATUS)[1])
        self.assert_served(OPERATOR)
        self.assertEqual(ask(guest(1), "/ready")[0], 200)


class Subscribers(Case):
    def count_until_refused(self, caller: Caller) -> int:
        return next(count for count in itertools.count()
                    if self.subscribe(caller, "types=final").status == 503)

    def test_streams_leave_room(self) -> None:
        self.assertEqual(self.count_until_refused(member("shop")), 91)
        for name in "bank", "mill", "farm", "mine":
            self.count_until_refused(member(name))
        self.assertEqual(metric("api_subscribers"), 120)
        self.assertEqual(self.subscribe(OPERATOR, "types=final").status, 200)

    def test_cursors_leave_room(self) -> None:
        def use(caller: Caller, name: str) -> int:
            with self.subscribe(caller, f"cursor={name}") as response:
                self.doCleanups()
                return response.status

        shop = member("shop")
        made = next(n for n in itertools.count() if use(shop, f"run-{n}") == 503)
        self.assertEqual(made, 721)
        self.assertEqual(use(shop, "run-0"), 200)
        self.assertEqual(use(member("bank"), "books"), 200)
        for name in "run-0", "run-1":
            ask(shop, "/rpc", call("events.forget", cursor=name))
        self.assertEqual(use(shop, "another"), 200)

    def test_idle_customers_share_one_read_of_each_block(self) -> None:
        def next_id(stream: http.client.HTTPResponse) -> str:
            line = next(line for line in stream if line.startswith(b"data: "))
            return str(json.loads(line[6:])["tx"]["id"])

        addresses, streams = [], []
        for name in "erin", "frank", "gina":
            addresses.append(command("key", "new", name, "--no-password")["address"])
            customer = bearer(command("access", "sign-in", "--key", name, "--audience",
                                      "https://apps.example")["token"])
            streams.append([self.subscribe(customer, "types=transaction")
                            for _ in range(1 if name == "erin" else 16)])
        self.assertEqual(metric("api_subscribers"), 33)
        before = metric("api_event_reads_total")
        first = pay(BOB)
        for _ in range(5):
            pay(BOB)
        last = pay(addresses[0])
        self.assertEqual(next_id(streams[0][0]), last["id"])
        # Without the sharing, each of the 33 would read every block.
        self.assertLess(metric("api_event_reads_total") - before,
                        8 * (last["height"] - first["height"] + 1))
        last = pay(addresses[1])
        self.assertEqual({next_id(stream) for stream in streams[1]}, {last["id"]})


unittest.main(argv=sys.argv[:1], defaultTest=["Subscribers", "Shares"])
