# SPDX-License-Identifier: Apache-2.0
"""Connects the shared scenario to this SDK; abi/client/README.md has the protocol."""
import asyncio
import json
import os
import re
import ssl
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import is_dataclass
from datetime import datetime, timezone
from decimal import Decimal
from functools import cache
from itertools import islice
from pathlib import Path
from typing import Any

import vtchain_client as vt
from vtchain_client.records import RECORDS, Account


def from_neutral(value):
    match value:
        case dict():
            return {key: item if key == "text" else from_neutral(item)
                    for key, item in value.items()}
        case list():
            return [from_neutral(item) for item in value]
        case str() if re.fullmatch(r"-?\d+n", value):
            return int(value[:-1])
        case str() if value.startswith("0x"):
            return bytes.fromhex(value[2:])
    return value


def to_neutral(value):
    match vars(value) if is_dataclass(value) else value:
        case dict(items):
            return {key.removesuffix("_"): to_neutral(item)
                    for key, item in items.items()}
        case list():
            return [to_neutral(item) for item in value]
        case int() if not isinstance(value, bool):
            return f"{value}n"
        case bytes():
            return "0x" + value.hex()
        case Decimal():
            return str(value)
    return value


def describe(error):
    return {"error": type(error).__name__, "message": str(error), **vars(error)}


def attempt(work, *args, **named):
    try:
        return {"result": work(*args, **named)}
    except vt.VTChainError as error:
        return describe(error)


@cache
def token_session() -> tuple[Any, Any]:
    """The module must live as long as its session."""
    import PyKCS11
    module = PyKCS11.PyKCS11Lib()
    module.load(os.environ["VT_PKCS11_MODULE"])
    session = module.openSession(module.getSlotList(tokenPresent=True)[0])
    session.login(os.environ["VT_PKCS11_PIN"])
    return module, session


def signer_of(key: str) -> Any:
    if "@" in key:
        name, account = key.split("@")
        return vt.AccountSigner(account, signer_of(name))
    if key.startswith("pkcs11:"):
        from vtchain_client.pkcs11 import Pkcs11Signer
        return Pkcs11Signer(token_session()[1], key.removeprefix("pkcs11:"))
    return vt.load_signer(key) if "p256" in key else vt.Key.load(key)


def account_of(text: str) -> vt.MultisigAccount:
    file, _, account = text.partition("@")
    found = vt.MultisigAccount.load(file)
    return found.for_account(account) if account else found


