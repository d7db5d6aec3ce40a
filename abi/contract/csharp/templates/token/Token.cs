using System.Collections.Generic;
using VTChain;

[Contract]
public class Token
{
    readonly StorageCell<Amount> supply;
    readonly StorageMap<Address, Amount> balances;
    readonly StorageMap<(Address Owner, Address Spender), Amount> allowances;

    // Runs once, when the contract is deployed.
    public void Init(Amount? supply = null)
    {
        Amount total = supply ?? 1000000;
        this.supply.Value = total;
        SetBalance(Chain.Caller, total);
    }

    [View]
    public Amount TotalSupply() => supply.Value;

    [View]
    public Amount BalanceOf(Address owner) => balances[owner];

    [View]
    public Amount Allowance(Address owner, Address spender) => allowances[(owner, spender)];

    // One page of holders. Pass the last owner of a page to get the next.
    [View]
    public IEnumerable<Holder> Holders(Address? after, int limit)
    {
        foreach (var entry in after == null ? balances.Scan(limit) : balances.ScanAfter(after.Value, limit))
            yield return new Holder { Owner = entry.Key, Balance = entry.Value };
    }

    public void Transfer(Address to, Amount amount) => Move(Chain.Caller, to, amount);

    public void Approve(Address spender, Amount amount)
    {
        allowances[(Chain.Caller, spender)] = amount;
        Chain.Emit(new Approval { Owner = Chain.Caller, Spender = spender, Amount = amount });
    }

    public void TransferFrom(Address from, Address to, Amount amount)
    {
        Amount allowed = allowances[(from, Chain.Caller)];
        if (allowed < amount)
            throw new InsufficientAllowanceException(allowed);
        allowances[(from, Chain.Caller)] = allowed - amount;
        Move(from, to, amount);
    }

    // Returns other tokens that were sent to this contract by mistake.
    public void Recover(Address token, Address to, Amount amount)
    {
        if (Chain.Caller != Chain.Owner)
            throw new NotOwnerException();
        Chain.Call(token, Message.Of("transfer", to, amount));
    }

    void Move(Address from, Address to, Amount amount)
    {
        Amount balance = balances[from];
        if (balance < amount)
            throw new InsufficientBalanceException(balance);
        SetBalance(from, balance - amount);
        SetBalance(to, balances[to] + amount);
        Chain.Emit(new Transfer { From = from, To = to, Amount = amount });
    }

    void SetBalance(Address owner, Amount balance)
    {
        if (balance == 0)
            balances.Remove(owner);
        else
            balances[owner] = balance;
    }
}

public struct Holder
{
    public Address Owner;
    public Amount Balance;
}

public struct Transfer
{
    public Address From;
    public Address To;
    public Amount Amount;
}

public struct Approval
{
    public Address Owner;
    public Address Spender;
    public Amount Amount;
}

public class InsufficientBalanceException : ContractException
{
    public InsufficientBalanceException(Amount balance) : base("The balance is only " + balance + ".") { }
}

public class InsufficientAllowanceException : ContractException
{
    public InsufficientAllowanceException(Amount allowed) : base("The allowance is only " + allowed + ".") { }
}

public class NotOwnerException : ContractException
{
    public NotOwnerException() : base("Only the contract's owner may do this.") { }
}
