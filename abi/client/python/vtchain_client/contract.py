# SPDX-License-Identifier: Apache-2.0
"""Deploys and calls contracts through their interfaces."""
import hashlib
import json
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from .address import format_address, parse_address
from .amount import TOKEN
from .api import ApiContractSimulateResult, ApiRun, RpcCode
from .canonical import canonical_input
from .client import Client, Outcome, SendOptions, check_callback
from .codec import decode_record
from .connection import Connection
from .errors import ContractError, ExecutionError, InputError, RejectedError, RpcError
from .interface import Interface, decode_fields, decode_value, encode_input, find
from .key import AnySigner, sender_of
from .records import Package, TxInvoke, TxUpload
from .wire import tagged_hash

PIECE_BYTES = 48 << 10
PIECE_BYTES_MIN = 256
# How often other uploads of the same file and sender may set ours back.
SETBACKS_MAX = 32
# The receipt code of a call's outcome, if it is not "run_failed".
FAILURES = {1: "run_reverted", 2: "run_no_gas"}


@dataclass(frozen=True)
class ContractEvent:
    name: str
    fields: dict[str, Any]


@dataclass(frozen=True)
class CallResult:
    result: Any
    events: list[ContractEvent]
    outcome: Outcome


@dataclass(frozen=True)
class Contract:
    client: Client
    address: str
    interface: Interface

    @staticmethod
    def at(client: Client, address: str) -> "Contract":
        """Fetches the interface from the chain."""
        found = client.rpc.contract_get(address=address, count=1)
        if found.get("status") == "retired":
            raise InputError(
                f"the contract {address} is retired, so it has no interface; to learn "
                "the outcome of an earlier call, look its request id up with the "
                "method ledger.request")
        if not isinstance(interface := found.get("interface"), dict):
            raise InputError(f"the contract {address} has no interface")
        return Contract(client, found["contract"], interface)

    @staticmethod
    def deploy(client: Client, signer: AnySigner, package: bytes, *args: Any,
               runtime: bytes | None = None, amount: str | Decimal = "0",
               asset: str = TOKEN, options: SendOptions = SendOptions()) -> "Contract":
        """Uploads a package from `vtchain contract build`, and runs its `init`."""
        check_callback(options)
        if options.sponsor is not None:
            raise InputError("a deployment cannot have a sponsor")
        if not (declared := decode_record(Package, package).interface):
            raise InputError("the package has no interface")
        interface = json.loads(declared)
        has_init = args or find(interface, "methods", "init")
        text = (canonical_input(interface, "init", args, client.rpc.chain_status)
                if has_init else "")
        asset, units = client.units(amount, asset)
        if runtime:
            upload(client, signer, runtime)
        payload = TxInvoke(act="deploy", code=upload(client, signer, package),
                           asset=asset, amount=units, input=text)
        outcome = _invoke(client, signer, payload, options)
        if outcome.run:
            return Contract(client, outcome.run["contract"], interface)
        # Only with a request id does the address follow from the transaction's id.
        if options.uses_nonce:
            raise RpcError(f"transaction {outcome.id} has deployed the contract, but "
                           "this node lacks its address; ask an archive for it",
                           RpcCode.PRUNED, {"id": outcome.id})
        digest = tagged_hash("VTC/contractaddress/2", bytes.fromhex(outcome.id))
        return Contract.at(client, format_address(b"\0" + digest[:20]))

    def view(self, method: str, *args: Any, caller: str | None = None) -> Any:
        """Runs a view on a node, without a transaction."""
        declared = self._method(method)
        run = self.client.rpc.contract_ask(
            address=self.address, input=encode_input(method, args).encode().hex(),
            caller=caller)
        code = FAILURES.get(int(run["outcome"]), "run_failed")
        if "error" in run:
            raise ContractError(run["error"], code)
        if run["outcome"] != 0:
            raise ExecutionError(run["text"], code)
        return self._result(declared, run)

    def action(self, method: str, *args: Any, amount: str | Decimal = "0",
               asset: str = TOKEN) -> TxInvoke:
        """Returns the action of `call`, for `Client.send`."""
        self._method(method)
        asset, units = self.client.units(amount, asset)
        return TxInvoke(act="call", contract=self.address, asset=asset, amount=units,
                        input=canonical_input(self.interface, method, args,
                                              self.client.rpc.chain_status))

    def call(self, signer: AnySigner, method: str, *args: Any,
             amount: str | Decimal = "0", asset: str = TOKEN,
             options: SendOptions = SendOptions()) -> CallResult:
        """Runs a method in a transaction. Without a gas limit it simulates first."""
        payload = self.action(method, *args, amount=amount, asset=asset)
        outcome = _invoke(self.client, signer, payload, options)
        if not (run := outcome.run):
            raise RpcError(f"the call succeeded in transaction {outcome.id}, but this "
                           "node has pruned its result; ask an archive for it",
                           RpcCode.PRUNED, {"id": outcome.id})
        result = self._result(self._method(method), run)
        return CallResult(result, self.events_of(run), outcome)

    def events(self, *, start: int | None = None, after: str | None = None
               ) -> Iterator[tuple[str, list[ContractEvent]]]:
        """Yields its events by transaction or timer, with an id for `after`."""
        stream = self.client.events(["transaction", "timer"], start=start, after=after)
        return ((event.id, events) for event in stream if "run" in event.data
                and (events := self.events_of(event.data["run"])))

    def events_of(self, run: ApiRun) -> list[ContractEvent]:
        """Decodes the events that this contract emitted in a run."""
        events = []
        for event in run.get("events", []):
            if parse_address(event["contract"]) == parse_address(self.address):
                name, values = json.loads(bytes.fromhex(event["data"]))
                declared = find(self.interface, "events", name)
                events.append(ContractEvent(
                    name, decode_fields(self.interface, declared, values)))
        return events

    def _method(self, name: str) -> dict[str, Any]:
        if declared := find(self.interface, "methods", name):
            return declared
        names = ", ".join(m["name"] for m in self.interface.get("methods", []))
        raise InputError(f"{self.interface['name']} has no method '{name}'; "
                         f"it has {names}")

    def _result(self, method: dict[str, Any], run: ApiRun) -> Any:
        if "returns" not in method:
            return None
        value = json.loads(bytes.fromhex(run["output"]))
        return decode_value(self.interface, method["returns"], value)


