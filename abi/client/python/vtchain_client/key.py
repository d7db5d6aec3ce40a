# SPDX-License-Identifier: Apache-2.0
"""Keys, and their files as the manual page vtchain-key(5) describes them."""
import os
import re
import secrets
from typing import Literal, Protocol, cast

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.scrypt import Scrypt
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from . import schnorr
from .address import address_of, format_address, parse_address
from .errors import InputError

Scheme = Literal["schnorr", "ed25519"]
SCHEME_CODES = {"schnorr": 1, "ed25519": 2, "multisig": 3, "p256": 4}
AnyScheme = Scheme | Literal["multisig", "p256"]

HEADING = "; VTChain key: whoever can open it can spend. Keep a copy elsewhere."
ENCRYPTED = "scrypt-aes-256-gcm"
KEY_FILE_MAX = 4096
KEY_FILE = re.compile(
    r"(?P<clear>;.*\n\[key\]\nversion = 1\nscheme = (?P<scheme>schnorr|ed25519)\n"
    r"public_key = (?P<public_key>[0-9a-f]{64})\naddress = (?P<address>\w+)\n"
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
    """Whatever can sign for an account: a Key, or your own bridge to an HSM."""

    scheme: Scheme
    public_key: bytes

    def sign(self, digest: bytes) -> bytes:
        """Signs the 32 bytes of a transaction's id."""


class AccountSigner:
    """Signs for an account with a key that has replaced its first, or a limited key."""

    def __init__(self, account: str, key: AnySigner) -> None:
        self.address = format_address(parse_address(account))
        self.scheme: AnyScheme = key.scheme
        self.public_key = key.public_key
        self._key = key

    def sign(self, digest: bytes) -> bytes:
        return self._key.sign(digest)


def key_address(signer: Sender) -> str:
    return address_of(SCHEME_CODES[signer.scheme], signer.public_key)


def sender_of(signer: Sender) -> str:
    return signer.address if isinstance(signer, AccountSigner) else key_address(signer)


def named_account(signer: Sender) -> bytes:
    """Returns the account's address, or nothing if it follows from the key."""
    if isinstance(signer, AccountSigner) and signer.address != key_address(signer):
        return parse_address(signer.address)
    return b""


def _cipher(password: str, salt: bytes) -> AESGCM:
    return AESGCM(Scrypt(salt, 32, n=32768, r=8, p=1).derive(password.encode()))


class Key:
    """A key pair. `address` is the `vt1...` form, which subchains accept too."""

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
        self.address = sender_of(self)
        self._secret = secret

    def __repr__(self) -> str:
        return f"<Key {self.address}>"

    @staticmethod
    def generate(scheme: Scheme = "schnorr") -> "Key":
        return Key(secrets.token_bytes(32), scheme)

    @staticmethod
    def parse(text: str, password: str | None = None) -> "Key":
        """Opens the text of a file that `vtchain key new` or `save` wrote."""
        match = KEY_FILE.fullmatch(text.replace("\r\n", "\n").strip() + "\n")
        if not match:
            raise InputError("this is not a key file of the schemes schnorr and "
                             "ed25519")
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
        key = Key(secret, cast(Scheme, match["scheme"]))
        if (key.public_key.hex(), key.address) != match.group("public_key", "address"):
            raise InputError("the key file is damaged: its secret does not match "
                             "its address")
        return key

    @staticmethod
    def load(path: str | os.PathLike[str], password: str | None = None) -> "Key":
        """Opens a key file. Like `vtchain`, it refuses one that others may read."""
        try:
            with open(path, encoding="utf-8-sig", errors="replace") as file:
                if os.name == "posix" and os.fstat(file.fileno()).st_mode & 0o077:
                    raise InputError("other users may read it; run `chmod 600` on it")
                return Key.parse(file.read(KEY_FILE_MAX), password)
        except (OSError, InputError) as error:
            raise InputError(f"{path}: {error}") from error

    def export(self, password: str | None) -> str:
        """Returns the text of a key file, encrypted unless the password is None."""
        text = (f"{HEADING}\n[key]\nversion = 1\nscheme = {self.scheme}\n"
                f"public_key = {self.public_key.hex()}\naddress = {self.address}\n")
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
