# SPDX-License-Identifier: Apache-2.0
"""Keys in remote signers, on the loopback interface."""
from pathlib import Path

from harness import Chain, next_port, spawn, wait_until


def serve_key(chain: Chain, name: str, *options: str) -> str:
    """Starts a signer with a new key, and returns the key's URI."""
    if not Path("ca").exists():
        chain.run("ca", "init", "signers", "--ca=ca", "--no-password")
        for holder in ("signer", "client"):
            chain.run("ca", "issue", holder, "--ca=ca", "--out=.", "--unencrypted-key")
    chain.run("key", "new", f"signer/{name}.key", "--no-password")
    address = f"127.0.0.1:{next_port()}"
    spawn(f"signer-{name}", [
        "vtchain", "signer", "serve", f"signer/{name}.key", "--identity=signer",
        "--clients=client", f"--state=votes-{name}", "--listen", address, *options])
    wait_until("the signer listens",
               lambda: "listens at" in Path(f"signer-{name}.log").read_text())
    client = Path("client").absolute()
    return (f"remote://{address}/{name}?server=signer&ca={client}/ca.crt"
            f"&cert={client}/node.crt&key={client}/tls.key")


def link_key(chain: Chain, name: str) -> None:
    """Makes an account whose key is in a signer."""
    linked = chain.run("key", "link", name, serve_key(chain, name))
    chain.accounts[name] = linked["address"]
