# SPDX-License-Identifier: Apache-2.0
"""service.py API PORT: the requests of service.sh, which prepares the node."""
import gzip
import http.server
import json
import queue
import select
import socket
import socketserver
import sys
import threading
import time
import unittest
from decimal import Decimal
from pathlib import Path
from typing import Any

import pruned
from client import EXPLORER_BYTES_MAX, Site

API_PORT, PORT = int(sys.argv[1].split(":")[1]), int(sys.argv[2])
TOKEN = {"Authorization": "Bearer " + Path("token").read_text().strip()}
CONNECTIONS_MAX = 256
BODY_MAX = 4 << 20


def read_all(client: socket.socket) -> bytes:
    with client.makefile("rb") as stream:
        return stream.read()


class Case(unittest.TestCase):
    def site(self, port: int) -> Site:
        site = Site(port)
        self.addCleanup(site.connection.close)
        return site

    def setUp(self) -> None:
        self.node = self.site(API_PORT)
        self.main, self.wallet = self.site(PORT), self.site(PORT + 1)


class Pages(Case):
    def test_the_explorer_is_small(self) -> None:
        self.assertLessEqual(self.main.explorer_bytes(), EXPLORER_BYTES_MAX)

    def test_files_are_compressed_and_revalidated(self) -> None:
        path = "/explorer/main.js"
        plain = self.main.ask(path, {"Accept-Encoding": "br, gzip;q=0"})
        packed = self.main.ask(path, {"Accept-Encoding": "br, gzip"})
        self.assertEqual(gzip.decompress(packed.body), plain.body)
        known = {"If-None-Match": plain.headers["ETag"]}
        self.assertEqual(self.main.ask(path, known).status, 304)
        self.assertNotEqual(packed.headers["ETag"], plain.headers["ETag"])
        head = self.main.ask(path, method="HEAD")
        self.assertEqual(int(head.headers["Content-Length"]), len(plain.body))
        self.assertEqual(self.main.ask("/none", method="HEAD").status, 404)
        self.assertEqual(self.main.ask(path).body, plain.body)

    def test_every_answer_has_a_strict_policy(self) -> None:
        for path in "/explorer/", "/config.json", "/index/main/status", "/no":
            headers = self.main.ask(path).headers
            policy = headers["Content-Security-Policy"]
            self.assertIn("default-src 'none'", policy)
            self.assertIn("frame-ancestors 'none'", policy)
            self.assertNotIn("unsafe", policy)
            self.assertEqual(headers["X-Content-Type-Options"], "nosniff")

    def test_the_wallet_has_its_own_origin(self) -> None:
        self.assertEqual(self.wallet.ask("/config.json").json(), {
            "origin": self.main.origin, "wallet_origin": self.wallet.origin})
        self.assertEqual(self.main.ask("/wallet/").headers["Location"],
                         self.wallet.origin + "/wallet/")
        self.assertEqual(self.main.ask("/wallet/main.js").status, 404)
        self.assertEqual(self.wallet.ask("/explorer/main.js").status, 404)

    def test_no_path_leaves_a_page(self) -> None:
        for path in ("../wallet/main.js", "%2e%2e/wallet/main.js", "../../stamp",
                     "..%2fwallet/main.js", "main.js/", "x" * 600 + ".js"):
            self.assertEqual(self.main.ask("/explorer/" + path).status, 404)
        self.assertEqual(self.main.ask("/" + "x" * 2048).status, 414)
        self.assertEqual(self.main.ask("/ide/main.js").status, 404)

    def test_only_its_own_name_is_answered(self) -> None:
        for host, status in ("other.example", 403), ("localhost", 307):
            answer = self.main.ask("/explorer/", {"Host": f"{host}:{PORT}"})
            self.assertEqual(answer.status, status)
        proxied = self.site(PORT + 5)
        self.assertEqual(proxied.ask("/config.json").status, 403)
        answer = proxied.ask("/config.json", {"Host": "wallet.example"})
        self.assertEqual(answer.json()["wallet_origin"],
                         "https://wallet.example")

    def test_only_three_methods_are_served(self) -> None:
        for method in "PUT", "DELETE", "OPTIONS":
            for path in "/explorer/", "/files/a":
                self.assertEqual(self.main.ask(path, method=method).status, 501)

    def test_a_redirect_repeats_a_long_target(self) -> None:
        target = "/explorer/?" + "x" * 2000
        answer = self.main.ask(target, {"Host": f"localhost:{PORT}"})
        self.assertEqual(answer.headers["Location"], self.main.origin + target)


