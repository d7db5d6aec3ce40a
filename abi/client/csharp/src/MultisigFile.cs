// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;
using System.Text.Json.Nodes;

namespace VTChain.Client;

/// <summary>The JSON files that the members of an account exchange with <c>vtchain</c> and the wallet.</summary>
internal static class MultisigFile
{
    private const string Format = "vtchain multisig 1";
    private const int SizeMax = 256 << 10;

    public static string Export(string what, JsonObject members)
    {
        members.Insert(0, "format", Format);
        members.Insert(1, "what", what);
        return $"{members}\n";
    }

    public static T Parse<T>(string text, string what, Func<JsonElement, T> read)
    {
        if (text.Length > SizeMax)
            throw new InputException($"a multisig file has at most {SizeMax} characters");
        try
        {
            var file = JsonElement.Parse(Wire.Utf8(text));
            if (file.Member("format")?.ToString() != Format)
                throw new InputException($"its format is not '{Format}'");
            if (Get<string>(file, "what") != what)
                throw new InputException($"it is another kind of multisig file; 'what' must be {what}");
            return read(file);
        }
        // The second one stands for an escape that is half of a surrogate pair.
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new InputException($"the text is not JSON: {error.Message}", error);
        }
    }

    public static T Get<T>(JsonElement value, string name)
    {
        try
        {
            return (value.Member(name) ?? throw new JsonException()).As<T>();
        }
        catch (JsonException error)
        {
            throw new InputException($"'{name}' is missing or has the wrong type", error);
        }
    }

    /// <summary>Returns a member that must be hexadecimal, in lower case.</summary>
    public static string Hex(JsonElement value, string name)
    {
        var text = Get<string>(value, name);
        return text.Length % 2 == 0 && text.All(char.IsAsciiHexDigit) ? text.ToLowerInvariant()
            : throw new InputException($"'{name}' must be pairs of hexadecimal digits");
    }

    public static T Load<T>(string path, Func<string, T> parse)
    {
        try
        {
            using var reader = new StreamReader(path);
            var text = new char[SizeMax + 1];
            return parse(new string(text, 0, reader.ReadBlock(text)));
        }
        catch (Exception error) when (Key.IsAboutFile(error))
        {
            throw new InputException($"{path}: {error.Message}", error);
        }
    }

    public static void Save(string path, string text)
    {
        try
        {
            using var file = new FileStream(path, FileMode.CreateNew, FileAccess.Write);
            file.Write(Wire.Utf8(text));
        }
        catch (Exception error) when (Key.IsAboutFile(error))
        {
            throw new InputException($"{path}: {error.Message}", error);
        }
    }
}
