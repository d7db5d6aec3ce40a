# SPDX-License-Identifier: Apache-2.0
"""Four validators whose keys are in SoftHSM tokens that go away and return."""
import re
from pathlib import Path

from harness import wait_until
from outside import need
from softhsm import PIN, Token, TokenChain


class TokenValidators(TokenChain):
    schemes = "ed25519, schnorr"

    def start(self) -> None:
        self.tokens = {number: Token(f"node{number}") for number in range(1, 5)}
        for number, token in self.tokens.items():
            self.link_validator(f"node{number}", token)
        super().start()

    def link_validator(self, name: str, token: Token) -> None:
        key, ini = Path(f"net/{name}/node.key"), Path(f"net/{name}/node.ini")
        public_key = token.add_key("votes", "ed25519")
        key.unlink()
        self.run("key", "link", key, token.bare_uri("votes"),
                 "--password-file", token.pin_file)
        text = re.sub(r"(?m)^(trade|scratch) *=.*\n", "", ini.read_text())
        ini.write_text(
            text.replace("[node]\n", f"[node]\nkey_password = {token.pin_file}\n"))
        genesis = Path("net/chains/main.ini")
        genesis.write_text(
            re.sub(f"(?m)^{name} =.*", f"{name} = {public_key}", genesis.read_text()))


def is_paused() -> bool:
    return "token is not present" in str(chain.attempt("status")[1])


def pay(*options: str) -> None:
    chain.pay_bob("tx", "send", chain.account("bob"), 1, "--key=alice", "--timeout=60s",
                  *options)


need("softhsm2-util", "openssl")
with TokenValidators(nodes=4) as chain:
    pay()
    chain.tokens[1].remove()
    wait_until("node1 shows the missing token", is_paused)
    host, port = chain.api.split(":")
    pay(f"--node={host}:{int(port) + 1}")
    # From here on, no block is made without the votes of node1.
    chain.running[3].kill()
    chain.tokens[1].insert()
    wait_until("node1 has its token again", lambda: not is_paused())
    pay()
    assert not any(PIN in log.read_text() for log in Path().glob("node*.log"))
