// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace LinqBasics
{
    static class Program
    {
        static void Main()
        {
            int[] n = { 5, 8, 1, 8, 13, 2 };
            Console.WriteLine(string.Join(" ", n.Where(x => x > 1).Select((x, i) => x * i).Skip(1).Take(3).Concat(n.Distinct().Reverse())));
            Console.WriteLine($"{n.Sum()} {n.Average()} {n.Any(x => x > 12)} {n.All(x => x > 1)} {n.Last(x => x < 8)} {n.SingleOrDefault(x => x == 7)} {n.ElementAt(2)}");
            Console.WriteLine(n.Aggregate("", (text, x) => x + text) + " " + string.Join(",", n.Zip(n.Skip(1), (a, b) => b - a)));
            Console.WriteLine(string.Join(",", n.Except(new[] { 8 }).Union(new[] { 1, 0 }).TakeWhile(x => x > 0).Append(4)) + n.SequenceEqual(n.ToList()));
            int calls = 0;
            var deferred = n.Select(x => ++calls);
            Console.WriteLine($"{calls} {deferred.First()} {deferred.ToArray().Length} {calls} {new object[] { 1, "a", null }.OfType<string>().Count()}");
        }
    }
}
