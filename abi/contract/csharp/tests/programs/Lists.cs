// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Lists
{
    static class Program
    {
        static void Main()
        {
            var list = new List<int>(Enumerable.Range(1, 30));
            list.RemoveAll(n => n % 3 == 0);
            list.InsertRange(2, new[] { 40, 41 });
            list.Remove(4);
            list.Reverse(0, 5);
            Console.WriteLine(string.Join(" ", list.GetRange(0, 8)) + " " + list.FindIndex(n => n > 20) + list.Contains(9) + list.LastIndexOf(29));
            list.Sort((x, y) => (x % 4).CompareTo(y % 4));
            Console.WriteLine(string.Join(" ", list));
            IList<int> frozen = list.AsReadOnly();
            try { frozen.Add(1); } catch (NotSupportedException e) { Console.WriteLine(e.Message); }
            var old = new System.Collections.ArrayList { 3, 1, 2 };
            old.Sort();
            Console.WriteLine(old[0] + " " + new System.Collections.Hashtable { ["k"] = 1 }["k"]);
        }
    }
}