def _invoke(client: Client, signer: AnySigner, payload: TxInvoke,
            options: SendOptions) -> Outcome:
    def simulate(node: Connection) -> ApiContractSimulateResult:
        assert isinstance(payload.input, str)
        return node.rpc.contract_simulate(
            address=payload.contract, package=payload.code, caller=sender_of(signer),
            input=payload.input.encode().hex(), asset=payload.asset,
            units=str(payload.amount))

    return client._send(signer, payload, options, simulate)


def upload(client: Client, signer: AnySigner, data: bytes) -> str:
    """Stores a package or a runtime, or resumes doing so, and returns its id."""
    file = hashlib.sha256(data).hexdigest()

    def uploaded_bytes() -> int:
        # In this order, an upload that ends in between is not started again.
        begun = client.rpc.contracts_upload(sender=sender_of(signer), id=file)["value"]
        if client.rpc.contracts_file(id=file)["value"]:
            return len(data)
        return int(begun["received"]) if begun else 0

    offset, size, setbacks = uploaded_bytes(), PIECE_BYTES, 0
    while piece := data[offset:offset + size]:
        try:
            client.send(signer, TxUpload(file=file, size=len(data), offset=offset,
                                         data=piece))
            offset += len(piece)
        except (RejectedError, ExecutionError) as error:
            # The chain may limit transactions to less than the usual size.
            if (isinstance(error, RejectedError) and error.code == "too_large"
                    and size > PIECE_BYTES_MIN):
                size = max(size // 2, PIECE_BYTES_MIN)
                continue
            if error.code != "bad_piece":
                raise
            # Another program with this key has sent a piece.
            tried, offset = offset, uploaded_bytes()
            setbacks += offset <= tried
            if setbacks > SETBACKS_MAX:
                raise RejectedError("other uploads with this key keep restarting the "
                                    "file; try again", "bad_piece", None) from error
    return file
