# SPDX-License-Identifier: Apache-2.0
"""Usage: network.py COMMAND...

Runs the command beside a network of four validators, which it keeps in ./net. The
environment variable VT_NODES lists their URLs. The scenario imports this module.
"""
import contextlib
import http.client
import json
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

BUILD = Path(os.environ["VT_TEST_BUILD_DIR"])


def vtchain(*args, status=0):
    done = subprocess.run([BUILD / "vtchain", *map(str, args), "--json"], text=True,
                          capture_output=True, stdin=subprocess.DEVNULL)
    assert done.returncode == status, f"vtchain {args}: {done.stdout} {done.stderr}"
    return json.loads(done.stdout)


def wait_until(what, condition):
    deadline = time.monotonic() + 90
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if result := condition():
                return result
        time.sleep(0.02)
    raise AssertionError(f"this never happened: {what}")


def configure(path, section, **settings):
    text = Path(path).read_text()
    if f"[{section}]\n" not in text:
        text += f"\n[{section}]\n"
    for key, value in settings.items():
        text = re.sub(rf"(?m)^{key} *=.*\n", "", text)
        text = text.replace(f"[{section}]\n", f"[{section}]\n{key} = {value}\n")
    Path(path).write_text(text)


class Network:
    def __init__(self):
        self.processes = []
        reserve = Path(os.environ["VT_TEST_SRC_DIR"], "tests/support/reserve-ports")
        port = int(subprocess.check_output([reserve, str(os.getpid())]))
        made = vtchain("dev", "--no-web", "--keep", "net", "--for=1ms",
                       "--engines", "wasm", "--port", port)
        # The reserved range has room for the ports of a fifth node.
        self.light_address = f"127.0.0.1:{port + 104}"
        self.addresses = [node["api"] for node in made["nodes"]]
        self.accounts = {row["name"]: row["address"] for row in made["accounts"]}
        subprocess.run("rm -rf net/node*/data net/node*/*.votes", shell=True,
                       check=True)
        # Short intervals keep the tests fast.
        configure("net/chains/main.ini", "chain", block_interval="20ms")
        configure("net/chains/trade.ini", "chain", block_interval="20ms",
                  tx_max="48KiB")
        configure("net/chains/trade.ini", "contracts", gas_price=1)
        configure("net/chains/scratch.ini", "chain", block_interval="10ms",
                  switch_freeze=16)
        configure("net/chains/scratch.ini", "consensus.pbft", window=2)

    def __enter__(self):
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
        return self

    def __exit__(self, error, *_):
        for process in self.processes:
            process.kill()
            process.wait()
        if error:
            subprocess.run("tail -n 5 net/node*/node.log", shell=True)

    def launch(self, node):
        with open(f"net/node{node + 1}/node.log", "a") as log:
            return subprocess.Popen(
                [BUILD / "vtchain", "node", f"net/node{node + 1}/node.ini"],
                stdout=log, stderr=log)

    def start(self):
        self.processes += map(self.launch, range(4))
        for node in range(3):
            wait_until(f"node{node + 1} is ready",
                       lambda: self.post(node, "node.status", {})["ready"])

    def start_light(self, source):
        """Starts a light node of the main chain, and returns its address."""
        with open("light.log", "a") as log:
            self.processes.append(subprocess.Popen(
                [BUILD / "vtchain", "light", "--connect", self.addresses[source],
                 "--genesis", "net/chains/main.ini", "--listen", self.light_address,
                 "--data", "light"], stdout=log, stderr=log))
        self.addresses.append(self.light_address)
        wait_until("the light node is ready",
                   lambda: self.post(-1, "node.status", {})["ready"])
        return self.light_address

    def kill(self, node):
        self.processes[node].kill()
        self.processes[node].wait()

    def post(self, node, method, params):
        request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
        connection = http.client.HTTPConnection(self.addresses[node], timeout=60)
        with contextlib.closing(connection):
            connection.request("POST", "/rpc", json.dumps(request))
            reply = json.load(connection.getresponse())
        assert "result" in reply, f"{method}: {reply}"
        return reply["result"]


class Relay:
    """A port in front of a node that loses the answers to some submissions.

    `loses` gets the number of each submission that the node has answered, be it a
    batch or a single one. Without `has_batches`, the node seems to lack their route.
    """

    def __init__(self, target, loses, has_batches=True, listener=None):
        self.route = b"POST /submit/" if has_batches else b"POST /absent/"
        host, port = target.split(":")
        self.target, self.loses, self.submissions = (host, int(port)), loses, 0
        self.lock = threading.Lock()
        self.listener = listener or socket.create_server(("127.0.0.1", 0), backlog=128)
        self.address = "127.0.0.1:%d" % self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            client, _ = self.listener.accept()
            threading.Thread(target=self.serve, args=[client], daemon=True).start()

    def serve(self, client):
        submitted = threading.Event()
        with (contextlib.suppress(OSError), client,
              socket.create_connection(self.target) as node):
            threading.Thread(target=self.forward, args=[client, node, submitted],
                             daemon=True).start()
            while (data := node.recv(65536)) and not self.is_lost(submitted):
                client.sendall(data)
            client.shutdown(socket.SHUT_RDWR)

    def is_lost(self, submitted):
        if not submitted.is_set():
            return False
        submitted.clear()
        with self.lock:
            self.submissions += 1
            return self.loses(self.submissions)

    def forward(self, client, node, submitted):
        with contextlib.suppress(OSError):
            while data := client.recv(65536):
                data = data.replace(b"POST /submit/", self.route)
                if b"tx.submit" in data or b"POST /submit/" in data:
                    submitted.set()
                node.sendall(data)
            node.shutdown(socket.SHUT_RDWR)


if __name__ == "__main__":
    with Network() as network:
        # A test's web page is served from a port of its own.
        configure("net/node3/node.ini", "api", origins="*")
        network.start()
        os.environ["VT_NODES"] = " ".join(f"http://{a}" for a in network.addresses)
        subprocess.run(sys.argv[1:], check=True)
