// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Closures
{
    static class Program
    {
        static Func<TIn, TOut> Memoize<TIn, TOut>(Func<TIn, TOut> f)
        {
            var cache = new Dictionary<TIn, TOut>();
            return x => cache.TryGetValue(x, out TOut y) ? y : cache[x] = f(x);
        }

        static void Main()
        {
            var actions = new List<Action>();
            for (int i = 0; i < 3; i++) { int own = i; actions.Add(() => Console.Write(i + ":" + own++ + " ")); }
            actions.ForEach(a => { a(); a(); });
            Func<int, long> fibonacci = null;
            fibonacci = Memoize<int, long>(n => n < 2 ? n : fibonacci(n - 1) + fibonacci(n - 2));
            Func<int, Func<int, int>> add = a => b => a + b;
            var lazy = new Lazy<string>(() => "made " + add(2)(3));
            Console.WriteLine(fibonacci(80) + " " + lazy.IsValueCreated + " " + lazy.Value);
        }
    }
}
