# SPDX-License-Identifier: Apache-2.0
"""Requests to the web service, for service.py and bench.py."""
import http.client
import json
import re
from typing import Any, NamedTuple
from urllib.parse import urlencode

EXPLORER_BYTES_MAX = 200 << 10
Headers = dict[str, str]


class Answer(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    def json(self) -> Any:
        return json.loads(self.body)


class Site:
    """One loopback port, with a connection that is kept."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.origin = f"http://127.0.0.1:{port}"
        self.connection = http.client.HTTPConnection("127.0.0.1", port, 60)

    def ask(self, target: str, headers: Headers | None = None,
            body: bytes | None = None, method: str = "") -> Answer:
        method = method or ("GET" if body is None else "POST")
        self.connection.request(method, target, body, headers or {})
        response = self.connection.getresponse()
        return Answer(response.status, response.headers, response.read())

    def call(self, method: str, headers: Headers | None = None,
             **params: Any) -> Any:
        """Returns the whole JSON-RPC response."""
        call = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        return self.ask("/rpc", headers, json.dumps(call).encode()).json()

    def query(self, path: str, **params: Any) -> Any:
        answer = self.ask(f"/index/{path}?{urlencode(params)}".rstrip("?"))
        assert answer.status == 200, answer
        return answer.json()

    def explorer_bytes(self) -> int:
        """What a browser downloads for the explorer."""
        page = self.ask("/explorer/").body
        names = re.findall(r'(?:src|href)="([^"]+)"', page.decode())
        answers = [self.ask(f"/explorer/{name}", {"Accept-Encoding": "gzip"})
                   for name in names]
        assert "main.js" in names and all(a.status == 200 for a in answers)
        return len(page) + sum(len(answer.body) for answer in answers)
