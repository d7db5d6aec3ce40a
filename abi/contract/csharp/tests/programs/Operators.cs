// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Operators
{
    struct Fraction : IComparable<Fraction>
    {
        readonly long top, bottom;
        public Fraction(long top, long bottom)
        {
            long a = Math.Abs(top), b = bottom;
            while (b != 0) { long rest = a % b; a = b; b = rest; }
            this.top = top / a;
            this.bottom = bottom / a;
        }
        public static implicit operator Fraction(int n) => new Fraction(n, 1);
        public static explicit operator double(Fraction f) => (double)f.top / f.bottom;
        public static Fraction operator +(Fraction a, Fraction b) => new Fraction(a.top * b.bottom + b.top * a.bottom, a.bottom * b.bottom);
        public static Fraction operator -(Fraction a) => new Fraction(-a.top, a.bottom);
        public static Fraction operator ++(Fraction a) => a + 1;
        public int CompareTo(Fraction other) => Math.Sign((this + -other).top);
        public override string ToString() => top + "/" + bottom;
    }

    static class Program
    {
        static void Main()
        {
            Fraction sum = 0;
            for (int i = 1; i <= 10; i++) sum += new Fraction(1, i);
            Fraction? maybe = sum++;
            Console.WriteLine($"{sum} {-maybe} {(double)sum} {new[] { sum, 3, new Fraction(9, 2) }.Max()}");
        }
    }
}
