// SPDX-License-Identifier: Apache-2.0
using System;

namespace Filters
{
    static class Program
    {
        static bool Note(string text, bool result) { Console.WriteLine(text); return result; }
        static void Work(int code)
        {
            try { throw new ArgumentException("code " + code); }
            catch (FormatException) { Console.WriteLine("wrong"); }
            catch (ArgumentException) when (Note("inner filter", code == 0)) { Console.WriteLine("inner catch"); }
            finally { Console.WriteLine("inner finally"); }
        }

        static void Main()
        {
            int seen = 0;
            for (int code = 0; code < 3; code++)
            {
                try { Work(code); }
                catch (Exception e) when (Note("outer filter " + ++seen, e.Message.EndsWith("1"))) { Console.WriteLine("one"); }
                catch { Console.WriteLine("rest " + seen); }
            }
        }
    }
}
