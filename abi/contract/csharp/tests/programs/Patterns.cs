// SPDX-License-Identifier: Apache-2.0
using System;

namespace Patterns
{
    static class Program
    {
        static void Main()
        {
            var invoice = new System.Text.RegularExpressions.Regex(@"^(?<kind>[A-Z]{2,3})-(\d+)$");
            foreach (string text in new[] { "INV-2041", "inv-1", "CN-7" })
                Console.WriteLine(invoice.IsMatch(text) + " " + invoice.Match(text).Groups["kind"].Value + " " + invoice.Replace(text, "$1/${kind}"));
        }
    }
}
