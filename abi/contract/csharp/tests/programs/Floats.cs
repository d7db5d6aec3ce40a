// SPDX-License-Identifier: Apache-2.0
using System;

namespace Floats
{
    static class Program
    {
        static void Main()
        {
            foreach (double x in new[] { 0.1 + 0.2, 1e21, -1.5e-7, 2.5, 1 / 3.0, 123456789.125, 9.999999999999999e22, double.Epsilon, double.MaxValue, double.NaN, -0.0 })
                Console.WriteLine($"{x} {x:R} {x:E3} {(float)x} {Math.Round(x)} {Math.Floor(x)} {x < 1} {!(x >= 1)} {x % 2}");
            float single = 0;
            for (int i = 0; i < 10; i++) single += 0.1f;
            Console.WriteLine($"{single:R} {(int)-single} {(long)(single * 1e12)} {1 / (single - single)} {(double)ulong.MaxValue}");
            Console.WriteLine($"{Math.Sqrt(2)} {Math.Pow(1.05, 10)} {Math.Log(10):F10} {Math.Sin(1):F10} {Math.Exp(1):N6} {Math.Truncate(-2.7)}");
            Console.WriteLine(double.Parse("1,234.5e-2") + " " + Math.Round(2.345, 2, MidpointRounding.AwayFromZero) + " " + 0.256.ToString("P1"));
        }
    }
}
