// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Delegates
{
    delegate bool Parser<T>(string text, out T value);
    struct Scale { public int Factor; public int Apply(int n) => n * Factor; }
    class Base { public virtual int Apply(int n) => n + 1; }
    class Derived : Base { public override int Apply(int n) => n + 100; }
    static class Extensions { public static int Plus(this string text, int n) => text.Length + n; }

    static class Program
    {
        static void Main()
        {
            Base target = new Derived();
            var steps = new Func<int, int>[] { Math.Abs, new Scale { Factor = 3 }.Apply, target.Apply, "four".Plus, delegate (int n) { return -n; } };
            Console.WriteLine(string.Join(" ", steps.Select(step => step(-7))));
            Parser<int> parse = int.TryParse;
            Console.WriteLine(parse("42", out int value) + " " + value);
            Func<int, int> all = steps[0] + steps[1] + steps[2];
            Console.WriteLine(all(2) + " " + (all - steps[2])(2) + " " + all.GetInvocationList().Length + " " + (steps[2] == target.Apply));
        }
    }
}
