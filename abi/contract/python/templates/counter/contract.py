# SPDX-License-Identifier: Apache-2.0
from vtchain import Cell, Contract, view


class Counter(Contract):
    count: Cell[int]

    def add(self, n: int) -> int:
        count = self.get() + n
        self.count.set(count)
        return count

    @view
    def get(self) -> int:
        return self.count.get(0)
