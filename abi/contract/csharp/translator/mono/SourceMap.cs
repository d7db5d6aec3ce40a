// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mcs = Mono.CSharp;

namespace VTChain.Translator
{
    /// <summary>
    /// Gives the "File.cs:line" of the user's code. The debug symbols have statements, but neither types nor
    /// fields nor members with an expression body, so the parser of mcs finds those in the current folder.
    /// </summary>
    sealed class SourceMap : Sources
    {
        const int HiddenLine = 0xfeefee;

        // Overloads share a name, and are in the order of the source as they are in the assembly.
        readonly Dictionary<string, List<string>> declarations = new Dictionary<string, List<string>>();

        public SourceMap()
        {
            var settings = new Mcs.CompilerSettings { Version = Mcs.LanguageVersion.V_7_2 };
            var context = new Mcs.CompilerContext(settings, new Mcs.ConsoleReportPrinter(TextWriter.Null));
            var module = new Mcs.ModuleContainer(context);
            var files = Directory.GetFiles(".", "*.cs", SearchOption.AllDirectories)
                                 .OrderBy(path => path, System.StringComparer.Ordinal)
                                 .Select((path, i) => new Mcs.SourceFile(path, path, i + 1)).ToList();
            Mcs.Location.Initialize(files);
            foreach (Mcs.SourceFile file in files)
            {
                var unit = new Mcs.CompilationSourceFile(module, file);
                module.AddTypeContainer(unit);
                using (Stream stream = File.OpenRead(file.Name))
                using (var reader = new Mcs.SeekableStreamReader(stream, Encoding.UTF8))
                    new Mcs.CSharpParser(reader, unit, context.Report, new Mcs.ParserSession()).parse();
            }
            AddContainer(module, "");
        }

        public override ISymbolReaderProvider Symbols => new Mono.Cecil.Mdb.MdbReaderProvider();

        public override string Of(MethodDefinition method, Instruction instruction)
        {
            SequencePoint point = instruction.SequencePoint;
            return point == null || point.StartLine == HiddenLine ? null : Format(point.Document.Url, point.StartLine);
        }

        public override string Of(TypeDefinition type) => Find(Key(type), 0);
        public override string Of(Field field) => Find(Key(field.Definition.DeclaringType) + "." + field.Name, 0);

        public override string Of(MethodDefinition method)
        {
            int overload = method.DeclaringType.Methods.TakeWhile(m => m != method).Count(m => Key(m) == Key(method));
            return Find(Key(method.DeclaringType) + "." + Key(method), overload) ??
                   (method.HasCode()
                    ? method.Body.Instructions.Select(i => Of(method, i)).FirstOrDefault(l => l != null)
                                     : null);
        }

        static string Format(string path, int line) => Regex.Replace(path, @"^\./", "") + ":" + line;
        static string Key(TypeDefinition type) => "." + Regex.Replace(type.FullName, @"`\d+", "").Replace('/', '.');
        static string Key(MethodDefinition method) =>
            method.IsConstructor ? method.Name : method.Name.Split('.').Last();

        string Find(string key, int overload) =>
            declarations.TryGetValue(key, out List<string> found) ? found.ElementAtOrDefault(overload) : null;

        void Add(string key, Mcs.MemberCore member)
        {
            if (member == null || member.Location.IsNull)
                return;
            if (!declarations.ContainsKey(key))
                declarations.Add(key, new List<string>());
            declarations[key].Add(Format(member.Location.Name, member.Location.Row));
        }

        void AddContainer(Mcs.TypeContainer container, string prefix)
        {
            if (container is Mcs.NamespaceContainer space && !string.IsNullOrEmpty(space.NS.Name))
                prefix = "." + space.NS.Name;
            if (!(container is Mcs.TypeDefinition type))
            {
                foreach (Mcs.TypeContainer inner in container.Containers)
                    AddContainer(inner, prefix);
                return;
            }
            prefix += "." + type.MemberName.Name;
            Add(prefix, type);
            foreach (Mcs.MemberCore member in type.Members)
                AddMember(member, prefix);
        }

        void AddMember(Mcs.MemberCore member, string prefix)
        {
            string name = member is Mcs.Indexer ? "Item"
                        : member is Mcs.Constructor ? (member.IsStatic ? ".cctor" : ".ctor") : member.MemberName.Name;
            if (member is Mcs.TypeContainer nested)
                AddContainer(nested, prefix);
            else
                Add($"{prefix}.{name}", member);
            if (member is Mcs.PropertyBase property)
            {
                Add($"{prefix}.get_{name}", property.Get);
                Add($"{prefix}.set_{name}", property.Set);
            }
        }
    }
}
