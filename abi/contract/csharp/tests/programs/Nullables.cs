// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Nullables
{
    static class Program
    {
        static void Main()
        {
            int? none = null, five = 5;
            Console.WriteLine($"[{none}] {five + 1} {none + 1 ?? -1} {none < five} {none == null} {five.GetValueOrDefault()} {none.ToString().Length}");
            object boxed = five, empty = none;
            Console.WriteLine($"{boxed is int} {empty == null} {(int?)boxed} {(int?)empty} {(boxed as int?) + 1} {five.Equals(5)}");
            try { Console.WriteLine(none.Value); } catch (InvalidOperationException e) { Console.WriteLine(e.Message); }
            var prices = new List<decimal?> { 2.5m, null, 1m };
            prices.Sort();
            Console.WriteLine(string.Join("|", prices) + " " + prices.Sum() + " " + prices.IndexOf(2.5m));
            string text = null;
            bool? unknown = null;
            Console.WriteLine($"{text?.Length ?? 0} {unknown & false} {unknown | false} {Nullable.Compare(none, five)}");
            foreach (object item in (Array)new[] { five, none }) Console.WriteLine(item ?? "nothing");
        }
    }
}
