# SPDX-License-Identifier: Apache-2.0
"""The API for asyncio. It runs the blocking client in threads, so both obey the same
rules of delivery."""
import asyncio
import contextvars
import inspect
import threading
from collections.abc import AsyncGenerator, Callable, Iterator, Sequence
from concurrent.futures import Future
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any, ParamSpec, TypeVar

from .amount import TOKEN
from .api import ApiAccountStatementResultEntriesItem
from .client import Client, Finality, Outcome, SendOptions
from .contract import CallResult, Contract, ContractEvent
from .events import Event, EventType
from .key import AnySigner
from .layout import Payload
from .statement import Statement
from .transaction import SignedTransaction
from .transport import CANCELLED

P = ParamSpec("P")
T = TypeVar("T")


async def _in_thread(work: Callable[[], T]) -> T:
    """Once this is cancelled, the thread starts no further request."""
    future: Future[T] = Future()
    cancelled = threading.Event()

    def run() -> None:
        CANCELLED.set(cancelled)
        if future.set_running_or_notify_cancel():
            try:
                future.set_result(work())
            except BaseException as error:
                future.set_exception(error)

    # Unlike the threads of an executor, it does not delay the program's exit.
    threading.Thread(target=contextvars.copy_context().run, args=[run],
                     daemon=True).start()
    try:
        return await asyncio.wrap_future(future)
    finally:
        cancelled.set()


async def _iterate(start: Callable[[], Iterator[T]]) -> AsyncGenerator[T, None]:
    items = await _in_thread(start)
    while (item := await _in_thread(lambda: next(items, None))) is not None:
        yield item


def _awaiting_callback(options: SendOptions) -> SendOptions:
    """Makes `on_signed` run on the loop, and to its end before the submission."""
    if options.on_signed is None:
        return options
    loop, callback = asyncio.get_running_loop(), options.on_signed

    async def notify(transaction: SignedTransaction) -> None:
        result = callback(transaction)
        if inspect.isawaitable(result):
            await result

    return replace(options, on_signed=lambda transaction: (
        asyncio.run_coroutine_threadsafe(notify(transaction), loop).result()))


class AsyncClient:
    """The methods of `Client` as coroutines, for one event loop.

    At most `concurrency` calls run at a time, besides subscriptions. The others wait
    unsigned, and their timeouts begin when they run. Cancelling a call leaves its
    outcome unknown: repeat it with the same request id, or pass the transaction from
    `on_signed`, which may be a coroutine function, to `wait`.
    """

    def __init__(self, client: Client, concurrency: int = 64) -> None:
        self.client = client
        self._slots = asyncio.Semaphore(concurrency)

    async def run(self, function: Callable[P, T], *args: P.args,
                  **named: P.kwargs) -> T:
        """Runs any blocking function of the client, such as one of `client.rpc`."""
        async with self._slots:
            return await _in_thread(partial(function, *args, **named))

    async def call(self, method: str, params: dict[str, Any]) -> Any:
        return await self.run(self.client.call, method, params)

    async def balance(self, address: str, asset: str = TOKEN) -> Decimal:
        return await self.run(self.client.balance, address, asset)

    async def transfer(self, signer: AnySigner, to: str, amount: str | Decimal, *,
                       asset: str = TOKEN, memo: str = "",
                       options: SendOptions = SendOptions()) -> Outcome:
        return await self.run(self.client.transfer, signer, to, amount, asset=asset,
                              memo=memo, options=_awaiting_callback(options))

    async def send(self, signer: AnySigner, payload: Payload | Sequence[Payload],
                   options: SendOptions = SendOptions()) -> Outcome:
        return await self.run(self.client.send, signer, payload,
                              _awaiting_callback(options))

    async def wait(self, transaction: SignedTransaction, stage: Finality = "final",
                   timeout: float | None = None) -> Outcome:
        return await self.run(self.client.wait, transaction, stage, timeout)

    def events(self, types: Sequence[EventType], *, start: int | None = None,
               after: str | None = None,
               proof: bool = False) -> AsyncGenerator[Event, None]:
        """Without `start` or `after`, it begins when you first iterate."""
        return _iterate(partial(self.client.events, types, start=start, after=after,
                                proof=proof))

    async def statement(self, address: str, asset: str = TOKEN, *,
                        start: date | None = None, end: date | None = None,
                        page_size: int | None = None) -> "AsyncStatement":
        return AsyncStatement(await self.run(self.client.statement, address, asset,
                                             start=start, end=end, page_size=page_size))

    async def contract(self, address: str) -> "AsyncContract":
        return AsyncContract(self, await self.run(Contract.at, self.client, address))

    async def wait_for_migration(self, contract: str) -> int:
        return await self.run(self.client.wait_for_migration, contract)

    async def deploy(self, signer: AnySigner, package: bytes, *args: Any,
                     runtime: bytes | None = None, amount: str | Decimal = "0",
                     asset: str = TOKEN,
                     options: SendOptions = SendOptions()) -> "AsyncContract":
        return AsyncContract(self, await self.run(
            Contract.deploy, self.client, signer, package, *args, runtime=runtime,
            amount=amount, asset=asset, options=_awaiting_callback(options)))


class AsyncStatement:
    """A `Statement` for `async for`."""

    def __init__(self, statement: Statement) -> None:
        self._statement = statement
        self.opening, self.closing = statement.opening, statement.closing
        self.complete_from = statement.complete_from

    def __aiter__(self) -> AsyncGenerator[ApiAccountStatementResultEntriesItem, None]:
        return _iterate(self._statement.__iter__)


@dataclass(frozen=True)
class AsyncContract:
    """The methods of `Contract` as coroutines."""

    client: AsyncClient
    contract: Contract

    async def view(self, method: str, *args: Any, caller: str | None = None) -> Any:
        return await self.client.run(self.contract.view, method, *args, caller=caller)

    async def call(self, signer: AnySigner, method: str, *args: Any,
                   amount: str | Decimal = "0", asset: str = TOKEN,
                   options: SendOptions = SendOptions()) -> CallResult:
        return await self.client.run(self.contract.call, signer, method, *args,
                                     amount=amount, asset=asset,
                                     options=_awaiting_callback(options))

    def events(self, *, start: int | None = None, after: str | None = None
               ) -> AsyncGenerator[tuple[str, list[ContractEvent]], None]:
        return _iterate(partial(self.contract.events, start=start, after=after))
