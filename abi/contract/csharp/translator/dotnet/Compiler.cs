// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Security.Cryptography;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Emit;
using Microsoft.CodeAnalysis.Text;
using Cecil = Mono.Cecil;

namespace VTChain.Translator;

/// <summary>Compiles a project and those that it refers to with Roslyn, and keeps their symbols.</summary>
sealed class Compiler(string sdk, string work) : Sources
{
    // Nothing assigns the fields of storage.
    static readonly string[] Harmless = ["CS0169", "CS0649", "CS8618", "CS1701", "CS1702"];

    readonly Dictionary<string, CSharpCompilation> byPath = [];
    readonly Dictionary<string, (CSharpCompilation Code, MetadataReader Symbols)> byName = [];
    readonly Dictionary<Cecil.MethodDefinition, Dictionary<int, string>> statements = [];
    readonly HashSet<string> files = [];

    // The folder of the SDK's reference assemblies and source generators.
    static string Pack => Environment.GetEnvironmentVariable("VTCHAIN_CSHARP_PACK");

    public void CompileContract()
    {
        var project = Project.InCurrentFolder();
        SortsOrdinally = project.IsOn("InvariantGlobalization");
        Compile(project);
        if (project.ReadsOtherFiles)
            File.WriteAllText(Path.Combine(work, "reads-others"), "");
        File.WriteAllLines(Path.Combine(work, "references"), References.Select(
            path => $"{Path.GetFileName(path)} {AssemblyName.GetAssemblyName(path).Version}+" +
                    Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path)), 0, 8).ToLowerInvariant()));
    }

    public override string Of(Cecil.MethodDefinition method, Cecil.Cil.Instruction instruction) =>
        Statements(method).GetValueOrDefault(instruction.Offset);

    public override string Of(Cecil.TypeDefinition type) => Place(Symbol(type));

    public override string Of(Field field) =>
        Place(Symbol(field.Definition.DeclaringType)?.GetMembers(field.Name).FirstOrDefault());

    public override string Of(Cecil.MethodDefinition method)
    {
        int overload = method.DeclaringType.Methods.TakeWhile(m => m != method).Count(m => m.Name == method.Name);
        return Place(Symbol(method.DeclaringType)?.GetMembers(method.Name).ElementAtOrDefault(overload)) ??
               Statements(method).Values.FirstOrDefault();
    }

    static string Place(Location location) =>
        $"{location.SourceTree.FilePath}:{location.GetLineSpan().StartLinePosition.Line + 1}";

    string Place(ISymbol symbol) =>
        symbol?.Locations.Where(l => l.IsInSource && files.Contains(l.SourceTree.FilePath)).Select(Place)
            .FirstOrDefault();

    INamedTypeSymbol Symbol(Cecil.TypeDefinition type) =>
        byName.GetValueOrDefault(type.Module.Assembly.Name.Name).Code?.Assembly
              .GetTypeByMetadataName(type.FullName.Replace('/', '+'));

    Dictionary<int, string> Statements(Cecil.MethodDefinition method)
    {
        if (statements.TryGetValue(method, out var found))
            return found;
        statements.Add(method, found = []);
        MetadataReader symbols = byName[method.Module.Assembly.Name.Name].Symbols;
        var handle = MetadataTokens.MethodDebugInformationHandle((int)method.MetadataToken.RID);
        foreach (SequencePoint point in symbols.GetMethodDebugInformation(handle).GetSequencePoints())
        {
            string file = symbols.GetString(symbols.GetDocument(point.Document).Name);
            if (!point.IsHidden && files.Contains(file))
                found[point.Offset] = $"{file}:{point.StartLine}";
        }
        return found;
    }

    // Returns what a project that refers to this one can use.
    List<string> Compile(Project project)
    {
        var visible = project.Projects.SelectMany(Compile).Concat(project.Libraries).Distinct().ToList();
        References.AddRange(project.Libraries.Where(
            path => !References.Any(known => Path.GetFileName(known) == Path.GetFileName(path))));
        string output = Path.Combine(work, project.Name + ".dll");
        if (!byPath.ContainsKey(project.Path))
        {
            if (byName.ContainsKey(project.Name))
                throw new BuildException($"two projects are named {project.Name}; set AssemblyName",
                                         project.Path + ":1");
            byPath.Add(project.Path, Emit(Create(project, visible), output, project));
            Assemblies.Add(output);
        }
        return [.. visible, output];
    }

    CSharpCompilation Create(Project project, List<string> references)
    {
        var syntax = new CSharpParseOptions(project.Language, preprocessorSymbols: project.Constants);
        var trees = project.Files.Select(file => CSharpSyntaxTree.ParseText(Read(file), syntax, file)).ToList();
        files.UnionWith(project.Files);
        trees.Add(CSharpSyntaxTree.ParseText(project.GeneratedSource, syntax, project.Path, Encoding.UTF8));
        var options = new CSharpCompilationOptions(
            OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release, deterministic: true,
            concurrentBuild: false, checkOverflow: project.IsOn("CheckForOverflowUnderflow"),
            nullableContextOptions: project.Nullable,
            specificDiagnosticOptions: Harmless.Concat(project.Codes("NoWarn")).Distinct()
                                               .ToDictionary(code => code, code => ReportDiagnostic.Suppress));
        var framework = Directory.GetFiles(Directory.GetDirectories(Path.Combine(Pack, "ref"))[0], "*.dll").Order();
        var compilation = CSharpCompilation.Create(project.Name, trees, framework.Append(sdk).Concat(references).Select(
            path => MetadataReference.CreateFromFile(path)), options);
        return Generate(compilation, syntax);
    }

    // Runs those generators of the SDK whose attributes the source names.
    static CSharpCompilation Generate(CSharpCompilation compilation, CSharpParseOptions syntax)
    {
        (string Attribute, string Assembly)[] known =
            [("GeneratedRegex", "System.Text.RegularExpressions.Generator"),
                ("JsonSerializable", "System.Text.Json.SourceGeneration")];
        var generators = known.Where(g => compilation.SyntaxTrees.Any(tree => tree.ToString().Contains(g.Attribute)))
            .Select(g => Path.Combine(Pack, "analyzers", "dotnet", "cs", g.Assembly + ".dll"))
            .SelectMany(path => new AnalyzerFileReference(path, new Loader()).GetGenerators(LanguageNames.CSharp))
                .ToList();
        if (generators.Count == 0)
            return compilation;
        CSharpGeneratorDriver.Create(generators, parseOptions: syntax)
                             .RunGeneratorsAndUpdateCompilation(compilation, out Compilation result, out var messages);
        Report(messages, null);
        return (CSharpCompilation)result;
    }

    CSharpCompilation Emit(CSharpCompilation compilation, string output, Project project)
    {
        var symbols = new MemoryStream();
        using (FileStream image = File.Create(output))
        {
            var options = new EmitOptions(debugInformationFormat: DebugInformationFormat.PortablePdb);
            Report(compilation.Emit(image, symbols, options: options).Diagnostics, project);
        }
        symbols.Position = 0;
        byName.Add(project.Name,
                   (compilation, MetadataReaderProvider.FromPortablePdbStream(symbols).GetMetadataReader()));
        return compilation;
    }

    // Prints the warnings and errors. The last error is thrown.
    static void Report(IEnumerable<Diagnostic> messages, Project project)
    {
        BuildException last = null;
        foreach (Diagnostic message in messages.Where(m => m.Severity >= DiagnosticSeverity.Warning))
        {
            bool isError = message.Severity == DiagnosticSeverity.Error || project?.IsError(message.Id) == true;
            string place = message.Location.IsInSource ? Place(message.Location) : $"{project?.Path}:1";
            string text = $"{(isError ? "error" : "warning")} {message.Id}: {message.GetMessage()}";
            if (isError && last != null)
                Console.Error.WriteLine($"{last.Location}: {last.Message}");
            if (isError)
                last = new BuildException(text, place);
            else
                Console.Error.WriteLine($"{place}: {text}");
        }
        if (last != null)
            throw last;
    }

    static SourceText Read(string file)
    {
        byte[] bytes = File.ReadAllBytes(file);
        try
        {
            return SourceText.From(bytes, bytes.Length, new UTF8Encoding(false, throwOnInvalidBytes: true));
        }
        catch (DecoderFallbackException)
        {
            System.Text.Unicode.Utf8.ToUtf16(bytes, new char[bytes.Length], out int valid, out _, false);
            throw new BuildException("this line is not valid UTF-8; save the file as UTF-8",
                                     $"{file}:{1 + bytes.Take(valid).Count(b => b == '\n')}");
        }
    }

    sealed class Loader : IAnalyzerAssemblyLoader
    {
        public void AddDependencyLocation(string fullPath) { }
        public Assembly LoadFromPath(string fullPath) => Assembly.LoadFrom(fullPath);
    }
}
