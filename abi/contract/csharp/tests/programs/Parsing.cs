// SPDX-License-Identifier: Apache-2.0
using System;

namespace Parsing
{
    static class Program
    {
        static void Main()
        {
            foreach (string text in new[] { "12", " -7 ", "+3", "1.50", "2147483648", "1e3", "", null, "1,000" })
                Console.WriteLine($"{int.TryParse(text, out int i)} {i} {long.TryParse(text, out long l)} {l} {decimal.TryParse(text, out decimal m)} {m} {double.TryParse(text, out double d)} {d}");
            Console.WriteLine($"{bool.Parse("TRUE")} {int.Parse("1F", System.Globalization.NumberStyles.HexNumber)} {Convert.ToInt32(2.5)} {Convert.ToDecimal("3.10")}");
            Console.WriteLine($"{Convert.ToInt64((object)"5")} {Convert.ToBoolean(2)} {Convert.ToString(1.5m)} {Convert.ChangeType("8", typeof(int))}");
            Console.WriteLine(Guid.Parse("0F8FAD5B-D9CB-469F-A165-70867728950E") + " " + (new Version("1.10") > new Version(1, 9)));
        }
    }
}
