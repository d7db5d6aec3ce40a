# SPDX-License-Identifier: Apache-2.0
"""The scenario's SoftHSM token, with a true and a false pair of each scheme."""
import hashlib
import os
import subprocess
from pathlib import Path

PIN = "482913"
MODULE = "/usr/lib/softhsm/libsofthsm2.so"
# The code of each scheme, and how OpenSSL makes a key of it.
SCHEMES = {"p256": (4, ["EC", "-pkeyopt", "ec_paramgen_curve:P-256"]),
           "ed25519": (2, ["ED25519"])}


def run(*words: str) -> bytes:
    done = subprocess.run(words, capture_output=True, stdin=subprocess.DEVNULL)
    assert done.returncode == 0, f"{words}: {done.stdout!r} {done.stderr!r}"
    return done.stdout


def address_of(code: int, public_key: bytes) -> str:
    tag = hashlib.sha256(b"VTC/address/1").digest()
    digest = hashlib.sha256(tag + tag + bytes([code]) + public_key).digest()
    return f"{code:02x}{digest[:20].hex()}"


def generate(label: str, algorithm: list[str]) -> str:
    run("openssl", "genpkey", "-out", f"token-{label}.pem", "-algorithm", *algorithm)
    return f"token-{label}.pem"


def store(pem: str, label: str, number: int, *flags: str) -> None:
    run("softhsm2-util", "--import", pem, "--token", "sdk", "--pin", PIN,
        "--label", label, "--id", f"{number:02x}", *flags)


def write(label: str, number: int, *flags: str) -> None:
    run("p11tool", "--provider", MODULE, "--login", "--write", "--label", label,
        "--id", f"{number:02x}", *flags, "pkcs11:token=sdk")


def ed25519_secret() -> str:
    """Returns the secret of the token's key in hexadecimal."""
    info = run("openssl", "pkey", "-in", "token-ed25519.pem", "-outform", "DER")
    return info[-32:].hex()


def make_token(has_ed25519: bool) -> dict[str, str]:
    """Sets the adapter's environment. Returns each label's address in hexadecimal."""
    Path("tokens").mkdir()
    Path("softhsm.conf").write_text(f"directories.tokendir = {Path.cwd()}/tokens\n")
    os.environ.update(SOFTHSM2_CONF=f"{Path.cwd()}/softhsm.conf", GNUTLS_PIN=PIN,
                      VT_PKCS11_PIN=PIN, VT_PKCS11_MODULE=MODULE,
                      PKCS11_MODULE_PATH=MODULE)
    run("softhsm2-util", "--init-token", "--free", "--label", "sdk", "--pin", PIN,
        "--so-pin", PIN)
    addresses = {}
    for label, (code, algorithm) in SCHEMES.items():
        pem = generate(label, algorithm)
        # OpenSSL's engine finds no key at all in a token that has such a one.
        if label == "ed25519" and not has_ed25519:
            continue
        store(pem, label, code)
        info = run("openssl", "pkey", "-in", pem, "-pubout", "-outform", "DER")
        addresses[label] = address_of(code, info[-32:] if label == "ed25519" else
                                      bytes([2 + info[-1] % 2]) + info[-64:-32])
        # The private key of this label belongs to another public key.
        mixed = f"mixed-{label}"
        store(generate(mixed, algorithm), mixed, 16 + code, "--no-public-key")
        run("openssl", "pkey", "-in", pem, "-pubout", "-out", "token.pub")
        write(mixed, 16 + code, "--load-pubkey", "token.pub")
    # Java's key store lists only keys that have a certificate.
    run("openssl", "req", "-x509", "-key", "token-p256.pem", "-subj", "/CN=p256",
        "-out", "token.crt")
    for label, number in [("p256", 4), ("mixed-p256", 16 + 4)]:
        write(label, number, "--load-certificate", "token.crt")
    return addresses
