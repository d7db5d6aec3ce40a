// SPDX-License-Identifier: Apache-2.0
using System;
using System.Text;

namespace Builders
{
    static class Program
    {
        static void Main()
        {
            var text = new StringBuilder();
            for (int i = 0; i < 400; i++) text.Append(i).Append(',');
            text.Length = 20;
            text.Insert(0, "[").Replace(",", "; ").Remove(1, 3).AppendFormat("{0:F1}", 2.25m).Append('-', 3).Append(true).AppendLine();
            text[0] = '<';
            Console.Write(text.ToString() + text.Length + text.ToString(2, 4));
            Console.WriteLine(text.Clear().AppendJoin("/", new[] { 1, 2 }).Append(1.5).Append(new[] { 'o', 'k' }));
        }
    }
}
