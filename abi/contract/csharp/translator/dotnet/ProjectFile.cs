// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace VTChain.Translator;

/// <summary>
/// Evaluates the properties and items of a project file as MSBuild does for a Release build. No task runs and no
/// variable of the environment is read, so whatever needs more than that is refused by name.
/// </summary>
sealed class ProjectFile
{
    const int MaxBytes = 1 << 20, MaxImports = 32;

    readonly Dictionary<string, string> values = new(StringComparer.OrdinalIgnoreCase)
    {
        ["Configuration"] = "Release", ["Platform"] = "AnyCPU",
        ["BundledNETCoreAppTargetFrameworkVersion"] = $"{Environment.Version.Major}.0",
    };
    readonly List<XElement> itemGroups = [];
    int imports;

    /// <summary>Reads a project and the Directory.Build files that apply to it. Null stands for no project.</summary>
    public ProjectFile(string path)
    {
        if (path == null)
            return;
        string folder = Path.GetDirectoryName(Path.GetFullPath(path));
        values["MSBuildProjectDirectory"] = folder;
        values["MSBuildProjectName"] = Path.GetFileNameWithoutExtension(path);
        ImportNearest(folder, "Directory.Build.props");
        XElement root = Import(path);
        if ((string)root.Attribute("Sdk") != "Microsoft.NET.Sdk")
            throw Refusal(root, "the project needs Sdk=\"Microsoft.NET.Sdk\"; " +
                                "to ignore it and build with Mono, set VTCHAIN_CSHARP_COMPILER=mcs");
        ImportNearest(folder, "Directory.Build.targets");
    }

    /// <summary>The assignments of properties whose conditions hold.</summary>
    public List<XElement> Properties { get; } = [];

    /// <summary>The project and the files that it imports.</summary>
    public List<string> Files { get; } = [];

    public IEnumerable<XElement> Items => itemGroups.Where(Holds).SelectMany(group => group.Elements()).Where(Holds);

    public string this[string property] => values.GetValueOrDefault(property, "");

    public static BuildException Refusal(XElement element, string message) =>
        new(message, $"{element.Document.Annotation<string>()}:{((IXmlLineInfo)element).LineNumber}");

    public BuildException Refusal(string property) =>
        Refusal(Properties.Last(p => p.Name.LocalName.Equals(property, StringComparison.OrdinalIgnoreCase)),
                $"a contract cannot have the {property} \"{this[property]}\"");

    /// <summary>An attribute or a child of an item, or null.</summary>
    public string Metadata(XElement item, string name) =>
        ((string)item.Attribute(name) ?? (string)item.Element(item.Name.Namespace + name)) is string text
            ? Expand(item, text) : null;

    void ImportNearest(string folder, string name)
    {
        for (; folder != null; folder = Path.GetDirectoryName(folder))
        {
            if (File.Exists(Path.Combine(folder, name)))
            {
                Import(Path.Combine(folder, name));
                return;
            }
        }
    }

    XElement Import(string path)
    {
        Files.Add(Path.GetRelativePath(".", path));
        XElement root = Load(Files[^1]);
        foreach (XElement element in root.Elements())
        {
            string kind = element.Name.LocalName;
            if (kind == "ItemGroup")
                itemGroups.Add(element);
            else if (kind is "PropertyGroup" or "Import" && !Holds(element))
                continue;
            else if (kind == "PropertyGroup")
                Assign(element);
            else if (kind == "Import")
                ImportNamed(element, path);
            else if (kind != "ProjectExtensions")
                throw Refusal(element, $"the element {kind} is not supported, because no MSBuild task runs");
        }
        return root;
    }

    void ImportNamed(XElement import, string from)
    {
        string name = Metadata(import, "Project")?.Replace('\\', '/') ?? "";
        string path = Path.Combine(Path.GetDirectoryName(from), name);
        if (++imports > MaxImports || !File.Exists(path))
            throw Refusal(import,
                          $"cannot import \"{name}\": it is missing, or is one of more than {MaxImports} imports");
        Import(path);
    }

    static XElement Load(string path)
    {
        try
        {
            using FileStream stream = File.OpenRead(path);
            using var reader = XmlReader.Create(stream, new XmlReaderSettings { MaxCharactersInDocument = MaxBytes });
            var document = XDocument.Load(reader, LoadOptions.SetLineInfo);
            document.AddAnnotation(path);
            return document.Root;
        }
        catch (XmlException error)
        {
            throw new BuildException(error.Message, $"{path}:{Math.Max(error.LineNumber, 1)}");
        }
    }

    void Assign(XElement group)
    {
        foreach (XElement property in group.Elements().Where(Holds))
        {
            values[property.Name.LocalName] = Expand(property, property.Value).Trim();
            Properties.Add(property);
        }
    }

    string Expand(XElement place, string text)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(place.Document.Annotation<string>()));
        values["MSBuildThisFileDirectory"] = folder + "/";
        text = Regex.Replace(text, @"\$\((\w+)\)", match => this[match.Groups[1].Value]);
        if (text.Length > MaxBytes)
            throw Refusal(place, $"a value has more than {MaxBytes} characters");
        return Regex.IsMatch(text, @"[$@%]\(")
            ? throw Refusal(place, $"\"{text}\" is not supported: only plain properties such as $(Name) are expanded")
            : text;
    }

    bool Holds(XElement element)
    {
        string condition = (string)element.Attribute("Condition") ?? "";
        if (condition.Trim() == "")
            return true;
        Match match = Regex.Match(condition, @"^\s*'([^']*)'\s*([=!])=\s*'([^']*)'\s*$");
        if (!match.Success)
            throw Refusal(element, $"the Condition \"{condition}\" is not supported: it must compare two quoted texts");
        return Expand(element, match.Groups[1].Value).Equals(Expand(element, match.Groups[3].Value),
                                                             StringComparison.OrdinalIgnoreCase) == (
                                                                 match.Groups[2].Value == "=");
    }
}
