# SPDX-License-Identifier: Apache-2.0
"""The client of one chain."""
import ssl
from collections.abc import Callable, Generator, Iterable, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import partial
from typing import Any, Literal

from .amount import TOKEN, asset_parameter, parse_amount
from .api import ApiReceipt, ApiRun, ApiStage, ApiTxSubmitResult, Methods
from .batch import deliver_many
from .codec import encode_record
from .compound import compound
from .connection import Connection, Endpoint
from .delivery import deliver
from .errors import (AccessError, ContractError, ExecutionError, InputError,
                     OutcomeUnknownError, UnavailableError, VTChainError)
from .events import Event, EventType, subscribe
from .health import is_diagnostic
from .key import Signer, sender_of
from .layout import Payload
from .nonces import Nonces
from .records import TxCompound, TxTransfer
from .salt import salted, salted_estimate
from .transaction import Envelope, SignedTransaction, sign_transaction
from .transport import Transport, log_outage

# "executed" also waits for the block that proves the receipt.
Finality = Literal["final", "executed"]


@dataclass(frozen=True, kw_only=True)
class SendOptions:
    wait: Finality = "final"
    # In whole units of the gas asset; the chain's minimum by default.
    fee: str | Decimal | None = None
    # A contract call or a compound transaction is simulated to find the default.
    gas_limit: int | None = None
    # The address of an account that has offered to pay the fee.
    sponsor: str | None = None
    # The transaction expires after this many blocks; by default it never does.
    valid_for: int = 0
    # Overrides the client's `timeout`.
    timeout: float | None = None
    # Runs before any node sees the transaction. Store it here to survive a crash.
    on_signed: Callable[[SignedTransaction], object] | None = None


@dataclass(frozen=True)
class Outcome:
    """A transaction that is final and has succeeded."""

    id: str
    height: int
    index: int
    receipt: ApiReceipt
    run: ApiRun | None


