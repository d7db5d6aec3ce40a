# SPDX-License-Identifier: Apache-2.0
"""Usage: checks.py NODE COORDINATOR CONTRACT

What the adapter's protocol cannot express. The shared scenario runs it beside its
network, with the address of its contract.
"""
import asyncio
import hashlib
import random
import sys
import threading
import time
from contextlib import suppress
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from types import SimpleNamespace

import PyKCS11  # type: ignore[import]
import vtchain_client as vt
from vtchain_client.pkcs11 import Pkcs11Signer

NODE, COORDINATOR, CONTRACT = sys.argv[1:]
ALICE = vt.Key.load("net/keys/alice.key")
PAYEE = vt.Key.generate().address
client = vt.Client([NODE], "trade")


async def a_cancelled_payment_is_settled_later(asynchronous: vt.AsyncClient) -> None:
    stored: asyncio.Queue[vt.SignedTransaction] = asyncio.Queue()
    may_go_on, threads = asyncio.Event(), set(threading.enumerate())

    async def store(transaction: vt.SignedTransaction) -> None:
        stored.put_nowait(transaction)
        await may_go_on.wait()

    payment = asyncio.create_task(asynchronous.transfer(
        ALICE, PAYEE, "1", options=vt.SendOptions(on_signed=store)))
    transaction = await stored.get()
    payment.cancel()
    await asyncio.wait([payment])
    assert payment.cancelled()
    may_go_on.set()
    for thread in set(threading.enumerate()) - threads:
        await asyncio.to_thread(thread.join)
    assert client.rpc.tx_get(id=transaction.id)["where"] == "unknown"
    assert (await asynchronous.wait(transaction)).id == transaction.id
    assert await asynchronous.balance(PAYEE) == 1


async def contracts_and_events_are_awaited(asynchronous: vt.AsyncClient) -> None:
    start = (await asynchronous.call("chain.status", {}))["final_height"] + 1
    probe = await asynchronous.contract(CONTRACT)
    before = await probe.view("get")
    (_, events), event, called = await asyncio.gather(
        anext(probe.events(start=start)),
        anext(asynchronous.events(["transaction"], start=start)),
        probe.call(ALICE, "add", 2))
    assert (called.result, called.events) == (before + 2, events)
    assert event.data["tx"]["id"] == called.outcome.id


def a_blocking_client_refuses_to_skip_a_coroutine() -> None:
    async def store(_: vt.SignedTransaction) -> None:
        pass

    before = client.balance(PAYEE)
    for options in (vt.SendOptions(on_signed=store),
                    vt.SendOptions(on_signed=lambda transaction: store(transaction))):
        try:
            client.transfer(ALICE, PAYEE, "1", options=options)
        except vt.InputError as error:
            assert "AsyncClient" in str(error), error
        else:
            raise AssertionError("it has paid")
    assert client.balance(PAYEE) == before


def a_statement_covers_its_period() -> None:
    client = vt.Client([COORDINATOR], "trade")
    for amount in ("2", "4"):
        client.transfer(ALICE, PAYEE, amount)
    whole = client.statement(PAYEE, page_size=1)
    assert (whole.opening, whole.closing) == (0, 7) and whole.complete_from <= 1
    epoch = datetime.fromtimestamp(0, timezone.utc)
    _, start, end = (epoch + timedelta(milliseconds=e["time_ms"]) for e in whole)
    part = client.statement(PAYEE, start=start, end=end)
    assert [Decimal(entry["amount"]) for entry in part] == [2]
    assert (part.opening, part.closing) == (1, 3)

    async def amounts() -> list[Decimal]:
        found = await vt.AsyncClient(client).statement(PAYEE, start=epoch.date())
        return [Decimal(entry["amount"]) async for entry in found]

    assert asyncio.run(amounts()) == [1, 2, 4]
    client.transfer(ALICE, PAYEE, "1",
                    options=vt.SendOptions(request_expiry=timedelta(minutes=1)))


