// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace SortedCollections
{
    static class Program
    {
        static void Main()
        {
            var book = new SortedDictionary<decimal, int>(Comparer<decimal>.Create((a, b) => b.CompareTo(a))) { [9.5m] = 1, [10.25m] = 2, [9.50m] = 3, [8m] = 4 };
            book.Remove(8m);
            Console.WriteLine(string.Join(" ", book) + book.Keys.First());
            var set = new SortedSet<int>(Enumerable.Range(1, 40).Select(n => n * 17 % 41));
            set.Remove(12);
            Console.WriteLine($"{set.Min} {set.Max} {string.Join(",", set.GetViewBetween(10, 15).Reverse())}");
            var list = new SortedList<string, int> { ["pear"] = 1, ["Fig"] = 2, ["apple"] = 3 };
            Console.WriteLine(string.Join(" ", list.Keys) + list.IndexOfKey("pear") + list.Values[0]);
        }
    }
}
