// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;
using System.Text;

namespace Unicode
{
    static class Program
    {
        static void Main()
        {
            string text = "Grüße, Ωμέγα 世界 😀 ٣";
            Console.WriteLine(text.ToUpperInvariant() + text.ToLower() + text.Length);
            Console.WriteLine(string.Concat(text.Select(c => char.IsLetter(c) ? 'L' : char.IsDigit(c) ? 'D' : char.IsPunctuation(c) ? 'P' : '.')));
            byte[] bytes = Encoding.UTF8.GetBytes(text);
            string encoded = Convert.ToBase64String(bytes);
            Console.WriteLine(encoded + " " + (Encoding.UTF8.GetString(Convert.FromBase64String(encoded)) == text));
            Console.WriteLine(Encoding.ASCII.GetString(Encoding.ASCII.GetBytes("aé")) + Encoding.UTF8.GetString(new byte[] { 65, 255 }) + char.ConvertFromUtf32(0x1F600));
            Console.WriteLine((char)('a' + 2) + " " + char.GetNumericValue('7') + " " + char.ToUpper('é') + " " + char.GetUnicodeCategory('€'));
        }
    }
}
