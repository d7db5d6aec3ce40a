// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Strings
{
    static class Program
    {
        static void Main()
        {
            string s = "  The quick, brown fox; the lazy dog.  ".Trim();
            Console.WriteLine(string.Join("|", s.Split(new[] { ' ', ',', ';' }, StringSplitOptions.RemoveEmptyEntries)));
            Console.WriteLine(string.Join("|", s.Split(new[] { "; ", ", " }, StringSplitOptions.None)) + s.Split('o').Length);
            Console.WriteLine($"{s.IndexOf("the")} {s.IndexOf("the", StringComparison.OrdinalIgnoreCase)} {s.LastIndexOf("o")} {s.IndexOf('z')} {s.IndexOf("")}");
            Console.WriteLine($"{s.StartsWith("The")} {s.EndsWith("DOG.", StringComparison.InvariantCultureIgnoreCase)} {s.Contains("fox")} {s.IndexOfAny(new[] { ';', ',' })}");
            Console.WriteLine(s.Replace("the", "a").Replace('.', '!').Insert(4, "very ").Remove(0, 4).ToUpper().TrimEnd('!'));
            Console.WriteLine("7".PadLeft(3, '0') + "x".PadRight(3) + new string("abc".Reverse().ToArray()) + string.IsNullOrWhiteSpace(" \t"));
            Console.WriteLine(string.Equals("a", "A", StringComparison.OrdinalIgnoreCase) + " " + string.CompareOrdinal("a", "B") + @" ""quoted"" \ ??/");
            Console.WriteLine(s.LastIndexOf("THE", StringComparison.OrdinalIgnoreCase) + s.Replace("THE", "x", StringComparison.OrdinalIgnoreCase));
        }
    }
}
