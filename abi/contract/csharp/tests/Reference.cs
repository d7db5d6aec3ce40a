// SPDX-License-Identifier: Apache-2.0
using System;
using System.Globalization;
using System.Linq;
using System.Reflection;

/// <summary>
/// Runs each other Main of this assembly on the real CLR. A program's namespace is the name of its file.
/// </summary>
static class Reference
{
    static void Main()
    {
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        var programs = typeof(Reference).Assembly.GetTypes().Where(type => type != typeof(Reference))
            .Select(type => type.GetMethod("Main", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
            .Where(main => main != null)
            .OrderBy(main => main.DeclaringType.Namespace, StringComparer.Ordinal);
        foreach (MethodInfo main in programs)
        {
            Console.WriteLine("== " + main.DeclaringType.Namespace);
            object result = main.Invoke(null, main.GetParameters().Select(p => (object)new string[0]).ToArray());
            (result as System.Threading.Tasks.Task)?.Wait();
        }
    }
}
