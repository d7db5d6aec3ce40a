# SPDX-License-Identifier: Apache-2.0
"""Keys, and their files as the manual page vtchain-key(5) describes them."""
import copy
import os
import re
import secrets
from collections.abc import Callable
from typing import Literal, Protocol, TypeVar, cast

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.scrypt import Scrypt
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from . import schnorr
from .address import address_of, format_address, parse_address
from .errors import InputError
from .p256 import P256Key

T = TypeVar("T")
Scheme = Literal["schnorr", "ed25519"]
SCHEME_CODES = {"schnorr": 1, "ed25519": 2, "multisig": 3, "p256": 4}
AnyScheme = Scheme | Literal["multisig", "p256"]

HEADING = "; VTChain key: whoever can open it can spend. Keep a copy elsewhere."
ENCRYPTED = "scrypt-aes-256-gcm"
KEY_FILE_MAX = 4096
KEY_FILE = re.compile(
    r"(?P<clear>;.*\n\[key\]\nversion = 1\nscheme = (?P<scheme>schnorr|ed25519|p256)\n"
    r"public_key = (?P<public_key>[0-9a-f]{64,66})\naddress = (?P<address>\w+)\n"
    rf"protection = (?:plain\n|{ENCRYPTED}\n"
    r"salt = (?P<salt>[0-9a-f]{32})\nnonce = (?P<nonce>[0-9a-f]{24})\n))"
    r"secret = (?P<secret>[0-9a-f]{64})\n(?(salt)tag = (?P<tag>[0-9a-f]{32})\n)")


class Sender(Protocol):
    """The public identity of an account with one key or several."""

    @property
    def scheme(self) -> AnyScheme: ...

    @property
    def public_key(self) -> bytes: ...


class AnySigner(Sender, Protocol):
    """A `Signer`, `MultisigSigner`, `AccountSigner` or `Pkcs11Signer`."""

    def sign(self, digest: bytes) -> bytes: ...


class Signer(Protocol):
    """Whatever can sign for an account: a Key, or your own bridge to an HSM.

    If it has an `address`, it signs for that account. So a signer that wraps another
    must forward that attribute too.
    """

    scheme: Scheme
    public_key: bytes

    def sign(self, digest: bytes) -> bytes:
        """Signs the 32 bytes of a transaction's id."""


class AccountSigner:
    """Signs for an account with a key that has replaced its first, or a limited key."""

    def __init__(self, account: str, key: AnySigner) -> None:
        self.address = format_address(parse_address(account))
        self.own_address = key_address(key)
        self.scheme: AnyScheme = key.scheme
        self.public_key = key.public_key
        self._key = key

    def sign(self, digest: bytes) -> bytes:
        return self._key.sign(digest)


def key_address(signer: Sender) -> str:
    return address_of(SCHEME_CODES[signer.scheme], signer.public_key)


def sender_of(signer: Sender) -> str:
    address = getattr(signer, "address", None)
    return format_address(parse_address(address)) if address else key_address(signer)


def named_account(signer: Sender) -> bytes:
    """Returns the account's address, or nothing if it follows from the key."""
    account = sender_of(signer)
    return b"" if account == key_address(signer) else parse_address(account)


def recorded_account(path: str | os.PathLike[str], own: str) -> str:
    """Returns the account that `vtchain` has recorded beside a file, or else `own`."""
    def labelled(label: str) -> str:
        if not (line := re.search(rf"{label} (\S+)", text)):
            raise InputError(f"it names no {label}")
        return format_address(parse_address(line[1]))

    note = f"{os.fsdecode(path)}.acts-for"
    try:
        with open(note, encoding="utf-8", errors="replace") as file:
            text = file.read(KEY_FILE_MAX)
        key, account = labelled("key"), labelled("account")
    except FileNotFoundError:
        return own
    except (OSError, InputError) as error:
        raise InputError(f"{note}: {error}; restore this file, or delete it to sign "
                         "for the key's own account") from error
    # An earlier key of this name may have left the file.
    return account if key == own else own


def _cipher(password: str, salt: bytes) -> AESGCM:
    return AESGCM(Scrypt(salt, 32, n=32768, r=8, p=1).derive(password.encode()))


def _why_unusable(lines: str) -> str:
    if scheme := re.search(r"(?m)^scheme = (\w{1,32})$", lines):
        if scheme[1] not in ("schnorr", "ed25519", "p256"):
            return (f"this SDK lacks the scheme {scheme[1]}; sign with the command "
                    "line, or give the account a schnorr key with `vtchain account "
                    "rotate`")
        if "\nprotection = signer" in lines:
            return (f"it links to a {scheme[1]} key in an external signer; reach that "
                    "with a Pkcs11Signer or a Signer of your own")
    return "this is not a key file, or it is damaged"


