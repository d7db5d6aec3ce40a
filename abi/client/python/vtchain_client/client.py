# SPDX-License-Identifier: Apache-2.0
"""The client of one chain."""
import inspect
import math
import re
import secrets
import ssl
import time
from collections.abc import Callable, Generator, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import Any, Literal

from .amount import TOKEN, asset_parameter, parse_amount
from .api import (ApiContractSimulateResult, ApiReceipt, ApiRun, ApiStage,
                  ApiTxSimulateResult, ApiTxSubmitResult, Methods)
from .batch import deliver_many
from .codec import encode_record
from .compound import compound, gas_estimate
from .connection import Connection, Endpoint
from .delivery import deliver
from .errors import (AccessError, ContractError, ExecutionError, InputError,
                     OutcomeUnknownError, RejectedError, RpcError, UnavailableError,
                     VTChainError)
from .events import Event, EventType, subscribe
from .health import fault_of, is_diagnostic
from .key import AnySigner, Sender, sender_of
from .layout import Payload
from .multisig import MultisigAccount, Proposal
from .nonces import Nonces
from .records import TxCompound, TxTransfer
from .salt import salted_expiry, salted_gas
from .statement import Statement
from .transaction import (EXPIRY_DEFAULT, Envelope, RequestId, SignedTransaction,
                          hash_request_key, sign_transaction)
from .transport import Transport, log_outage

