// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using static System.IO.Path;

namespace VTChain.Translator;

/// <summary>What a .csproj asks of the compiler. Paths are relative to the contract's folder.</summary>
sealed class Project
{
    const int MaxDepth = 16;

    // The properties that are honoured, and then those that do not change what a contract does.
    static readonly Regex KnownProperties = new(
        "^(AssemblyName|CheckForOverflowUnderflow|DefineConstants|EnableDefault(Compile)?Items|ImplicitUsings|" +
        "InvariantGlobalization|LangVersion|NoWarn|Nullable|TargetFramework|TreatWarningsAsErrors|" +
        "Warnings(Not)?AsErrors|" +
        "Analysis.*|(Assembly|File|Informational)?Version(Prefix|Suffix)?|Authors|Company|Configurations?|Copyright|" +
        "Debug(Symbols|Type)|Description|Deterministic|EnableNETAnalyzers|EnforceCodeStyleInBuild|Generate.*|" +
        "Is(AotCompatible|Packable|Trimmable)|NuGet.*|Optimize|OutputType|Package.*|Platforms?|Product|" +
        "Repository.*|Restore.*|" +
        "RootNamespace|RunAnalyzers.*|Title|WarningLevel|ManagePackageVersionsCentrally)$", RegexOptions.IgnoreCase);

    static readonly string[] ImplicitUsings =
    [
        "System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Net.Http", "System.Threading",
        "System.Threading.Tasks",
    ];

    readonly ProjectFile settings;
    readonly string folder;
    readonly List<string> usings = [], attributes = [];
    readonly int depth, framework;

    Project(string path, int depth)
    {
        this.depth = depth;
        settings = new ProjectFile(path);
        Path = path ?? "contract";
        folder = GetDirectoryName(GetFullPath(Path));
        Name = settings["AssemblyName"] is { Length: > 0 } name ? name
            : GetFileNameWithoutExtension(path) ?? "Contract";
        if (settings.Properties.Find(p =>
            !KnownProperties.IsMatch(p.Name.LocalName) && !IsOff(p.Name.LocalName, "AllowUnsafeBlocks"))
            is XElement unknown)
            throw ProjectFile.Refusal(unknown,
                $"the property {unknown.Name.LocalName} is not supported in a contract; remove it");
        if (!Regex.IsMatch(Name, @"^[^/\\]+$") || Name == "VTChain" ||
            File.Exists(Combine(TypeSystem.LibraryFolder, Name + ".dll")))
            throw new BuildException($"a project cannot be named {Name}; set another AssemblyName", Path + ":1");
        framework = ReadFramework();
        if (!IsOff("EnableDefaultCompileItems") && !IsOff("EnableDefaultItems"))
            Files.AddRange(DefaultFiles(folder));
        if (IsOn("ImplicitUsings"))
            usings.AddRange(ImplicitUsings);
        var packages = settings.Items.Where(item => !Add(item)).ToList();
        ReadsOtherFiles = Projects.Any(project => project.ReadsOtherFiles) ||
            settings.Files.Concat(Files).Concat(Libraries).Any(
                file => Regex.IsMatch(file, @"^(\.\.|build)/|(^|/)(bin|obj)/"));
        if (packages.Count > 0)
            Libraries.AddRange(Packages.Restored(folder, packages, settings));
        if (Files.Count == 0)
            throw new BuildException("there is no .cs file in this folder", path ?? folder);
    }

    public string Path { get; }
    public string Name { get; }
    public List<string> Files { get; } = [];
    public List<Project> Projects { get; } = [];
    public List<string> Libraries { get; } = [];

    /// <summary>
    /// An input is outside the contract's folder or among the results of builds, where the command does not look
    /// for changes. Packages do not count, because their versions never change.
    /// </summary>
    public bool ReadsOtherFiles { get; }

    public string GeneratedSource =>
        string.Concat(usings.Distinct().Select(u => $"global using {u}; ").Concat(attributes));

