// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Structs
{
    interface ICounter { void Bump(); int Count { get; } }
    struct Tally : ICounter { public int Count { get; private set; } public void Bump() => Count++; }
    struct Point { public short X; public long Y; public string Tag; }
    struct Line { public Point From, To; public byte Width; }

    static class Program
    {
        static void Twice<T>(ref T counter) where T : ICounter { counter.Bump(); counter.Bump(); }
        static Point Moved(Point p) { p.X++; return p; }

        static void Main()
        {
            var line = new Line { From = new Point { X = 1, Y = 2, Tag = "a" }, Width = 3 };
            Line copy = line;
            copy.From.X = 9;
            Console.WriteLine($"{line.From.X} {copy.From.X} {Moved(line.From).X} {line.Equals(copy)} {line}");
            copy.From = new Point { X = 1, Y = 2, Tag = new string('a', 1) };
            Console.WriteLine(line.Equals(copy) + " " + (line.GetHashCode() == copy.GetHashCode()) + " " + new HashSet<Line> { line, copy }.Count);
            var tally = new Tally();
            Twice(ref tally);
            ICounter boxed = tally;
            boxed.Bump();
            var array = new Tally[2];
            array[1].Bump();
            Console.WriteLine($"{tally.Count} {boxed.Count} {((Tally)boxed).Count} {array[1].Count}");
        }
    }
}
