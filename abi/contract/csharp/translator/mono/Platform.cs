// SPDX-License-Identifier: Apache-2.0
using System.IO;

namespace VTChain.Translator
{
    /// <summary>What differs when mcs compiles the source and Mono supplies the class libraries.</summary>
    static class Platform
    {
        public const string CoreLibrary = "mscorlib";
        public const string DelegateCode = "method_ptr", DelegateTarget = "m_target", DelegateList = "delegates";

        public static bool IsDotNet => false;

        public static Stream Open(string assembly) => File.OpenRead(assembly);

        /// <summary>The script has run mcs already, in the current folder.</summary>
        public static Sources Compile(string sdk, string work)
        {
            var sources = new SourceMap();
            sources.Assemblies.Add(Path.Combine(work, "Contract.dll"));
            return sources;
        }

        static int Main(string[] arguments)
        {
            if (arguments.Length != 2 || arguments[0] != "open")
                return Program.Run(arguments);
            OpenLibrary.Write(arguments[1]);
            return 0;
        }
    }
}
