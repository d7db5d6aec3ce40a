# SPDX-License-Identifier: Apache-2.0
"""What net_bitcoin.py needs besides the harness."""
import contextlib
import hashlib
import http.client
import http.server
import threading
from decimal import Decimal
from pathlib import Path

from harness import next_port, spawn
from outside import Coins, Node

BASE58 = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"
FILLER_POINT = "0250929b74c1a04954b78b4b6035e97a5e078a5a0f28ec96d547bfee9ace803ac0"


def extended_key(key):
    """An operator's key as the README describes it, for a test network."""
    point, chain_code = bytes.fromhex(key[:66]), bytes.fromhex(key[66:])
    data = bytes.fromhex("043587cf") + bytes(9) + chain_code + point
    data += hashlib.sha256(hashlib.sha256(data).digest()).digest()[:4]
    number, text = int.from_bytes(data, "big"), ""
    while number:
        number, digit = divmod(number, 58)
        text = BASE58[digit] + text
    return text


def descriptor(vault):
    terms = vault["terms"]
    keys = [row["key"] for row in terms["operators"]]
    if any(key[0] == "1" for key in keys):
        once = hashlib.sha256(bytes.fromhex("".join(keys))).digest()
        keys.append(FILLER_POINT + hashlib.sha256(once).hexdigest())
    shown = ("0" + key[1:66] if key[0] == "1" else extended_key(key) + "/*"
             for key in keys)
    return f"wsh(multi({terms['threshold']},{','.join(shown)}))"


def derive(node, text, *slots):
    """The first address of an output descriptor, according to the node."""
    checked = node.call("getdescriptorinfo", text)["descriptor"]
    return node.call("deriveaddresses", checked, *slots)[0]


def conflicting_pair(node, address, amount):
    """Signs a payment, and a dearer transaction that keeps its coin instead."""
    coin = max(node.call("listunspent", 10), key=lambda row: row["amount"])
    inputs = [{"txid": coin["txid"], "vout": coin["vout"]}]
    rest = coin["amount"] - Decimal("0.0001")

    def signed(outputs):
        raw = node.call("createrawtransaction", inputs, outputs, 0, True)
        return node.call("signrawtransactionwithwallet", raw)["hex"]

    return (signed({address: amount, node.miner: rest - Decimal(amount)}),
            signed({node.miner: rest - Decimal("0.0001")}))


class EmptyNode(Coins):
    """A node without a wallet, peers or blocks: on regtest, or the main network."""

    def __init__(self, family, name, is_regtest):
        Node.__init__(self, name)
        self.family = family
        folder = Path(name).absolute()
        folder.mkdir()
        self.cookie = folder / "cookie"
        self.common = [f"-regtest={int(is_regtest)}", f"-datadir={folder}",
                       f"-rpcport={self.port}", f"-rpccookiefile={self.cookie}"]
        self.start()

    def start(self):
        mweb = ["-vbparams=mweb:-2:0"] if self.family == "litecoin" else []
        self.process = spawn(self.name, [
            f"{self.family}d", *self.common, *mweb, "-listen=0", "-connect=0",
            "-dnsseed=0", "-disablewallet"])
        self.await_answer("getblockcount")

    def copy_blocks(self, source):
        for height in range(self.call("getblockcount"), source.call("getblockcount")):
            block = source.call("getblock", source.call("getblockhash", height + 1), 0)
            assert self.call("submitblock", block) is None


@contextlib.contextmanager
def altered_view(api, old, new):
    """Serves the node at `api` with one text replaced. Yields the address."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            request = self.rfile.read(int(self.headers["Content-Length"]))
            with contextlib.closing(http.client.HTTPConnection(api)) as connection:
                connection.request("POST", self.path, request)
                reply = connection.getresponse()
                body = reply.read().replace(old.encode(), new.encode())
            with contextlib.suppress(ConnectionError):
                self.send_response(reply.status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        def log_message(self, *_):
            """Keeps the requests out of the test's output."""

    with http.server.ThreadingHTTPServer(("127.0.0.1", next_port()), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
