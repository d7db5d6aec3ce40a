// SPDX-License-Identifier: Apache-2.0

// Package token is a VTChain contract.
package token

import "vtchain/vt"

// The errors of the token.
var (
	ErrInsufficientBalance   = vt.NewError("InsufficientBalance")
	ErrInsufficientAllowance = vt.NewError("InsufficientAllowance")
	ErrNotOwner              = vt.NewError("NotOwner")
)

// Token has a fixed supply and allowances.
//
//vt:contract
type Token struct {
	supply     vt.Cell[vt.Amount]
	balances   vt.Map[vt.Address, vt.Amount]
	allowances vt.Map[grant, vt.Amount]
}

type grant struct{ owner, spender vt.Address }

// A Holder is an account with its balance.
type Holder struct {
	Owner   vt.Address
	Balance vt.Amount
}

// Transfer is the event of a moved amount.
type Transfer struct {
	From, To vt.Address
	Amount   vt.Amount
}

// Approval is the event of a new allowance.
type Approval struct {
	Owner, Spender vt.Address
	Amount         vt.Amount
}

// Init gives the whole supply to the caller.
func (t *Token) Init(supply *vt.Amount) {
	total := vt.AmountOf(1_000_000)
	if supply != nil {
		total = *supply
	}
	t.supply.Set(total)
	t.setBalance(vt.Caller(), total)
}

// Transfer moves an amount from the caller to another account.
func (t *Token) Transfer(to vt.Address, amount vt.Amount) error {
	return t.move(vt.Caller(), to, amount)
}

// Approve lets the spender move this much of the caller's balance.
func (t *Token) Approve(spender vt.Address, amount vt.Amount) {
	owner := vt.Caller()
	t.allowances.Set(grant{owner, spender}, amount)
	vt.Emit(Approval{owner, spender, amount})
}

// TransferFrom moves an amount that from has approved for the caller.
func (t *Token) TransferFrom(from, to vt.Address, amount vt.Amount) error {
	key := grant{from, vt.Caller()}
	allowed := t.allowances.Get(key)
	if allowed.Less(amount) {
		return ErrInsufficientAllowance.With("the allowance is " + allowed.String())
	}
	t.allowances.Set(key, allowed.Sub(amount))
	return t.move(from, to, amount)
}

// Recover lets the owner pass on another token that was sent to this contract.
func (t *Token) Recover(token, to vt.Address, amount vt.Amount) error {
	if vt.Caller() != vt.Current().Owner {
		return ErrNotOwner.With("only the owner may recover tokens")
	}
	return vt.Call(token, "transfer", to, amount)
}

// TotalSupply returns the sum of all balances.
//
//vt:view
func (t *Token) TotalSupply() vt.Amount {
	return t.supply.Get()
}

// BalanceOf returns the balance of an account.
//
//vt:view
func (t *Token) BalanceOf(owner vt.Address) vt.Amount {
	return t.balances.Get(owner)
}

// Allowance returns how much the spender may still move for the owner.
//
//vt:view
func (t *Token) Allowance(owner, spender vt.Address) vt.Amount {
	return t.allowances.Get(grant{owner, spender})
}

// Holders returns one page of holders. Pass its last owner to get the next page.
//
//vt:view
func (t *Token) Holders(after *vt.Address, limit int32) []Holder {
	var page []Holder
	for owner, balance := range t.balances.Scan(vt.Range[vt.Address]{After: after, Limit: int(limit)}) {
		page = append(page, Holder{owner, balance})
	}
	return page
}

func (t *Token) move(from, to vt.Address, amount vt.Amount) error {
	balance := t.balances.Get(from)
	if balance.Less(amount) {
		return ErrInsufficientBalance.With("the balance is " + balance.String())
	}
	t.setBalance(from, balance.Sub(amount))
	t.setBalance(to, t.balances.Get(to).Add(amount))
	vt.Emit(Transfer{from, to, amount})
	return nil
}

func (t *Token) setBalance(owner vt.Address, balance vt.Amount) {
	if balance.IsZero() {
		t.balances.Delete(owner)
	} else {
		t.balances.Set(owner, balance)
	}
}
