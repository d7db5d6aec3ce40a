// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Matrices
{
    static class Program
    {
        static void Main()
        {
            long[,] a = { { 1, 2, 3 }, { 4, 5, 6 } };
            var product = new decimal[2, 2];
            for (int i = 0; i < a.GetLength(0); i++)
                for (int j = 0; j <= a.GetUpperBound(0); j++)
                    for (int k = 0; k < a.GetLength(1); k++)
                        product[i, j] += a[i, k] * a[j, k];
            foreach (decimal cell in (decimal[,])product.Clone()) Console.Write(cell + " ");
            var cube = new string[2, 3, 4];
            cube[1, 2, 3] = "corner";
            Console.WriteLine($"{cube.Length} {cube.Rank} {cube[1, 2, 3]} {a.Cast<long>().Sum()} {cube}");
            try { a[0, 3] = 1; } catch (IndexOutOfRangeException) { Console.WriteLine("outside"); }
            var pascal = new int[6][];
            for (int n = 0; n < pascal.Length; n++)
            {
                pascal[n] = new int[n + 1];
                for (int k = 0; k <= n; k++) pascal[n][k] = k == 0 || k == n ? 1 : pascal[n - 1][k - 1] + pascal[n - 1][k];
            }
            Console.WriteLine(string.Join(" ", pascal[5]));
        }
    }
}
