// SPDX-License-Identifier: Apache-2.0
using System.Numerics;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using VTChain.Client;

/// <summary>The scenario's JSON, in which an integer is "12n" and bytes are "0x00ff".</summary>
static class Neutral
{
    static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters =
        {
            new JsonStringEnumConverter(),
            Integer<byte>(), Integer<ushort>(), Integer<uint>(), Integer<ulong>(), Integer<long>(),
            Integer<UInt128>(), Integer<BigInteger>(),
            new AsText<BigDecimal>(value => value.ToString()),
            new AsText<byte[]>(value => "0x" + Convert.ToHexStringLower(value)),
            new AsText<Utf8Text>(value => "0x" + Convert.ToHexStringLower(value.Bytes.Span)),
        },
    };

    public static string Write(object value) => JsonSerializer.Serialize(value, Options);

    public static object? Read(JsonNode? node) => node switch
    {
        null => null,
        JsonObject members => members.ToDictionary(pair => pair.Key, pair => Read(pair.Value)),
        JsonArray items => items.Select(Read).ToList(),
        _ when node.GetValueKind() == JsonValueKind.Number =>
            node.AsValue().TryGetValue(out long integer) ? (object)integer : (double)node,
        _ when node.GetValueKind() != JsonValueKind.String => (bool)node,
        _ when Regex.IsMatch($"{node}", "^-?[0-9]+n$") => BigInteger.Parse($"{node}"[..^1]),
        _ when $"{node}".StartsWith("0x") => Convert.FromHexString($"{node}"[2..]),
        _ => $"{node}",
    };

    static AsText<T> Integer<T>() => new(value => $"{value}n");

    sealed class AsText<T>(Func<T, string> format) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
            throw new NotSupportedException();

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteStringValue(format(value));
    }
}