class Operations:
    pool = ThreadPoolExecutor(64)

    def options(self, request_expiry_ms=None, **options):
        expiry = request_expiry_ms and request_expiry_ms / 1000
        return vt.SendOptions(on_signed=lambda tx: setattr(self, "signed", tx),
                              request_expiry=expiry, **options)

    def record(self, record, bytes):
        value = vt.decode_record([*RECORDS.values()][record], bytes)
        return {"value": value, "bytes": vt.encode_record(value)}

    def address(self, text):
        return vt.parse_address(text)

    def same_address(self, text, address):
        return vt.same_address(text, address)

    def amount(self, text, decimals):
        units = vt.parse_amount(text, decimals)
        return [units, vt.format_amount(units, decimals)]

    def load_key(self, file, password=None):
        return vt.Key.load(file, password).address

    def new_key(self, file, scheme, password):
        key = vt.Key.generate(scheme)
        key.save(file, password)
        return key.address

    def decode(self, raw):
        tx = vt.decode_transaction(raw)
        request = vars(tx.request_id).values() if tx.request_id else ()
        return [tx.id, tx.sender, tx.envelope.nonce, tx.envelope.valid_until,
                tx.envelope.fee, *request, *filter(None, [tx.signer])]

    def sign(self, key, raw):
        decoded = vt.decode_transaction(raw)
        return vt.sign_transaction(signer_of(key), decoded.payload, decoded.envelope)

    def sign_plainly(self, key, raw):
        tx = vt.decode_transaction(raw)
        envelope = vt.Envelope(tx.envelope.chain_id, fee=tx.envelope.fee)
        return vt.sign_transaction(signer_of(key), tx.payload, envelope)

    def connect(self, ca=None, certificate=None, certificate_key=None,
                timeout_ms=30_000, request_timeout_ms=10_000, **options):
        tls = ca and ssl.create_default_context(cafile=ca)
        if certificate:
            tls.load_cert_chain(certificate, certificate_key)
        self.client = vt.Client(tls=tls, timeout=timeout_ms / 1000,
                                on_outage=lambda e: Path("outage").write_text(str(e)),
                                request_timeout=request_timeout_ms / 1000, **options)

    def rpc(self, method, params):
        return getattr(self.client.rpc, method.replace(".", "_"))(**params)

    def balance(self, address, asset):
        return self.client.balance(address, asset)

    def pay(self, key, to, amounts, asset=vt.TOKEN, memo="", asynchronous=False,
            **options):
        signer = signer_of(key)

        def transfer(client, amount):
            return client.transfer(signer, to, amount, asset=asset, memo=memo,
                                   options=self.options(**options))

        async def settle(client, amount):
            try:
                return {"result": await transfer(client, amount)}
            except vt.VTChainError as error:
                return describe(error)

        async def gather():
            client = vt.AsyncClient(self.client)
            return await asyncio.gather(*(settle(client, a) for a in amounts))

        if asynchronous:
            return asyncio.run(gather())
        return [*self.pool.map(lambda amount: attempt(transfer, self.client, amount),
                               amounts)]

    def send(self, key, raw, **options):
        return self.client.send(signer_of(key), vt.decode_transaction(raw).payload,
                                self.options(**options))

    def statement(self, from_ms=None, to_ms=None, **query):
        start, end = (ms and datetime.fromtimestamp(ms / 1000, timezone.utc)
                      for ms in (from_ms, to_ms))
        found = self.client.statement(**query, start=start, end=end)
        return {"amounts": [entry["amount"] for entry in found],
                "opening": found.opening, "closing": found.closing}

    def multisig_address(self, account):
        return account_of(account).address

    def multisig_propose(self, account, to, amount, out, **options):
        self.client.propose(account_of(account), self.client.payment(to, amount),
                            self.options(**options)).save(out)

    def multisig_sign(self, file, key, out):
        vt.Proposal.load(file).sign(signer_of(key)).save(out)

    def multisig_send(self, files):
        signatures = map(vt.Signature.load, files[1:])
        return self.client.wait(vt.Proposal.load(files[0]).combine(signatures))

    def multisig_pay(self, account, keys, to, amount):
        signer = vt.MultisigSigner(account_of(account), map(vt.Key.load, keys))
        return self.client.transfer(signer, to, amount)

    def last_signed(self):
        return self.signed

    def wait(self, id, raw):
        return self.client.wait(vt.SignedTransaction(id, raw))

    def submit(self, id, raw):
        return self.client.submit(vt.SignedTransaction(id, raw), "final")["id"]

    def submit_many(self, transactions):
        signed = (vt.SignedTransaction(**fields) for fields in transactions)
        return [describe(error) if error else {"result": None}
                for error in self.client.submit_many(signed)]

    def deploy(self, key, package, runtime, args, **options):
        return vt.Contract.deploy(
            self.client, signer_of(key), Path(package).read_bytes(), *args,
            runtime=Path(runtime).read_bytes(), options=self.options(**options)).address

    def wait_for_migration(self, contract):
        return self.client.wait_for_migration(contract)

    def view(self, contract, method, args):
        return vt.Contract.at(self.client, contract).view(method, *args)

    def call(self, key, contract, method, args, amount="0", **options):
        done = vt.Contract.at(self.client, contract).call(
            signer_of(key), method, *args, amount=amount,
            options=self.options(**options))
        return {"result": done.result, "events": done.events}

    def compound(self, key, actions, **options):
        def action(to=None, amount="0", contract=None, method=None, args=()):
            if to:
                return self.client.payment(to, amount)
            return vt.Contract.at(self.client, contract).action(method, *args)

        return self.client.send(signer_of(key), [action(**a) for a in actions],
                                self.options(**options))

    def contract_event(self, contract, start):
        return next(vt.Contract.at(self.client, contract).events(start=start))[1]

    def subscribe(self, count, **place):
        events = self.client.events(["transaction"], **place)
        self.collected = self.pool.submit(list, islice(events, count))

    def collect(self):
        return [{"id": event.id, "tx": event.data["tx"]["id"]}
                for event in self.collected.result()]

    def verify_transaction(self, proof, block):
        proven = vt.verify_transaction(proof, block)
        return {"id": proven.transaction.id, "code": proven.receipt.code}

    def verify_inclusion(self, proof, block):
        return vt.verify_inclusion(proof, block).transaction.id

    def verify_account(self, address, proof, root):
        account = vt.verify_entry(Account, {"address": address}, proof, root)
        return account and account.token

    def verify_holder(self, address, id, proof, root):
        key = {"asset": id, "address": address}
        return vt.verify_entry(RECORDS["asset_holder"], key, proof, root).freeze_reason

    def verify_request(self, address, id, proof, root):
        key = {"sender": address, "id": id}
        return vt.verify_entry(RECORDS["request_entry"], key, proof, root).tx


operations = Operations()
for line in sys.stdin:
    request = from_neutral(json.loads(line))
    reply = attempt(getattr(operations, request.pop("op")), **request)
    print(json.dumps(to_neutral(reply)), flush=True)
