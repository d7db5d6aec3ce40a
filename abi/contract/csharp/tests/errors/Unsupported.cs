// SPDX-License-Identifier: Apache-2.0
// The build must refuse exactly the lines that end with a comment, and say what the comment says.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Runtime.InteropServices;
using System.Threading;
using System.Threading.Tasks;
using VTChain;

[Contract]
public class Unsupported
{
    public void Threads()
    {
        new Thread(() => { }).Start(); // one thread
        Task.Run(() => { }); // one thread
        new[] { 1 }.AsParallel(); // one thread
    }

    public void Reflection()
    {
        GetType().GetMethods(); // no reflection
        Activator.CreateInstance(GetType()); // no reflection
        Type.GetType("System.String"); // no reflection
    }

    public void InputOutput()
    {
        File.ReadAllText("prices.txt"); // no I/O
        Console.WriteLine("hello"); // Chain.Log
        new List<string> { "a" }.ForEach(Console.Write); // Chain.Log
        new System.Net.WebClient(); // no I/O
        Environment.GetEnvironmentVariable("HOME"); // no I/O
    }

    public void Nondeterminism()
    {
        Chain.Log("at " + DateTime.Now); // Chain.Time
        System.Diagnostics.Stopwatch.StartNew(); // Chain.Time
        Guid.NewGuid(); // no randomness
        new Random(); // no randomness
        new System.Globalization.CultureInfo("de-DE"); // InvariantCulture
    }

    public int Native()
    {
        Chain.Log(Environment.MachineName); // operating system
        return getpid(); // native code
    }

    [DllImport("c")]
    static extern int getpid();
}
