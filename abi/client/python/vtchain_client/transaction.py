# SPDX-License-Identifier: Apache-2.0
"""Signing and decoding transactions without a node."""
from contextlib import suppress
from dataclasses import dataclass

from .address import address_of
from .codec import decode_record, encode_record
from .errors import InputError
from .key import SCHEME_CODES, Signer
from .layout import Payload
from .records import KINDS
from .wire import Reader, from_hex, sized, tagged_hash, uint

VERSION = 1
_VERSION_3 = 3
_VERSION_3_SIZE_MAX = 65_536
_MULTISIG_SCHEME = 3
_GUARD_NONCE = 0
_GUARD_REQUEST_KEY = 2
# What the node reports as the nonce of a transaction with a request id.
_NO_NONCE = 2**53 - 1


@dataclass(frozen=True)
class Envelope:
    chain_id: str
    nonce: int
    # The last height that may include it; 0 for any.
    valid_until: int
    gas_limit: int
    # In smallest units of the gas asset.
    fee: int


@dataclass(frozen=True)
class SignedTransaction:
    """Two hexadecimal strings, which can be stored and sent again after a restart."""

    id: str
    raw: str


@dataclass(frozen=True)
class RequestId:
    """What protects a transaction of version 3 against replay in place of a nonce."""

    # 32 bytes in hexadecimal.
    id: str
    # Whether the id is the hash of a key that the sender chose, or else random.
    is_keyed: bool
    # The last block time that the transaction may have, in Unix milliseconds.
    expires_ms: int


@dataclass(frozen=True)
class DecodedTransaction:
    id: str
    sender: str
    envelope: Envelope
    kind: int
    # It stays bytes if this release cannot decode it.
    payload: Payload | bytes
    # With one, the envelope has the placeholder nonce 2^53 - 1 and `valid_until` 0.
    request_id: RequestId | None = None


def sign_transaction(signer: Signer, payload: Payload,
                     envelope: Envelope) -> SignedTransaction:
    body = b"".join((
        uint(VERSION, 2), from_hex(envelope.chain_id, 32),
        uint(SCHEME_CODES[signer.scheme], 1), sized(signer.public_key),
        uint(envelope.nonce, 8), uint(envelope.valid_until, 8),
        uint(envelope.gas_limit, 8), uint(envelope.fee, 16),
        uint(payload.KIND, 2), sized(encode_record(payload))))
    digest = tagged_hash("VTC/tx/1", body)
    return SignedTransaction(digest.hex(), (body + sized(signer.sign(digest))).hex())


def decode_transaction(raw: str, prefix: str = "vt") -> DecodedTransaction:
    """It does not verify the signature."""
    reader = Reader(from_hex(raw))
    is_version_3 = _read_version(reader) == _VERSION_3
    chain_id, scheme = reader.hash(), reader.number(1)
    key_max, signature_max = ((1027, 4130) if scheme == _MULTISIG_SCHEME
                              else (4096, 8192) if is_version_3 else (64, 256))
    sender = address_of(scheme, _read_at_most(reader, key_max, "public key"), prefix)
    request_id = _read_request_id(reader) if is_version_3 else None
    nonce, until = (_NO_NONCE, 0) if request_id else map(reader.number, (8, 8))
    envelope = Envelope(chain_id, nonce, until, reader.number(8), reader.number(16))
    kind, data = reader.number(2), reader.sized()
    digest = tagged_hash("VTC/tx/1", reader.source[:reader.offset])
    _read_at_most(reader, signature_max, "signature")
    reader.end()
    payload: Payload | bytes = data
    # A block may hold a transaction of a newer kind, or one with `bad_payload`.
    with suppress(KeyError, InputError):
        payload = decode_record(KINDS[kind], data, prefix)
    return DecodedTransaction(digest.hex(), sender, envelope, kind, payload, request_id)


def _read_version(reader: Reader) -> int:
    version = reader.number(2)
    if version == VERSION:
        return version
    if version != _VERSION_3:
        raise InputError("the transaction has an unknown version")
    if reader.number(1) != 0:
        raise InputError("the transaction has a reserved form")
    if len(reader.source) > _VERSION_3_SIZE_MAX:
        raise InputError(f"the transaction has more than {_VERSION_3_SIZE_MAX} bytes")
    return version


def _read_at_most(reader: Reader, limit: int, what: str) -> bytes:
    data = reader.sized()
    if len(data) > limit:
        raise InputError(f"the {what} has more than {limit} bytes")
    return data


def _read_request_id(reader: Reader) -> RequestId | None:
    guard = reader.number(1)
    if guard == _GUARD_NONCE:
        return None
    if guard > _GUARD_REQUEST_KEY:
        raise InputError("the transaction has an unknown guard")
    found = RequestId(reader.hash(), guard == _GUARD_REQUEST_KEY, reader.number(8))
    if found.expires_ms >= 2**63:
        raise InputError("the expiry is not below 2^63")
    return found
