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
class DecodedTransaction:
    id: str
    sender: str
    envelope: Envelope
    kind: int
    # It stays bytes if this release cannot decode it.
    payload: Payload | bytes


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
    if reader.number(2) != VERSION:
        raise InputError("the transaction has an unknown version")
    chain_id = reader.hash()
    sender = address_of(reader.number(1), reader.sized(), prefix)
    envelope = Envelope(chain_id, *map(reader.number, (8, 8, 8, 16)))
    kind, data = reader.number(2), reader.sized()
    digest = tagged_hash("VTC/tx/1", reader.source[:reader.offset])
    reader.sized()
    reader.end()
    payload: Payload | bytes = data
    # A block may hold a transaction of a newer kind, or one with `bad_payload`.
    with suppress(KeyError, InputError):
        payload = decode_record(KINDS[kind], data, prefix)
    return DecodedTransaction(digest.hex(), sender, envelope, kind, payload)
