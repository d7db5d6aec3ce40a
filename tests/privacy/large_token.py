# SPDX-License-Identifier: Apache-2.0
"""The user of large_token.sh: large_token.py API PORT"""
import http.client
import json
import uuid
from pathlib import Path

from oidc import API, PORT, ask, start_provider, token, until

SITE, WALLET, ETHEREUM = (f"127.0.0.1:{PORT + offset}" for offset in (1, 2, 3))
LARGE = token(roles=[str(uuid.uuid4()) for _ in range(200)] + ["readers"],
              other_claims="x" * 1200)
BEARER = {"Authorization": f"Bearer {LARGE}", "VTChain-Exposed": "1"}
UPGRADE = {"Connection": "Upgrade", "Upgrade": "websocket",
           "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "A" * 22 + "=="}


def send(address: str, path: str, headers: dict[str, str],
         body: str | None = None) -> http.client.HTTPResponse:
    connection = http.client.HTTPConnection(address, timeout=90)
    connection.request("POST" if body else "GET", path, body,
                       {"Content-Type": "application/json", **headers})
    return connection.getresponse()


def is_answered(address: str, path: str, headers: dict[str, str],
                method: str, *params: str) -> bool:
    call = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params})
    with send(address, path, headers, call) as response:
        return response.status == 200 and "result" in json.load(response)


assert len(LARGE) > 12_000
Path("large.token").touch(0o600)
Path("large.token").write_text(LARGE)
start_provider()
until(lambda: ask(LARGE) == ["read", "subscribe"])
for address in (API, SITE, WALLET):
    assert is_answered(address, "/rpc", BEARER, "chain.status", "main"), address
    assert not is_answered(address, "/rpc", {"VTChain-Exposed": "1"},
                           "chain.status", "main"), address
    with send(address, "/events?chain=main&types=final", BEARER) as stream:
        assert stream.status == 200, (address, stream.read())
assert not is_answered(ETHEREUM, "/", {}, "eth_blockNumber")
for path, headers in (("/", BEARER), (f"/{LARGE}", {})):
    assert is_answered(ETHEREUM, path, headers, "eth_blockNumber"), len(path)
    with send(ETHEREUM, path, headers | UPGRADE) as socket:
        assert socket.status == 101, len(path)
with send(ETHEREUM, "/" + "a" * 16384, {}) as refusal:
    assert refusal.status == 431
