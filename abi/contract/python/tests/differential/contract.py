# SPDX-License-Identifier: Apache-2.0
"""Runs a random program on a stored Map and on a dict, and compares the results."""
import json
from dataclasses import dataclass
from random import Random
from typing import Any, Callable, Iterator

from vtchain import Amount, Cell, Contract, ContractError, Index, Map, Remote
from vtchain import chain, reentrant

# Enough for a scan to evict rows from the cache.
ROWS = 40
STEPS = 40


class Differs(ContractError):
    pass


@dataclass
class Part:
    size: int
    marks: list[int]


@dataclass
class Row:
    rank: int
    count: Amount
    parts: list[Part]


def state(row: Row) -> list[Any]:
    return [row.rank, row.count, [[part.size, part.marks[:]] for part in row.parts]]


def visit(rows: dict[int, Row] | Map[int, Row], key: int) -> int:
    """This is what a call back into the contract does."""
    row = rows.get(key)
    if row is None:
        rows[key] = Row(key, 0, [])
    else:
        row.rank += 1
        if row.rank % 2:
            row.parts.append(Part(row.count, []))
    return row.count if row else -1


class Memory(dict[int, Row]):
    def scan(self, order: Callable[[int], int]) -> Iterator[tuple[int, Row]]:
        """Unlike items(), this is sorted and allows changes meanwhile."""
        passed: set[int] = set()
        last = (-1, -1)
        while ahead := [
            place for key in self.keys() - passed if (place := (order(key), key)) > last
        ]:
            last = min(ahead)
            passed.add(last[1])
            yield last[1], self[last[1]]


@dataclass
class Program:
    """Storage cannot keep an object that two keys share, so a program either shares
    objects between keys or calls back into the contract.
    """

    random: Random
    rows: dict[int, Row] | Map[int, Row]
    by_key: Callable[[], Iterator[tuple[int, Row]]]
    by_rank: Callable[[], Iterator[tuple[int, Row]]]
    call_back: Callable[[int], int] | None

    def run(self) -> list[Any]:
        self.trace: list[Any] = []
        self.held = [(ROWS, self.new_row())]
        self.parts = [Part(0, [])]
        self.marks: list[list[int]] = [[]]
        steps = [self.read, self.change, self.nest, self.store, self.delete, self.share]
        weights = [4, 6, 3, 3, 1, 3, 1]
        for step in self.random.choices(steps + [self.scan], weights, k=STEPS):
            step()
        return self.trace + [self.held, self.parts, self.marks]

    def key(self) -> int:
        return self.random.randrange(self.random.choice([3, 3, ROWS]))

    def new_row(self) -> Row:
        return Row(self.random.randrange(9), 0, [Part(1, [2]), Part(3, [])])

    def row(self) -> Row:
        held = self.random.choice(self.held)[1]
        return held if self.random.randrange(2) else self.rows.get(self.key(), held)

    def read(self) -> None:
        if (key := self.key()) in self.rows:
            row = self.rows[key]
            self.trace.append([state(row), [row is other for _, other in self.held]])
            self.held.append((key, row))

    def change(self) -> None:
        row, number = self.row(), self.random.randrange(1, 9)
        match self.random.randrange(6):
            case 0:
                row.rank += number
            case 1:
                row.count += number
            case 2:
                row.parts = row.parts[::-1] + [Part(number, [])]
            case 3:
                self.random.choice(self.parts).size += number
            case 4:
                self.random.choice(self.marks).append(number)
            case 5 if len(row.parts) > 1 and row.parts[0].marks:
                row.parts[1].marks.append(row.parts[0].marks.pop(0))

    def nest(self) -> None:
        """Keeps something from inside a row, but not the row."""
        for part in self.row().parts[:1]:
            if self.random.randrange(2):
                self.parts.append(part)
            else:
                self.marks.append(part.marks)

    def store(self) -> None:
        key, row = self.random.choice([*self.held, (self.key(), self.new_row())])
        self.rows[key] = row

    def delete(self) -> None:
        if (key := self.key()) in self.rows:
            del self.rows[key]

    def share(self) -> None:
        if self.call_back:
            self.trace.append(self.call_back(self.key()))
        elif self.random.randrange(2):
            self.rows[self.key()] = self.row()
        else:
            self.row().parts.append(self.random.choice(self.parts))

    def scan(self) -> None:
        is_indexed = self.random.randrange(2)
        steps = [self.read, self.change, self.change, self.nest, self.delete]
        # Which new rows a scan of an index visits is a matter of the node's tests.
        steps += [] if is_indexed else [self.store, self.share]
        for key, row in self.by_rank() if is_indexed else self.by_key():
            self.trace.append([key, row.rank, row.count])
            match self.random.randrange(12):
                case 0:
                    row.count += 1
                case 1:
                    row.rank += 3
                case 2:
                    self.held.append((key, row))
                case 3 | 4:
                    self.random.choice(steps)()


class Itself(Remote):
    def visit(self, key: int) -> int:
        raise NotImplementedError


class Differential(Contract):
    rows: Map[int, Row]
    by_rank: Index[int, Row] = Index("rows", "rank")
    # The dict as the last call left it, in JSON.
    expected: Cell[str]

    def init(self) -> None:
        rows = {n: Row(n % 7, n, [Part(n, [1]), Part(0, [])]) for n in range(ROWS)}
        for key, row in rows.items():
            self.rows[key] = row
        self._expect(rows)

    @reentrant
    def visit(self, key: int) -> int:
        return visit(self.rows, key)

    def run(self, seed: int) -> None:
        memory = self._expected()
        calls_back = seed % 2 == 1
        in_memory = Program(
            Random(seed), memory, lambda: memory.scan(int),
            lambda: memory.scan(lambda key: memory[key].rank),
            (lambda key: visit(memory, key)) if calls_back else None,
        )
        stored = Program(
            Random(seed), self.rows, self.rows.items, self.by_rank.items,
            Itself(chain.address).visit if calls_back else None,
        )
        for wanted, got in zip(in_memory.run(), stored.run(), strict=True):
            if wanted != got:
                raise Differs(f"seed {seed}: {got} instead of {wanted}")
        self._expect(memory)

    def check(self) -> None:
        if dict(self.rows.items()) != self._expected():
            raise Differs("the last call has stored other rows")

    def _expect(self, rows: dict[int, Row]) -> None:
        self.expected.set(json.dumps([[key, *state(rows[key])] for key in rows]))

    def _expected(self) -> Memory:
        return Memory(
            (key, Row(rank, count, [Part(*part) for part in parts]))
            for key, rank, count, parts in json.loads(self.expected.get(""))
        )
