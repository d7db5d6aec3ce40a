// SPDX-License-Identifier: Apache-2.0
using System;

namespace Bits
{
    static class Program
    {
        static void Main()
        {
            ulong state = 88172645463325252;
            for (int i = 0; i < 6; i++)
            {
                state ^= state << 13; state ^= state >> 7; state ^= state << 17;
                int a = (int)state;
                uint b = (uint)(state >> 32);
                Console.WriteLine($"{state:X16} {a >> 33} {b >> 3} {a % 1000} {b / 7} {a / -9} {~a & 0xff} {a + b} {b > 1u << 31} {(long)state >> 60}");
            }
            Console.WriteLine(Convert.ToString(-6, 2) + " " + Convert.ToInt32("ff", 16) + " " + BitConverter.ToString(BitConverter.GetBytes(258)));
            var set = new System.Collections.BitArray(40) { [33] = true };
            Console.WriteLine(set.Not()[33] + " " + set[2]);
        }
    }
}
