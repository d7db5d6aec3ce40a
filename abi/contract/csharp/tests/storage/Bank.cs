// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using VTChain;

public class Seat
{
    public int Number;
}

public class WindowSeat : Seat
{
}

public class Quote
{
    public Asset Asset = Asset.Parse(new string('0', 64));
}

/// <summary>Compares storage with collections in memory.</summary>
[Contract]
public class Bank : IStore
{
    [StorageIndex("byBalance", "Balance")] readonly StorageMap<int, Account> accounts;
    [StorageIndex("byNumber", "Number", Unique = true)] readonly StorageMap<int, Seat> seats;
    readonly StorageMap<int, Card> cards;
    readonly StorageMap<int, List<int>> ballast;
    readonly StorageMap<(Asset, Address), Card> holdings;
    readonly StorageCell<long> total;
    readonly StorageCell<IList<Quote>> quotes;

    Account IStore.this[int key]
    {
        get => accounts[key];
        set => accounts[key] = value;
    }

    // Memory does not last, so it first repeats the earlier rounds.
    public void Compare(int seed, int round)
    {
        var memory = new Memory();
        List<string> expected = null;
        for (int i = 0; i <= round; i++)
        {
            memory.EndCall();
            expected = new Program(memory, 100 * seed + i).Run();
        }
        List<string> actual = new Program(this, 100 * seed + round).Run();
        for (int i = 0; i < expected.Count; i++)
        {
            if (expected[i] != actual[i])
                throw new ContractException("Differs", expected[i] + " in memory, but " + actual[i]);
        }
    }

    [Reentrant]
    public void Deposit(int key, int count)
    {
        accounts[key].Deposit(count);
        cards.Entry(key).Spent += count;
    }

    public void Open(int first, int count)
    {
        for (int key = first; key < first + count; key++)
            accounts[key] = new Account { Balance = 100 };
    }

    public void Move(int payer, int payee)
    {
        Account source = accounts[payer], target = accounts[payee];
        source.Balance -= 30;
        target.Balance += 30;
        accounts[payer] = source;
        accounts[payee] = target;
    }

    [View] public string Show(int key) => accounts[key].ToString();
    [View] public int Preview() => ++accounts[1].Balance;

    public long Count()
    {
        total.Entry() += 1;
        return total.Value;
    }

    public void ChangeAndFail()
    {
        accounts[1].Balance = 0;
        throw new ContractException("Refused", "The change must not last.");
    }

    public void ScheduleInterest() => Chain.Schedule(Chain.Time + 1000, Message.Of("payInterest"), 50000000);
    [Internal] public void PayInterest() => accounts[1].Balance++;

    // Adds 100 to some lines, and then keeps those with the given indexes. -1 is a new line.
    // An account without lines is removed.
    [Reentrant]
    public void Rearrange(List<int> order, List<int> raised)
    {
        List<Line> old = accounts[1].Lines;
        raised.ForEach(index => old[index].Count += 100);
        accounts[1].Lines = order.ConvertAll(index => index < 0 ? new Line() : old[index]);
        if (order.Count == 0)
            accounts.Remove(1);
    }

    public void HoldSecondLine(List<int> counts, List<int> order, List<int> raised, int added)
    {
        Line second = (accounts[1].Lines = counts.ConvertAll(count => new Line { Count = count }))[1];
        Chain.Call(Chain.Self, Message.Of("rearrange", order, raised));
        second.Count = counts[1] + added;
    }

    public int RearrangeFirst()
    {
        Chain.Call(Chain.Self, Message.Of("rearrange", new[] { 1 }, new[] { 1 }));
        return accounts[1].Lines[0].Count;
    }

    [Reentrant] public void AddQuote() => quotes.Value.Add(new Quote());

    public int Quote()
    {
        var quote = new Quote();
        quotes.Value = new[] { quote };
        Chain.Call(Chain.Self, Message.Of("addQuote"));
        return quotes.Value[0] == quote ? quotes.Value.Count : 0;
    }

    public void ReplaceInLoop()
    {
        foreach (Line line in accounts[1].Lines)
            Chain.Call(Chain.Self, Message.Of("replaceLimits", 1));
    }

