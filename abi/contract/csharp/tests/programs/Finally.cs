// SPDX-License-Identifier: Apache-2.0
using System;

namespace Finally
{
    class Resource : IDisposable
    {
        readonly string name;
        public Resource(string name) { this.name = name; Console.WriteLine("open " + name); }
        public void Dispose() => Console.WriteLine("close " + name);
    }

    static class Program
    {
        static int Early()
        {
            int n = 1;
            try { try { return n; } finally { n++; Console.WriteLine("inner"); } } finally { Console.WriteLine("outer " + n); }
        }

        static void Main()
        {
            Console.WriteLine(Early());
            for (int i = 0; i < 4; i++)
            {
                try { if (i == 1) continue; if (i == 2) break; Console.WriteLine("body"); }
                finally { Console.WriteLine("after " + i); }
            }
            try
            {
                using (new Resource("a"))
                using (Resource none = null, b = new Resource("b"))
                {
                    try { throw new InvalidOperationException("first"); }
                    finally
                    {
                        try { throw new FormatException(); } catch (FormatException) { Console.WriteLine("handled inside"); }
                    }
                }
            }
            catch (Exception e) { Console.WriteLine(e.Message); }
            try { try { throw new Exception("lost"); } finally { throw new Exception("wins"); } }
            catch (Exception e) { lock (e) Console.WriteLine(e.Message); }
        }
    }
}
