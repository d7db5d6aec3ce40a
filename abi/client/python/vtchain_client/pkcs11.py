# SPDX-License-Identifier: Apache-2.0
"""Signs with a key in a PKCS#11 token. Only this module needs the package PyKCS11."""
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Literal

import PyKCS11  # type: ignore[import]
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from . import p256
from .errors import InputError
from .key import key_address

_CKM_EDDSA = 0x1057
# Nobody can find a transaction with this id.
_PROBE = b"VTChain checks this key pair now"
# Tokens name Ed25519 by its object identifier or in words.
_CURVES: dict[bytes, Literal["p256", "ed25519"]] = {
    bytes.fromhex("06082a8648ce3d030107"): "p256",
    bytes.fromhex("06032b6570"): "ed25519",
    b"\x13\x0cedwards25519": "ed25519",
}
# A session runs one operation at a time, and several signers may share one.
_lock = threading.Lock()


@contextmanager
def _using_token(label: str) -> Iterator[None]:
    try:
        with _lock:
            yield
    except PyKCS11.PyKCS11Error as error:
        raise InputError(
            f"nothing was sent, because the token failed with the key {label!r}: "
            f"{error}; check the session, log in and make a new signer") from error


def _find(session: Any, kind: int, name: str, label: str) -> Any:
    found = session.findObjects([(PyKCS11.CKA_CLASS, kind), (PyKCS11.CKA_LABEL, label)])
    if len(found) != 1:
        raise InputError(f"the token needs exactly one {name} key with the label "
                         f"{label!r}; check the label, and log in first")
    return found[0]


class Pkcs11Signer:
    """The P-256 or Ed25519 key pair with this label. Threads may share it.

    The session must be logged in, and stays the caller's. A failure of the token is
    an InputError. The constructor signs once, to prove that the keys are a pair.
    """

    def __init__(self, session: Any, label: str) -> None:
        self._session, self._label = session, label
        with _using_token(label):
            self._key = _find(session, PyKCS11.CKO_PRIVATE_KEY, "private", label)
            curve, point = (bytes(value or b"") for value in session.getAttributeValue(
                _find(session, PyKCS11.CKO_PUBLIC_KEY, "public", label),
                [PyKCS11.CKA_EC_PARAMS, PyKCS11.CKA_EC_POINT]))
        if curve not in _CURVES:
            raise InputError(f"the key {label!r} is neither a P-256 nor an Ed25519 key")
        self.scheme = _CURVES[curve]
        size = 32 if self.scheme == "ed25519" else 65
        # Most tokens wrap the point in an octet string.
        if point[:-size] not in (b"", bytes([4, size])) or len(point) < size:
            raise InputError(f"the public key {label!r} is not a point of {size} "
                             "bytes; import it into the token again")
        point = point[-size:]
        self._check_pair(point, label)
        self.public_key = (point if self.scheme == "ed25519"
                           else bytes([2 + point[-1] % 2]) + point[1:33])
        self.address = key_address(self)

    def _check_pair(self, point: bytes, label: str) -> None:
        try:
            signature = self.sign(_PROBE)
            if self.scheme == "ed25519":
                Ed25519PublicKey.from_public_bytes(point).verify(signature, _PROBE)
            else:
                p256.verify(point, _PROBE, signature)
        except InputError:
            raise
        except (InvalidSignature, OverflowError, ValueError):
            raise InputError(f"the keys with the label {label!r} are not a pair, so "
                             "nobody could sign for their address; correct the labels "
                             "in the token") from None

    def sign(self, digest: bytes) -> bytes:
        mechanism = PyKCS11.CKM_ECDSA if self.scheme == "p256" else _CKM_EDDSA
        with _using_token(self._label):
            signature = bytes(
                self._session.sign(self._key, digest, PyKCS11.Mechanism(mechanism)))
        return signature if self.scheme == "ed25519" else p256.with_low_s(signature)
