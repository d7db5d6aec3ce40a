// SPDX-License-Identifier: Apache-2.0
using System.Numerics;

namespace Language;

interface IShape
{
    static abstract string Kind { get; }
    double Area { get; }
    string Describe() => $"area {Area:F2}";
}

record Figure(string Name);
record Square(double Side) : Figure("square"), IShape
{
    public static string Kind => "four sides";
    public double Area => Side * Side;
}

[Flags] enum Rights { None, Read = 1, Write = 2 }

static class Program
{
    static T Sum<T>(params ReadOnlySpan<T> values) where T : INumber<T> =>
        values is [var first, .. var rest] ? first + Sum(rest) : T.Zero;
    static string KindOf<T>() where T : IShape => T.Kind;

    static async IAsyncEnumerable<int> Numbers()
    {
        for (int i = 0; i < 3; i++)
        {
            await Task.Yield();
            yield return i;
        }
    }

    static async Task Main()
    {
        Figure figure = new Square(1.1);
        Console.WriteLine($"{figure with { Name = "copy" }} {((IShape)figure).Describe()} {KindOf<Square>()}");
        Console.WriteLine(
            $"{Sum(1, 2)} {Sum(0.1, 0.2)} {Sum(0.1m, 0.20m)} {Int128.MaxValue} {1e21} {-0.0} {(int)(Sum(1e10, 1.0))}");
        Console.WriteLine(
            $"{Rights.Read | Rights.Write} {Enum.Parse<Rights>("write", true),8:D} " +
            $"{new DateOnly(2024, 2, 29).AddYears(1):D}");
        Console.WriteLine(TimeOnly.Parse("08:30") - new TimeOnly(8, 0));
        var queue = new PriorityQueue<string, int>([("b", 2), ("a", 1)]);
        Console.WriteLine(queue.Dequeue() + string.Join(";", "abcde".Chunk(2).Select(pair => new string(pair))));
        List<int> unstable = [.. Enumerable.Range(0, 40)];
        unstable.Sort((a, b) => a % 3 - b % 3);
        Console.WriteLine(string.Join(",", unstable));
        await foreach (int number in Numbers())
            Console.Write(number);
        Console.WriteLine((await Task.WhenAll(Task.Run(() => 1), Task.FromResult(2))).Sum());
        foreach (Action fault in (Action[])[() => _ = (string)(object)figure, () => unstable.RemoveAt(99), () =>
            int.Parse("x"),
                                            () => Array.Copy(new int[1], new int[1], 2), () =>
                                                Enum.Parse<Rights>("All")])
        {
            try
            {
                fault();
            }
            catch (Exception error)
            {
                Console.WriteLine(error.Message);
            }
        }
    }
}
