# SPDX-License-Identifier: Apache-2.0
"""The scenario's SoftHSM token, which has one key pair of each scheme."""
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


def make_token() -> dict[str, str]:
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
        pem = f"token-{label}.pem"
        run("openssl", "genpkey", "-out", pem, "-algorithm", *algorithm)
        run("softhsm2-util", "--import", pem, "--token", "sdk", "--pin", PIN,
            "--label", label, "--id", f"{code:02x}")
        info = run("openssl", "pkey", "-in", pem, "-pubout", "-outform", "DER")
        addresses[label] = address_of(code, info[-32:] if label == "ed25519" else
                                      bytes([2 + info[-1] % 2]) + info[-64:-32])
    # Java's key store lists only keys that have a certificate.
    run("openssl", "req", "-x509", "-key", "token-p256.pem", "-subj", "/CN=p256",
        "-out", "token.crt")
    run("p11tool", "--provider", MODULE, "--login", "--write", "--label", "p256",
        "--id", "04", "--load-certificate", "token.crt", "pkcs11:token=sdk")
    return addresses
