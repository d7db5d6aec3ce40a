// SPDX-License-Identifier: Apache-2.0
using System;

namespace CheckedArithmetic
{
    static class Program
    {
        static void Try<T>(Func<T> f)
        {
            try { Console.Write(f() + " "); } catch (OverflowException) { Console.Write("overflow "); }
        }

        static void Main()
        {
            foreach (long n in new[] { 0, -1, 255, 256, int.MaxValue, int.MinValue, 3037000500, long.MaxValue, long.MinValue })
            {
                checked
                {
                    Try(() => (byte)n); Try(() => (short)n); Try(() => (uint)n); Try(() => (ulong)n); Try(() => (int)n + 1);
                    Try(() => n * n); Try(() => -n); Try(() => (ulong)n * 4); Try(() => (uint)n - 1u); Try(() => (int)(n * 1.0));
                }
                Console.WriteLine($"{(sbyte)n} {(ushort)n} {(int)n * 3} {(ulong)n} {n + n}");
            }
        }
    }
}
