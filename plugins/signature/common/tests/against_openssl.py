# SPDX-License-Identifier: Apache-2.0
"""against_openssl.py STEM: tests a signature plugin against the openssl command.

Each side verifies the other's signatures. The edge cases fix the acceptance
rules, which must be the same with every version of OpenSSL.
"""

import base64
import hashlib
import os
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOOL = Path(
    os.environ["VT_TEST_BUILD_DIR"], "plugins/signature/common/tests/scheme_tool"
)
P256_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
P256_PRIME = 2**256 - 2**224 + 2**192 + 2**96 - 1
SM2_ORDER = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123
MESSAGE = bytes(range(224, 256))


def number(value: int) -> bytes:
    return value.to_bytes(32, "big")


def halves(signature: bytes) -> tuple[int, int]:
    return int.from_bytes(signature[:32], "big"), int.from_bytes(signature[32:], "big")


def p256_add(p: tuple[int, int], q: tuple[int, int]) -> tuple[int, int]:
    """The points must differ in x."""
    slope = (q[1] - p[1]) * pow(q[0] - p[0], -1, P256_PRIME)
    x = (slope**2 - p[0] - q[0]) % P256_PRIME
    return x, (slope * (p[0] - x) - p[1]) % P256_PRIME


def der(tag: int, body: bytes) -> bytes:
    return bytes([tag, len(body)]) + body