class Client:
    """It believes its nodes. Any number of threads may share it."""

    def __init__(self, nodes: Sequence[str | Endpoint], chain: str = "main", *,
                 token: str | None = None, tls: ssl.SSLContext | None = None,
                 chain_id: str | None = None, timeout: float = 30,
                 request_timeout: float = 10, allow_stale: bool = False,
                 on_outage: Callable[[UnavailableError], object] = log_outage) -> None:
        """A step retries for `timeout` seconds, and leaves a node that is silent for
        `request_timeout`. With `chain_id`, the client signs only for that chain.

        `allow_stale` also accepts answers from nodes that are behind or cut off. A
        subscription calls `on_outage` repeatedly while it finds no healthy node, and
        ends if that raises an exception. If the only node is unhealthy, a call reports
        that to `on_outage` and goes ahead.
        """
        if isinstance(nodes, str) or not nodes:
            raise InputError("give the addresses of one or more nodes as a list")
        endpoints = [Endpoint(n, token) if isinstance(n, str) else n for n in nodes]
        self._transport = Transport(
            [Connection(e, chain, request_timeout, tls) for e in endpoints], timeout,
            allow_stale, on_outage)
        self._chain_id = chain_id and chain_id.lower()
        self._nonces: dict[str, Nonces] = {}
        self._assets: dict[str, tuple[str, int]] = {}
        self.rpc = Methods(self.call)

    def close(self) -> None:
        """Closes the idle connections. A later call opens a new one."""
        self._transport.close()

    def call(self, method: str, params: dict[str, Any]) -> Any:
        """Calls any method with retries and failover; `rpc` has typed functions."""
        return self._transport.run(partial(Connection.call, method=method,
                                           params=params),
                                   is_lenient=is_diagnostic(method))

    def balance(self, address: str, asset: str = TOKEN) -> Decimal:
        """Returns a balance in whole units."""
        found = self.rpc.balance_get(address=address, asset=asset_parameter(asset))
        return Decimal(found["amount"])

    def units(self, amount: str | Decimal | int,
              asset: str = TOKEN) -> tuple[str, int]:
        """Returns the asset's id, and the amount in its smallest units.

        An `int` is in smallest units already.
        """
        if asset not in self._assets:
            found = self.rpc.asset_get(asset=asset_parameter(asset))
            self._assets[asset] = found["id"], int(found["decimals"])
        asset_id, decimals = self._assets[asset]
        if isinstance(amount, int):
            if isinstance(amount, bool) or amount < 0:
                raise InputError(f"{amount!r} is not a number of smallest units")
            return asset_id, amount
        return asset_id, parse_amount(amount, decimals)

    def payment(self, to: str, amount: str | Decimal | int, *, asset: str = TOKEN,
                memo: str = "") -> TxTransfer:
        """Returns the action of `transfer`, for `send`."""
        asset, units = self.units(amount, asset)
        return TxTransfer(to=to, asset=asset, amount=units, memo=memo)

    def transfer(self, signer: Signer, to: str, amount: str | Decimal | int, *,
                 asset: str = TOKEN, memo: str = "",
                 options: SendOptions = SendOptions()) -> Outcome:
        """Pays whole units, or with an `int` smallest units.

        The asset is an id, a native symbol or ISSUER/SYMBOL.
        """
        payload = self.payment(to, amount, asset=asset, memo=memo)
        return self.send(signer, payload, options)

    def send(self, signer: Signer, payload: Payload | Sequence[Payload],
             options: SendOptions = SendOptions()) -> Outcome:
        """Signs a transaction of any kind, exactly once, and waits for finality.

        A list of actions becomes one transaction, in which all succeed or none does.
        """
        sender = sender_of(signer)
        if not isinstance(payload, Payload):
            payload = compound(payload, options.sponsor)
        elif options.sponsor is not None:
            payload = compound([payload], options.sponsor)
        if isinstance(payload, TxCompound) and options.gas_limit is None:
            trial = self.rpc.tx_simulate(caller=sender,
                                         payload=encode_record(payload).hex())
            gas_limit = salted_estimate(trial, options.valid_for)
            options = replace(options, gas_limit=gas_limit)
        nonces = self._nonces.setdefault(sender, Nonces())
        with nonces.turn:
            envelope = self._transport.run(
                partial(self._prepare, sender=sender, payload=payload, options=options),
                options.timeout)
            nonce = nonces.reserve(envelope.nonce)
            try:
                transaction = sign_transaction(signer, payload,
                                               replace(envelope, nonce=nonce))
                if options.on_signed:
                    options.on_signed(transaction)
                self.submit(transaction, "received", options.timeout)
            except BaseException:
                nonces.release(nonce, False)
                raise
        try:
            outcome = self.wait(transaction, options.wait, options.timeout)
        except BaseException as error:
            nonces.release(nonce, isinstance(error, ExecutionError))
            raise
        nonces.release(nonce, True)
        return outcome

    def submit(self, transaction: SignedTransaction, stage: ApiStage = "received",
               timeout: float | None = None) -> ApiTxSubmitResult:
        """Submits a transaction that no node has seen yet, and returns at `stage`."""
        return deliver(self._transport, transaction, stage, False, timeout)

    def submit_many(self, transactions: Iterable[SignedTransaction],
                    timeout: float | None = None) -> list[VTChainError | None]:
        """Submits transactions that no node has seen yet, in binary batches.

        Returns, in their order, None for each that a node has received, and otherwise
        the error of `submit`. Nothing more is sent after one that is no rejection.
        """
        return deliver_many(self._transport, transactions, timeout)

    def wait(self, transaction: SignedTransaction, stage: Finality = "final",
             timeout: float | None = None) -> Outcome:
        """Settles a transaction that may have been sent. It is safe to repeat."""
        result = deliver(self._transport, transaction, stage, True, timeout)
        # A light node reports a receipt only when the next block has proven it.
        if not result.get("receipt"):
            result = deliver(self._transport, transaction, "executed", True, timeout)
        receipt, run = result.get("receipt"), result.get("run")
        if not receipt:
            raise OutcomeUnknownError(transaction, "the node gave no receipt")
        if run and "error" in run:
            raise ContractError(run["error"], receipt["code"], receipt)
        if receipt["code"] != "done":
            raise ExecutionError(receipt["text"], receipt["code"], receipt)
        return Outcome(result["id"], int(result["height"]), int(result["index"]),
                       receipt, run)

    def events(self, types: Sequence[EventType], *, start: int | None = None,
               after: str | None = None,
               proof: bool = False) -> Generator[Event, None, None]:
        """Yields each event once and in order, across reconnections and failovers.

        It begins after the event with the id `after`, or at the height `start`, or
        with the next block.
        """
        if start is None:
            start = int(self.rpc.chain_status()["final_height"]) + 1
        return subscribe(self._transport, types, start, after, proof)

    def _prepare(self, node: Connection, sender: str, payload: Payload,
                 options: SendOptions) -> Envelope:
        """Returns the envelope, with the next nonce according to this node."""
        status = node.rpc.chain_status()
        self._chain_id = self._chain_id or status["chain_id"]
        if status["chain_id"] != self._chain_id:
            raise AccessError(f"{node.url} serves the chain {status['chain_id']}, "
                              f"not {self._chain_id}")
        nonce = node.rpc.account_get(address=sender, count=1)["next_nonce"]
        if nonce is None:
            raise node.unavailable("it has not caught up yet")
        gas_limit = options.gas_limit or 0
        if options.fee is None:
            fee = int(node.rpc.tx_fee(kind=payload.KIND, gas=gas_limit or None,
                                      payload=encode_record(payload).hex())["units"])
        else:
            fee = parse_amount(options.fee, int(status["gas"]["decimals"]))
        last = options.valid_for and int(status["final_height"]) + options.valid_for
        envelope = Envelope(status["chain_id"], int(nonce), last, gas_limit, fee)
        return salted(envelope, payload)
