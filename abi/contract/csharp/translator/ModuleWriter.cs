// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;

namespace VTChain.Translator
{
    /// <summary>Writes the linked program as one C file, which includes runtime.h.</summary>
    static class ModuleWriter
    {
        public static void Write(Linker linker, TextWriter output)
        {
            TypeSystem system = linker.System;
            ClosedType info = system.Named("VTChain.Runtime.TypeInfo");
            ClosedType multicast = system.Named("System.MulticastDelegate");
            linker.Allocate(info);
            int stringId = linker.Allocate(system.Named("System.String"));
            int refusalId = linker.Data.Id(system.Named("VTChain.Runtime.PlatformNotSupportedException"));
            string main = linker.Helper("Entry", "Run"), wrap = linker.Helper("Faults", "InitializerFailed");
            string unsupported = linker.Helper("Faults", "Unsupported");
            string keep = linker.Helper("HeldRows", "KeepAll");
            linker.Run();
            foreach (Dispatcher dispatcher in linker.Dispatchers)
                dispatcher.Function.Define(Dispatch(linker, dispatcher, unsupported));

            linker.FindAllocations();
            var allocating = new HashSet<string>(linker.Output.Where(f => f.Allocates).Select(f => f.Name));

            var rest = new StringWriter();
            foreach (Function function in linker.Output)
                rest.WriteLine(function.Prototype + ";");
            foreach (Function initializer in linker.Initializers)
                rest.WriteLine($"ROOT static ref {initializer.Name}_state;");
            linker.Data.Write(rest);
            foreach (Function function in linker.Output)
                rest.Write($"// {function.Method}\n{SafePoints.Resolve(function.Code, allocating)}");

            output.WriteLine($"#define STRING_ID {stringId}");
            output.WriteLine($"#define REFUSAL_ID {refusalId}");
            output.WriteLine(
                $"#define SATURATES {(Platform.IsDotNet && System.Environment.Version.Major >= 9 ? 1 : 0)}");
            output.WriteLine($"#define TYPE_WORDS {(info.ObjectSize + 3) / 4}");
            output.WriteLine($"#define DELEGATE_CODE {multicast.Field(Platform.DelegateCode).Offset}");
            output.WriteLine($"#define DELEGATE_TARGET {multicast.Field(Platform.DelegateTarget).Offset}");
            output.WriteLine($"#define DELEGATE_LIST {multicast.Field(Platform.DelegateList).Offset}");
            output.WriteLine(
                $"#define EXCEPTION_LOCATION {system.Named("System.Exception").Field("_stackTraceString").Offset}");
            output.WriteLine($"#define INITIALIZER_FAILED {wrap}");
            output.WriteLine("#include \"runtime.h\"");
            string text = rest.ToString();
            foreach (int size in Regex.Matches(text, @"struct s(\d{1,9})\b").Cast<Match>()
                                      .Select(match => int.Parse(match.Groups[1].Value)).Distinct())
                output.WriteLine(
                    $"struct s{size} {{ {(size % 4 == 0 ? $"u32 words[{size / 4}]" : $"u8 bytes[{size}]")}; }};");
            output.Write(text);

            // A collection may run while an exception is on its way.
            output.WriteLine("static void gc_keep_hidden(void) " +
                             $"{{ ref thrown = pending; pending = 0; {keep}(); pending = thrown; }}");
            WriteExports(linker, main, output);
        }

        static void WriteExports(Linker linker, string main, TextWriter output)
        {
            output.WriteLine("EXPORT(\"_initialize\") void initialize(void) {");
            foreach (Function function in linker.Initializers.Where(f => Linker.IsInitializedEarly(f.Method.Owner)))
                output.WriteLine($"{function.Name}(); pending = refusal = 0;");
            output.WriteLine($"}}\nEXPORT(\"vt_call\") void call(void) {{ {main}(); if (pending) __builtin_trap(); }}");
        }

        // The whole program is known, so a virtual call is a switch on the type's id.
        static string Dispatch(Linker linker, Dispatcher dispatcher, string unsupported)
        {
            Function function = dispatcher.Function;
            string rest = string.Concat(function.ParameterNames.Skip(1).Select(name => ", " + name));
            var cases = dispatcher.Cases.GroupBy(c => c.Target, c => $"case {linker.Data.Id(c.Type)}: ").Select(
                group => string.Concat(group) + $"return {group.Key.Name}(" +
                         $"{(group.Key.Method.Parameters[0].IsPointer ? "UNBOX(a0)" : "a0")}{rest});\n");
            return $"switch (ID(a0)) {{\n{string.Concat(cases)}}}\n" +
                   $"{unsupported}({linker.Data.Literal(function.Method.Name)}); {function.Bail}";
        }
    }
}
