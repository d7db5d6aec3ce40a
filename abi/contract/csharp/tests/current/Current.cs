// SPDX-License-Identifier: Apache-2.0
namespace Shop;

public class Order
{
    public bool Paid { get; set; }
    public string? Note { get; set; }
    public List<int> Lines { get; init; } = [];
}

public record Shelf(string Name, List<int> Items);
public record Archive(Order Order);
public record Paid(int Order);

public class Batch
{
    public IEnumerable<int> Ids = [];
}

public record struct Account(int Balance)
{
    public void Add(int amount) => Balance += amount;
}

public struct Card
{
    public Account Account;
    public long Spent;
}

static class Registry
{
    public static readonly List<string> Names = []; // fails: names
    [NonSerialized] public static readonly Dictionary<int, int> Cache = [];
    public static readonly Random Dice = new(1); // fails: dice
    public static readonly Lazy<List<int>> Limits = new(() => [Floor!.Value[0]]); // fails: lazy
    static readonly Lazy<int[]> Floor = new(() => [7]);
    static List<int>? rates; // fails: rates

    public static int Next { get; set; } // fails: next
    public static List<int> Rates => rates ??= [1, 2];
}

static class Plugin
{
    static Plugin() => Registry.Names.Add("plugin");

    public static int Load() => Registry.Names.Count;
}

/// <summary>
/// Current C#, and the ways in which a call could lose an effect. A comment marks each line that fails.
/// </summary>
[Contract]
public class Current
{
    readonly StorageMap<int, Order> orders = null!;
    readonly StorageCell<Shelf> shelf;
    readonly StorageCell<Archive> archive;
    readonly StorageMap<int, int> counts;
    readonly List<int> notStorage = []; // fails: list
    static int calls; // fails: static
    readonly StorageCell<Batch> batch;
    readonly StorageMap<int, Account> accounts;
    readonly StorageMap<int, Card> cards;
    readonly StorageMap<int, (int Count, int Sum)> totals;
    [StorageIndex("byNote", nameof(Order.Note), Unique = true)] readonly StorageMap<int, Order> unique;
    readonly IDictionary<int, int> behindInterface = new Dictionary<int, int>(); // fails: interface
    readonly (int, List<Order> Orders) inTuple = (0, [new()]); // fails: tuple
    readonly long[,] matrix = new long[2, 2]; // fails: matrix
    static readonly SortedList<int, int> Tiers = new() { [0] = 30, [1000] = 20 };

    public void Init()
    {
        orders[1] = new();
        shelf.Value = new("top", []);
        for (int i = 0; i < 5; i++)
            counts[i] = i;
    }

#if GENEROUS
    [View] public int Fee(int n) => n switch { < 0 => 0, _ => Fees.Twice(n) };
#endif
    [View] public string?[] Notes(string? first, List<string?> rest) => [first, .. rest, orders[1].Note];

    [View] public void Sort(List<string> words) => words.Sort(); // fails: sort

    public void MarkPaid() => orders[1].Paid = true;
    public void Shelve() => shelf.Value.Items.Add(1);
    public void AddToField() => notStorage.Add(1);
    public void Count() => calls++;

    public void AddLines()
    {
        foreach (var (_, order) in orders.Scan(9))
            order.Lines.Add(1);
    }

    public void Pay(string where)
    {
        Order order = orders[1];
        order.Paid = true;
        if (where == "archive")
            archive.Value = new(order);
        else if (where == "nowhere")
            orders.Remove(1);
        else
            orders[1] = order;
        if (where == "early")
            order.Note = "late";
    }