class Limits(Case):
    """The API, the explorer's port and the wallet's port have the same ones."""
    PORTS = API_PORT, PORT, PORT + 1

    def send(self, port: int, request: str) -> socket.socket:
        """HOST in the request stands for the Host field."""
        client = socket.create_connection(("127.0.0.1", port), 60)
        self.addCleanup(client.close)
        client.sendall(request.replace("HOST", f"Host: 127.0.0.1:{port}").encode())
        return client

    def assert_refused(self, clients: list[socket.socket], status: int) -> None:
        """All get the same answer, and then the end of the connection."""
        answers = {read_all(client) for client in clients}
        self.assertEqual(len(answers), 1, answers)
        self.assertEqual(answers.pop()[:12], b"HTTP/1.1 %d" % status)

    def test_large_and_malformed_requests_are_refused(self) -> None:
        get, post = "GET / HTTP/1.1\r\nHOST\r\n", "POST /rpc HTTP/1.1\r\nHOST\r\n"
        chunked = post + "Transfer-Encoding: chunked\r\n"
        for status, request in (
                (414, "GET /" + "x" * 2048),
                (431, get + "X: " + "x" * (16 << 10)),
                (431, get + "X: x\r\n" * 64),
                (413, post + f"Content-Length: {BODY_MAX + 1}\r\n\r\n"),
                (413, chunked + f"\r\n{BODY_MAX + 1:x}\r\n"),
                (400, chunked + "Content-Length: 1\r\n\r\n"),
                (400, get + "HOST\r\n\r\n"),
                (400, get + " folded\r\n\r\n"),
                (505, "GET / HTTP/2.0\r\nHOST\r\n\r\n")):
            with self.subTest(request[:80]):
                self.assert_refused(
                    [self.send(port, request) for port in self.PORTS], status)

    def test_a_request_that_drips_is_cut(self) -> None:
        self.assertEqual(self.main.ask("/config.json").status, 200)
        bodies = [self.send(port, "POST /rpc HTTP/1.1\r\nHOST\r\n"
                            "Content-Length: 2\r\n\r\n{") for port in self.PORTS]
        heads = [self.send(port, "GET / HTTP/1.1\r\nX: ") for port in self.PORTS]
        dripping = set(heads)
        for _ in range(1000):  # far fewer bytes than a head may have
            dripping -= set(select.select(dripping, [], [], 0.1)[0])
            if not dripping:
                break
            for client in dripping:
                client.sendall(b"x")
        self.assertFalse(dripping)
        self.assert_refused(heads, 408)
        self.assert_refused(bodies, 408)
        # An idle connection has no such deadline.
        self.assertEqual(self.main.ask("/config.json").status, 200)

    def test_incomplete_bodies_have_a_common_limit(self) -> None:
        head = ("POST /none HTTP/1.1\r\nHOST\r\nExpect: 100-continue\r\n"
                f"Content-Length: {BODY_MAX}\r\n\r\n")
        refused = []
        for port in self.PORTS:
            # The first caller leaves the last place to another.
            for address, count in ("192.0.2.1", 7), ("192.0.2.2", 1):
                named = head.replace("HOST", f"HOST\r\nX-Forwarded-For: {address}")
                for _ in range(count):
                    kept = self.send(port, named)
                    self.assertEqual(kept.recv(100), b"HTTP/1.1 100 Continue\r\n\r\n")
                refused.append(self.send(port, named))
                self.assertTrue(select.select(refused[-1:], [], [], 60)[0])
        self.assert_refused(refused, 503)
        short = "POST /rpc HTTP/1.1\r\nHOST\r\nContent-Length: 2\r\n\r\n{}"
        for port in self.PORTS:
            self.assertNotEqual(self.send(port, short).recv(12), b"HTTP/1.1 503")
        kept.sendall(bytes(BODY_MAX))
        self.assertEqual(kept.recv(12), b"HTTP/1.1 405")

    def test_leaked_connections_refuse_nobody(self) -> None:
        request = "HEAD /config.json HTTP/1.1\r\nHOST\r\n\r\n"
        for _ in range(CONNECTIONS_MAX + 50):
            self.assertEqual(self.send(PORT + 2, request).recv(12), b"HTTP/1.1 200")

    def test_one_browser_leaves_connections_to_others(self) -> None:
        def subscribe(address: str) -> bytes:
            return self.send(PORT + 3, "GET /events?chain=main HTTP/1.1\r\nHOST\r\n"
                             f"X-Forwarded-For: {address}\r\n\r\n").recv(12)

        for _ in range(CONNECTIONS_MAX * 3 // 4 + 1):
            self.assertEqual(subscribe("192.0.2.1"), b"HTTP/1.1 200")
        self.assertEqual(subscribe("192.0.2.1"), b"HTTP/1.1 503")
        self.assertEqual(subscribe("192.0.2.2"), b"HTTP/1.1 200")

    def test_a_client_that_closes_its_half_gets_its_answer(self) -> None:
        path = f"/files/main/{'0' * 64}/0"
        client = self.send(PORT, f"GET {path} HTTP/1.1\r\nHOST\r\n\r\n")
        client.shutdown(socket.SHUT_WR)
        self.assertEqual(client.recv(12), b"HTTP/1.1 404")

    def test_a_body_may_be_chunked_or_missing(self) -> None:
        post = "POST /rpc HTTP/1.1\r\nHOST\r\nConnection: close\r\n"
        call = '{"jsonrpc":"2.0","id":1,"method":"chain.status","params":["main"]}'
        chunks = "".join(f"1\r\n{c}\r\n" for c in call) + "0\r\n\r\n"
        self.assertIn(b'"result"', read_all(self.send(
            PORT, post + "Transfer-Encoding: chunked\r\n\r\n" + chunks)))
        self.assertIn(b"-32700", read_all(self.send(PORT, post + "\r\n")))


class Rights(Case):
    def test_other_sites_are_refused(self) -> None:
        for headers in ({"Origin": self.wallet.origin}, {"Origin": "null"},
                        {"Sec-Fetch-Site": "same-site"}):
            self.assertEqual(self.main.ask("/rpc", headers, b"{}").status, 403)
            for path in "/events?chain=main", "/index/main/status", "/files/a":
                self.assertEqual(self.main.ask(path, headers).status, 403)

    def test_only_the_wallet_of_a_faucet_asks_for_funds(self) -> None:
        path, wallet = "/faucet/main/vt1abc", self.site(PORT + 3)
        for site in self.wallet, self.site(PORT + 2):
            self.assertEqual(site.ask(path, body=b"").status, 405)
        self.assertEqual(wallet.ask(path).status, 405)
        foreign = {"Origin": self.main.origin}
        self.assertEqual(wallet.ask(path, foreign, b"").status, 403)
        for wish in "", "main", "main/", "/a", "a/b/c", "../a", "a/" + "b" * 127:
            self.assertEqual(wallet.ask("/faucet/" + wish, body=b"").status, 400)
        self.assertIs(wallet.ask("/config.json").json()["faucet"], True)
        self.assertEqual(wallet.ask(path, body=b"").status, 202)
        self.assertEqual(wallet.ask(path + "d", body=b"").status, 429)
        self.assertEqual(str(Path("faucet").readlink()), "main/vt1abc")
        Path("faucet").unlink()

    def test_the_trust_in_local_callers_is_not_lent(self) -> None:
        self.assertIn("result", self.node.call("chain.status", chain="scratch"))
        for site in self.main, self.wallet:
            self.assertIn("error", site.call("chain.status", chain="scratch"))
            self.assertIn("result",
                          site.call("chain.status", TOKEN, chain="scratch"))
            refusal = site.call("chain.resume_voting", chain="main")
            self.assertEqual(refusal["error"]["code"], -32005)
            self.assertEqual(site.ask("/events?chain=scratch").status, 404)

    def test_a_private_index_needs_the_token(self) -> None:
        path = "/index/scratch/holders?asset=" + "00" * 32
        hidden = self.main.ask(path)
        self.assertEqual(hidden.status, 403)
        self.assertEqual(hidden.body, self.main.ask("/index/no/status").body)
        wrong = {"Authorization": TOKEN["Authorization"][:-4] + "0000"}
        self.assertEqual(self.main.ask(path, wrong).status, 401)
        self.assertEqual(len(self.main.ask(path, TOKEN).json()["items"]), 2)


class SQLite(Case):
    port = PORT

    def setUp(self) -> None:
        super().setUp()
        self.main = self.site(self.port)
        self.status = self.rpc("chain.status")
        deadline = time.monotonic() + 60
        while ((self.main.query("main/status")["height"] or 0) <
               self.status["executed_height"]):
            self.assertLess(time.monotonic(), deadline, "the index is behind")
            time.sleep(0.05)

    def rpc(self, method: str, **params: Any) -> Any:
        return self.node.call(method, chain="main", **params)["result"]

    def items(self, name: str, /, **params: Any) -> list[Any]:
        """All items, which pages of one must give as one large page does."""
        whole = self.main.query("main/" + name, count=200, **params)
        page = self.main.query("main/" + name, count=1, **params)
        items: list[Any] = page["items"]
        while page["next"] is not None:
            params["from"] = page["next"]
            page = self.main.query("main/" + name, count=1, **params)
            self.assertEqual(len(page["items"]), 1)
            items += page["items"]
        self.assertEqual((items, None), (whole["items"], whole["next"]))
        return items

    def test_transactions_equal_the_nodes(self) -> None:
        items = self.items("transactions")
        self.assertEqual(len(items), self.status["txs_total"])
        places = [(item["height"], item["index"]) for item in items]
        self.assertEqual(places, sorted(places, reverse=True))
        for item in items:
            known = self.rpc("tx.get", id=item["id"])
            self.assertEqual(item["tx"], known["tx"])
            self.assertEqual(item["run"], known.get("run"))
            self.assertEqual(item["fee"], known["receipt"]["fee"])
        payments = [i for i in items if i["tx"]["kind"] == "transfer"]
        self.assertEqual(self.items("transactions", kind="transfer"), payments)
        self.assertEqual(
            self.items("transactions", subject=payments[0]["tx"]["to"]),
            payments)
        self.assertEqual(self.items("transactions", kind="' OR ''='"), [])

    def test_events_are_filtered(self) -> None:
        items = self.items("events")
        self.assertEqual([item["name"] for item in items[:2]],
                         ["Approval", "Transfer"])
        run = self.rpc("tx.get", id=items[0]["tx"])["run"]
        self.assertEqual(items[0]["fields"], run["events"][0]["fields"])
        contract = items[0]["contract"]
        self.assertEqual([item["address"] for item in self.items("contracts")],
                         [contract])
        self.assertEqual(self.items("events", contract=contract), items)
        self.assertEqual(
            self.items("events", contract=contract, name="Approval"), items[:1])

    def test_holders_are_sorted_by_amount(self) -> None:
        items = self.items("holders", asset="00" * 32)
        amounts = [Decimal(item["amount"]) for item in items]
        self.assertGreaterEqual(len(items), 4)
        self.assertEqual(amounts, sorted(amounts, reverse=True))
        for item, amount in zip(items, amounts):
            known = self.rpc("balance.get", address=item["address"],
                             asset="00" * 32)
            self.assertEqual(amount, Decimal(known["amount"]))

    def test_assets_are_found_by_their_beginning(self) -> None:
        def symbols(**params: str) -> list[str]:
            return [item["symbol"] for item in self.items("assets", **params)]

        self.assertEqual(symbols(), sorted(
            ["GOAL", "GOLD", "IRON", "BVC", self.status["gas"]["symbol"]]))
        self.assertEqual(symbols(symbol="gO"), ["GOAL", "GOLD"])
        self.assertCountEqual(symbols(name="GOLD. B"), ["GOAL", "GOLD"])
        self.assertEqual(symbols(name="铁"), ["IRON"])
        self.assertEqual(symbols(name="%"), [])
        iron = self.items("assets", symbol="iron")[0]["id"]
        self.assertEqual(symbols(id=iron[:8].upper()), ["IRON"])

    def test_transactions_are_found_by_their_memo(self) -> None:
        memo = '<b>"账本"</b>'
        found = self.items("transactions", subject=f"ref:{memo}")
        self.assertEqual([item["tx"]["memo"] for item in found], [memo])

    def test_a_series_ends_with_the_chains_totals(self) -> None:
        items = self.main.query("main/series", span_ms=10 ** 17,
                                count=200)["items"]
        heights = [item["height"] for item in items]
        self.assertEqual(heights, sorted(set(heights)))
        self.assertEqual(heights[0], 1)
        self.assertEqual(items[-1]["transactions"], self.status["txs_total"])
        self.assertGreater(items[-1]["burned"], 0)
        self.assertAlmostEqual(items[-1]["burned"], float(self.status["burned"]))
        if heights[-1] == self.status["executed_height"]:
            self.assertAlmostEqual(items[-1]["emitted"],
                                   float(self.status["emitted"]))
        fees = sum(float(item["fee"]) for item in self.items("transactions"))
        self.assertAlmostEqual(items[-1]["fees"], fees)
        self.assertEqual(
            len(self.main.query("main/series", span_ms=0)["items"]), 1)

    def test_errors_have_their_status(self) -> None:
        self.assertEqual(self.main.query("trade/status"), {"height": None})
        self.assertEqual(self.main.ask("/index/trade/assets").status, 404)
        self.assertEqual(self.main.ask("/index/main/assets?a=1").status, 400)


class PostgreSQL(SQLite):
    port = PORT + 2


class MockNode(http.server.BaseHTTPRequestHandler):
    """Node b has every file and node a has none. Streams are numbered lines."""
    LINES = 400_000
    left: queue.Queue[bool] = queue.Queue()

    def do_GET(self) -> None:
        is_missing = (self.path.startswith("/files/") and
                      self.connection.getsockname() == "a")
        self.send_response(404 if is_missing else 200)
        self.end_headers()
        if self.path == "/events?long":
            for first in range(0, self.LINES, 1000):
                self.wfile.write(b"".join(b"%49d\n" % line for line
                                          in range(first, first + 1000)))
        elif self.path == "/events?idle":
            self.wfile.write(b":\n")
            self.left.put(self.rfile.read() == b"")
        else:
            self.wfile.write(json.dumps(dict(self.headers)).encode())

    def do_POST(self) -> None:
        """Node a may lose its answer. The others are the error that is asked for."""
        call = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        name = self.connection.getsockname()
        if not call["lose"] or name != "a":
            self.send_response(call.get(name) or call["status"])
            self.end_headers()
            self.wfile.write(b'{"id":1,"error":{"code":%d}}' % call["code"])

    def log_message(self, *_: Any) -> None:
        pass


class Proxy(Case):
    def start_mocks(self) -> None:
        for name in "a", "b":
            server = socketserver.ThreadingUnixStreamServer(name, MockNode)
            threading.Thread(target=server.serve_forever, args=[0.01]).start()
            self.addCleanup(Path(name).unlink)
            self.addCleanup(server.server_close)
            self.addCleanup(server.shutdown)

    def test_archives_are_followed_without_the_token(self) -> None:
        node, site = pruned.Node({}, "a"), self.site(PORT + 4)
        self.addCleanup(Path("a").unlink)
        self.addCleanup(node.server.server_close)
        self.addCleanup(node.server.shutdown)
        token = {"Authorization": f"Bearer {pruned.TOKEN}"}
        pruned.check(lambda _, method: str(site.call(method, token)), node)
        archive = pruned.Node(pruned.FOUND)
        node.answer = pruned.pruned(archive.url)
        for node.access in {"result": {"rights": ["own"]}}, pruned.error(-32601, ""):
            self.assertEqual(site.call("tx.get", token)["error"], node.answer["error"])
        self.assertEqual(archive.tokens, [])

    def test_no_refusal_is_passed_on_after_a_lost_answer(self) -> None:
        self.start_mocks()
        site = self.site(PORT + 4)
        for status, code in (200, -32000), (200, -32001), (200, -32006), (403, 0):
            for method, lose, expected in (("tx.submit", False, status),
                                           ("tx.submit", True, 502),
                                           ("chain.status", True, status)):
                call = {"method": method, "lose": lose, "status": status, "code": code}
                with self.subTest(call):
                    answer = site.ask("/rpc", body=json.dumps(call).encode())
                    self.assertEqual(answer.status, expected)

    def test_a_sign_out_fails_unless_each_reached_node_ends_it(self) -> None:
        self.start_mocks()
        site = self.site(PORT + 4)
        for a, b, expected in ((200, 200, 200), (401, 200, 200), (200, 401, 200),
                               (401, 401, 401), (429, 200, 429), (200, 503, 503),
                               (503, 401, 503), (0, 200, 502), (0, 401, 502)):
            call = {"method": "access.sign_out", "lose": not a, "code": 0,
                    "a": a, "b": b}
            with self.subTest(call):
                answer = site.ask("/rpc", body=json.dumps(call).encode())
                self.assertEqual(answer.status, expected)

    def test_without_a_node_it_says_so(self) -> None:
        site = self.site(PORT + 4)
        self.assertEqual(site.ask("/rpc", body=b"{}").status, 502)
        for path in "/events", "/files/a", "/index/main/status":
            self.assertEqual(site.ask(path).status, 502)

    def test_a_file_comes_from_the_node_that_has_it(self) -> None:
        self.start_mocks()
        answer = self.site(PORT + 4).ask("/files/a", {**TOKEN, "Cookie": "a"})
        self.assertEqual(answer.status, 200)
        self.assertEqual(answer.json(), {
            **TOKEN, "Host": "localhost", "Accept": "*/*", "User-Agent": "vtchain",
            "VTChain-Exposed": "1", "X-Forwarded-For": "127.0.0.1"})

    def test_a_stream_larger_than_all_buffers_stays_whole(self) -> None:
        self.start_mocks()
        lines = self.site(PORT + 4).ask("/events?long").body.split()
        self.assertTrue(list(map(int, lines)) == list(range(MockNode.LINES)))

    def test_a_stream_has_no_chunks_in_http_1_0(self) -> None:
        self.start_mocks()
        # The timeout is below the 30 s after which the server closes in any case.
        with socket.create_connection(("127.0.0.1", PORT + 4), 25) as proxy:
            proxy.sendall(b"GET /events HTTP/1.0\r\n"
                          b"Host: 127.0.0.1:%d\r\n\r\n" % (PORT + 4))
            head, body = read_all(proxy).split(b"\r\n\r\n")
        self.assertEqual(head.count(b"Connection: close"), 1)
        self.assertEqual(json.loads(body)["VTChain-Exposed"], "1")

    def test_a_subscription_ends_with_its_browser(self) -> None:
        self.start_mocks()
        with socket.create_connection(("127.0.0.1", PORT + 4), 60) as browser:
            browser.sendall(b"GET /events?idle HTTP/1.1\r\n"
                            b"Host: 127.0.0.1:%d\r\n\r\n" % (PORT + 4))
            self.assertIn(b"text/event-stream", browser.recv(4096))
        self.assertTrue(MockNode.left.get(timeout=60))


unittest.main(argv=sys.argv[:1])
