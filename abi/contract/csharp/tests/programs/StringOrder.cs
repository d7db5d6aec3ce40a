// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace StringOrder
{
    static class Program
    {
        static void Main()
        {
            var words = new List<string> { "cote", "Côte", "coop", "co-op", "Zebra", "apple", "Apple", "_id", "10", "9", "Éclair", "straße", "strasse2", "", "яблоко" };
            words.Sort();
            Console.WriteLine(string.Join(" ", words));
            words.Sort(StringComparer.Ordinal);
            Console.WriteLine(string.Join(" ", words));
            Console.WriteLine($"{"a".CompareTo("B")} {string.Compare("abc", "ABC", true)} {string.Compare(null, "")}");
            foreach (var comparer in new[] { StringComparer.OrdinalIgnoreCase, StringComparer.InvariantCultureIgnoreCase })
                Console.WriteLine(new HashSet<string>(words, comparer).Count);
        }
    }
}