    public int Change(string what) => what switch
    {
        "interface" => behindInterface[1] = 1,
        "tuple" => (inTuple.Orders[0].Note = what).Length,
        "matrix" => (int)++matrix[1, 1],
        "next" => ++Registry.Next,
        "rates" => ++Registry.Rates[0],
        "dice" => Registry.Dice.Next(),
        "lazy" => ++Registry.Limits.Value[0],
        "factory" => new Lazy<int>(() => ++Registry.Next).Value,
        "limit" => Registry.Limits.Value[0] + Registry.Limits.Value.Count,
        "names" => ((System.Collections.IList)Registry.Names).Add("x") + Plugin.Load(),
        _ => Registry.Cache[1] = Registry.Names.Count + Plugin.Load() + Registry.Rates[1] + Tiers.Values[0] +
                                 behindInterface.Keys.Count,
    };

    public void Open(string then)
    {
        Order order = orders[2] = new();
        if (then == "remove")
            orders.Remove(2);
        else if (then == "replace")
            orders[2] = new();
        order.Paid = true;
        if (then == "store")
            orders[2] = order;
    }

    public int Repeat(int count)
    {
        for (int i = 0; i < count; i++)
        {
            Order order = orders[1];
            order.Paid = !order.Paid;
            orders[1] = order;
        }
        return count;
    }

    public int Issue()
    {
        batch.Value = new();
        Batch stored = batch.Value;
        stored.Ids = new[] { 1, 2 }.Select(_ => ++counts[9]);
        batch.Value = stored;
        return counts[9];
    }

    public void Collide()
    {
        (unique[1], unique[2]) = (new() { Note = "a" }, new() { Note = "b" });
        Order order = unique[2];
        order.Note = "a";
        try
        {
            unique[2] = order; // fails: collide
        }
        catch (ContractException)
        {
            Chain.Log("taken");
        }
    }

    public async Task<int> Save()
    {
        accounts.TryGetValue(1, out Account first);
        first.Add(1);
        await Task.Yield();
        await PutAndWait(1, first);
        accounts[2] = Raised(accounts[1] with { Balance = first.Balance });
        foreach (var (key, account) in accounts.Scan(2))
        {
            Account copy = account;
            copy.Balance *= 10;
            accounts[key] = copy;
        }
        var paid = new Paid(1);
        Chain.Emit(paid);
        return accounts[2].Balance + (accounts[1] with { Balance = 5 }).Balance;
    }

    public int Spend(int amount)
    {
        cards.Entry(1).Account.Add(amount);
        totals.Entry(1).Count++;
        Card copy = cards[1];
        copy.Spent = amount;
        return totals[1].Count;
    }

    [View] public int Forecast() => Raised(accounts[1]).Balance;

    void Put(int key, Account account) => accounts[key] = account;

    async Task PutAndWait(int key, Account account)
    {
        Put(key, account);
        await Task.Yield();
    }

    static Account Raised(Account account)
    {
        account.Balance++;
        return account;
    }

    public IEnumerable<int> Sweep()
    {
        foreach (var (key, count) in counts.Scan(9))
        {
            counts[key] = -1;
            if (key == 1)
                (counts[2], counts[7]) = (20, 70);
            counts.Remove(3);
            yield return count;
        }
    }

    public async Task<int> Move(int amount)
    {
        counts[0] -= amount;
        await Credit(amount);
        return counts[1];
    }

    public void Drop(int amount) => _ = Credit(amount);
    public async void Fire(int amount) => await Credit(amount);
    public async void Hang() => await new TaskCompletionSource().Task; // fails: hang

    public void Cancel(string how)
    {
        Task task = Frozen();
        try
        {
            if (how == "wait")
                task.Wait();
            else if (how == "await")
                task.GetAwaiter().GetResult();
        }
        catch (Exception error) when (error is AggregateException or OperationCanceledException)
        {
            Chain.Log("cancelled");
        }
    }

    static async Task Frozen()
    {
        await Task.Yield();
        throw new OperationCanceledException("frozen"); // fails: frozen
    }

    [View]
    public int Append(int count)
    {
        string text = "";
        for (int i = 0; i < count; i++)
            text += "fifteen letters";
        return text.Length;
    }

    async Task Credit(int amount)
    {
        await Task.Yield();
        counts[1] += amount > 0 ? amount : throw new ContractException("NotPositive", "No."); // fails: credit
    }
}
