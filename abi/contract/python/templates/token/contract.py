# SPDX-License-Identifier: Apache-2.0
from dataclasses import dataclass

from vtchain import (
    Address, Amount, Cell, Contract, ContractError, Event, Int32, Map, Remote,
    chain, view,
)


class InsufficientBalance(ContractError):
    pass


class InsufficientAllowance(ContractError):
    pass


class NotOwner(ContractError):
    pass


@dataclass
class Holder:
    owner: Address
    balance: Amount


@dataclass
class Transfer(Event):
    from_: Address
    to: Address
    amount: Amount


@dataclass
class Approval(Event):
    owner: Address
    spender: Address
    amount: Amount


class OtherToken(Remote):
    def transfer(self, to: Address, amount: Amount) -> None:
        raise NotImplementedError


class Token(Contract):
    supply: Cell[Amount]
    balances: Map[Address, Amount]
    allowances: Map[tuple[Address, Address], Amount]

    def init(self, supply: Amount = 1_000_000) -> None:
        self.supply.set(supply)
        self._set_balance(chain.caller, supply)

    @view
    def total_supply(self) -> Amount:
        return self.supply.get(0)

    @view
    def balance_of(self, owner: Address) -> Amount:
        return self.balances.get(owner, 0)

    @view
    def allowance(self, owner: Address, spender: Address) -> Amount:
        return self.allowances.get((owner, spender), 0)

    @view
    def holders(self, after: Address | None, limit: Int32) -> list[Holder]:
        rows = self.balances.items(after=after, limit=limit)
        return [Holder(owner, balance) for owner, balance in rows]

    def transfer(self, to: Address, amount: Amount) -> None:
        self._move(chain.caller, to, amount)

    def approve(self, spender: Address, amount: Amount) -> None:
        self.allowances[chain.caller, spender] = amount
        Approval(chain.caller, spender, amount).emit()

    def transfer_from(self, from_: Address, to: Address, amount: Amount) -> None:
        allowed = self.allowance(from_, chain.caller)
        if allowed < amount:
            raise InsufficientAllowance(f"the allowance is {allowed}")
        self.allowances[from_, chain.caller] = allowed - amount
        self._move(from_, to, amount)

    def recover(self, token: Address, to: Address, amount: Amount) -> None:
        """Passes on other tokens that were sent to this contract by mistake."""
        if chain.caller != chain.owner:
            raise NotOwner("only the owner can recover tokens")
        OtherToken(token).transfer(to, amount)

    def _move(self, from_: Address, to: Address, amount: Amount) -> None:
        balance = self.balance_of(from_)
        if balance < amount:
            raise InsufficientBalance(f"the balance is {balance}")
        self._set_balance(from_, balance - amount)
        self._set_balance(to, self.balance_of(to) + amount)
        Transfer(from_, to, amount).emit()

    def _set_balance(self, owner: Address, balance: Amount) -> None:
        if balance == 0:
            del self.balances[owner]
        else:
            self.balances[owner] = balance
