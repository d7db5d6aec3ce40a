// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Dictionaries
{
    sealed class Sku : IEquatable<Sku>
    {
        public int Id;
        public bool Equals(Sku other) => other?.Id == Id;
        public override bool Equals(object obj) => Equals(obj as Sku);
        public override int GetHashCode() => HashCode.Combine(Id % 3);
    }

    static class Program
    {
        static void Main()
        {
            var counts = new Dictionary<string, int>();
            foreach (string word in "to be or not to be that is the question".Split(' '))
                counts[word] = counts.TryGetValue(word, out int n) ? n + 1 : 1;
            counts.Remove("or");
            counts.Add("new", 0);
            Console.WriteLine(string.Join(" ", counts) + counts.Values.Sum() + counts.ContainsValue(2) + counts.TryAdd("to", 9) + counts.GetValueOrDefault("x"));
            var stock = new Dictionary<Sku, int>();
            for (int i = 0; i < 200; i++) stock[new Sku { Id = i % 50 }] = i;
            Console.WriteLine(stock.Count + " " + stock[new Sku { Id = 7 }]);
            var identity = new Dictionary<object, int> { [stock] = 1, [counts] = 2, [5] = 3, [typeof(int)] = 4 };
            Console.WriteLine(identity[counts] + identity[5] + identity[5.GetType()]);
        }
    }
}
