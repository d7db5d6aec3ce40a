# SPDX-License-Identifier: Apache-2.0
"""A toy ledger for newplugin.c, and the command that drives it in tests.

    ledger.py serve PORT          run it on the loopback interface
    ledger.py check COMMAND...    run a conformance command against a new one
    ledger.py drive URL VERB...   the `ledger.command` of the conformance tests

A request is a POST of words, which start with the network's id. An answer is
"ok", its words, and "end".

    tip                                      HEIGHT
    block HEIGHT                             ID PARENT, then for each transfer
                                             ID FROM TO MEMO NUMBER AMOUNT
    balance ADDRESS                          AMOUNT
    pay VAULT NUMBER TO AMOUNT SIGNATURE...  nothing

A single word is an anchor, and its receipt repeats it.
"""
from __future__ import annotations

import hashlib
import http.client
import http.server
import secrets
import shlex
import subprocess
import sys
import threading
import urllib.parse
from typing import NamedTuple

NETWORK = "toy:1"
FAUCET = "0" * 64
BLOCK_TRANSFERS_MAX = 50
REQUEST_MAX = 4096


def digest(text: str) -> str:
    """The tagged hash of the host's vt.crypto/1."""
    tag = hashlib.sha256(b"toy").digest()
    return hashlib.sha256(tag + tag + text.encode()).hexdigest()


class Transfer(NamedTuple):
    id: str
    sender: str
    recipient: str
    memo: int
    number: int
    amount: int


class Block(NamedTuple):
    id: str
    transfers: list[Transfer]


class Ledger:
    def __init__(self) -> None:
        self.blocks = [Block(secrets.token_hex(32), [])]
        self.pending: list[Transfer] = []

    def mined(self) -> list[Transfer]:
        return [t for block in self.blocks for t in block.transfers]

    def do_tip(self) -> list[object]:
        return [len(self.blocks) - 1]

    def do_block(self, height: str) -> list[object]:
        block = self.blocks[int(height)]
        words = [word for transfer in block.transfers for word in transfer]
        return [block.id, self.blocks[int(height) - 1].id, *words]

    def do_balance(self, address: str) -> list[object]:
        return [balance(self.mined(), address)]

    def do_pay(
        self, vault: str, number: str, to: str, amount: str, *signatures: str
    ) -> list[object]:
        _, threshold, *keys = vault.split(",")
        text = f"{vault} {number} {to} {amount} {NETWORK}"
        signers = {k for k, s in zip(keys, signatures) if s == digest(f"{text} {k}")}
        if len(signers) < int(threshold):
            raise PermissionError
        known = self.mined() + self.pending
        name = digest(f"{vault} {number}")
        if all(transfer.id != name for transfer in known):
            if not 0 <= int(amount) <= balance(known, digest(vault)):
                raise ValueError
            self.pending.append(
                Transfer(name, digest(vault), to, 0, int(number), int(amount))
            )
        return []

    # The other requests stand for wallets and miners.

    def do_fund(self, _key: str) -> list[object]:
        """Operators pay no fees here, so they need no funds."""
        return []

    def do_address(self) -> list[object]:
        return [secrets.token_hex(32)]

    def do_deposit(self, address: str, memo: str, amount: str) -> list[object]:
        name = secrets.token_hex(32)
        self.pending.append(Transfer(name, FAUCET, address, int(memo), 0, int(amount)))
        return []

    def do_mine(self) -> list[object]:
        taken = self.pending[:BLOCK_TRANSFERS_MAX]
        del self.pending[:BLOCK_TRANSFERS_MAX]
        self.blocks.append(Block(secrets.token_hex(32), taken))
        return []

    def do_reorganise(self, height: str) -> list[object]:
        while len(self.blocks) > int(height) + 1:
            self.pending[:0] = self.blocks.pop().transfers
        return []

    def answer(self, words: list[str]) -> tuple[int, str]:
        """Returns the HTTP status and the body."""
        if len(words) == 1:
            return 200, f"kept {words[0]}"
        if words[:1] != [NETWORK]:
            return 409, f"this is {NETWORK}"
        try:
            result = getattr(self, f"do_{words[1]}")(*words[2:])
        except PermissionError:
            return 403, "too few signatures"
        except (AttributeError, IndexError, TypeError, ValueError):
            return 400, "bad request"
        return 200, " ".join(["ok", *map(str, result), "end"])


def balance(transfers: list[Transfer], address: str) -> int:
    received = sum(t.amount for t in transfers if t.recipient == address)
    return received - sum(t.amount for t in transfers if t.sender == address)


def make_server(port: int) -> http.server.HTTPServer:
    ledger = Ledger()

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            size = min(int(self.headers.get("Content-Length", 0)), REQUEST_MAX)
            words = self.rfile.read(size).decode("ascii", "ignore").split()
            status, body = ledger.answer(words)
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body.encode())

        def log_message(self, format: str, *args: object) -> None:
            pass

    return http.server.HTTPServer(("127.0.0.1", port), Handler)


def drive(url: str, words: list[str]) -> int:
    connection = http.client.HTTPConnection(urllib.parse.urlsplit(url).netloc)
    connection.request("POST", "/", " ".join([NETWORK, *words]))
    response = connection.getresponse()
    body = response.read().decode()
    if response.status != 200:
        sys.exit(body)
    print(*body.split()[1:-1])
    return 0


def check(command: list[str]) -> int:
    server = make_server(0)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    host = f"127.0.0.1:{server.server_port}"
    options = [
        f"url = http://{host}/",
        f"ledger.network = {NETWORK}",
        f"ledger.hosts = {host}",
        f"ledger.command = python3 {shlex.quote(sys.argv[0])} drive http://{host}/",
    ]
    return subprocess.call([*command, "--options", "; ".join(options)])


def main(args: list[str]) -> int:
    if len(args) == 2 and args[0] == "serve" and args[1].isdigit():
        make_server(int(args[1])).serve_forever()
    if len(args) > 1 and args[0] == "check":
        return check(args[1:])
    if len(args) > 2 and args[0] == "drive":
        return drive(args[1], args[2:])
    sys.exit(__doc__)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
