// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Algorithms
{
    static class Program
    {
        static int Queens(int n, int row, int columns, int left, int right)
        {
            int count = row == n ? 1 : 0;
            for (int free = ~(columns | left | right) & ((1 << n) - 1); free != 0; free &= free - 1)
            {
                int bit = free & -free;
                count += Queens(n, row + 1, columns | bit, (left | bit) << 1, (right | bit) >> 1);
            }
            return count;
        }

        static int Distance(string a, string b)
        {
            int[] row = Enumerable.Range(0, b.Length + 1).ToArray();
            foreach (char c in a)
            {
                int diagonal = row[0]++;
                for (int j = 1; j <= b.Length; j++)
                {
                    int best = Math.Min(Math.Min(row[j], row[j - 1]) + 1, diagonal + (c == b[j - 1] ? 0 : 1));
                    diagonal = row[j];
                    row[j] = best;
                }
            }
            return row[b.Length];
        }

        static void Main()
        {
            var random = new Random(7);
            Console.WriteLine($"{Queens(8, 0, 0, 0, 0)} {Distance("kitten", "sitting")} {random.Next(1000)} {random.NextDouble()}");
        }
    }
}
