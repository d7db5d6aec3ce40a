// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;
using System.Numerics;
using System.Text;
using VTChain;

public enum State { Open, Closed }

public class Order
{
    public long Id { get; set; }
    public State State { get; set; }
    public List<Item> Items { get; set; }
    [MaybeNull] public string Note { get; set; }
}

public struct Item
{
    public string Name;
    public decimal Price;
    public int? Count;
}

public class RushOrder : Order { }

public class Scheduled
{
    public string Text;
    public long At;
}

public class TooLateException : Exception
{
    public TooLateException() : base("It is too late.") { }
}

public abstract class Owned
{
    readonly StorageCell<int> version;

    [View] public virtual int Version() => version.Value;

    public void Init(int version = 3) => this.version.Value = version;
}

/// <summary>Uses every operation and type of the contract ABI.</summary>
[Contract]
public class Everything : Owned
{
    readonly StorageMap<long, Order> orders;
    readonly StorageMap<(State, string, int), bool> marks;
    readonly StorageMap<int, int> squares;
    readonly StorageCell<string> motto;
    readonly string[] words = { "zero", "one" };

    public override int Version() => base.Version() + 100;

    [View] public (bool, int, long, Amount, BigInteger) Numbers(bool a, int b, long c, Amount d, BigInteger e) =>
        (!a, b, c, d, e * e);
    [View] public decimal Tax(decimal net, decimal rate = 0.19m) => Math.Round(net * rate, 2);
    [View] public string Defaults(string text = "none", State state = State.Closed, long? n = -4) => text + state + n;
    [View] public string Shout(string text) => text.ToUpperInvariant() + text.Length;
    [View] public byte[] Reversed(byte[] data) => data.Reverse().ToArray();
    [View] public int[][] Sorted(int[][] rows) => rows.Select(row => row.OrderBy(n => n).ToArray()).ToArray();
    [View, MaybeNull] public string Word([MaybeNull] string key) => key == null ? null : words[key.Length];

    public void Place(Order order) => orders[order.Id] = order;
    public void PlaceRush() => orders[9] = new RushOrder();
    public void Drop(long id) => orders[id] = null;
    [View, MaybeNull] public Order Find(long id) => orders[id];
    [View] public decimal Total(long id) => orders[id].Items.Sum(item => item.Price * (item.Count ?? 1));

    public void Mark(State state, string name, int n) => marks[(state, name, n)] = true;
    [View] public string[] Marked(State state) =>
        marks.ScanPrefix(state, 10).Select(e => e.Key.Item2 + e.Key.Item3).ToArray();
    [View] public int MarkedAfter(string name, int n) =>
        marks.ScanPrefix((State.Open, name), (State.Open, name, n), 10).Count();

    public long Fill(int count, int limit)
    {
        for (int i = 0; i < count; i++)
            squares[i] = i * i;
        return squares.Scan(limit).Sum(entry => (long)entry.Value);
    }

    public bool SetMotto(string text = null)
    {
        bool had = motto.HasValue;
        motto.Value = text;
        return had;
    }

    [View] public string Context() =>
        $"{Chain.Owner == Chain.Caller} {Chain.Height > 0} {Chain.UtcNow.Year} {Chain.Id.Length}";
    [View] public Address Me() => Chain.Self;
    [Payable] public (Asset, Amount, Amount) Deposit() =>
        (Chain.ReceivedAsset, Chain.Received, Chain.BalanceOf(Chain.Self, Chain.ReceivedAsset));
    public void Pay(Address to, Amount amount, Asset? asset = null) => Chain.Transfer(to, amount, asset);
    public Amount Forward(Address to, Amount amount) =>
        Chain.Call<(Asset, Amount, Amount)>(to, Message.Of("deposit"), amount).Item2;
    public int Mistyped(Address other) => Chain.Call<int>(other, Message.Of("shout", "x"));
    [Reentrant] public int Countdown(int n) =>
        n == 0 ? 0 : 1 + Chain.Call<int>(Chain.Self, Message.Of("countdown", n - 1));

