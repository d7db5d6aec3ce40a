// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace References
{
    class Account : ICloneable
    {
        public int Balance;
        public List<int> History = new List<int>();
        public object Clone() => MemberwiseClone();
    }

    static class Program
    {
        static void Swap<T>(ref T a, ref T b) { T t = a; a = b; b = t; }
        static ref int Largest(int[] values) => ref values[Array.IndexOf(values, values.Max())];
        static int Next(ref int n) => ++n;
        static string Join(string glue = "-", params object[] parts) => string.Join(glue, parts);

        static void Main()
        {
            int[] values = { 3, 9, 4 };
            var account = new Account { Balance = 1 };
            Swap(ref values[0], ref account.Balance);
            Largest(values) = 0;
            int n = 0;
            Console.WriteLine(Join(parts: new object[] { n, Next(ref n), n++ + n, values[n] += values[--n] + n }) + Join("/", values[0], values[1]));
            var clone = (Account)account.Clone();
            clone.History.Add(clone.Balance++);
            Console.WriteLine(account.Balance + " " + account.History.Count + " " + ReferenceEquals(account, clone));
        }
    }
}
