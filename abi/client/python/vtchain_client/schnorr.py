# SPDX-License-Identifier: Apache-2.0
"""BIP 340 signatures through the system's libsecp256k1."""
import ctypes
import ctypes.util
import functools
import secrets

from .errors import InputError, VTChainError

# Releases before 0.2 need this flag, and later ones ignore it.
CONTEXT_SIGN = 0x201
KEYPAIR_SIZE = 96


@functools.cache
def _library() -> tuple[ctypes.CDLL, ctypes.c_void_p]:
    name = ctypes.util.find_library("secp256k1")
    library = ctypes.CDLL(name) if name else None
    if library is None or not hasattr(library, "secp256k1_schnorrsig_sign32"):
        raise VTChainError("Schnorr keys need libsecp256k1 0.2 or later; "
                           "on Debian, run `sudo apt install libsecp256k1-dev`")
    library.secp256k1_context_create.restype = ctypes.c_void_p
    context = ctypes.c_void_p(library.secp256k1_context_create(CONTEXT_SIGN))
    # Blinding protects the secret keys against side channels.
    if not library.secp256k1_context_randomize(context, secrets.token_bytes(32)):
        raise VTChainError("libsecp256k1 could not blind its context")
    return library, context


def _call(function: str, size: int, *arguments: bytes | None) -> bytes:
    """Calls a function whose arguments begin with the context and the output."""
    library, context = _library()
    output = ctypes.create_string_buffer(size)
    if not getattr(library, f"secp256k1_{function}")(context, output, *arguments):
        raise InputError("these bytes are not a secret key of the scheme schnorr")
    return output.raw


def _parse(key: bytes) -> bytes | None:
    library, context = _library()
    point = ctypes.create_string_buffer(64)
    is_valid = len(key) == 32 and library.secp256k1_xonly_pubkey_parse(context, point,
                                                                       key)
    return point.raw if is_valid else None


def is_public_key(key: bytes) -> bool:
    return _parse(key) is not None


def verify(key: bytes, digest: bytes, signature: bytes) -> bool:
    library, context = _library()
    point = _parse(key)
    return bool(point and len(signature) == 64 and library.secp256k1_schnorrsig_verify(
        context, signature, digest, ctypes.c_size_t(len(digest)), point))


def public_key(secret: bytes) -> bytes:
    pair = _call("keypair_create", KEYPAIR_SIZE, secret)
    point = _call("keypair_xonly_pub", 64, None, pair)
    return _call("xonly_pubkey_serialize", 32, point)


def sign(secret: bytes, digest: bytes) -> bytes:
    pair = _call("keypair_create", KEYPAIR_SIZE, secret)
    return _call("schnorrsig_sign32", 64, digest, pair, bytes(32))
