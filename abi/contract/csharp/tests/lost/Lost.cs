// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;
using VTChain;

public struct Account
{
    public long Balance;

    public long Limit { get; set; }

    public void Add(long amount) => Balance += amount;
}

public struct Moved
{
    public long Left;
}

public class Closed
{
    public Closed(int key) { Key = key; }

    public int Key { get; set; }
}

/// <summary>Effects that the build can tell are lost. A comment has the start of the message for each.</summary>
[Contract]
public class Lost
{
    readonly StorageMap<int, Account> accounts;
    readonly StorageCell<(long Count, long Sum)> totals;

    public void Field()
    {
        Account account = accounts[1];
        account.Balance += 5; // UnstoredChange
    }

    public void Method()
    {
        accounts[1].Add(5); // UnstoredChange
    }

    public void Second()
    {
        Account from = Load(1), to = Load(2);
        from.Balance -= 5;
        to.Balance += 5; // UnstoredChange
        accounts[1] = from;
        Chain.Emit(new Moved { Left = to.Balance });
    }

    public Account Late()
    {
        accounts.TryGetValue(1, out Account account);
        accounts[1] = account;
        account.Limit = 5; // UnstoredChange
        return account;
    }

    public void Scan()
    {
        foreach (var entry in accounts.Scan(9).ToList())
        {
            Account account = entry.Value;
            Raise(ref account); // UnstoredChange
        }
    }

    public void Parameter()
    {
        Account account = accounts[1];
        Credit(account);
        accounts[1] = account;
    }

    public void Tuple()
    {
        var now = totals.Value;
        now.Count++; // UnstoredChange
    }

    public void Announce(int key)
    {
        var moved = new Moved { Left = Chain.Height }; // this Moved is never used
        new Closed(key); // this Closed is never used
        var closed = new Closed(key); // this Closed is never used
        closed.Key = 2;
        if (key < 0)
            new ArgumentException("The key is negative."); // this ArgumentException is never thrown
    }

    public void Right(bool remove)
    {
        Account account = accounts[1], own = new Account();
        Action save = () => accounts[1] = account;
        Raise(ref account);
        save();
        own.Add(1);
        Account last = accounts[2];
        last.Limit = own.Balance;
        if (remove)
            accounts.Remove(2);
    }

    [View]
    public long Preview()
    {
        Account account = accounts[1];
        account.Add(5);
        return account.Balance;
    }

    Account Load(int key) => accounts[key];

    static void Raise(ref Account account) => account.Limit++;

    static void Credit(Account account)
    {
        account.Add(5); // UnstoredChange
    }
}
