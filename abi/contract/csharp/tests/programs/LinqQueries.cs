// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace LinqQueries
{
    class Order { public int Customer; public string Item; public decimal Price; }

    static class Program
    {
        static void Main()
        {
            var customers = new[] { new { Id = 1, Name = "Noor" }, new { Id = 2, Name = "li" }, new { Id = 3, Name = "Ben" } };
            var orders = new[] { (1, "ink", 4.5m), (2, "pad", 3m), (1, "pen", 4.5m), (2, "ink", 12m) }
                .Select(t => new Order { Customer = t.Item1, Item = t.Item2, Price = t.Item3 }).ToList();
            var totals = from c in customers
                         join o in orders on c.Id equals o.Customer into bought
                         let total = bought.Sum(o => o.Price)
                         orderby total descending, c.Name
                         select $"{c.Name}={total}";
            Console.WriteLine(string.Join(" ", totals));
            foreach (var group in orders.GroupBy(o => o.Item).OrderBy(g => g.Count()).ThenByDescending(g => g.Key))
                Console.WriteLine($"{group.Key} {group.Average(o => o.Price)} {group.Max(o => o.Price)}");
            Console.WriteLine(orders.ToLookup(o => o.Customer)[3].Count() + customers.ToDictionary(c => c.Id, c => c.Name)[2]);
            Console.WriteLine(string.Concat(orders.SelectMany(o => o.Item).Distinct()));
        }
    }
}