    // The second row moves to the end before the loop gets there.
    public List<int> Overtake()
    {
        Account second = accounts[2];
        var keys = new List<int>();
        foreach (var row in accounts.By("byBalance"))
        {
            keys.Add(row.Key);
            row.Value.Balance += 1000;
            second.Balance = 500;
        }
        return keys;
    }

    // The rows together take far more memory than a contract has.
    public void ScanLargeRows()
    {
        int[] limits = accounts[0].Limits.Daily;
        foreach (var row in ballast.ByKey())
        {
            if (row.Key % 100 == 1)
                row.Value.Add(1);
            else
                row.Value.Capacity = 30000;
        }
        limits[0] = 7;
    }

    public void Fill(int count)
    {
        for (int key = 0; key < count; key++)
            ballast[key] = new List<int>();
    }

    public void Seat(int first, int second)
    {
        ref Seat entry = ref seats.Entry(1);
        entry = entry ?? new Seat();
        entry.Number = first;
        (seats[2] ?? (seats[2] = new Seat())).Number = second;
    }

    public void TakeOverSeat()
    {
        var seat = new Seat { Number = seats[1].Number };
        seats[1].Number = 99;
        seats[3] = seat;
    }

    public void SitAtWindow() => seats.Entry(4) = new WindowSeat();

    public void SwapSeats(bool replacesFirst)
    {
        Seat first = seats[1], second = seats[2], moved = replacesFirst ? new Seat() : first;
        int number = first.Number;
        moved.Number = second.Number;
        second.Number = number;
        seats[1] = moved;
        seats[2] = second;
    }

    // Returns the number of seats after the refusal.
    public int CatchDuplicate(bool assigns)
    {
        Seat seat = seats[2];
        seat.Number = 1;
        try
        {
            if (assigns)
                seats[2] = seat;
            else
                seats.By("byNumber").GetEnumerator().MoveNext();
        }
        catch (ContractException)
        {
            seat.Number = 2;
        }
        int count = 0;
        foreach (var row in seats.ByKey())
            count++;
        return count;
    }

    [Reentrant]
    public void ReplaceLimits(int key)
    {
        var limits = new Limits();
        limits.Daily[0] = limits.Daily[1] = 50;
        accounts[key].Limits = limits;
    }

    public void ShareLimitsAcrossCall(int limit)
    {
        accounts[1].Limits.Daily[0] = limit;
        accounts[2].Limits = accounts[1].Limits;
        Chain.Call(Chain.Self, Message.Of("replaceLimits", 2));
    }

    public void KeepEqualPartAcrossScan()
    {
        List<Line> lines = ResetLines();
        byte[] scratch = null;
        foreach (var row in accounts.ByKey().From(1))
            scratch = new byte[120000];
        lines.Add(new Line { Count = scratch.Length });
    }

    List<Line> ResetLines() => accounts[0].Lines = new List<Line>();

    // The node would make arguments of the types Asset and Address canonical.
    public bool IsOneKey(string asset, string owner, string otherAsset, string otherOwner)
    {
        holdings.Entry((Asset.Parse(asset), Address.Parse(owner))).Spent++;
        return holdings.ContainsKey((Asset.Parse(otherAsset), Address.Parse(otherOwner)));
    }

    void IStore.Remove(int key) => accounts.Remove(key);
    bool IStore.ContainsKey(int key) => accounts.ContainsKey(key);
    IEnumerable<KeyValuePair<int, Account>> IStore.Scan() => accounts.Scan(Program.Keys);
    IEnumerable<KeyValuePair<int, Account>> IStore.ByBalance() => accounts.By("byBalance");
    ref Card IStore.Entry(int key) => ref cards.Entry(key);
    Card IStore.GetCard(int key) => cards[key];
    void IStore.SetCard(int key, Card card) => cards[key] = card;
    IEnumerable<KeyValuePair<int, Card>> IStore.Cards() => cards.ByKey();
    void IStore.Deposit(int key, int count) => Chain.Call(Chain.Self, Message.Of("deposit", key, count));
}
