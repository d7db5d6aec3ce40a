# SPDX-License-Identifier: Apache-2.0
"""ECDSA on the curve P-256, with compressed keys, and signatures that are r and s."""
from typing import Literal

from cryptography.hazmat.primitives.asymmetric import ec, utils
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from .errors import InputError

_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
_ECDSA = ec.ECDSA(utils.Prehashed(SHA256()))


def _encode(r: int, s: int) -> bytes:
    """A chain accepts only the lower of the two values of s."""
    return r.to_bytes(32, "big") + min(s, _ORDER - s).to_bytes(32, "big")


def _decode(signature: bytes) -> tuple[int, int]:
    return int.from_bytes(signature[:32], "big"), int.from_bytes(signature[32:], "big")


def with_low_s(signature: bytes) -> bytes:
    return _encode(*_decode(signature))


def verify(public_key: bytes, digest: bytes, signature: bytes) -> None:
    """Raises InvalidSignature, or ValueError if the key is not on the curve."""
    ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), public_key).verify(
        utils.encode_dss_signature(*_decode(signature)), digest, _ECDSA)


class P256Key:
    scheme: Literal["p256"] = "p256"

    def __init__(self, secret: bytes) -> None:
        scalar = int.from_bytes(secret, "big")
        if not 0 < scalar < _ORDER:
            raise InputError("these bytes are not a secret key of the scheme p256")
        self._key = ec.derive_private_key(scalar, ec.SECP256R1())
        self.public_key = self._key.public_key().public_bytes(
            Encoding.X962, PublicFormat.CompressedPoint)

    def sign(self, digest: bytes) -> bytes:
        return _encode(*utils.decode_dss_signature(self._key.sign(digest, _ECDSA)))
