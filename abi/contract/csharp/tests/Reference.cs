// SPDX-License-Identifier: Apache-2.0
using System;
using System.Globalization;
using System.Linq;
using System.Reflection;

/// <summary>Runs each Main of an assembly on the real CLR. A program's namespace is the name of its file.</summary>
static class Reference
{
    static void Main(string[] arguments)
    {
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        var programs = Assembly.LoadFrom(arguments[0]).GetTypes()
            .Select(type => type.GetMethod("Main", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(main => main != null)
            .OrderBy(main => main.DeclaringType.Namespace, StringComparer.Ordinal);
        foreach (MethodInfo main in programs)
        {
            Console.WriteLine("== " + main.DeclaringType.Namespace);
            main.Invoke(null, main.GetParameters().Select(p => (object)new string[0]).ToArray());
        }
    }
}
