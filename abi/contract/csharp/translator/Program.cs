// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Globalization;
using System.IO;
using System.Linq;

namespace VTChain.Translator
{
    /// <summary>The translator's command line, which only the script "build" uses.</summary>
    static class Program
    {
        public static int Run(string[] arguments)
        {
            CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
            if (arguments.Length != 4)
            {
                Console.Error.WriteLine("usage: Translator contract|programs TOOLS WORK INTERFACE");
                return 2;
            }
            Linker linker;
            try
            {
                string sdk = Path.Combine(arguments[1], "VTChain.dll");
                var system = new TypeSystem(sdk, Platform.Compile(sdk, arguments[2]));
                linker = new Linker(system, arguments[0] == "programs");
            }
            catch (BuildException error)
            {
                Console.Error.WriteLine($"{error.Location}: {error.Message}");
                return 1;
            }
            catch (NotSupportedException error)
            {
                Console.Error.WriteLine("C# contracts need other class libraries: " + error.Message);
                return 3;
            }
            List<string> errors = Translate(linker, Path.Combine(arguments[2], "module.c"), arguments[3]);
            errors.ForEach(Console.Error.WriteLine);
            return errors.Count == 0 ? 0 : 1;
        }

        static List<string> Translate(Linker linker, string codePath, string interfacePath)
        {
            try
            {
                using (var output = new StreamWriter(codePath))
                    ModuleWriter.Write(linker, output);
                linker.Schema.AddErrors(linker.Allocated);
                File.WriteAllText(interfacePath, linker.Schema + "\n");
                return linker.Errors().Distinct().ToList();
            }
            catch (BuildException error)
            {
                return new List<string> { $"{error.Location ?? linker.Origin ?? "contract"}: {error.Message}" };
            }
            catch (SystemException error) when (!(error is IOException))
            {
                return new List<string> { $"{linker.Origin}: the translator failed; please report this: {error}" };
            }
        }
    }
}
