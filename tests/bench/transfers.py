# SPDX-License-Identifier: Apache-2.0
"""An endless supply of signed transfers, for runs too long to sign in advance.

The BIP 340 signatures are valid, and cost a node as much as any. They cost
almost nothing to make, because their nonces come from a pool. That reveals the
keys, so use this only on a network that is thrown away.
"""
import functools
import hashlib
import http.client
import itertools
import json
import random
import re
import struct
import time
from collections.abc import Iterable, Iterator
from contextlib import closing
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec

from networks import Failed

ORDER = 0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141
# More than the transfers in a frame of an archive, which would compress repeats.
NONCES = 2048
ATTEMPTS = 3
SCHNORR = 1
TRANSFER = 1
# The layout is in core/wire/README.md. There is no fee, and no memo.
ENVELOPE = struct.Struct("<H32sBI32sQ32xHI")
UNSIGNED = struct.Struct(ENVELOPE.format + "21s32xQ12x")
UNSIGNED_REQUEST = struct.Struct("<Hx32sBI32sB32sQ24xHI21s32xQ12x")
NONCE, RANDOM_ID, REQUEST_KEY = range(3)
REQUEST_EXPIRY_SECONDS = 20  # short, so that a run also pays for deleting ids
PAYLOAD_LEN = 73
SIGNATURE_LEN = struct.pack("<I", 64)


def tag(name: str) -> bytes:
    return hashlib.sha256(name.encode()).digest() * 2


TX_TAG, ADDRESS_TAG = tag("VTC/tx/1"), tag("VTC/address/1")
CHALLENGE_TAG = tag("BIP0340/challenge")


@functools.cache
def point_of(secret: int) -> ec.EllipticCurvePublicNumbers:
    """It is slow, and every supply draws the same secrets."""
    return ec.derive_private_key(secret, ec.SECP256K1()).public_key().public_numbers()


class Key:
    def __init__(self, secret: int) -> None:
        point = point_of(secret)
        self.secret = ORDER - secret if point.y % 2 else secret
        self.public = point.x.to_bytes(32, "big")
        self.address = bytes([SCHNORR]) + hashlib.sha256(
            ADDRESS_TAG + bytes([SCHNORR]) + self.public).digest()[:20]
        self.sent = 0


def read_key(path: Path) -> Key:
    """Reads a key file without a password."""
    return Key(int(re.findall(r"secret = (\w+)", path.read_text())[0], 16))


class Transfers:
    """Transfers between uniformly random ones of a fixed set of accounts."""

    def __init__(self, chain_id: str, accounts: int, guard: int = NONCE) -> None:
        self.chain_id = bytes.fromhex(chain_id)
        self.guard = guard
        self.random = random.Random(30)
        keys = [Key(self.random.randrange(1, ORDER))
                for _ in range(accounts + NONCES)]
        self.accounts = keys[:accounts]
        self.nonces = itertools.cycle(keys[accounts:])

    def encode(self, sender: Key, to: Key, amount: int) -> bytes:
        head = (self.chain_id, SCHNORR, 32, sender.public)
        payload = (TRANSFER, PAYLOAD_LEN, to.address, amount)
        if self.guard == NONCE:
            return UNSIGNED.pack(1, *head, sender.sent, *payload)
        expires_ms = int((time.time() + REQUEST_EXPIRY_SECONDS) * 1000)
        request_id = self.random.randbytes(32)
        if self.guard == RANDOM_ID:
            request_id = (expires_ms % 2**32).to_bytes(4, "big") + request_id[4:]
        return UNSIGNED_REQUEST.pack(3, *head, self.guard, request_id, expires_ms,
                                     *payload)

    def sign(self, sender: Key, to: Key, amount: int) -> bytes:
        return self.seal(sender, self.encode(sender, to, amount))

    def sign_kind(self, sender: Key, kind: int, payload: bytes) -> bytes:
        """Signs any other transaction, with a nonce."""
        return self.seal(sender, ENVELOPE.pack(
            1, self.chain_id, SCHNORR, 32, sender.public, sender.sent, kind,
            len(payload)) + payload)

    def seal(self, sender: Key, body: bytes) -> bytes:
        sender.sent += 1
        nonce = next(self.nonces)
        challenge = hashlib.sha256(
            CHALLENGE_TAG + nonce.public + sender.public
            + hashlib.sha256(TX_TAG + body).digest()).digest()
        s = (nonce.secret + int.from_bytes(challenge, "big") * sender.secret)
        return body + SIGNATURE_LEN + nonce.public + (s % ORDER).to_bytes(32, "big")

    def funding(self, funder: Key, amount: int) -> list[bytes]:
        return [self.sign(funder, to, amount) for to in self.accounts]

    def payments(self, count: int, amount: int = 1,
                 among: slice = slice(None)) -> Iterator[bytes]:
        senders = self.random.choices(self.accounts[among], k=count)
        for sender, to in zip(senders, self.random.choices(self.accounts, k=count)):
            yield self.sign(sender, to, amount)


def id_of(transfer: bytes) -> str:
    return hashlib.sha256(TX_TAG + transfer[:UNSIGNED.size]).hexdigest()


def submit(api: str, transfers: Iterable[bytes], chain: str = "main") -> None:
    """Sends a batch again if the connection ends, as after a stall of the machine."""
    body = b"".join(struct.pack("<I", len(t)) + t for t in transfers)
    for attempt in range(ATTEMPTS):
        try:
            with closing(http.client.HTTPConnection(api, timeout=600)) as conn:
                conn.request("POST", f"/submit/{chain}", body,
                             {"Content-Type": "application/octet-stream"})
                answer = conn.getresponse().read()
        except (OSError, http.client.HTTPException):
            continue
        # A second attempt finds some of them final already.
        if json.loads(answer).get("refused") == [] or attempt > 0:
            return
        raise Failed(f"a transfer was refused: {answer[:300]!r}")
    raise Failed(f"the node at {api} does not answer")
