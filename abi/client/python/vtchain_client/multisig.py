# SPDX-License-Identifier: Apache-2.0
"""Threshold accounts, with the files that the command line and the wallet use."""
import copy
import json
import os
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Literal, Self, TypeVar

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from . import schnorr
from .address import format_address, parse_address
from .errors import InputError
from .key import SCHEME_CODES, Scheme, Signer, key_address, recorded_account
from .layout import Payload
from .transaction import (Envelope, SignedTransaction, decode_transaction,
                          encode_unsigned)
from .wire import from_hex, sized, uint

T = TypeVar("T")
FORMAT = "vtchain multisig 1"
KEYS_MAX = 16
FILE_MAX = 256 << 10


def _member(fields: object, name: str, kind: type[T]) -> T:
    value = fields.get(name) if isinstance(fields, dict) else None
    if type(value) is not kind:
        raise InputError(f"'{name}' is missing, or its type is not {kind.__name__}")
    return value


def _is_on_ed25519(key: bytes) -> bool:
    """The library cannot tell. By RFC 8032, 5.1.3, the curve must have an x for y."""
    p, y = 2**255 - 19, int.from_bytes(key, "little") % 2**255
    # This is x squared, multiplied by a square that clears its denominators.
    square = 121666 * (y * y - 1) * (121666 - 121665 * y * y)
    return y < p and pow(square, (p - 1) // 2, p) == 1


class _File:
    """A JSON file that holds no secret."""

    WHAT: str

    @classmethod
    def _from_fields(cls, fields: dict[str, Any]) -> Self:
        raise NotImplementedError

    def _fields(self) -> dict[str, Any]:
        raise NotImplementedError

    @classmethod
    def parse(cls, text: str) -> Self:
        if len(text) > FILE_MAX:
            raise InputError(f"a multisig file has at most {FILE_MAX} characters")
        try:
            fields = json.loads(text)
        except (ValueError, RecursionError) as error:
            raise InputError(f"this is not a multisig file: {error}") from None
        if not isinstance(fields, dict) or fields.get("format") != FORMAT:
            raise InputError(f"its format is not '{FORMAT}'")
        if (what := _member(fields, "what", str)) != cls.WHAT:
            raise InputError(f"its content is {what[:20]!r}, not {cls.WHAT!r}")
        return cls._from_fields(fields)

    @classmethod
    def load(cls, path: str | os.PathLike[str]) -> Self:
        try:
            with open(path, encoding="utf-8-sig", errors="replace") as file:
                return cls.parse(file.read(FILE_MAX + 1))
        except (OSError, InputError) as error:
            raise InputError(f"{path}: {error}") from error

    def export(self) -> str:
        fields = {"format": FORMAT, "what": self.WHAT, **self._fields()}
        return json.dumps(fields, indent=2) + "\n"

    def save(self, path: str | os.PathLike[str]) -> None:
        """It never overwrites a file."""
        try:
            with open(path, "x", encoding="utf-8") as file:
                file.write(self.export())
        except OSError as error:
            raise InputError(f"{path}: {error}") from error


class MultisigAccount(_File):
    """Any `threshold` of 2 to 16 public keys of one scheme can sign for it.

    `address` is the account that they sign for, and `own_address` follows from them.
    """

    WHAT = "account"
    scheme: Literal["multisig"] = "multisig"

    def __init__(self, keys: Iterable[bytes], threshold: int,
                 key_scheme: Scheme = "schnorr") -> None:
        self.keys, self.threshold = sorted(keys), threshold
        self.key_scheme = key_scheme
        if key_scheme not in ("schnorr", "ed25519"):
            raise InputError(f"the scheme is schnorr or ed25519, not {key_scheme:.20}")
        if not 2 <= len(set(self.keys)) == len(self.keys) <= KEYS_MAX:
            raise InputError(f"a multisig account has 2 to {KEYS_MAX} different keys")
        if not 1 <= threshold <= len(self.keys):
            raise InputError(f"the threshold must be from 1 to {len(self.keys)}")
        is_point = schnorr.is_public_key if key_scheme == "schnorr" else _is_on_ed25519
        for key in self.keys:
            if len(key) != 32 or not is_point(key):
                raise InputError(f"{key[:32].hex()} is not a valid {key_scheme} key")
        head = bytes([SCHEME_CODES[key_scheme], threshold, len(self.keys)])
        self.public_key = head + b"".join(self.keys)
        self.address = self.own_address = key_address(self)

    @classmethod
    def load(cls, path: str | os.PathLike[str]) -> Self:
        """Like `Key.load`, it honours a file `PATH.acts-for`."""
        found = super().load(path)
        return found.for_account(recorded_account(path, found.own_address))

    def for_account(self, account: str) -> Self:
        """Returns these members as the keys of an account that has rotated to them."""
        other = copy.copy(self)
        other.address = format_address(parse_address(account))
        return other

    @classmethod
    def _from_fields(cls, fields: dict[str, Any]) -> Self:
        account = _member(fields, "account", dict)
        if _member(account, "all", bool):
            raise InputError("the keys of this account sign as one (MuSig2); use the "
                             "command line or the wallet for it")
        _member(account, "scheme", str)
        found = cls(map(from_hex, _member(account, "keys", list)),
                    _member(account, "threshold", int), account["scheme"])
        stated = account.get("address", found.address)
        if parse_address(stated) != parse_address(found.address):
            raise InputError("its address is not that of its keys and threshold")
        return found

    def _fields(self) -> dict[str, Any]:
        return {"account": {"scheme": self.key_scheme, "all": False,
                            "threshold": self.threshold,
                            "keys": [key.hex() for key in self.keys],
                            "address": self.own_address}}

    def _require_member(self, key: bytes) -> None:
        if key not in self.keys:
            raise InputError(f"the key {key.hex()} does not belong to the account")

    def _choose(self, keys: Iterable[bytes]) -> list[bytes]:
        """A transaction carries exactly as many signatures as the threshold."""
        chosen = sorted(keys)[:self.threshold]
        if len(chosen) < self.threshold:
            raise InputError(f"{self.threshold} of {len(self.keys)} keys must sign, "
                             f"but there are only {len(chosen)}")
        return chosen

    def _join(self, signatures: dict[bytes, bytes]) -> bytes:
        chosen = self._choose(signatures)
        signers = sum(1 << self.keys.index(key) for key in chosen)
        return uint(signers, 2) + b"".join(
            uint(len(signatures[key]), 2) + signatures[key] for key in chosen)

    def _is_valid(self, key: bytes, digest: bytes, signature: bytes) -> bool:
        if self.key_scheme == "schnorr":
            return schnorr.verify(key, digest, signature)
        try:
            Ed25519PublicKey.from_public_bytes(key).verify(signature, digest)
        except InvalidSignature:
            return False
        return True


@dataclass(frozen=True)
class Signature(_File):
    """One member's signature of the transaction `id`, as `vtchain tx sign` has it."""

    WHAT = "signature"
    id: str
    key: bytes
    signature: bytes

    @classmethod
    def _from_fields(cls, fields: dict[str, Any]) -> Self:
        return cls(from_hex(_member(fields, "id", str), 32).hex(),
                   from_hex(_member(fields, "key", str), 32),
                   from_hex(_member(fields, "signature", str), 64))

    def _fields(self) -> dict[str, Any]:
        return {"id": self.id, "key": self.key.hex(), "signature": self.signature.hex()}


class Proposal(_File):
    """An unsigned transaction, as `--unsigned` writes it.

    Show `transaction` to each member before it signs.
    """

    WHAT = "transaction"

    def __init__(self, account: MultisigAccount, unsigned: bytes) -> None:
        self.account, self.unsigned = account, unsigned
        self.transaction = decode_transaction((unsigned + sized(b"")).hex())
        if (self.transaction.signer or self.transaction.sender) != account.own_address:
            raise InputError("the transaction's sender is not this account")

    @classmethod
    def create(cls, account: MultisigAccount, payload: Payload,
               envelope: Envelope) -> Self:
        """Needs no node. `Client.propose` fills in the envelope."""
        return cls(account, encode_unsigned(account, payload, envelope))

    @classmethod
    def _from_fields(cls, fields: dict[str, Any]) -> Self:
        return cls(MultisigAccount._from_fields(fields),
                   from_hex(_member(fields, "unsigned", str)))

    def _fields(self) -> dict[str, Any]:
        return {**self.account._fields(), "unsigned": self.unsigned.hex()}

    def sign(self, member: Signer) -> Signature:
        self.account._require_member(member.public_key)
        return Signature(self.transaction.id, member.public_key,
                         member.sign(bytes.fromhex(self.transaction.id)))

    def combine(self, signatures: Iterable[Signature]) -> SignedTransaction:
        """Verifies each signature. Pass the result to `Client.wait`."""
        digest, valid = bytes.fromhex(self.transaction.id), {}
        for number, given in enumerate(signatures, 1):
            if given.id != self.transaction.id:
                raise InputError(f"signature {number} belongs to another transaction")
            self.account._require_member(given.key)
            if not self.account._is_valid(given.key, digest, given.signature):
                raise InputError(f"signature {number} is not valid")
            valid[given.key] = given.signature
        raw = self.unsigned + sized(self.account._join(valid))
        return SignedTransaction(self.transaction.id, raw.hex())


class MultisigSigner:
    """An account with enough of its members. It works wherever a key does."""

    scheme: Literal["multisig"] = "multisig"

    def __init__(self, account: MultisigAccount, members: Iterable[Signer]) -> None:
        given = {member.public_key: member for member in members}
        for key in given:
            account._require_member(key)
        self._members = [given[key] for key in account._choose(given)]
        self.account = account
        self.public_key, self.address = account.public_key, account.address

    def sign(self, digest: bytes) -> bytes:
        return self.account._join({member.public_key: member.sign(digest)
                                   for member in self._members})
