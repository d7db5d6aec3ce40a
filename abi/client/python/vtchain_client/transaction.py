# SPDX-License-Identifier: Apache-2.0
"""Signing and decoding transactions without a node."""
import secrets
import time
from contextlib import suppress
from dataclasses import dataclass

from .address import address_of, format_address
from .codec import decode_record, encode_record
from .errors import InputError
from .key import SCHEME_CODES, AnySigner, Sender, named_account
from .layout import Payload
from .records import KINDS
from .wire import Reader, from_hex, sized, tagged_hash, uint

# In seconds.
EXPIRY_DEFAULT = 300
VERSION = 1
_VERSION_3 = 3
_VERSION_3_SIZE_MAX = 65_536
_MULTISIG_SCHEME = 3
_FORM_OWN_KEY = 0
_FORM_ACCOUNT = 1
_GUARD_NONCE = 0
_GUARD_RANDOM_ID = 1
_GUARD_REQUEST_KEY = 2
_REQUEST_KEY_MAX = 256
# What the node reports as the nonce of a transaction with a request id.
_NO_NONCE = 2**53 - 1


@dataclass(frozen=True)
class RequestId:
    """What protects a transaction of version 3 against replay in place of a nonce."""

    # 32 bytes in hexadecimal.
    id: str
    # Whether the id is the hash of a key that the sender chose, or else random.
    is_keyed: bool
    # The last block time that the transaction may have, in Unix milliseconds.
    expires_ms: int

    @staticmethod
    def of_key(key: str, expires_ms: int) -> "RequestId":
        """The key is your name for the order, such as its number."""
        return RequestId(hash_request_key(key), True, expires_ms)

    @staticmethod
    def random(expires_ms: int) -> "RequestId":
        """It begins with its expiry, which saves the nodes work."""
        return RequestId(f"{expires_ms % 2**32:08x}{secrets.token_hex(28)}", False,
                         expires_ms)


def hash_request_key(key: object) -> str:
    with suppress(UnicodeError):
        if isinstance(key, str) and 0 < len(key.encode()) <= _REQUEST_KEY_MAX:
            return tagged_hash("VTC/requestkey/1", key.encode()).hex()
    raise InputError(f"a request id is a text of 1 to {_REQUEST_KEY_MAX} bytes in "
                     "UTF-8, such as an order number")


@dataclass(frozen=True)
class Envelope:
    """Without `nonce` and `request_id`, each transaction that is signed with it gets a
    random request id, which expires in 5 minutes by this machine's clock."""

    chain_id: str
    nonce: int = _NO_NONCE
    # The last height that may include a transaction with a nonce; 0 for any.
    valid_until: int = 0
    gas_limit: int = 0
    # In smallest units of the gas asset.
    fee: int = 0
    # It takes the place of `nonce` and `valid_until`.
    request_id: RequestId | None = None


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
    # With one, the envelope has the placeholder nonce 2^53 - 1 and `valid_until` 0.
    request_id: RequestId | None = None
    # The address of the key that signs, if that is not the sender's.
    signer: str | None = None


def sign_transaction(signer: AnySigner, payload: Payload,
                     envelope: Envelope) -> SignedTransaction:
    body = encode_unsigned(signer, payload, envelope)
    digest = tagged_hash("VTC/tx/1", body)
    return SignedTransaction(digest.hex(), (body + sized(signer.sign(digest))).hex())


def encode_unsigned(sender: Sender, payload: Payload, envelope: Envelope) -> bytes:
    return encode_envelope(sender, payload.KIND, encode_record(payload), envelope)


def encode_envelope(sender: Sender, kind: int, data: bytes,
                    envelope: Envelope) -> bytes:
    account = named_account(sender)
    head = uint(_VERSION_3, 2) + uint(_FORM_ACCOUNT if account else _FORM_OWN_KEY, 1)
    request = envelope.request_id
    if request is None and envelope.nonce == _NO_NONCE:
        request = RequestId.random(int((time.time() + EXPIRY_DEFAULT) * 1000))
    if request:
        if envelope.nonce not in (0, _NO_NONCE) or envelope.valid_until:
            raise InputError("a request id replaces `nonce` and `valid_until`; "
                             "leave both out")
        _check_expiry(request)
        guard = (uint(_GUARD_REQUEST_KEY if request.is_keyed else _GUARD_RANDOM_ID, 1)
                 + from_hex(request.id, 32) + uint(request.expires_ms, 8))
    else:
        guard = uint(envelope.nonce, 8) + uint(envelope.valid_until, 8)
        if account:
            guard = uint(_GUARD_NONCE, 1) + guard
        else:
            head = uint(VERSION, 2)
    return b"".join((
        head, from_hex(envelope.chain_id, 32), account,
        uint(SCHEME_CODES[sender.scheme], 1), sized(sender.public_key), guard,
        uint(envelope.gas_limit, 8), uint(envelope.fee, 16),
        uint(kind, 2), sized(data)))


def decode_transaction(raw: str, prefix: str = "vt") -> DecodedTransaction:
    """It does not verify the signature."""
    reader = Reader(from_hex(raw))
    is_version_3 = _read_version(reader) == _VERSION_3
    form = reader.number(1) if is_version_3 else _FORM_OWN_KEY
    if form > _FORM_ACCOUNT:
        raise InputError("the transaction has a reserved form")
    chain_id = reader.hash()
    account = format_address(reader.take(21), prefix) if form == _FORM_ACCOUNT else None
    scheme = reader.number(1)
    key_max, signature_max = ((1027, 4130) if scheme == _MULTISIG_SCHEME
                              else (4096, 8192) if is_version_3 else (64, 256))
    signer = address_of(scheme, _read_at_most(reader, key_max, "public key"), prefix)
    if account == signer:
        raise InputError("the transaction names its key's own account")
    request_id = _read_request_id(reader) if is_version_3 else None
    nonce, until = (_NO_NONCE, 0) if request_id else map(reader.number, (8, 8))
    envelope = Envelope(chain_id, nonce, until, reader.number(8), reader.number(16),
                        request_id)
    kind, data = reader.number(2), reader.sized()
    digest = tagged_hash("VTC/tx/1", reader.source[:reader.offset])
    _read_at_most(reader, signature_max, "signature")
    reader.end()
    payload: Payload | bytes = data
    # A block may hold a transaction of a newer kind, or one with `bad_payload`.
    with suppress(KeyError, InputError):
        payload = decode_record(KINDS[kind], data, prefix)
    return DecodedTransaction(digest.hex(), account or signer, envelope, kind, payload,
                              request_id, signer if account else None)


def _read_version(reader: Reader) -> int:
    version = reader.number(2)
    if version == VERSION:
        return version
    if version != _VERSION_3:
        raise InputError("the transaction has neither version 1 nor 3; "
                         "read an Ethereum transaction with tx.get")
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
    _check_expiry(found)
    return found


def _check_expiry(request: RequestId) -> None:
    if request.expires_ms >= 2**63:
        raise InputError("the expiry is not below 2^63")
