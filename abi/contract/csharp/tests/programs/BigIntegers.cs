// SPDX-License-Identifier: Apache-2.0
using System;
using System.Numerics;

namespace BigIntegers
{
    static class Program
    {
        static void Main()
        {
            BigInteger factorial = 1;
            for (int i = 2; i <= 60; i++) factorial *= i;
            Console.WriteLine(factorial + " " + factorial / BigInteger.Pow(10, 70) + " " + -factorial % 1000000007);
            BigInteger prime = (BigInteger.One << 127) - 1, parsed = BigInteger.Parse("-123456789012345678901234567890");
            Console.WriteLine($"{BigInteger.ModPow(3, prime - 1, prime)} {BigInteger.GreatestCommonDivisor(factorial, parsed)} {parsed >> 40} {prime:X} {parsed:N0}");
            Console.WriteLine($"{(decimal)(parsed / 100)} {(double)prime} {new BigInteger(parsed.ToByteArray()) == parsed} {BigInteger.Abs(parsed) & 0xffff} {parsed.CompareTo(0)}");
            try { Console.WriteLine((long)prime); } catch (OverflowException e) { Console.WriteLine(e.Message); }
        }
    }
}
