# SPDX-License-Identifier: Apache-2.0
"""viewers.py PORT: HTTPS and shared streams, for service.sh.

The service has both origins on PORT, `streams = 2`, and the mock nodes c and d.
"""
import http.client
import http.server
import json
import shutil
import socket
import socketserver
import ssl
import sys
import threading
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

PORT = int(sys.argv[1])
PATIENCE_S = 60
PLAIN = "/events?chain=main&types=contract"
SHARED = PLAIN + "&shared=true"
Headers = dict[str, str]


def until(is_done: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while not is_done():
        assert time.monotonic() < deadline, "it did not happen"
        time.sleep(0.02)


def block(height: int) -> str:
    return f"{height:064x}"


def bearer(token: str) -> Headers:
    return {"Authorization": f"Bearer {token}"}


class Node(http.server.BaseHTTPRequestHandler):
    """Block N has the event "N.1", and the last block is the length of `sizes`."""
    sizes: list[int] = []
    refused: set[str] = set()
    streams: list["Node"] = []
    opened = 0
    access: dict[str, Any] = {}

    @property
    def token(self) -> str:
        return self.headers.get("Authorization", "").removeprefix("Bearer ")

    def answer(self, status: int, body: object = "") -> None:
        self.send_response(status)
        self.end_headers()
        if body:
            self.wfile.write(json.dumps(body).encode())

    def do_HEAD(self) -> None:
        self.answer(401 if self.token in self.refused else 200)

    def do_POST(self) -> None:
        calls = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        answers = {"chain.status": {"result": {"chain_id": "ab"}},
                   "access.get": self.access}
        self.answer(200, [{"id": call["id"], **answers[call["method"]]}
                          for call in calls])

    def do_GET(self) -> None:
        last = self.headers["Last-Event-ID"]
        first = self.path.partition("from=")[2]
        start = int(first) - 1 if first else len(self.sizes)
        sent = int(float(last)) if last else start
        if not self.path.startswith("/events"):
            self.answer(200, dict(self.headers))
        elif self.token in self.refused:
            self.answer(401, "the token has ended")
        elif self.headers.get("Last-Event-Block", block(sent)) != block(sent):
            self.answer(409, "a fork")
        else:
            self.stream(sent)

    def stream(self, sent: int) -> None:
        self.is_cut = False
        Node.opened += 1
        self.streams.append(self)
        try:
            self.answer(200)
            self.wfile.write(b": here you are\nid: %d\n\n" % sent)
            while not self.is_cut and self.token not in self.refused:
                if sent < len(self.sizes):
                    sent += 1
                    padding = "x" * self.sizes[sent - 1]
                    data = json.dumps({"block": block(sent), "x": padding},
                                      separators=(",", ":"))
                    self.wfile.write(
                        f"event: contract\nid: {sent}.1\ndata: {data}\n\n".encode())
                elif self.has_left():
                    return
            if not self.is_cut:
                self.wfile.write(
                    b'event: evicted\nid: %d\ndata: {"reason":"ended"}\n\n' % sent)
        except BrokenPipeError:
            pass
        finally:
            self.streams.remove(self)

    def has_left(self) -> bool:
        self.connection.settimeout(0.01)
        try:
            return bool(self.connection.recv(1) == b"")
        except TimeoutError:
            return False
        except ConnectionResetError:
            return True
        finally:
            self.connection.settimeout(None)

    def log_message(self, *_: Any) -> None:
        pass


def connect(authority: str = "server") -> http.client.HTTPSConnection:
    context = ssl.create_default_context(cafile=f"{authority}/ca.crt")
    return http.client.HTTPSConnection("127.0.0.1", PORT, timeout=PATIENCE_S,
                                       context=context)


class Case(unittest.TestCase):
    def setUp(self) -> None:
        Node.sizes, Node.refused, Node.opened = [1] * 10, set(), 0
        self.servers = {name: self.start_node(name) for name in ("c", "d")}
        self.addCleanup(until, lambda: not Node.streams)

    def start_node(self, name: str) -> socketserver.BaseServer:
        server = socketserver.ThreadingUnixStreamServer(name, Node)
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(Path(name).unlink, missing_ok=True)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def get(self, target: str,
            headers: Headers | None = None) -> http.client.HTTPResponse:
        connection = connect()
        connection.request("GET", target,
                           headers={"Host": "apps.example", **(headers or {})})
        response = connection.getresponse()
        self.addCleanup(connection.close)
        self.addCleanup(response.close)
        return response


class Site(Case):
    def test_the_host_chooses_the_origin(self) -> None:
        for host, page, status in (("apps", "explorer", 200), ("wallet", "wallet", 200),
                                   ("apps", "wallet", 404), ("wallet", "explorer", 404),
                                   ("other", "explorer", 403)):
            answer = self.get(f"/{page}/main.js", {"Host": f"{host}.example"})
            self.assertEqual(answer.status, status)
            answer.read()
        with socket.create_connection(("127.0.0.1", PORT), PATIENCE_S) as plain:
            plain.sendall(b"GET / HTTP/1.1\r\n\r\n")
            self.assertIn(b"use https://", plain.recv(4096))

    def test_the_node_gets_a_long_token_and_the_true_address(self) -> None:
        token = bearer("a" * 15000)
        seen = json.load(
            self.get("/files/a", {**token, "X-Forwarded-For": "192.0.2.1"}))
        self.assertEqual(seen["Authorization"], token["Authorization"])
        self.assertEqual(seen["X-Forwarded-For"], "127.0.0.1")

    def test_a_replaced_certificate_is_served(self) -> None:
        def served() -> bytes:
            connection = connect()
            connection.connect()
            with connection.sock as stream:
                return bytes(stream.getpeercert(True))

        old, stream = served(), self.get(PLAIN)
        shutil.copy("renewed/api.crt", "site.crt")
        until(lambda: "certificate_key: cannot use" in Path(sys.argv[2]).read_text())
        self.assertEqual(served(), old)
        shutil.copy("renewed/tls.key", "site.key")
        until(lambda: served() != old)
        Node.sizes.append(1)
        self.assertEqual(heights(stream, 1), [11])

    def test_the_index_is_for_readers(self) -> None:
        owner = {"result": {"rights": ["own"]}}
        reader = {"result": {"rights": ["read"]}}
        # A query that is allowed finds no index of this chain.
        for Node.access, statuses in (
                (reader, [200, 404, 404, 404]), (owner, [200, 404, 403, 403]),
                ({"result": {"rights": []}}, [403] * 4),
                ({"error": {"code": -32601}}, [503] * 4),
                ({"error": {"code": -32000}}, [503] * 4)):
            self.assertEqual([self.get(f"/index/main/{query}").status for query
                              in ("status", "assets", "transactions", "events")],
                             statuses)


def message(stream: http.client.HTTPResponse) -> dict[str, str]:
    """The next event, or nothing at the stream's end."""
    fields: dict[str, str] = {}
    while line := stream.readline().decode():
        if line == "\n" and "event" in fields:
            break
        name, _, value = line.strip().partition(": ")
        fields[name] = value
    return fields if "event" in fields else {}


def heights(stream: http.client.HTTPResponse, count: int) -> list[int]:
    events = [message(stream) for _ in range(count)]
    assert all(event.get("event") == "contract" for event in events), events
    return [int(float(event["id"])) for event in events]


class Sharing(Case):
    def test_the_same_query_and_token_share_a_stream(self) -> None:
        streams = [self.get(PLAIN, headers)
                   for headers in ({}, bearer("ann"), bearer("bob")) for _ in range(3)]
        streams += [self.get(SHARED, bearer(str(number))) for number in range(20)]
        Node.sizes += [1, 40000, 1]
        for stream in streams:
            self.assertEqual(heights(stream, 3), [11, 12, 13])
        self.assertEqual(Node.opened, 4)

    def test_an_ambiguous_query_is_not_shared(self) -> None:
        for query in (SHARED + "&shared=false", SHARED + "&%73hared=false",
                      PLAIN + "&cursor=a"):
            Node.opened = 0
            for token in "ann", "ann", "bob":
                self.assertEqual(self.get(query, bearer(token)).status, 200)
            self.assertEqual(Node.opened, 3)

    def test_a_viewer_resumes_at_its_own_position(self) -> None:
        first = self.get(PLAIN)
        Node.sizes += [1, 1, 1]
        self.assertEqual(heights(first, 3), [11, 12, 13])
        wishes = [("&from=11", {}, 11), ("&from=15", {}, 15), ("", {}, 14),
                  ("&from=1", {"Last-Event-ID": f"12.1@{block(12)}"}, 13),
                  ("", {"Last-Event-ID": "11.1", "Last-Event-Block": block(11)}, 12)]
        streams = [(self.get(PLAIN + query, headers), start)
                   for query, headers, start in wishes]
        self.assertEqual(Node.opened, 1)
        streams.append((self.get(PLAIN + "&from=3"), 3))
        self.assertEqual(
            self.get(PLAIN, {"Last-Event-ID": f"12.1@{block(1)}"}).status, 409)
        until(lambda: len(Node.streams) == 1)
        Node.sizes += [1, 1]
        for stream, start in streams:
            self.assertEqual(heights(stream, 16 - start), list(range(start, 16)))

    def test_a_slow_viewer_is_evicted_and_holds_nobody_up(self) -> None:
        slow, fast = self.get(PLAIN), self.get(PLAIN)
        Node.sizes += [8000] * 1000
        self.assertEqual(heights(fast, 1000), list(range(11, 1011)))
        last = 10
        while (event := message(slow))["event"] == "contract":
            last += 1
            self.assertEqual(event["id"], f"{last}.1")
        self.assertIn("too slow", json.loads(event["data"])["reason"])
        again = self.get(PLAIN, {"Last-Event-ID": event["id"]})
        self.assertEqual(heights(again, 1010 - last), list(range(last + 1, 1011)))

    def test_viewers_go_on_at_the_next_node(self) -> None:
        streams = [self.get(SHARED, bearer(token)) for token in ("ann", "bob")]
        Node.sizes.append(1)
        for stream in streams:
            self.assertEqual(heights(stream, 1), [11])
        time.sleep(1)  # A stream that ends sooner is left to the client to repeat.
        Path("c").unlink()
        Node.streams[0].is_cut = True
        Node.sizes += [1, 1]
        for stream in streams:
            self.assertEqual(heights(stream, 2), [12, 13])
        until(lambda: [node.connection.getsockname() for node in Node.streams] == ["d"])

    def test_a_token_ends_only_its_own_stream(self) -> None:
        opener, other, kept = [self.get(SHARED, bearer(name))
                               for name in ("ann", "bob", "eve")]
        Node.refused = {"ann", "bob"}
        for stream in opener, other:
            self.assertIn(message(stream).get("event"), ("evicted", None))
            self.assertEqual(message(stream), {})
        refusal = self.get(SHARED, bearer("bob"))
        self.assertEqual((refusal.status, json.load(refusal)),
                         (401, "the token has ended"))
        Node.sizes.append(1)
        self.assertEqual(heights(kept, 1), [11])
        late = self.get(SHARED + "&from=12", bearer("joe"))
        Node.refused.add("joe")
        self.assertIn("has ended", message(late)["data"])

    def test_tokens_take_turns_and_leave_room_for_shared_streams(self) -> None:
        oldest, _ = self.get(PLAIN, bearer("ann")), self.get(PLAIN, bearer("bob"))
        self.assertEqual(self.get(SHARED, bearer("eve")).status, 200)
        self.assertEqual(self.get(PLAIN, bearer("eve")).status, 200)
        self.assertIn("others wait", message(oldest)["data"])

    def test_a_fragment_does_not_share_a_private_stream(self) -> None:
        """libcurl would cut it off, so the node would not see `shared`."""
        self.assertEqual(self.get(PLAIN + "#&shared=true", bearer("ann")).status, 400)


unittest.main(argv=sys.argv[:1])
