// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace VTChain.Translator;

/// <summary>Finds the assemblies of packages in what "dotnet restore" wrote. A build downloads nothing.</summary>
static class Packages
{
    public static List<string> Restored(string folder, List<XElement> items, ProjectFile settings)
    {
        string path = Path.Combine(folder, "obj", "project.assets.json");
        try
        {
            JsonNode assets = JsonNode.Parse(File.ReadAllText(path));
            var packages = assets["targets"].AsObject().First().Value.AsObject()
                                            .Where(package => (string)package.Value["type"] == "package").ToList();
            foreach (XElement item in items)
            {
                string name = settings.Metadata(item, "Include"), version = settings.Metadata(item, "Version");
                if (!packages.Any(package => IsRestored(package.Key, name, version)))
                    throw ProjectFile.Refusal(item,
                                              $"the package {name} {version} is not restored; run \"dotnet restore\"");
            }
            return [.. packages.SelectMany(package => Assemblies(assets, package.Key, package.Value, items[0]))];
        }
        catch (Exception error) when (error is IOException or JsonException or InvalidOperationException or
                                      NullReferenceException)
        {
            throw ProjectFile.Refusal(items[0], "the packages are not restored; run \"dotnet restore\"");
        }
    }

    // A range of versions accepts whatever was restored.
    static bool IsRestored(string package, string name, string version) =>
        package.StartsWith(name + "/", StringComparison.OrdinalIgnoreCase) &&
        (version == null || version.IndexOfAny(['*', '[', '(']) >= 0 ||
         (package[(name.Length + 1)..] + ".").StartsWith(version + ".", StringComparison.OrdinalIgnoreCase));

    static IEnumerable<string> Assemblies(JsonNode assets, string name, JsonNode package, XElement item)
    {
        if (package["native"] != null ||
            package["contentFiles"]?.AsObject().Any(file => file.Key.EndsWith(".cs")) == true)
            throw ProjectFile.Refusal(item,
                                      $"the package {name} has native code or source files, which are not supported");
        var files = package["runtime"]?.AsObject().Select(file => file.Key).Where(file => file.EndsWith(".dll")) ?? [];

        // The class libraries of the SDK take the place of packages for older frameworks.
        return files.Where(file => !File.Exists(Path.Combine(TypeSystem.LibraryFolder, Path.GetFileName(file)))).Select(
            file => assets["packageFolders"].AsObject()
                        .Select(root => Path.Combine(root.Key, (string)assets["libraries"][name]["path"], file))
                        .First(File.Exists));
    }
}
