// SPDX-License-Identifier: Apache-2.0
using System;

namespace StaticConstructors
{
    static class Settings
    {
        public static readonly int Limit = Trace("field", 10);
        static Settings() { Trace("constructor sees " + Limit + " and " + Other.Twice, 0); }
        public static int Trace(string text, int value) { Console.WriteLine(text); return value; }
    }

    static class Other { public static readonly int Twice; static Other() { Twice = 2 * Settings.Limit; } }
    class PerType<T> { static PerType() { Console.WriteLine("for " + typeof(T)); } }
    static class Broken { static Broken() { throw new FormatException("bad"); } public static void Use() { } }

    static class Program
    {
        static void Main()
        {
            Console.WriteLine("start");
            Settings.Trace("call", 0);
            new PerType<int>(); new PerType<string>(); new PerType<int>();
            for (int i = 0; i < 2; i++)
            {
                try { Broken.Use(); } catch (TypeInitializationException e) { Console.WriteLine(e.Message + e.InnerException.Message); }
            }
        }
    }
}