def damaged_multisig_files_are_input_errors() -> None:
    rng = random.Random(1)
    for scheme in ("schnorr", "ed25519"):
        keys = [vt.Key(rng.randbytes(32), scheme) for _ in range(3)]
        account = vt.MultisigAccount([key.public_key for key in keys], 2, scheme)
        client.transfer(ALICE, account.address, "1")
        client.transfer(ALICE, account.address, "1", asset=vt.GAS)
        proposal = client.propose(account, client.payment(PAYEE, "1"))
        signatures = [proposal.sign(key) for key in keys]
        client.wait(proposal.combine(signatures))
        for file in (account, proposal, signatures[0]):
            text = file.export()
            assert file.parse(text).export() == text
            for _ in range(300):
                at, insert = rng.randrange(len(text)), rng.choice('"[{0af,-. é\0')
                with suppress(vt.InputError):
                    file.parse(text[:at] + insert + text[at + rng.randrange(3):])


def a_wrapped_signer_keeps_its_account() -> None:
    payment, envelope = client.payment(PAYEE, "1"), vt.Envelope(vt.TOKEN, 0, 0, 0, 1)
    for address, sender in [(PAYEE, PAYEE), (None, ALICE.address)]:
        wrapper = SimpleNamespace(scheme=ALICE.scheme, public_key=ALICE.public_key,
                                  sign=ALICE.sign, address=address)
        raw = vt.sign_transaction(wrapper, payment, envelope).raw
        assert vt.decode_transaction(raw).sender == sender
    assert vt.Key.parse(ALICE.for_account(PAYEE).export(None)).address == ALICE.address


def a_token_needs_a_whole_point() -> None:
    key = vt.Key.generate("ed25519")

    def open_token(curve: str, point: bytes) -> str:
        session = SimpleNamespace(
            findObjects=lambda _: [1], sign=lambda _, digest, __: key.sign(digest),
            getAttributeValue=lambda *_: [bytes.fromhex(curve), point])
        try:
            return Pkcs11Signer(session, "k").address
        except vt.InputError as error:
            return str(error)

    ed25519, p256 = "06032b6570", "06082a8648ce3d030107"
    for head in (b"", b"\x04\x20"):
        assert open_token(ed25519, head + key.public_key) == key.address
    for point in (b"", key.public_key[1:], b"\x04\x21\0" + key.public_key):
        assert "not a point" in open_token(ed25519, point)
    assert "not a point" in open_token(p256, b"\x04\x21\x02" + key.public_key)
    assert "not a pair" in open_token(p256, b"\x04" + bytes(64))


def a_failure_of_the_token_is_an_input_error() -> None:
    def fail(*_: object) -> None:
        raise PyKCS11.PyKCS11Error(PyKCS11.CKR_USER_NOT_LOGGED_IN)

    try:
        Pkcs11Signer(SimpleNamespace(findObjects=fail), "k")
    except vt.InputError as error:
        assert "nothing was sent" in str(error) and "NOT_LOGGED_IN" in str(error)
    else:
        raise AssertionError("the failure was not reported")


def a_sign_in_is_an_envelope_for_no_chain() -> None:
    token = vt.sign_in(vt.AccountSigner(PAYEE, ALICE), "https://a.example", 3600)
    signed = vt.decode_transaction(token.removeprefix("vts_"))
    tag = hashlib.sha256(b"VTC/sign-in/1").digest()
    assert signed.envelope.chain_id == hashlib.sha256(
        tag + tag + b"https://a.example").hexdigest()
    assert (signed.sender, signed.signer) == (PAYEE, ALICE.address)
    assert (signed.kind, signed.payload) == (0, b"https://a.example")
    assert signed.request_id and not signed.request_id.is_keyed
    assert 3500 < signed.request_id.expires_ms / 1000 - time.time() <= 3600
    assert token.endswith(ALICE.sign(bytes.fromhex(signed.id)).hex())


def an_ethereum_envelope_is_refused_with_the_cure() -> None:
    try:
        vt.decode_transaction("0400" + "00" * 112)
    except vt.InputError as error:
        assert "an Ethereum transaction with tx.get" in str(error)
    else:
        raise AssertionError("the envelope was decoded")


async def main() -> None:
    await a_cancelled_payment_is_settled_later(vt.AsyncClient(client))
    await contracts_and_events_are_awaited(vt.AsyncClient(client))


asyncio.run(main())
a_blocking_client_refuses_to_skip_a_coroutine()
a_statement_covers_its_period()
damaged_multisig_files_are_input_errors()
a_wrapped_signer_keeps_its_account()
a_token_needs_a_whole_point()
a_sign_in_is_an_envelope_for_no_chain()
a_failure_of_the_token_is_an_input_error()
an_ethereum_envelope_is_refused_with_the_cure()