    public LanguageVersion Language =>
        settings["LangVersion"] is not ("" or "default")
            ? LanguageVersionFacts.TryParse(settings["LangVersion"], out var version)
                ? version : throw settings.Refusal("LangVersion")
            : framework == 0 ? LanguageVersion.CSharp7_3 : (LanguageVersion)((framework + 4) * 100);

    public NullableContextOptions Nullable =>
        settings["Nullable"] == "" ? NullableContextOptions.Disable
        : Enum.TryParse(settings["Nullable"], true, out NullableContextOptions mode) ? mode
        : throw settings.Refusal("Nullable");

    public IEnumerable<string> Constants =>
        List("DefineConstants").Concat(["TRACE", "RELEASE"]).Concat(
            framework == 0 ? ["NETSTANDARD", settings["TargetFramework"].ToUpperInvariant().Replace('.', '_')]
                           : Enumerable.Range(5, framework - 4).Select(major => $"NET{major}_0_OR_GREATER")
                                       .Concat(["NET", "NETCOREAPP", $"NET{framework}_0", "NETCOREAPP3_1_OR_GREATER"]));

    /// <summary>A folder without a project is compiled as one with no settings.</summary>
    public static Project InCurrentFolder()
    {
        string[] found = [.. Directory.GetFiles(".", "*.csproj").Select(GetFileName).Order(StringComparer.Ordinal)];
        return found.Length > 1
            ? throw new BuildException($"this folder also has {found[0]}; keep one project", found[1] + ":1")
            : new Project(found.FirstOrDefault(), 0);
    }

    public bool IsOn(string property) => settings[property].ToLowerInvariant() is "true" or "enable";

    public IEnumerable<string> Codes(string property) =>
        List(property).Select(code => int.TryParse(code, out int number) ? $"CS{number:D4}" : code);

    public bool IsError(string warning) =>
        Codes("WarningsAsErrors").Contains(warning) ||
        (Codes("WarningsAsErrors").Contains("nullable", StringComparer.OrdinalIgnoreCase) &&
         Regex.IsMatch(warning, "^CS8[67]")) ||
        (IsOn("TreatWarningsAsErrors") && !Codes("WarningsNotAsErrors").Contains(warning));

    bool IsOff(string property, string only = null) =>
        (only == null || property == only) && settings[property].Equals("false", StringComparison.OrdinalIgnoreCase);

    string[] List(string property) =>
        settings[property].Split([';', ',', ' ', '\n', '\t'], StringSplitOptions.RemoveEmptyEntries);

    // The major version of .NET, or 0 for .NET Standard.
    int ReadFramework()
    {
        string name = settings["TargetFramework"];
        if (name is "" or "netstandard2.0" or "netstandard2.1")
            return name == "" ? Environment.Version.Major : 0;
        Match match = Regex.Match(name, @"^net([5-9]|[1-9]\d)\.0$");
        return match.Success && int.Parse(match.Groups[1].Value) <= Environment.Version.Major
            ? int.Parse(match.Groups[1].Value) : throw settings.Refusal("TargetFramework");
    }

    // Leaves out hidden files, the results of builds, unit tests, and the folders of other projects.
    IEnumerable<string> DefaultFiles(string root) =>
        Directory.GetFiles(root, "*.cs").Where(file => GetFileName(file)[0] != '.').Select(Relative)
            .Concat(Directory.GetDirectories(root).Where(
                inner => GetFileName(inner)[0] != '.' && new DirectoryInfo(inner).LinkTarget == null &&
                         !(root == folder && GetFileName(inner) is "bin" or "obj" or "build") &&
                         !IsOtherProject(inner)).SelectMany(DefaultFiles))
            .Order(StringComparer.Ordinal);

    bool IsOtherProject(string inner) =>
        Directory.GetFiles(inner, "*.csproj").Any(
            other => File.Exists(Path) ||
                Regex.IsMatch(File.ReadAllText(other), "Microsoft.NET.Test.Sdk|xunit|NUnit|MSTest"));

