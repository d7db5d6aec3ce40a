// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

public class Line
{
    public int Count;
}

public class Limits
{
    public readonly int[] Daily = new int[2];
}

/// <summary>A row with an indexed field, a list of objects, and an array inside an immutable object.</summary>
public class Account
{
    public int Balance;
    public List<Line> Lines = new List<Line>();
    public Limits Limits = new Limits();

    /// <summary>What the next call would read: an equal account that shares nothing.</summary>
    public Account Copy()
    {
        var copy = new Account { Balance = Balance, Lines = Lines.ConvertAll(line => new Line { Count = line.Count }) };
        copy.Limits.Daily[0] = Limits.Daily[0];
        copy.Limits.Daily[1] = Limits.Daily[1];
        return copy;
    }

    public void Deposit(int count)
    {
        Balance += count;
        Lines.Add(new Line { Count = count });
    }

    public override string ToString()
    {
        string text = Balance + " [";
        foreach (Line line in Lines)
            text += line.Count + ";";
        return text + "] " + Limits.Daily[0] + " " + Limits.Daily[1];
    }
}

public struct Card
{
    public int Spent;
}

interface IStore
{
    Account this[int key] { get; set; }

    void Remove(int key);
    bool ContainsKey(int key);
    IEnumerable<KeyValuePair<int, Account>> Scan();
    IEnumerable<KeyValuePair<int, Account>> ByBalance();
    ref Card Entry(int key);
    Card GetCard(int key);
    void SetCard(int key, Card card);
    IEnumerable<KeyValuePair<int, Card>> Cards();

    /// <summary>Changes an account and its card, which storage does in a nested call.</summary>
    void Deposit(int key, int count);
}

/// <summary>Arrays have the semantics of a dictionary with small keys, and give references to their elements.</summary>
class Memory : IStore
{
    readonly Account[] accounts = new Account[Program.Keys];
    readonly Card[] cards = new Card[Program.Keys];

    public Account this[int key]
    {
        get => accounts[key];
        set => accounts[key] = value;
    }

    /// <summary>Storage does not keep aliases from one call to the next.</summary>
    public void EndCall()
    {
        for (int key = 0; key < accounts.Length; key++)
            accounts[key] = accounts[key]?.Copy();
    }

    public void Remove(int key) => accounts[key] = null;
    public bool ContainsKey(int key) => accounts[key] != null;
    public ref Card Entry(int key) => ref cards[key];
    public Card GetCard(int key) => cards[key];
    public void SetCard(int key, Card card) => cards[key] = card;

    public IEnumerable<KeyValuePair<int, Account>> Scan()
    {
        for (int key = 0; key < accounts.Length; key++)
        {
            if (accounts[key] != null)
                yield return new KeyValuePair<int, Account>(key, accounts[key]);
        }
    }

    public IEnumerable<KeyValuePair<int, Account>> ByBalance()
    {
        var rows = new List<KeyValuePair<int, Account>>();
        foreach (var row in Scan())
            rows.Insert(rows.FindLastIndex(other => other.Value.Balance <= row.Value.Balance) + 1, row);
        return rows;
    }

    public IEnumerable<KeyValuePair<int, Card>> Cards()
    {
        for (int key = 0; key < cards.Length; key++)
        {
            if (cards[key].Spent != 0)
                yield return new KeyValuePair<int, Card>(key, cards[key]);
        }
    }

    public void Deposit(int key, int count)
    {
        accounts[key].Deposit(count);
        cards[key].Spent += count;
    }
}

/// <summary>A random program on a map of objects and a map of structs. It notes all that it sees.</summary>
class Program
{
    public const int Keys = 6;
    const int Steps = 40;

    readonly List<Account> kept = new List<Account> { new Account() };
    readonly List<string> trace = new List<string>();
    readonly IStore store;
    readonly Random random;

    // A call back must not change a shared object, so a program does only one of the two.
    readonly bool sharesObjects;

    public Program(IStore store, int seed)
    {
        this.store = store;
        random = new Random(seed);
        sharesObjects = seed % 2 == 0;
    }

    Account Any => kept[random.Next(kept.Count)];

    public List<string> Run()
    {
        foreach (var row in store.Scan())
            trace.Add(row.Key + ": " + row.Value);
        ref Card entry = ref store.Entry(random.Next(Keys));
        for (int i = 0; i < Steps; i++)
        {
            if (random.Next(4) == 0)
                StepOnCards(random.Next(Keys), ref entry, 1 + random.Next(50));
            else
                Step(random.Next(Keys), Any, 1 + random.Next(50));
        }
        kept.ForEach(account => trace.Add(account.ToString()));
        return trace;
    }

    void Step(int key, Account any, int number)
    {
        switch (random.Next(11))
        {
            case 0: case 1: Keep(store[key] ?? any); break;
            case 2: Keep(store[key] = new Account { Balance = number }); break;
            case 3: store[key] = sharesObjects ? any : any.Copy(); break;
            case 4: store.Remove(key); break;
            case 5: case 6: Change(any, number); break;
            case 7: Change(store.ContainsKey(key) ? store[key] : any, number); break;
            case 8:
                foreach (var row in store.Scan())
                {
                    Keep(row.Value);
                    Change(row.Key == key ? any : row.Value, number);
                }
                break;
            case 9:
                foreach (var row in store.ByBalance())
                    trace.Add("by balance " + row.Key);
                break;
            default:
                if (!sharesObjects && store.ContainsKey(key))
                    store.Deposit(key, number);
                break;
        }
    }

    void StepOnCards(int key, ref Card entry, int number)
    {
        Card copy = store.GetCard(key);
        copy.Spent += number;
        trace.Add("cards " + copy.Spent + " " + entry.Spent);
        switch (random.Next(4))
        {
            case 0: store.SetCard(key, copy); break;
            case 1: store.Entry(key).Spent += number; break;
            case 2: entry.Spent += number; break;
            default:
                foreach (var row in store.Cards())
                    trace.Add("card " + row.Key + " " + row.Value.Spent);
                break;
        }
    }

    void Keep(Account account)
    {
        trace.Add(account + " is at " + kept.FindIndex(other => other == account));
        kept.Add(account);
    }

    void Change(Account account, int number)
    {
        switch (random.Next(7))
        {
            case 0: case 1: account.Balance = number; break;
            case 2: account.Lines.Add(new Line { Count = number }); break;
            case 3: account.Lines.ForEach(line => line.Count++); break;
            case 4: account.Lines.RemoveAll(line => line.Count < number); break;
            case 5: account.Limits.Daily[number % 2]++; break;
            default: account.Lines = (sharesObjects ? Any : Any.Copy()).Lines; break;
        }
    }
}
