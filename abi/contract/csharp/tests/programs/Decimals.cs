// SPDX-License-Identifier: Apache-2.0
using System;

namespace Decimals
{
    static class Program
    {
        static void Main()
        {
            decimal third = 1m / 3;
            Console.WriteLine($"{third} {third * 3} {1.10m + 2.205m} {1.10m * 2.0m} {10m % 3.3m} {1.0m == 1.00m} {decimal.MaxValue} {-0.5m * 0}");
            foreach (decimal d in new[] { 2.345m, 2.355m, -2.5m })
                Console.WriteLine($"{Math.Round(d, 2)} {decimal.Round(d, 2, MidpointRounding.AwayFromZero)} {Math.Floor(d)} {Math.Ceiling(d)} {(int)d} {(double)d}");
            Console.WriteLine((decimal)0.1 + " " + string.Join(",", decimal.GetBits(-1.50m)) + " " + (1.0m.GetHashCode() == 1.00m.GetHashCode()));
            try { Console.WriteLine(decimal.MaxValue / third); } catch (OverflowException e) { Console.WriteLine(e.Message); }
            try { Console.WriteLine(1 / (third - third)); } catch (DivideByZeroException e) { Console.WriteLine(e.Message); }
        }
    }
}
