// SPDX-License-Identifier: Apache-2.0
using System;

namespace Formatting
{
    struct Percent : IFormattable
    {
        public int Value;
        public string ToString(string format, IFormatProvider provider) => Value + (format == "long" ? " percent" : "%");
    }

    static class Program
    {
        static void Main()
        {
            Console.WriteLine($"[{42,6}] [{"ab",-5}] [{255:x4}] [{-7:D3}] [{1234567:N0}] [{12.345m:C}] [{1234.5m:#,##0.00}] {{braces}} {true} {null}");
            Console.WriteLine("{1} {0:000-00} {2:long} {2}", 12345, 'c', new Percent { Value = 5 });
            Console.WriteLine((-5).ToString("+0;(0);zero") + long.MinValue + " " + 1234.5.ToString("N2", System.Globalization.CultureInfo.InvariantCulture));
            var german = new System.Globalization.NumberFormatInfo { NumberDecimalSeparator = ",", NumberGroupSeparator = "." };
            Console.WriteLine(9876543.21m.ToString("N1", german) + FormattableString.Invariant($" {1.5}"));
            try { string.Format("{1}", 0); } catch (FormatException e) { Console.WriteLine(e.Message); }
        }
    }
}
