// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Tuples
{
    static class Program
    {
        static (int Min, int Max) Range(params int[] values) => (values.Min(), values.Max());

        static void Main()
        {
            var (low, high) = Range(4, 9, -3);
            var (name, age) = (Name: "Ada", Age: 36);
            Console.WriteLine($"{low} {high} {name} {age} {Range(1).Max} {(1, "two", (3L, '4'))}");
            var grid = new Dictionary<(int, int), string> { [(0, 1)] = "a", [(1, 0)] = "b" };
            Console.WriteLine(grid[(1, 0)] + grid.ContainsKey((1, 1)) + (1, 2).CompareTo((1, 3)) + (1, "a").Equals((1, "a")));
            var old = Tuple.Create(1, "x");
            Console.WriteLine(old + " " + old.Equals(Tuple.Create(1, "x")) + " " + new KeyValuePair<string, int>("k", 2));
            Console.WriteLine(new { Id = 7, Name = "n" } + " " + new { A = 1 }.Equals(new { A = 1 }));
        }
    }
}
