// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using VTChain;

public class Row
{
    public int Value;
}

public struct Account
{
    public int Balance;
}

static class Scratch
{
    public static int Steps;
}

/// <summary>Code that was right in release 0.2.0. Without stored_values, it gets warnings at most.</summary>
[Contract]
public class Older
{
    readonly StorageMap<int, Row> rows;
    readonly StorageCell<List<int>> queue;
    readonly StorageCell<Account> account;

    public int Reuse()
    {
        var row = new Row { Value = 1 };
        rows[1] = row;
        row.Value += ++Scratch.Steps;
        return row.Value;
    }

    public int Drain()
    {
        queue.Value = new List<int> { 1, 2 };
        List<int> due = queue.Value;
        queue.Clear();
        due.RemoveAt(0);
        return due.Count;
    }

    public int Estimate()
    {
        Account copy = account.Value;
        copy.Balance += 5;
        return copy.Balance;
    }

    public void Forget() => rows[1].Value++;

    public void TryDebit(int amount)
    {
        Account copy = account.Value;
        copy.Balance -= amount;
        if (copy.Balance >= 0)
            account.Value = copy;
    }

    readonly StorageMap<int, Account> accounts;

    public int Derive()
    {
        Account copy = account.Value;
        copy.Balance += 7;
        accounts[1] = copy;
        return accounts[1].Balance;
    }
}
