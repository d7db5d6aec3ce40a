# SPDX-License-Identifier: Apache-2.0
"""SoftHSM tokens in the working directory, for the commands that start later."""
import itertools
import os
import re
import subprocess
from decimal import Decimal
from pathlib import Path

from harness import Chain, wait_until

PIN = "pin-482913"
ALGORITHMS = {
    "ed25519": ["ed25519"],
    "p256": ["ec", "-pkeyopt", "ec_paramgen_curve:P-256"],
    "p384": ["ec", "-pkeyopt", "ec_paramgen_curve:P-384"],
    "secp256k1": ["ec", "-pkeyopt", "ec_paramgen_curve:secp256k1"],
}
ids = itertools.count(1)


def run(*command: str) -> bytes:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout


def write_secret(path: str, text: str) -> Path:
    file = Path(path).absolute()
    file.touch(0o600)
    file.write_text(text + "\n")
    return file


class Token:
    """A login rewrites a token's file, so each running process needs its own."""

    def __init__(self, label: str) -> None:
        tokens = Path("tokens").absolute()
        tokens.mkdir(exist_ok=True)
        os.environ["SOFTHSM2_CONF"] = str(
            write_secret("softhsm.conf", f"directories.tokendir = {tokens}"))
        before = set(tokens.iterdir())
        run("softhsm2-util", "--init-token", "--free", "--label", label,
            "--pin", PIN, "--so-pin", PIN)
        (self.folder,) = set(tokens.iterdir()) - before
        self.label = label
        self.pin_file = write_secret(f"{label}.pin", PIN)

    def add_key(self, name: str, algorithm: str) -> str:
        """Returns the public key in hexadecimal, as the signer must encode it."""
        pem = f"{self.label}-{name}.pem"
        run("openssl", "genpkey", "-out", pem, "-algorithm", *ALGORITHMS[algorithm])
        run("softhsm2-util", "--import", pem, "--token", self.label, "--label", name,
            "--id", f"{next(ids):04x}", "--pin", PIN)
        der = run("openssl", "pkey", "-in", pem, "-pubout", "-outform", "der")
        os.remove(pem)
        if algorithm == "ed25519":
            return der[-32:].hex()
        return f"0{2 + der[-1] % 2}{der[-64:-32].hex()}"

    def bare_uri(self, name: str) -> str:
        return f"pkcs11:token={self.label};object={name}"

    def uri(self, name: str) -> str:
        return f"{self.bare_uri(name)}?pin-source=file:{self.pin_file}"

    def remove(self) -> None:
        self.folder.rename(f"{self.label}.removed")

    def insert(self) -> None:
        Path(f"{self.label}.removed").rename(self.folder)


class TokenChain(Chain):
    """A development network that accepts the schemes of a token."""
    schemes = "schnorr, ed25519, p256"

    def start(self) -> None:
        ini = Path("net/chains/main.ini")
        text = re.sub(r"(?m)^signatures *=.*\n", "", ini.read_text())
        ini.write_text(
            text.replace("[chain]\n", f"[chain]\nsignatures = {self.schemes}\n"))
        super().start()

    def pay_bob(self, *command: str | int) -> None:
        """The command must bring bob 1 BVC, less what the chain burns."""
        before = self.balance("bob", "BVC")
        receipt = self.run(*command, "--wait=executed")["receipt"]
        expected = before + 1 - Decimal(receipt["burned"])
        wait_until("bob is paid", lambda: self.balance("bob", "BVC") == expected)
