# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

import copy
import random
import time
from dataclasses import dataclass, replace
from typing import cast

from effects import Effects
from model import Sample, State
from vtchain import (
    Address, Amount, Asset, Cell, ContractError, Event, Int32, Map, Remote,
    chain, internal, payable, reentrant, view,
)


class Refused(ContractError):
    pass


@dataclass
class Kept(Event):
    key: str
    state: State


class Peer(Remote):
    def deposit(self) -> Amount:
        raise NotImplementedError

    def misbehave(self, how: str) -> int:
        raise NotImplementedError


class Base(Effects):
    count: Cell[int]

    @reentrant
    def bump(self, by: Int32 = 1) -> int:
        self.count.set(self.count.get(0) + by)
        return self.count.get(0)


class Everything(Base):
    TIMER_GAS: int = 300_000_000

    samples: Map[str, Sample]
    rows: Map[tuple[State, int], int]
    grants: Map[tuple[Address, Address], Amount]

    def keep(self, key: str, sample: Sample) -> None:
        self.samples[key] = sample
        assert self.samples[key] == sample
        Kept(key, state=sample.state).emit()
        print("kept", sample.large)

    @view
    def advance(self, key: str) -> Sample | None:
        sample = copy.deepcopy(self.samples.get(key))
        if sample is None:
            return None
        sample.tree.children[0].weight += 1
        return replace(
            sample,
            flag=not sample.flag,
            small=sample.small + 1,
            large=sample.large + 1,
            funds=sample.funds + 1,
            huge=sample.huge + 1,
            text=sample.text + "!",
            data=sample.data + b"\x01",
            state=State.closed if sample.state is State("open") else State.OPEN,
            note=None if sample.note is None else sample.note + 1,
        )

    def drop(self, key: str) -> bool:
        existed = key in self.samples
        del self.samples[key]
        return existed

    def fill(self, state: State, rows: Int32) -> None:
        for i in range(1, rows + 1):
            self.rows[state, i] = i

    @view
    def sum(
        self,
        state: State,
        after: int | None = None,
        limit: Int32 | None = None,
    ) -> int:
        last = None if after is None else (state, after)
        rows = self.rows.items((state,), last, limit)
        return sum(key + value for (_, key), value in rows)

    @payable
    def deposit(self) -> Amount:
        return chain.amount

    def withdraw(self, to: Address, amount: Amount, asset: Asset | None) -> Amount:
        chain.transfer(to, amount, asset)
        return chain.balance(chain.address, asset)

    @payable
    def forward(self, to: Address) -> Amount:
        return Peer(to, chain.amount, chain.asset).deposit() + 1

    def relay(self, to: Address, method: str) -> str:
        try:
            return str(Peer(to, gas=5_000_000).misbehave(how=method))
        except ContractError as error:
            return error.name

    @view
    def people(self) -> list[Address | None]:
        return [chain.caller, chain.address, chain.owner]

    @view
    def clock(self) -> list[int]:
        return [chain.time, time.time_ns() // 10**6, chain.height and len(chain.id)]

    def later(self, delay: int, cancel: bool) -> None:
        timer = chain.schedule(chain.time + delay, "tick", [10], self.TIMER_GAS)
        if cancel:
            chain.cancel(timer)

    @internal
    def tick(self, by: Int32) -> None:
        self.bump(by)

    @view
    def digests(self, text: str) -> list[bytes]:
        return [chain.sha256(text), chain.keccak256(b"")]

    @view
    def signed(self, key: bytes, message: bytes, signature: bytes) -> bool:
        return chain.verify("schnorr", key, message, signature) is not None

    @view
    def native_assets(self) -> list[Asset]:
        return [chain.token, chain.gas_asset]

    @view
    def roles(self, of: Address) -> list[str]:
        return chain.roles(of)

    def misbehave(self, how: str) -> int:
        self.bump()
        if how == "refuse":
            raise Refused('not "today": é')
        if how == "forget":
            self.note = 1
        if how == "nothing":
            self.count.set(cast(int, None))
        if how == "inject":
            self.grants.get((chain.caller + '","' + chain.caller, ""))
        while how == "spin":
            try:
                while True:
                    pass
            except BaseException:
                self.bump()
        return self._result(how)

    def _result(self, how: str) -> int:
        if how == "recurse":
            return self._result(how) + 1
        if how == "random":
            return random.randint(1, 6)
        return cast(int, 0.5) if how == "fraction" else 7