    static string Relative(string path) => GetRelativePath(".", path);

    // Returns false for a package, because packages are resolved together.
    bool Add(XElement item)
    {
        string include = settings.Metadata(item, "Include"), remove = settings.Metadata(item, "Remove");
        if (settings.Metadata(item, "Aliases") != null)
            throw ProjectFile.Refusal(item, "Aliases is not supported in a contract");
        switch (item.Name.LocalName)
        {
            case "Compile":
                Files.RemoveAll(Matching(item, remove).Contains);
                Files.AddRange(Matching(item, include).Except(Matching(item, settings.Metadata(item, "Exclude")))
                    .Except(Files).ToList());
                break;
            case "Using" when include != null:
                string alias = settings.Metadata(item, "Alias");
                usings.Add(alias != null ? $"{alias} = {include}"
                           : settings.Metadata(item, "Static")?.ToLowerInvariant() == "true" ? "static " + include
                           : include);
                break;
            case "Using": usings.Remove(remove); break;
            case "InternalsVisibleTo":
                attributes.Add($"[assembly: System.Runtime.CompilerServices.InternalsVisibleTo(\"{include}\")] ");
                break;
            case "ProjectReference" when depth < MaxDepth:
                Projects.Add(new Project(Existing(item, include), depth + 1));
                break;
            case "ProjectReference":
                throw ProjectFile.Refusal(item, $"projects refer to each other, or nest more than {MaxDepth} deep");
            case "Reference": AddReference(item, include ?? "", settings.Metadata(item, "HintPath")); break;
            case "PackageReference": return include == null;
            case "None" or "Content" or "Folder" or "AdditionalFiles" or "PackageVersion": break;
            default:
                throw ProjectFile.Refusal(item,
                    $"the item {item.Name.LocalName} is not supported in a contract; remove it");
        }
        return true;
    }

    void AddReference(XElement item, string name, string hint)
    {
        if (GetFileName(name.Split(',')[0].Replace('\\', '/')) is "VTChain" or "VTChain.dll" ||
            (hint == null && File.Exists(Combine(TypeSystem.LibraryFolder, name + ".dll"))))
            return;
        string path = Existing(item, hint ?? name);
        try
        {
            System.Reflection.AssemblyName.GetAssemblyName(path);
        }
        catch (BadImageFormatException)
        {
            throw ProjectFile.Refusal(item, $"{path} is not an assembly of .NET");
        }
        Libraries.Add(path);
    }

    string Existing(XElement item, string name)
    {
        string path = Relative(Combine(folder, name?.Replace('\\', '/') ?? ""));
        return File.Exists(path) ? path : throw ProjectFile.Refusal(item, $"the file {path} does not exist");
    }

    List<string> Matching(XElement item, string patterns) =>
        [.. (patterns ?? "").Replace('\\', '/')
            .Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .SelectMany(pattern => pattern.IndexOfAny(['*', '?']) >= 0 ? Expand(GetFullPath(pattern, folder))
                                 : item.Attribute("Include")?.Value.Contains(pattern) == true
                                     ? [Existing(item, pattern)] : [Relative(Combine(folder, pattern))])];

    static IEnumerable<string> Expand(string pattern)
    {
        string root = pattern[..(pattern.LastIndexOf('/', pattern.IndexOfAny(['*', '?'])) + 1)];
        string expression = Regex.Escape(pattern).Replace(@"\*\*/", "(.*/)?").Replace(@"\*\*", ".*")
                                 .Replace(@"\*", "[^/]*").Replace(@"\?", "[^/]");
        return !Directory.Exists(root) ? []
            : Directory.GetFiles(root, "*.cs", SearchOption.AllDirectories)
                .Where(file => Regex.IsMatch(file, $"^{expression}$"))
                .Select(Relative).Order(StringComparer.Ordinal);
    }
}
