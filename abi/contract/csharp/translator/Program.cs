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
        static int Main(string[] arguments)
        {
            CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
            if (arguments.Length == 2 && arguments[0] == "open")
            {
                OpenLibrary.Write(arguments[1]);
                return 0;
            }
            if (arguments.Length != 5)
            {
                Console.Error.WriteLine("usage: Translator.exe open COPY\n" +
                                        "       Translator.exe contract|programs SDK ASSEMBLY C-FILE INTERFACE");
                return 2;
            }
            Linker linker;
            try
            {
                linker = new Linker(new TypeSystem(arguments[1], arguments[2]), arguments[0] == "programs");
            }
            catch (NotSupportedException error)
            {
                Console.Error.WriteLine("C# contracts need the class libraries of Mono 6.8: " + error.Message);
                return 3;
            }
            List<string> errors = Translate(linker, arguments[3], arguments[4]);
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
