// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Properties
{
    class Sheet
    {
        readonly Dictionary<string, int> cells = new Dictionary<string, int>();
        int limit = 10;
        public static int Reads { get; private set; }
        public List<string> Tags { get; } = new List<string>();
        public int Limit { get => limit; set => limit = value > 0 ? value : throw new ArgumentOutOfRangeException(nameof(value), "too low"); }
        public int this[string name] { get { Reads++; return cells.TryGetValue(name, out int v) ? v : 0; } set { cells[name] = value; } }
        public int this[char column, int row] => this[$"{column}{row}"];
    }

    static class Program
    {
        static void Main()
        {
            var sheet = new Sheet { Limit = 3, Tags = { "a", "b" }, ["A1"] = 4 };
            sheet["A1"] *= 5;
            sheet["B2"]++;
            Console.WriteLine($"{sheet['A', 1]} {sheet['B', 2]} {Sheet.Reads} {sheet.Tags.Count} {sheet.Limit--}");
            try { sheet.Limit = 0; } catch (ArgumentException e) { Console.WriteLine(e.Message + "/" + e.ParamName); }
        }
    }
}