    public string Attempt(Address other, string method)
    {
        try
        {
            Chain.Call(other, Message.Of(method), gas: 5000000);
            return "done";
        }
        catch (ContractException error) when (error.Name != "UnknownMethod")
        {
            return error.Name;
        }
    }

    public void Remind(long delay, bool cancel)
    {
        long timer = Chain.Schedule(Chain.Time + delay, Message.Of("ring", "wake up"), 5000000);
        Chain.Emit(new Scheduled { Text = "wake up", At = Chain.Time + delay });
        if (cancel)
            Chain.Cancel(timer);
    }

    [Internal]
    public void Ring(string text) => motto.Value = text;

    [View] public byte[][] Hashes(string text) =>
        new[] { Chain.Sha256(Encoding.UTF8.GetBytes(text)), Chain.Keccak256(new byte[0]),
                Chain.Sm3(new byte[0]) };
    [View] public bool Signed(byte[] key, byte[] signature) =>
        Chain.Verify("schnorr", key, new byte[32], signature) != null;
    [View] public Asset[] NativeAssets() => new[] { Chain.Token, Chain.GasAsset };
    [View] public string[] Roles() => Chain.RolesOf(Chain.Caller);
    public void Say(string text) => Chain.Log("said " + text);

    public void Late() => throw new TooLateException();
    public void Refuse() => throw new ContractException("Refused", "half a pair: \ud83d");
    public void Spin() { while (true) { } }
    public int Recurse(int n) => Recurse(n + 1) * Recurse(n + 2) + 1;
    public int Hoard() => new long[int.MaxValue].Length;
    [View] public void Sneak() => motto.Clear();

    // Stores seeded orders whose text has characters of every encoded length, and reads them back.
    public bool CheckText(int seed)
    {
        var random = new Random(seed);
        int[] limits = { 0x30, 0x80, 0x800, 0xd800, 0x110000 };
        for (int i = 0; i < 100; i++)
        {
            string text = "";
            for (int length = random.Next(20); length > 0; length--)
            {
                int c = random.Next(limits[random.Next(limits.Length)]);
                text += c >= 0xd800 && c < 0xe000 ? "\\\"]}," : char.ConvertFromUtf32(c);
            }
            long id = (long)random.Next(int.MinValue, int.MaxValue) << i;
            orders[id] = new Order { Id = id, Items = new List<Item>(), Note = text };
            if (orders[id].Note != text || orders[id].Id != id)
                return false;
        }
        return true;
    }

    // Compares Amount with BigInteger on seeded operands of every width. Tells whether some results overflowed.
    [View]
    public bool CheckAmounts(int seed)
    {
        var random = new Random(seed);
        int overflows = 0;
        for (int i = 0; i < 100; i++)
        {
            BigInteger a = Operand(random), b = Operand(random) | 1;
            Amount x = Amount.Parse(a.ToString()), y = (Amount)b;
            overflows += Check(a + b, () => x + y) + Check(a - b, () => x - y) + Check(a * b, () => x * y) +
                         Check(a / b, () => x / y) + Check(a % b, () => x % y);
        }
        return overflows > 0;
    }

    static BigInteger Operand(Random random)
    {
        var bytes = new byte[16];
        random.NextBytes(bytes);
        return new BigInteger(bytes.Append((byte)0).ToArray()) >> (random.Next(3) == 0 ? 0 : random.Next(128));
    }

    static int Check(BigInteger exact, Func<Amount> compute)
    {
        try
        {
            return compute().ToString() == exact.ToString()
                ? 0
                : throw new ContractException("Wrong", exact.ToString());
        }
        catch (OverflowException) when (exact < 0 || exact > (BigInteger)Amount.MaxValue)
        {
            return 1;
        }
    }
}
