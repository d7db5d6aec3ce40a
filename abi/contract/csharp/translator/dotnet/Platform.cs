// SPDX-License-Identifier: Apache-2.0
using System;
using System.Buffers.Binary;
using System.IO;

namespace VTChain.Translator;

/// <summary>What differs when Roslyn compiles the source and .NET supplies the class libraries.</summary>
static class Platform
{
    public const string CoreLibrary = "System.Private.CoreLib";
    public const string DelegateCode = "_methodPtr", DelegateTarget = "_target", DelegateList = "_invocationList";

    public static bool IsDotNet => true;

    /// <summary>Cecil refuses the machine types of precompiled assemblies, though it reads only their CIL.</summary>
    public static Stream Open(string assembly)
    {
        const int HeaderOffset = 0x3c, Amd64 = 0x8664;
        byte[] image = File.ReadAllBytes(assembly);
        int header = BinaryPrimitives.ReadInt32LittleEndian(image.AsSpan(HeaderOffset));
        BinaryPrimitives.WriteUInt16LittleEndian(image.AsSpan(header + "PE\0\0".Length), Amd64);
        return new MemoryStream(image);
    }

    /// <summary>Compiles the project in the current folder.</summary>
    public static Sources Compile(string sdk, string work)
    {
        var sources = new Compiler(sdk, work);
        sources.CompileContract();
        return sources;
    }

    static int Main(string[] arguments) => Program.Run(arguments);
}