# "executed" also waits for the block that proves the receipt.
Finality = Literal["final", "executed"]
Simulation = Callable[[Connection], ApiContractSimulateResult | ApiTxSimulateResult]
# The limit of a random id's expiry, and the least that a chain may set for a key.
EXPIRY_ALWAYS_MS = 600_000
# A node further ahead could keep a transaction until the ledger has forgotten its key.
NODE_LEAD_MAX_MS = 7_200_000
UNIT_MS = {"ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}
# A proposal lasts as long as the chain allows, but at most a day.
PROPOSAL_MS_MAX = 86_400_000
CLOCK_MARGIN_MS = 60_000
VALID_FOR_DEFAULT = 1000
MIGRATION_POLL = 0.25
RESIGN_PAUSE_FIRST = 0.1
RESIGN_PAUSE_MAX = 2.0
CANNOT_AWAIT = ("a Client cannot await `on_signed`, so the transaction was not sent; "
                "give a plain function, or use AsyncClient")


def _expiry_ms(options: "SendOptions") -> int:
    given = options.request_expiry
    expiry = EXPIRY_DEFAULT if given is None else given
    seconds = expiry.total_seconds() if isinstance(expiry, timedelta) else expiry
    if not isinstance(seconds, (int, float, Decimal)) or not 0 < seconds < math.inf:
        raise InputError("`request_expiry` must be a positive number of seconds, or a "
                         "positive timedelta")
    return math.ceil(seconds * 1000)


def _check_switch(name: str, value: object) -> None:
    """A text such as "false" would count as true, and turn a protection off."""
    if not isinstance(value, bool):
        raise InputError(f"`{name}` must be True or False, not {value!r}")


@dataclass(frozen=True, kw_only=True)
class SendOptions:
    wait: Finality = "final"
    # In whole units of the gas asset; the chain's minimum by default.
    fee: str | Decimal | None = None
    # A contract call or a compound transaction is simulated to find the default.
    gas_limit: int | None = None
    # The address of an account that has offered to pay the fee.
    sponsor: str | None = None
    # How many blocks a transaction with a nonce may wait; 1,000 by default. It implies
    # `ordered`.
    valid_for: int = 0
    # Overrides the client's `timeout`.
    timeout: float | None = None
    # Runs before any node sees the transaction. Store it here to survive a crash.
    # It runs again only if an attempt with `request_id` expires and another is signed.
    on_signed: Callable[[SignedTransaction], object] | None = None
    # Your name for the order. The chain runs one transaction for each sender and name.
    # The default is a random id.
    request_id: str | None = None
    # How many seconds a transaction with a request id may wait; 300 by default.
    request_expiry: float | timedelta | None = None
    # Uses the account's next nonce, and fails if another writer has that first.
    ordered: bool = False

    @property
    def uses_nonce(self) -> bool:
        return bool(self.ordered or self.valid_for)

    def __post_init__(self) -> None:
        _expiry_ms(self)
        if self.request_expiry is not None and self.uses_nonce:
            raise InputError("`ordered` and `valid_for` use a nonce, so leave out "
                             "`request_expiry`; `valid_for` limits the blocks")
        if self.request_id is not None:
            hash_request_key(self.request_id)
            if self.uses_nonce:
                raise InputError("`request_id` replaces `ordered` and `valid_for`; "
                                 "use `request_expiry` to limit the time")


@dataclass(frozen=True)
class Outcome:
    """A transaction that is final and has succeeded."""

    id: str
    height: int
    index: int
    receipt: ApiReceipt
    run: ApiRun | None
    # Whether an earlier attempt with this request id ran. It is the one described.
    repeated: bool = False


class Client:
    """It believes its nodes. Any number of threads may share it."""

    def __init__(self, nodes: Sequence[str | Endpoint], chain: str = "main", *,
                 token: str | None = None, tls: ssl.SSLContext | None = None,
                 chain_id: str | None = None, timeout: float = 30,
                 request_timeout: float = 10, allow_stale: bool = False,
                 on_outage: Callable[[UnavailableError], object] = log_outage) -> None:
        """A step retries for `timeout` seconds, and leaves a node that is silent for
        `request_timeout`. With `chain_id`, the client signs only for that chain.

        A read waits for a healthy node, unless `allow_stale` also accepts those that
        are behind or cut off. A subscription calls `on_outage` repeatedly while it
        finds no healthy node, and ends if that raises an exception.
        """
        if isinstance(nodes, str) or not nodes:
            raise InputError("give the addresses of one or more nodes as a list")
        _check_switch("allow_stale", allow_stale)
        endpoints = [Endpoint(n, token) if isinstance(n, str) else n for n in nodes]
        self._transport = Transport(
            [Connection(e, chain, request_timeout, tls) for e in endpoints], timeout,
            allow_stale, on_outage)
        self._chain_id = chain_id and chain_id.lower()
        # The name of the parent chain, or "", once a node has reported it.
        self._nonces: dict[str, Nonces] = {}
        self._assets: dict[str, tuple[str, int]] = {}
        self.rpc = Methods(self.call)

    def close(self) -> None:
        """Closes the idle connections. A later call opens a new one."""
        self._transport.close()

    def call(self, method: str, params: dict[str, Any]) -> Any:
        """Calls any method with retries and failover; `rpc` has typed functions."""
        return self._transport.run(
            partial(Connection.call, method=method, params=params),
            is_lenient=is_diagnostic(method))

    def balance(self, address: str, asset: str = TOKEN) -> Decimal:
        """Returns a balance in whole units."""
        found = self.rpc.balance_get(address=address, asset=asset_parameter(asset))
        return Decimal(found["amount"])

    def units(self, amount: str | Decimal, asset: str = TOKEN) -> tuple[str, int]:
        """Returns the asset's id, and the amount in its smallest units."""
        if asset not in self._assets:
            found = self.rpc.asset_get(asset=asset_parameter(asset))
            self._assets[asset] = found["id"], int(found["decimals"])
        asset_id, decimals = self._assets[asset]
        return asset_id, parse_amount(amount, decimals)

    def payment(self, to: str, amount: str | Decimal, *, asset: str = TOKEN,
                memo: str = "") -> TxTransfer:
        """Returns the action of `transfer`, for `send`."""
        asset, units = self.units(amount, asset)
        return TxTransfer(to=to, asset=asset, amount=units, memo=memo)

    def transfer(self, signer: AnySigner, to: str, amount: str | Decimal, *,
                 asset: str = TOKEN, memo: str = "",
                 options: SendOptions = SendOptions()) -> Outcome:
        """Pays whole units. The asset is an id, a native symbol or ISSUER/SYMBOL."""
        payload = self.payment(to, amount, asset=asset, memo=memo)
        return self.send(signer, payload, options)

    def send(self, signer: AnySigner, payload: Payload | Sequence[Payload],
             options: SendOptions = SendOptions()) -> Outcome:
        """Sends a transaction of any kind, at most once, and waits for finality.

        A list of actions becomes one transaction, in which all succeed or none does.
        """
        return self._send(signer, payload, options)

    def propose(self, account: MultisigAccount, payload: Payload | Sequence[Payload],
                options: SendOptions = SendOptions()) -> Proposal:
        """Prepares what `send` would sign, for the members of the account to sign.

        Signatures take time to collect, so by default it expires after about a day.
        With your own `request_id` the default is 5 minutes, because a retry must
        expire before the ledger forgets the first attempt.
        """
        if not options.uses_nonce and options.request_id is None:
            # Only a key may outlast ten minutes, so the random id is given as one.
            options = replace(options, request_id=secrets.token_hex(16))
            if options.request_expiry is None:
                limit_ms = min(self._transport.run(_request_memory_ms), PROPOSAL_MS_MAX)
                options = replace(options,
                                  request_expiry=(limit_ms - CLOCK_MARGIN_MS) / 1000)
        payload, options, _ = self._complete(account, payload, options)
        return Proposal.create(account, payload,
                               self._envelope(account, payload, options))

    def statement(self, address: str, asset: str = TOKEN, *,
                  start: date | None = None, end: date | None = None,
                  page_size: int | None = None) -> Statement:
        """Lists the credits and debits from `start` until before `end`.

        A date stands for its beginning in UTC. One of the nodes must be a coordinator.
        """
        return Statement(self._transport, address, asset_parameter(asset), start, end,
                         page_size)

    def submit(self, transaction: SignedTransaction, stage: ApiStage = "received",
               timeout: float | None = None) -> ApiTxSubmitResult:
        """Submits a transaction that no node has seen yet, and returns at `stage`.

        From "final" on, a transaction that has failed raises an error as in `wait`.
        """
        result = deliver(self._transport, transaction, stage, False, timeout)
        receipt = result.get("receipt")
        if stage in ("final", "executed") and not (
                receipt and receipt["code"] == "done"):
            self.wait(transaction, timeout=timeout)
        return result

    def submit_many(self, transactions: Iterable[SignedTransaction],
                    timeout: float | None = None) -> list[VTChainError | None]:
        """Submits transactions that no node has seen yet, in binary batches.

        Returns, in their order, None for each that a node has received, and otherwise
        the error of `submit`. Nothing more is sent after one that is no rejection.
        """
        return deliver_many(self._transport, transactions, timeout)

    def wait(self, transaction: SignedTransaction, stage: Finality = "final",
             timeout: float | None = None) -> Outcome:
        """Submits a transaction that may have been sent, and waits for its outcome.

        These bytes run at most once. Until they expire, that may be after a rejection.
        """
        return self._settle(transaction, stage, True, timeout)

    def wait_for_migration(self, contract: str) -> int:
        """Waits for the migration that an upgrade has begun, and returns how many
        rows it has skipped. The timeout begins again whenever it advances."""
        rows, since = None, 0.0
        while True:
            found = self.rpc.contract_get(address=contract, count=1)
            if (migration := found.get("migration")) is None:
                return int(found.get("skipped_rows", 0))
            if "error" in migration:
                raise ContractError(migration["error"], "migrating")
            if migration["rows"] != rows:
                rows, since = migration["rows"], time.monotonic()
            elif time.monotonic() - since >= self._transport.timeout:
                raise UnavailableError(f"the migration of {contract} does not advance; "
                                       "check the chain's status, and wait again")
            time.sleep(MIGRATION_POLL)

    def _settle(self, transaction: SignedTransaction, stage: Finality,
                may_be_held: bool, timeout: float | None) -> Outcome:
        result = deliver(self._transport, transaction, stage, may_be_held, timeout)
        # A light node reports a receipt only when the next block has proven it.
        if not result.get("receipt"):
            result = deliver(self._transport, transaction, "executed", True, timeout)
        receipt, run = result.get("receipt"), result.get("run")
        if not receipt:
            raise OutcomeUnknownError(transaction, "the node gave no receipt")
        if run and "error" in run:
            raise ContractError(run["error"], receipt["code"], receipt, receipt["text"])
        if receipt["code"] != "done":
            raise ExecutionError(receipt["text"], receipt["code"], receipt)
        return Outcome(result["id"], int(result["height"]), int(result["index"]),
                       receipt, run, result.get("repeated", False))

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

    def _send(self, signer: AnySigner, actions: Payload | Sequence[Payload],
              options: SendOptions, simulate: Simulation | None = None) -> Outcome:
        check_callback(options)
        payload, options, has_run = self._complete(signer, actions, options, simulate)
        if options.uses_nonce:
            return self._send_in_order(signer, payload, options)
        deadline, pause = time.monotonic() + self._timeout(options), RESIGN_PAUSE_FIRST
        while True:
            envelope = self._envelope(signer, payload, options)
            transaction = _sign(signer, payload, envelope, options)
            try:
                return self._settle(transaction, options.wait, has_run, options.timeout)
            except RejectedError as error:
                # Only the caller's key makes a second signature safe.
                if (error.code != "request_expired" or options.request_id is None
                        or time.monotonic() >= deadline):
                    raise
            # Each expired attempt makes an idle chain produce a block.
            time.sleep(pause)
            pause = min(2 * pause, RESIGN_PAUSE_MAX)

    def _timeout(self, options: SendOptions) -> float:
        return self._transport.timeout if options.timeout is None else options.timeout

    def _send_in_order(self, signer: AnySigner, payload: Payload,
                       options: SendOptions) -> Outcome:
        nonces = self._nonces.setdefault(sender_of(signer), Nonces())
        with nonces.turn(self._timeout(options)):
            envelope = self._envelope(signer, payload, options)
            nonce = nonces.reserve(envelope.nonce)
            try:
                transaction = _sign(signer, payload, replace(envelope, nonce=nonce),
                                    options)
                self.submit(transaction, timeout=options.timeout)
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

    def _complete(self, sender: Sender, payload: Payload | Sequence[Payload],
                  options: SendOptions, simulate: Simulation | None = None
                  ) -> tuple[Payload, SendOptions, bool]:
        """Returns one payload, the options with its gas limit, and whether the request
        id is known to be used."""
        caller = sender_of(sender)
        if not isinstance(payload, Payload):
            payload = compound(payload, options.sponsor)
        elif options.sponsor is not None:
            payload = compound([payload], options.sponsor)
        if isinstance(payload, TxCompound):
            simulate = partial(_simulate_compound, caller=caller, payload=payload)
        if simulate is None or options.gas_limit is not None:
            return payload, options, False
        gas = self._transport.run(partial(_estimate, simulate=simulate, caller=caller,
                                          options=options))
        return payload, replace(options, gas_limit=gas), gas is None

    def _envelope(self, sender: Sender, payload: Payload,
                  options: SendOptions) -> Envelope:
        return self._transport.run(
            partial(self._prepare, sender=sender, payload=payload, options=options),
            options.timeout)

    def _prepare(self, node: Connection, sender: Sender, payload: Payload,
                 options: SendOptions) -> Envelope:
        status = node.rpc.chain_status()
        self._chain_id = self._chain_id or status["chain_id"]
        if status["chain_id"] != self._chain_id:
            raise AccessError(f"{node.url} serves the chain {status['chain_id']}, "
                              f"not {self._chain_id}")
        gas_limit = options.gas_limit or 0
        if options.uses_nonce or options.request_id is not None:
            gas_limit = salted_gas(payload, gas_limit, options.uses_nonce)
        if options.fee is None:
            fee = _minimum_fee(node, sender, payload, gas_limit)
        else:
            fee = parse_amount(options.fee, int(status["gas"]["decimals"]))
        if not options.uses_nonce:
            now_ms = _time_ms(node, int(status["final_time_ms"]))
            expiry_ms = _expiry_ms(options)
            _check_expiry(node, expiry_ms, options.request_id is not None)
            if options.request_id is None:
                request = RequestId.random(now_ms + expiry_ms)
            else:
                expiry_ms = salted_expiry(payload, expiry_ms)
                request = RequestId.of_key(options.request_id, now_ms + expiry_ms)
            return Envelope(status["chain_id"], 0, 0, gas_limit, fee, request)
        nonce = node.rpc.account_get(address=sender_of(sender), count=1)["next_nonce"]
        if nonce is None:
            raise node.unavailable(fault_of(status) or "it has not caught up yet")
        last = int(status["final_height"]) + (options.valid_for or VALID_FOR_DEFAULT)
        return Envelope(status["chain_id"], int(nonce), last, gas_limit, fee)


def _time_ms(node: Connection, final_time_ms: int) -> int:
    """The last block of an idle chain is old, and our own clock may be wrong."""
    now_ms = max(final_time_ms, node.clock_ms())
    if (lead_ms := now_ms - time.time_ns() // 10**6) > NODE_LEAD_MAX_MS:
        raise AccessError(
            f"{node.url}: the node's time is {lead_ms // 60_000} minutes ahead of this "
            "machine's, and an expiry allows for 120; correct this machine's clock, "
            "or use another node")
    return now_ms


def _check_expiry(node: Connection, expiry_ms: int, is_keyed: bool) -> None:
    """The chain would refuse such an expiry only after everyone has signed."""
    if expiry_ms <= EXPIRY_ALWAYS_MS:
        return
    if not is_keyed:
        raise InputError("`request_expiry` may be at most 10 minutes; for more, give a "
                         "`request_id`")
    if expiry_ms > (limit_ms := _request_memory_ms(node)):
        raise InputError(f"`request_expiry` may be at most {limit_ms // 1000} seconds, "
                         "which is chain.request_memory")


def _request_memory_ms(node: Connection) -> float:
    """A light node may not know the limit, which then counts as infinite."""
    try:
        values = {p["name"]: p["value"] for p in node.rpc.chain_params()["parameters"]}
    except RpcError:
        return math.inf
    limit = re.fullmatch(r"(\d+)(ms|[smhd])", values.get("chain.request_memory", ""))
    return int(limit[1]) * UNIT_MS[limit[2]] if limit else math.inf


def check_callback(options: SendOptions) -> None:
    if inspect.iscoroutinefunction(options.on_signed):
        raise InputError(CANNOT_AWAIT)


def _sign(signer: AnySigner, payload: Payload, envelope: Envelope,
          options: SendOptions) -> SignedTransaction:
    transaction = sign_transaction(signer, payload, envelope)
    if options.on_signed and inspect.isawaitable(
            result := options.on_signed(transaction)):
        if inspect.iscoroutine(result):
            result.close()
        raise InputError(CANNOT_AWAIT)
    return transaction


def _minimum_fee(node: Connection, sender: Sender, payload: Payload, gas: int) -> int:
    # The second byte of a list of keys is its threshold.
    signatures = sender.public_key[1] if sender.scheme == "multisig" else None
    return int(node.rpc.tx_fee(kind=payload.KIND, payload=encode_record(payload).hex(),
                               gas=gas or None, signatures=signatures)["units"])


def _simulate_compound(node: Connection, caller: str,
                       payload: Payload) -> ApiTxSimulateResult:
    return node.rpc.tx_simulate(caller=caller, payload=encode_record(payload).hex())


def _estimate(node: Connection, simulate: Simulation, caller: str,
              options: SendOptions) -> int | None:
    """Returns None if the simulation fails but the request id is used already.

    The first attempt may be what makes it fail, so the same node is asked for both.
    """
    try:
        return gas_estimate(simulate(node))
    except (ExecutionError, RejectedError, RpcError):
        if options.request_id is None or not node.rpc.ledger_request(
                sender=caller, id=hash_request_key(options.request_id))["value"]:
            raise
        return None