def to_der(signature: bytes) -> bytes:
    parts = (n.to_bytes(n.bit_length() // 8 + 1, "big") for n in halves(signature))
    return der(0x30, b"".join(der(2, part) for part in parts))


def from_der(signature: bytes) -> tuple[int, int]:
    end = 4 + signature[3]
    r, s = signature[4:end], signature[end:][2:]
    return int.from_bytes(r, "big"), int.from_bytes(s, "big")


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def openssl(*args: str, data: bytes = b"") -> bytes:
    return subprocess.run(
        ["openssl", *args], input=data, stdout=subprocess.PIPE, check=True
    ).stdout


class Scheme(unittest.TestCase):
    """Its subclasses say how the openssl command encodes keys and signatures."""

    stem: str
    options: tuple[str, ...] = ()

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.use(number(0xC0FFEE))

    def use(self, seed: bytes) -> None:
        self.key_file = self.write("key", self.private_key(seed))
        self.key = self.public_key()

    def write(self, name: str, data: bytes) -> str:
        (self.folder / name).write_bytes(data)
        return str(self.folder / name)

    def tool(self, *args: bytes) -> list[str]:
        command = [str(TOOL), self.stem, *(arg.hex() for arg in args)]
        return subprocess.check_output(command, text=True).split()

    def accepts(self, signature: bytes, message: bytes = MESSAGE) -> bool:
        return self.tool(self.key, message, signature) == ["good"]

    def pkeyutl(self, message: bytes, *args: str) -> bytes:
        files = ("-inkey", self.key_file, "-in", self.write("message", message))
        return openssl("pkeyutl", "-keyform", "DER", *files, *self.options, *args)

    def public_der(self, *args: str) -> bytes:
        key = ("-in", self.key_file, "-inform", "DER")
        return openssl("pkey", *key, "-pubout", "-outform", "DER", *args)

    def private_key(self, seed: bytes) -> bytes:
        raise NotImplementedError

    def public_key(self) -> bytes:
        raise NotImplementedError

    def openssl_sign(self, message: bytes) -> bytes:
        return self.pkeyutl(message, "-sign")

    def openssl_verify(self, message: bytes, signature: bytes) -> None:
        self.pkeyutl(message, "-verify", "-sigfile", self.write("sig", signature))

    def test_each_side_verifies_the_other(self) -> None:
        rng = random.Random(1)
        for _ in range(4):
            seed, message = rng.randbytes(32), rng.randbytes(32)
            self.use(seed)
            key, signature = map(bytes.fromhex, self.tool(seed, message))
            self.assertEqual(key, self.key)
            self.openssl_verify(message, signature)
            signature = self.openssl_sign(message)
            self.assertTrue(self.accepts(signature, message))
            self.assertFalse(self.accepts(signature, sha256(message)))


class Mldsa(Scheme):
    stem = "mldsa"
    options = ("-rawin",)

    def private_key(self, seed: bytes) -> bytes:
        options = ("-pkeyopt", f"hexseed:{seed.hex()}", "-outform", "DER")
        return openssl("genpkey", "-algorithm", "ML-DSA-65", *options)

    def public_key(self) -> bytes:
        return self.public_der()[-1952:]

    def test_the_context_is_empty(self) -> None:
        signature = self.pkeyutl(MESSAGE, "-sign", "-pkeyopt", "context-string:a")
        self.assertFalse(self.accepts(signature))


class Curve(Scheme):
    oid = "2a8648ce3d030107"
    order = P256_ORDER
    highest_secret = P256_ORDER - 1

    def private_key(self, seed: bytes) -> bytes:
        curve = der(0xA0, der(6, bytes.fromhex(self.oid)))
        return der(0x30, der(2, b"\1") + der(4, seed) + curve)

    def public_key(self) -> bytes:
        point = self.public_der()[-64:]
        return bytes([2 + point[63] % 2]) + point[:32]

    def openssl_sign(self, message: bytes) -> bytes:
        r, s = from_der(super().openssl_sign(message))
        return number(r) + number(s if self.stem == "sm2" else min(s, self.order - s))

    def openssl_verify(self, message: bytes, signature: bytes) -> None:
        super().openssl_verify(message, to_der(signature))

    def test_the_range_of_secret_keys(self) -> None:
        for secret in 0, self.highest_secret + 1:
            self.assertEqual(self.tool(number(secret), MESSAGE), ["invalid"])
        for secret in 1, self.highest_secret:
            self.key, signature = map(bytes.fromhex, self.tool(number(secret), MESSAGE))
            self.assertTrue(self.accepts(signature))

    def test_a_signature_has_one_encoding(self) -> None:
        signature = self.openssl_sign(MESSAGE)
        r, s = halves(signature[:64])
        for pair in (r, self.order - s), (0, s), (r, 0), (self.order, s):
            altered = number(pair[0]) + number(pair[1]) + signature[64:]
            self.assertFalse(self.accepts(altered), pair)

    def test_a_key_has_one_encoding(self) -> None:
        signature = self.openssl_sign(MESSAGE)
        x = self.key[1:]
        for self.key in self.public_der()[-65:], b"\4" + x, b"\0", x:
            self.assertFalse(self.accepts(signature))


class P256(Curve):
    stem = "p256"

    def test_a_sum_at_infinity_is_a_bad_signature(self) -> None:
        self.use(number(1))
        self.assertFalse(self.accepts(number(5) + number(7), number(self.order - 5)))

    def test_the_digest_is_reduced_and_is_not_zero(self) -> None:
        for digest in 0, 1, self.order, self.order + 1, 2**256 - 1:
            message = number(digest)
            is_good = self.accepts(self.openssl_sign(message), message)
            self.assertEqual(is_good, digest % self.order != 0, digest)

    def accepts_sum(self, key: tuple[int, int], r: int, excess: int = 0) -> bool:
        """The digest is r, and s is r or -r, so r must be the x of G + key."""
        self.key = bytes([2 + key[1] % 2]) + number(key[0])
        signature = number(r + excess) + number(min(r, self.order - r))
        return self.accepts(signature, number(r))

    def test_coordinates_and_scalars_are_reduced(self) -> None:
        self.use(number(1))
        gx, gy = halves(self.public_der()[-64:])
        b = gy**2 - gx**3 + 3 * gx
        # A point has x = 5, and none has x = 1.
        root = (P256_PRIME + 1) // 4
        y5, y1 = (pow(x**3 - 3 * x + b, root, P256_PRIME) for x in (5, 1))
        key = p256_add((5, y5), (gx, -gy))
        self.assertTrue(self.accepts_sum(key, 5))
        self.assertFalse(self.accepts_sum(key, 5, excess=self.order))
        for key in (5, y5), (5 + P256_PRIME, y5), (1, y1):
            r = p256_add(key, (gx, gy))[0]
            self.assertEqual(self.accepts_sum(key, r), key[0] == 5, key)


class Sm2(Curve):
    stem = "sm2"
    options = ("-rawin", "-digest", "sm3", "-pkeyopt", "distid:1234567812345678")
    oid = "2a811ccf5501822d"
    order = SM2_ORDER
    highest_secret = SM2_ORDER - 2

    def test_another_identifier_is_refused(self) -> None:
        self.options = (*self.options[:-1], "distid:alice")
        self.assertFalse(self.accepts(self.openssl_sign(MESSAGE)))

    def test_degenerate_sums_are_bad_signatures(self) -> None:
        self.use(number(1))
        self.assertFalse(self.accepts(number(self.order - 3) + number(3)))
        self.assertFalse(self.accepts(number(self.order - 6) + number(3)))


def client_data(message: bytes, kind: str = "get", more: str = "") -> bytes:
    challenge = base64.urlsafe_b64encode(message).rstrip(b"=").decode()
    return (
        f'{{"type":"webauthn.{kind}","challenge":"{challenge}",'
        f'"origin":"https://bank.example","crossOrigin":false{more}}}'
    ).encode()


def authenticator_data(flags: int = 0x05) -> bytes:
    return sha256(b"bank.example") + bytes([flags, 0, 0, 0, 9])


class Passkey(Curve):
    stem = "passkey"

    def assertion(self, authenticator: bytes, client: bytes) -> bytes:
        pair = super().openssl_sign(sha256(authenticator + sha256(client)))
        return pair + len(authenticator).to_bytes(2, "little") + authenticator + client

    def openssl_sign(self, message: bytes) -> bytes:
        return self.assertion(authenticator_data(), client_data(message))

    def openssl_verify(self, message: bytes, signature: bytes) -> None:
        end = 66 + int.from_bytes(signature[64:66], "little")
        self.assertIn(client_data(message).split(b",")[1], signature[end:])
        digest = sha256(signature[66:end] + sha256(signature[end:]))
        super().openssl_verify(digest, signature[:64])

    def test_the_user_is_present_and_verified(self) -> None:
        for flags in 0x00, 0x01, 0x04, 0x05, 0x1D, 0xFA:
            signature = self.assertion(authenticator_data(flags), client_data(MESSAGE))
            self.assertEqual(self.accepts(signature), flags in (0x05, 0x1D), flags)

    def test_authenticator_data_may_have_extensions(self) -> None:
        for length in 36, 37, 300:
            data = authenticator_data(0x85).ljust(300, b"\0")[:length]
            signature = self.assertion(data, client_data(MESSAGE))
            self.assertEqual(self.accepts(signature), length >= 37, length)

    def test_a_registration_is_no_signature(self) -> None:
        client = client_data(MESSAGE, kind="create")
        self.assertFalse(self.accepts(self.assertion(authenticator_data(), client)))

    def test_a_plain_signature_is_refused(self) -> None:
        self.assertFalse(self.accepts(super().openssl_sign(MESSAGE)))

    def test_further_members_fit_up_to_the_limit(self) -> None:
        room = 1024 - len(self.openssl_sign(MESSAGE)) - len(',"more":""')
        for length in room, room + 1:
            client = client_data(MESSAGE, more=f',"more":"{"a" * length}"')
            signature = self.assertion(authenticator_data(), client)
            self.assertEqual(self.accepts(signature), length == room)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], sys.argv[1].capitalize()])
