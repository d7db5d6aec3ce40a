// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;
using VTChain;

public struct Account
{
    public long Balance;

    public long Limit { get; set; }

    public void Add(long amount) => Balance += amount;

    public bool TryDebit(long amount)
    {
        if (amount > Balance)
            return false;
        Balance -= amount;
        return true;
    }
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

/// <summary>Effects that the build can tell are lost. A comment has a part of the message for each.</summary>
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
        else
            accounts[2] = last;
    }

    public void Sometimes(bool save)
    {
        Account account = accounts[1];
        account.Balance += 5; // stored on some paths only
        if (save)
            accounts[1] = account;
    }

    public void OtherIsStored()
    {
        Account from = accounts[1], to = accounts[2];
        from.Balance -= 5;
        to.Balance += 5; // stored on some paths only
        if (to.Balance < 100)
            accounts[2] = to;
        accounts[1] = from;
    }

    public void Skipped()
    {
        foreach (var entry in accounts.Scan(9))
        {
            Account account = entry.Value;
            account.Add(5); // stored on some paths only
            if (account.Limit == 0)
                continue;
            accounts[entry.Key] = account;
        }
    }

    public void InCallee()
    {
        Account account = accounts[1];
        account.Limit = 5; // stored on some paths only
        TrySave(account);
    }

    public void InCaller(bool save)
    {
        Account account = Doubled(1);
        if (save)
            accounts[1] = account;
    }

    public void Caught(long divisor)
    {
        Account account = accounts[1];
        try
        {
            account.Add(5); // stored on some paths only
            accounts[(int)(10 / divisor)] = account;
        }
        catch (DivideByZeroException)
        {
            Chain.Log("ignored");
        }
    }

    public void EmptyLoop(int[] keys)
    {
        Account account = accounts[1];
        account.Add(5); // stored on some paths only
        foreach (int key in keys)
            accounts[key] = account;
    }

    public void WrongFlag(long amount)
    {
        Account account = accounts[1];
        bool isDebited = account.TryDebit(amount); // stored on some paths only
        if (!isDebited)
            accounts[1] = account;
    }

    public void RightWithFailures(long amount)
    {
        Account account = accounts[1];
        account.Add(amount);
        if (account.Balance < 0)
            throw new ArgumentException("The balance is negative.");
        if (account.Balance > 100)
            Refuse();
        else if (!TrySave(account))
            Refuse();
        if (amount > 10)
            Chain.Emit(new Moved { Left = amount });
    }

    public void RightWithFlags(long[] amounts)
    {
        Account account = accounts[1];
        bool changed = false;
        foreach (long amount in amounts)
            changed |= account.TryDebit(amount);
        if (amounts.Length > 3)
        {
            changed = true;
            account.Limit = 0;
        }
        if (changed)
            accounts[1] = account;
    }

    public void RightWithFinally(long amount)
    {
        Account account = accounts[1];
        try
        {
            account.Add(amount);
            if (amount > 5)
                return;
            account.Limit = amount;
        }
        finally
        {
            accounts[1] = account;
        }
    }

    public void RightInBatches()
    {
        var batch = new Dictionary<int, Account>();
        foreach (var entry in accounts.Scan(9))
        {
            Account account = entry.Value;
            account.Add(1);
            batch[entry.Key] = account;
        }
        foreach (var entry in batch)
            accounts[entry.Key] = entry.Value;
    }

    bool TrySave(Account account)
    {
        if (account.Limit > 9)
            return false;
        accounts[1] = account;
        return true;
    }

    Account Doubled(int key)
    {
        Account account = accounts[key];
        account.Balance *= 2; // stored on some paths only
        return account;
    }

    static void Refuse() => throw new InvalidOperationException("This is refused.");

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
