// SPDX-License-Identifier: Apache-2.0

use vtchain::prelude::*;

/// A token with a fixed supply and allowances.
#[derive(Storage)]
pub struct Token {
    supply: Cell<Amount>,
    balances: Map<Address, Amount>,
    allowances: Map<(Address, Address), Amount>,
}

#[derive(Value)]
pub struct Holder {
    owner: Address,
    balance: Amount,
}

#[derive(Events)]
enum Event {
    Transfer {
        from: Address,
        to: Address,
        amount: Amount,
    },
    Approval {
        owner: Address,
        spender: Address,
        amount: Amount,
    },
}

#[derive(Errors)]
enum Failure {
    InsufficientBalance,
    InsufficientAllowance,
    NotOwner,
}

#[contract(events = Event, errors = Failure)]
impl Token {
    /// Gives the whole supply to the caller.
    pub fn init(&mut self, supply: Option<Amount>) {
        let supply = supply.unwrap_or(1_000_000);
        self.supply.set(&supply);
        self.set_balance(caller(), supply);
    }

    /// Moves an amount from the caller to another account.
    pub fn transfer(&mut self, to: Address, amount: Amount) -> Result<()> {
        self.send(caller(), to, amount)
    }

    /// Lets the spender move this much of the caller's balance.
    pub fn approve(&mut self, spender: Address, amount: Amount) {
        let owner = caller();
        self.allowances.set(&(owner, spender), &amount);
        emit(Event::Approval {
            owner,
            spender,
            amount,
        });
    }

    /// Moves an amount that `from` has approved for the caller.
    pub fn transfer_from(&mut self, from: Address, to: Address, amount: Amount) -> Result<()> {
        let spender = caller();
        let allowed = self.allowance(from, spender);
        ensure!(
            allowed >= amount,
            Failure::InsufficientAllowance,
            "the allowance is {allowed}"
        );
        self.allowances.set(&(from, spender), &(allowed - amount));
        self.send(from, to, amount)
    }

    /// Lets the owner pass on another token that was sent to this contract.
    pub fn recover(&mut self, token: Address, to: Address, amount: Amount) -> Result<()> {
        ensure!(
            context().owner == Some(caller()),
            Failure::NotOwner,
            "only the owner may recover tokens"
        );
        vtchain::call(token, "transfer", (to, amount))
    }

    pub fn total_supply(&self) -> Amount {
        self.supply.get().unwrap_or(0)
    }

    pub fn balance_of(&self, owner: Address) -> Amount {
        self.balances.get(&owner).unwrap_or(0)
    }

    pub fn allowance(&self, owner: Address, spender: Address) -> Amount {
        self.allowances.get(&(owner, spender)).unwrap_or(0)
    }

    /// Returns one page of holders. Pass its last owner to get the next page.
    pub fn holders(&self, after: Option<Address>, limit: i32) -> Vec<Holder> {
        self.balances
            .scan(limit.try_into().unwrap_or(0))
            .after(after.as_ref())
            .map(|(owner, balance)| Holder { owner, balance })
            .collect()
    }

    fn send(&mut self, from: Address, to: Address, amount: Amount) -> Result<()> {
        let balance = self.balance_of(from);
        ensure!(
            balance >= amount,
            Failure::InsufficientBalance,
            "the balance is {balance}"
        );
        self.set_balance(from, balance - amount);
        self.set_balance(to, self.balance_of(to) + amount);
        emit(Event::Transfer { from, to, amount });
        Ok(())
    }

    fn set_balance(&mut self, owner: Address, balance: Amount) {
        if balance == 0 {
            self.balances.remove(&owner);
        } else {
            self.balances.set(&owner, &balance);
        }
    }
}
