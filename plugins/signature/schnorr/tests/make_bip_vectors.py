#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""make_bip_vectors.py FOLDER: writes our vectors for BIP340, BIP327 and BIP458.

The files have the names, formats and numbers of cases of the published ones, so
that the same test programs read either set. The values come from bip_model.py.
"""
import itertools
import json
import sys
from pathlib import Path
from typing import Any, Iterable, Iterator

import bip_model as model
from bip_model import N, P, be32, number, public

Row = tuple[Any, ...]
Document = dict[str, Any]


def scalars(label: str, count: int) -> list[int]:
    return [model.tagged("VTC/test/" + label, be32(i)) % N for i in range(count)]


def pick(values: list[bytes], indices: list[int]) -> list[bytes]:
    return [values[i] for i in indices]


SECRETS = scalars("secret", 7)
MESSAGES = [be32(value) for value in scalars("message", 7)]
KEYS = [public(secret) for secret in SECRETS]
XONLY = [key[1:] for key in KEYS]
SIGNATURES = [model.sign(*pair) for pair in zip(SECRETS, MESSAGES)]
SECRET_NONCES = [scalars(f"nonce{i}", 2) for i in range(4)]
NONCES = [public(*pair) for pair in SECRET_NONCES]

OFF_CURVE = be32(next(x for x in scalars("x", 64) if not model.lift(x)))
# This would be a valid coordinate if it were reduced modulo P.
UNREDUCED = be32(P + next(x for x in itertools.count(100) if model.lift(x)))
BAD_POINTS = [b"\2" + OFF_CURVE, b"\3" + UNREDUCED, b"\6" + XONLY[0]]
BAD_NONCES = [BAD_POINTS[0] + KEYS[0]] + [KEYS[0] + bad for bad in BAD_POINTS[1:]]
BAD_SCALARS = [be32(N), be32(N + 7), b"\xff" * 32]


def signatures() -> Iterator[Row]:
    for secret, message in [(42, bytes(32)), (N - 42, MESSAGES[1]),
                            (SECRETS[1], b"\xff" * 32), (SECRETS[2], be32(N))]:
        yield (be32(secret), public(secret)[1:], bytes(32), message,
               model.sign(secret, message), True, "deterministic signature")

    def forge(r: bytes, nonce: int) -> bytes:
        return model.respond(SECRETS[0], MESSAGES[0], r, nonce)

    short = model.even(next(k for k in itertools.count(1) if public(k)[1] == 0))
    key, r, s = XONLY[0], SIGNATURES[0][:32], SIGNATURES[0][32:]
    for signer, signature, valid, comment in [
        (key, forge(public(short)[1:], short), True, "r has a leading zero"),
        (OFF_CURVE, r + s, False, "key off the curve"),
        (key, forge(public(short)[1:], -short), False, "R has an odd y"),
        (UNREDUCED, r + s, False, "key above p"),
        (key, model.sign(SECRETS[0], MESSAGES[1]), False, "another message"),
        (key, r + be32(N - number(s)), False, "minus s"),
        (key, r + be32(N), False, "s = n"),
        (key, forge(be32(0), 0), False, "R at infinity and r = 0"),
        (key, forge(be32(1), 0), False, "R at infinity and r = 1"),
        (key, OFF_CURVE + s, False, "r off the curve"),
        (key, be32(P) + s, False, "r = p"),
    ]:
        yield b"", signer, b"", MESSAGES[0], signature, valid, comment


def valid_aggregations() -> Iterator[Row]:
    for count in (0, 1, 2, 4, 7):
        lists = XONLY[:count], MESSAGES[:count], SIGNATURES[:count]
        yield *lists, True, model.half_aggregate(*lists), f"{count} signatures"


def aggregations() -> Iterator[Row]:
    yield from valid_aggregations()
    keys, messages = XONLY[:2], MESSAGES[:2]
    whole = model.half_aggregate(keys, messages, SIGNATURES[:2])
    shifted = [whole[:32] + whole[64:], whole[32:64] + bytes(32)]
    yield keys, messages, shifted, True, whole, "invalid parts with a valid sum"
    for s in BAD_SCALARS:
        yield keys, messages, [shifted[0], whole[32:64] + s], False, b"", "s >= n"


def aggregate_verdicts() -> Iterator[Row]:
    for keys, messages, _, _, whole, comment in valid_aggregations():
        yield whole, keys, messages, True, comment
    keys, messages = XONLY[:2], MESSAGES[:2]
    whole = model.half_aggregate(keys, messages, SIGNATURES[:2])
    for x in (OFF_CURVE, UNREDUCED, bytes(32)):
        yield whole, [keys[0], x], messages, False, "key is no point"
        yield x + whole[32:], keys, messages, False, "r is no point"
    for s in BAD_SCALARS + [be32(0), be32(N - 1), be32(number(whole[64:]) ^ 1)]:
        yield whole[:64] + s, keys, messages, False, "wrong s"
    yield whole, XONLY[2:4], messages, False, "other keys"
    yield whole, keys, MESSAGES[2:4], False, "other messages"
    yield whole, keys[::-1], messages[::-1], False, "reverse order"
    yield whole[:-1], keys, messages, False, "a byte less"
    yield whole + b"\0", keys, messages, False, "a byte more"


def key_sort() -> Document:
    keys = KEYS[:4] + [KEYS[1], KEYS[1][:32] + b"\0"]
    return dict(pubkeys=keys, sorted_pubkeys=sorted(keys))


def key_agg() -> Document:
    return dict(
        pubkeys=KEYS[:4] + BAD_POINTS,
        valid_test_cases=[
            dict(key_indices=at, expected=model.aggregate_keys(pick(KEYS, at))[1:])
            for at in ([0, 1, 2, 3], [3, 0, 2, 1], [2, 2], [1, 1, 3, 0, 3])],
        error_test_cases=[
            dict(key_indices=[0] * i + [4 + i, 1],
                 error=dict(signer=i, contrib="pubkey")) for i in range(3)])


def nonce_gen() -> Document:
    cases = []
    for random, secret, group, message, extra in [
        (MESSAGES[1], be32(SECRETS[0]), XONLY[1], MESSAGES[0], b"extra"),
        (MESSAGES[2], be32(SECRETS[0]), None, b"", None),
        (MESSAGES[3], None, XONLY[1], b"long" * 13, MESSAGES[5]),
        (MESSAGES[4], None, None, None, None),
    ]:
        pair = model.draw_nonce(random, secret, KEYS[0], group, message, extra)
        cases.append(dict(
            rand_=random, sk=secret, pk=KEYS[0], aggpk=group, msg=message,
            extra_in=extra, expected_pubnonce=public(*pair),
            expected_secnonce=be32(pair[0]) + be32(pair[1]) + KEYS[0]))
    return dict(test_cases=cases)


def nonce_agg() -> Document:
    # The last nonce cancels one half of the first.
    nonces = NONCES[:3] + [public(SECRETS[6], -SECRET_NONCES[0][1])]
    return dict(
        pnonces=nonces + BAD_NONCES,
        valid_test_cases=[
            dict(pnonce_indices=at, expected=model.aggregate_nonces(pick(nonces, at)))
            for at in ([0, 1, 2], [0, 3])],
        error_test_cases=[
            dict(pnonce_indices=[0] * i + [4 + i, 1], error=dict(signer=i))
            for i in range(3)])


def sign_verify() -> Document:
    """Signer 0 signs. Signer 3 cancels its nonce, and signer 4 is malformed."""
    own = SECRET_NONCES[0]
    nonces = NONCES[:3] + [public(-own[0], -own[1]), BAD_NONCES[0]]
    messages = [MESSAGES[0], b"", b"long" * 13]
    sums: list[bytes] = []
    valid: list[Document] = []
    for i, at in enumerate([[0, 1], [1, 0], [2, 1, 0], [3, 0], [0], [2, 0, 1]]):
        sums.append(model.aggregate_nonces(pick(nonces, at)))
        _, share = model.sign_part(SECRETS[0], own, pick(KEYS, at), sums[i],
                                   messages[i % 3])
        valid.append(dict(key_indices=at, nonce_indices=at, aggnonce_index=i,
                          msg_index=i % 3, signer_index=at.index(0),
                          expected=be32(share)))
    good = dict(valid[0], secnonce_index=0)
    good["sig"] = good.pop("expected")
    return dict(
        sk=be32(SECRETS[0]), pubkeys=KEYS[:4] + BAD_POINTS[:1], pnonces=nonces,
        secnonces=[be32(own[0]) + be32(own[1]) + KEYS[0], bytes(64) + KEYS[0]],
        aggnonces=sums + BAD_NONCES, msgs=messages, valid_test_cases=valid,
        sign_error_test_cases=[
            dict(good, key_indices=[1, 2]), dict(good, key_indices=[0, 4]),
            dict(good, secnonce_index=1),
            *(dict(good, aggnonce_index=len(sums) + i) for i in range(3))],
        verify_fail_test_cases=[
            dict(good, sig=be32(N - number(good["sig"]))),
            dict(good, sig=be32(N)), dict(good, signer_index=1)],
        verify_error_test_cases=[
            dict(good, nonce_indices=[4, 1]), dict(good, key_indices=[4, 1])])


def sig_agg() -> Document:
    shares, valid = [N], []
    for at in ([1, 3], [0, 1, 2, 3]):
        nonce = model.aggregate_nonces(pick(NONCES, at))
        first = len(shares)
        for i in at:
            r, share = model.sign_part(SECRETS[i], SECRET_NONCES[i],
                                       pick(KEYS, at), nonce, MESSAGES[0])
            shares.append(share)
        valid.append(dict(key_indices=at, tweak_indices=[], aggnonce=nonce,
                          psig_indices=list(range(first, len(shares))),
                          expected=r + be32(sum(shares[first:]) % N)))
    return dict(pubkeys=KEYS[:4], msg=MESSAGES[0], psigs=list(map(be32, shares)),
                valid_test_cases=valid,
                error_test_cases=[dict(psig_indices=[1, 0], error=dict(signer=1))])


def cell(value: object) -> str:
    if isinstance(value, list):
        return ";".join(map(cell, value))
    if isinstance(value, bytes):
        return value.hex()
    return str(value).upper() if isinstance(value, bool) else str(value)


def table(columns: str, rows: Iterable[Row]) -> str:
    lines = [",".join(map(cell, (i, *row))) for i, row in enumerate(rows)]
    return "\n".join([f"index,{columns},comment", *lines])


def main(folder: Path) -> None:
    files = {
        "bip-0340/test-vectors.csv":
            table("secret,key,aux,message,signature,valid", signatures()),
        "bip-0458/test_vectors_aggregate.csv":
            table("keys,messages,signatures,valid,aggregate", aggregations()),
        "bip-0458/test_vectors_verify.csv":
            table("aggregate,keys,messages,valid", aggregate_verdicts()),
    }
    for make in (key_sort, key_agg, nonce_gen, nonce_agg, sign_verify, sig_agg):
        name = f"bip-0327/vectors/{make.__name__}_vectors.json"
        files[name] = json.dumps(make(), indent=1, default=cell)
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text + "\n")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]))
