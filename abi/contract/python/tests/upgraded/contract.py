# SPDX-License-Identifier: Apache-2.0
from dataclasses import dataclass

from vtchain import Cell, Contract


@dataclass
class Count:
    total: int


class Upgraded(Contract):
    count: Cell[Count]

    def migrate(self) -> None:
        self.count.set(Count(self.count.stored_as("int").get() + 1))
