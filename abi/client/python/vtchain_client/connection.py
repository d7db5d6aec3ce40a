# SPDX-License-Identifier: Apache-2.0
"""Requests to one node, without retries."""
import json
import re
import ssl
import time
import weakref
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from email.utils import parsedate_to_datetime
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from typing import Any
from urllib.parse import urlsplit

from .api import NODE_METHODS, Methods, RpcCode
from .archives import follow
from .errors import (AccessError, InputError, RejectedError, RpcError,
                     UnavailableError, VTChainError)
from .pool import Pool

# Twice the largest response of a node.
RESPONSE_MAX = 16 << 20
TRANSIENT = (RpcCode.BUSY, RpcCode.TIME_OVER, RpcCode.HALTED, RpcCode.INTERNAL)
LOOPBACK = r"localhost|127(\.\d+){3}|::1"


@dataclass(frozen=True)
class Endpoint:
    """A node with a token of its own."""

    url: str
    token: str | None = field(default=None, repr=False)


class Connection:
    def __init__(self, endpoint: Endpoint, chain: str, timeout: float,
                 tls: ssl.SSLContext | None) -> None:
        self.url = endpoint.url if "://" in endpoint.url else f"http://{endpoint.url}"
        self.chain, self.timeout, self.rpc = chain, timeout, Methods(self.call)
        try:
            parts = urlsplit(self.url)
            self._host, self._port = parts.hostname or "", parts.port
            if (parts.scheme not in ("http", "https") or "@" in parts.netloc
                    or not self._host):
                raise ValueError
        except ValueError:
            raise InputError("the address of a node is a URL such as "
                             "https://node1.example:7201") from None
        self.pool = Pool()
        self._date: str | None = None
        weakref.finalize(self, self.pool.close)
        self._path = parts.path.rstrip("/")
        self._tls, self._given_tls = None, tls
        if parts.scheme == "https":
            self._tls = tls or ssl.create_default_context()
        self._headers: dict[str, str] = {}
        if token := (endpoint.token or "").strip():
            if not self._tls and not re.fullmatch(LOOPBACK, self._host):
                raise InputError(f"a token would travel unencrypted to {self._host}; "
                                 "use https://")
            if not re.fullmatch("[!-~]+", token):
                raise InputError("the token is malformed")
            self._headers["Authorization"] = f"Bearer {token}"

    def call(self, method: str, params: dict[str, Any]) -> Any:
        params = {key: value for key, value in params.items() if value is not None}
        if method not in NODE_METHODS:
            params["chain"] = self.chain
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        body = json.dumps(request).encode()

        def ask_without_token(url: str) -> Any:
            return Connection(Endpoint(url), self.chain, self.timeout,
                              self._given_tls).post("/rpc", body)

        match follow(method, self.url, self.post("/rpc", body), ask_without_token):
            case {"error": {"code": code, "message": message} as error}:
                raise self._error_of(code, message, error.get("data"))
            case {"result": result}:
                return result
        raise self.unavailable("the response is not JSON-RPC")

    def post(self, path: str, body: bytes, media: str = "application/json") -> Any:
        """Returns the JSON of the response."""
        with self.open(path, body, {"Content-Type": media}, self.timeout) as response:
            self._date = response.getheader("Date")
            return self.parse(response.read(RESPONSE_MAX))

    @contextmanager
    def open(self, path: str, body: bytes | None, headers: dict[str, str],
             silence: float) -> Iterator[HTTPResponse]:
        """Also translates the failures of reading the response.

        It never repeats a request, because `deliver` must know of every copy.
        """
        http = self.pool.take() or (
            HTTPSConnection(self._host, self._port, context=self._tls)
            if self._tls else HTTPConnection(self._host, self._port))
        is_reusable = False
        http.timeout = self.timeout
        try:
            http.request("POST" if body else "GET", self._path + path, body,
                         self._headers | headers)
            socket = http.sock
            with closing(http.getresponse()) as response:
                if response.status != 200:
                    raise self._refusal(response)
                socket.settimeout(silence)
                yield response
                is_reusable = body is not None and response.isclosed()
        except ssl.SSLCertVerificationError as error:
            raise AccessError(f"{self.url}: TLS failed: {error}") from error
        except (OSError, HTTPException) as error:
            raise self.unavailable(error) from error
        finally:
            if is_reusable:
                self.pool.keep(http)
            else:
                http.close()

    def clock_ms(self) -> int:
        """Returns the node's time at its last answer, or ours if a proxy hides it."""
        with suppress(ValueError, OverflowError):
            return int(parsedate_to_datetime(self._date or "").timestamp() * 1000)
        return int(time.time() * 1000)

    def parse(self, text: bytes) -> Any:
        try:
            return json.loads(text)
        except (ValueError, RecursionError) as error:
            raise self.unavailable("the response is not JSON") from error

    def unavailable(self, reason: object) -> UnavailableError:
        return UnavailableError(f"{self.url}: {reason}")

    def _refusal(self, response: HTTPResponse) -> VTChainError:
        status, text = response.status, response.read(200).decode(errors="replace")
        reason = f"HTTP {status}: {text.strip()}"
        if status >= 500 or status in (408, 429):
            return self.unavailable(reason)
        return AccessError(f"{self.url}: {reason}")

    def _error_of(self, code: int, message: str, data: Any) -> VTChainError:
        if code == RpcCode.REFUSED:
            return RejectedError(message, (data or {}).get("code", ""), data)
        if code == RpcCode.DENIED:
            denial = AccessError(message)
            denial.reason = data.get("reason") if isinstance(data, dict) else None
            denial.__cause__ = RpcError(message, code, data)
            return denial
        if code in TRANSIENT:
            return self.unavailable(message)
        return RpcError(message, code, data)
