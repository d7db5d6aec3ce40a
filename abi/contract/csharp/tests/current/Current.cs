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

    public void Forget() => orders[1].Paid = true; // fails: forget
    public void ForgetInside() => shelf.Value.Items.Add(1); // fails: inside
    public void AddToField() => notStorage.Add(1);
    public void Count() => calls++;
    [View] public bool Preview() => orders[1].Paid = true;

    public void ForgetInScan()
    {
        foreach (var (_, order) in orders.Scan(9)) // fails: scan
            order.Lines.Add(1);
    }

    public void Pay(string where)
    {
        Order order = orders[1]; // fails: late
        order.Paid = true;
        if (where == "archive")
            archive.Value = new(order);
        else if (where == "nowhere")
            orders.Remove(1);
        else
            orders[1] = order;
        if (where == "early")
            order.Note = "too late";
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