def _parse(text: str, password: str | None) -> "Key | P256Key":
    lines = text.replace("\r\n", "\n").strip() + "\n"
    match = KEY_FILE.fullmatch(lines)
    if not match:
        raise InputError(_why_unusable(lines))
    secret = bytes.fromhex(match["secret"])
    if match["salt"]:
        if password is None:
            raise InputError("the key is encrypted; give its password")
        salt, nonce, tag = map(bytes.fromhex, match.group("salt", "nonce", "tag"))
        try:
            secret = _cipher(password, salt).decrypt(
                nonce, secret + tag, match["clear"].encode())
        except InvalidTag:
            raise InputError("the password is wrong, or the key file is "
                             "damaged") from None
    key: Key | P256Key = (P256Key(secret) if match["scheme"] == "p256"
                          else Key(secret, cast(Scheme, match["scheme"])))
    if (key.public_key.hex(), key_address(key)) != match.group("public_key", "address"):
        raise InputError("the key file is damaged: its secret does not match "
                         "its address")
    return key


def _load(path: str | os.PathLike[str], parse: Callable[[str], T]) -> T:
    try:
        with open(path, encoding="utf-8-sig", errors="replace") as file:
            if os.name == "posix" and os.fstat(file.fileno()).st_mode & 0o077:
                raise InputError("other users may read it; run `chmod 600` on it")
            return parse(file.read(KEY_FILE_MAX))
    except (OSError, InputError) as error:
        raise InputError(f"{path}: {error}") from error


def load_signer(path: str | os.PathLike[str],
                password: str | None = None) -> AccountSigner:
    """Like `Key.load`, but it also opens a file of the scheme p256."""
    key: Key | P256Key = _load(path, lambda text: _parse(text, password))
    return AccountSigner(recorded_account(path, key_address(key)), key)


class Key:
    """A key pair.

    `address` is the account that it signs for, and `own_address` follows from its
    public key. Both have the `vt1...` form, which subchains accept too.
    """

    def __init__(self, secret: bytes, scheme: Scheme = "schnorr") -> None:
        if not isinstance(secret, bytes) or len(secret) != 32:
            raise InputError("a secret key has 32 bytes")
        if scheme == "schnorr":
            self.public_key = schnorr.public_key(secret)
        elif scheme == "ed25519":
            public = Ed25519PrivateKey.from_private_bytes(secret).public_key()
            self.public_key = public.public_bytes(Encoding.Raw, PublicFormat.Raw)
        else:
            raise InputError(f"the scheme is schnorr or ed25519, not {scheme}")
        self.scheme: Scheme = scheme
        self.address = self.own_address = key_address(self)
        self._secret = secret

    def __repr__(self) -> str:
        return f"<Key {self.address}>"

    @staticmethod
    def generate(scheme: Scheme = "schnorr") -> "Key":
        return Key(secrets.token_bytes(32), scheme)

    @staticmethod
    def parse(text: str, password: str | None = None) -> "Key":
        """Opens the text of a file that `vtchain key new` or `save` wrote."""
        key = _parse(text, password)
        if not isinstance(key, Key):
            raise InputError("a Key cannot have the scheme p256; open the file with "
                             "`load_signer`")
        return key

    @staticmethod
    def load(path: str | os.PathLike[str], password: str | None = None) -> "Key":
        """Opens a key file. Like `vtchain`, it refuses one that others may read.

        The key signs for the account that a file `PATH.acts-for` records for it.
        """
        key = _load(path, lambda text: Key.parse(text, password))
        return key.for_account(recorded_account(path, key.own_address))

    def for_account(self, account: str) -> "Key":
        """Returns a copy that signs for this account."""
        other = copy.copy(self)
        other.address = format_address(parse_address(account))
        return other

    def export(self, password: str | None) -> str:
        """Returns the text of a key file, encrypted unless the password is None."""
        text = (f"{HEADING}\n[key]\nversion = 1\nscheme = {self.scheme}\n"
                f"public_key = {self.public_key.hex()}\naddress = {self.own_address}\n")
        if password is None:
            return f"{text}protection = plain\nsecret = {self._secret.hex()}\n"
        if not password:
            raise InputError("give a password, or None for an unencrypted key file")
        salt, nonce = secrets.token_bytes(16), secrets.token_bytes(12)
        text += (f"protection = {ENCRYPTED}\n"
                 f"salt = {salt.hex()}\nnonce = {nonce.hex()}\n")
        sealed = _cipher(password, salt).encrypt(nonce, self._secret, text.encode())
        return f"{text}secret = {sealed[:32].hex()}\ntag = {sealed[32:].hex()}\n"

    def save(self, path: str | os.PathLike[str], password: str | None) -> None:
        """Writes a private key file. It never overwrites a file."""
        text = self.export(password)
        try:
            with open(path, "xb", opener=lambda p, f: os.open(p, f, 0o600)) as file:
                file.write(text.encode())
                file.flush()
                os.fsync(file.fileno())
        except OSError as error:
            raise InputError(f"{path}: {error}") from error

    def sign(self, digest: bytes) -> bytes:
        """It uses no randomness, so equal transactions have equal bytes."""
        if len(digest) != 32:
            raise InputError("a key signs a hash of 32 bytes")
        if self.scheme == "schnorr":
            return schnorr.sign(self._secret, digest)
        return Ed25519PrivateKey.from_private_bytes(self._secret).sign(digest)
