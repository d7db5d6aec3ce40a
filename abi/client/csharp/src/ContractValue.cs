// SPDX-License-Identifier: Apache-2.0
using System.Globalization;
using System.Numerics;
using System.Text.Json;

namespace VTChain.Client;

/// <summary>A result of a contract, or the fields of one of its events.</summary>
public sealed class ContractValue
{
    private readonly Func<object?> _decode;

    internal ContractValue(JsonElement json, Func<object?> decode) => (Json, _decode) = (json, decode);

    /// <summary>The value in the JSON of the contract ABI.</summary>
    public JsonElement Json { get; }

    /// <summary>Converts it to a type of your choice, such as a record with the same fields.</summary>
    /// <exception cref="InputException">The type cannot hold the value exactly.</exception>
    public T As<T>() => ContractJson.Convert(() => Json.Deserialize<T>(ContractJson.Options)!);

    /// <summary>
    /// Converts it as the interface declares: to null, bool, string, byte[],
    /// <see cref="BigInteger"/>, <see cref="BigDecimal"/>, or a list or dictionary of those.
    /// </summary>
    public object? ToObject() => ContractJson.Convert(_decode);

    public override string ToString() => Json.GetRawText();
}

/// <summary>The declarations of a contract's methods, events and types.</summary>
internal sealed class ContractInterface(JsonElement json)
{
    public JsonElement Json { get; } = json;

    public JsonElement? Find(string section, string name) =>
        Find(Json, section, name);

    public JsonElement Method(string name) => Find("methods", name) ?? throw new InputException(
        $"{Json.Member("name")} has no method '{name}'; it has " +
        string.Join(", ", Items(Json, "methods").Select(method => method.Member("name"))));

    public ContractValue Result(JsonElement method, ApiRun run)
    {
        var type = method.Member("returns")?.GetString();
        var value = type is null ? JsonElement.Parse("null") : JsonElement.Parse(Wire.FromHex(run.Output));
        return new(value, () => Decode(type ?? "", value));
    }

    public ContractEvent Event(string data)
    {
        var pair = JsonElement.Parse(Wire.FromHex(data));
        var (name, fields) = (pair[0].ToString(), pair[1]);
        return new(name, new(fields, () => DecodeFields(Find("events", name), fields)));
    }

    public static IEnumerable<JsonElement> Items(JsonElement? parent, string section) =>
        parent?.Member(section)?.EnumerateArray() ?? Enumerable.Empty<JsonElement>();

    private static JsonElement? Find(JsonElement? parent, string section, string name) =>
        Items(parent, section).Cast<JsonElement?>()
            .FirstOrDefault(item => item?.Member("name")?.GetString() == name);

    // What another version of the contract has added stays a JsonElement.
    private object? Decode(string type, JsonElement value) => (type, value.ValueKind) switch
    {
        (_, JsonValueKind.Null) => null,
        ([.. var inner, '?'], _) => Decode(inner, value),
        ([.. var inner, '[', ']'], JsonValueKind.Array) =>
            value.EnumerateArray().Select(item => Decode(inner, item)).ToList(),
        ("int32" or "int" or "amount" or "bigint", _) =>
            BigInteger.Parse(value.ToString(), CultureInfo.InvariantCulture),
        ("decimal", _) => BigDecimal.Parse(value.ToString()),
        ("bytes", _) => Wire.FromHex(value.ToString()),
        (_, JsonValueKind.Object) => DecodeFields(Find("types", type), value),
        (_, JsonValueKind.String) => value.GetString(),
        (_, JsonValueKind.True or JsonValueKind.False) => value.GetBoolean(),
        _ => value,
    };

    private Dictionary<string, object?> DecodeFields(JsonElement? declared, JsonElement values) =>
        values.EnumerateObject().ToDictionary(field => field.Name, field => Decode(
            Find(declared, "fields", field.Name)?.Member("type")?.GetString() ?? "", field.Value));
}
