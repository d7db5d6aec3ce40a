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

/// <summary>Lost changes that only a call can find. contract.ini has no stored_values.</summary>
[Contract]
public class Changes
{
    readonly StorageMap<int, Row> rows;
    readonly StorageCell<List<int>> queue;
    readonly StorageCell<Account> account;

    public int Reuse()
    {
        var row = new Row { Value = 1 };
        rows[1] = row;
        row.Value += 1;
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

    public int Count() => ++Scratch.Steps;

    public void Forget() => rows[1].Value++;

    public void Open() => rows[1] = new Row();

    readonly StorageMap<int, Account> accounts;

    public int Derive()
    {
        Account copy = account.Value;
        copy.Balance += 7;
        accounts[1] = copy;
        return accounts[1].Balance;
    }
}
