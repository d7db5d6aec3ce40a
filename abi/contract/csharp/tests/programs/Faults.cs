// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Faults
{
    static class Program
    {
        static void Try(Action action)
        {
            try { action(); Console.WriteLine("fine"); }
            catch (Exception e) { Console.WriteLine(e.GetType().FullName + ": " + e.Message); }
        }

        static void Main()
        {
            string text = null;
            int[] numbers = { 1 };
            int zero = 0;
            object boxed = 1L;
            Try(() => text.Trim());
            Try(() => numbers[zero - 1]++);
            Try(() => Console.WriteLine("abc"[3]));
            Try(() => Console.WriteLine(1 / zero));
            Try(() => Console.WriteLine((int)boxed));
            Try(() => Console.WriteLine((string)boxed));
            Try(() => new List<int>()[0]++);
            Try(() => new Dictionary<string, int>()["key"]++);
            Try(() => new Dictionary<int, int> { { 1, 1 }, { 1, 2 } }.Clear());
            Try(() => int.Parse("12x"));
            Try(() => "abc".Substring(2, 5));
            Try(() => numbers.First(n => n > 1));
            Try(() => new Queue<int>().Dequeue());
            Try(() => { var list = new List<int> { 1 }; foreach (int n in list) list.Add(n); });
            Try(() => throw new NotImplementedException());
            Try(() => throw null);
        }
    }
}
