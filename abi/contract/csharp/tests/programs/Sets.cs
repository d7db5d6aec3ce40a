// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Sets
{
    static class Program
    {
        static void Main()
        {
            var evens = new HashSet<int>(Enumerable.Range(0, 10).Select(n => 2 * n));
            var squares = new HashSet<int> { 0, 1, 4, 9, 16 };
            Console.WriteLine($"{evens.Add(4)} {evens.Overlaps(squares)} {squares.IsSubsetOf(evens)} {squares.SetEquals(new[] { 16, 9, 4, 1, 0, 0 })}");
            evens.SymmetricExceptWith(squares);
            evens.IntersectWith(Enumerable.Range(1, 12));
            evens.RemoveWhere(n => n == 8);
            evens.UnionWith(new[] { 99 });
            Console.WriteLine(string.Join(" ", evens));
        }
    }
}
