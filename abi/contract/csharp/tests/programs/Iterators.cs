// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Iterators
{
    class Tree<T> : IEnumerable<T>
    {
        public T Value;
        public Tree<T> Left, Right;
        public IEnumerator<T> GetEnumerator()
        {
            if (Left != null) foreach (T item in Left) yield return item;
            yield return Value;
            if (Right != null) foreach (T item in Right) yield return item;
        }
        System.Collections.IEnumerator System.Collections.IEnumerable.GetEnumerator() => GetEnumerator();
    }

    static class Program
    {
        static IEnumerable<int> Collatz(int n)
        {
            try
            {
                for (; n != 1; n = n % 2 == 0 ? n / 2 : 3 * n + 1)
                {
                    if (n > 50) throw new OverflowException("too high");
                    yield return n;
                }
            }
            finally { Console.WriteLine("stopped at " + n); }
        }

        static void Main()
        {
            Console.WriteLine(string.Join(" ", Collatz(6)));
            foreach (int n in Collatz(12)) if (n == 10) break;
            try { Collatz(7).Count(); } catch (OverflowException e) { Console.WriteLine(e.Message); }
            Console.WriteLine(string.Concat(new Tree<char> { Value = 'b', Left = new Tree<char> { Value = 'a' }, Right = new Tree<char> { Value = 'c' } }));
        }
    }
}
