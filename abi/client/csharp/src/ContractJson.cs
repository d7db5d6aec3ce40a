// SPDX-License-Identifier: Apache-2.0
using System.Globalization;
using System.Numerics;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace VTChain.Client;

/// <summary>Converts between .NET values and the JSON of the contract ABI.</summary>
internal static class ContractJson
{
    public static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        RespectRequiredConstructorParameters = true,
        IncludeFields = true,
        NumberHandling = JsonNumberHandling.AllowReadingFromString | JsonNumberHandling.WriteAsString,
        // Escapes would make a transaction larger, and this JSON never reaches a web page.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
        Converters =
        {
            new JsonStringEnumConverter(JsonNamingPolicy.CamelCase),
            new AsText<string>(text => text, text => ((Utf8Text)text).ToString()),
            new AsText<byte[]>(text => Wire.FromHex(text), data => Wire.Hex(data)),
            new AsText<BigInteger>(text => BigInteger.Parse(text, CultureInfo.InvariantCulture),
                number => number.ToString(CultureInfo.InvariantCulture)),
            new AsText<BigDecimal>(BigDecimal.Parse, number => number.ToString()),
            new AsText<decimal>(text => (decimal)BigDecimal.Parse(text),
                number => number.ToString(CultureInfo.InvariantCulture)),
            Inexact<double>(),
            Inexact<float>(),
        },
    };

    /// <summary>Writes the input of a call. The node checks it against the interface.</summary>
    public static Utf8Text Input(string method, IEnumerable<object?>? arguments) => new(Convert(
        () => JsonSerializer.SerializeToUtf8Bytes<object?[]>([method, .. arguments ?? []], Options)));

    public static T Convert<T>(Func<T> conversion)
    {
        try
        {
            return conversion();
        }
        catch (Exception error) when (
            error is JsonException or NotSupportedException or FormatException or OverflowException)
        {
            throw new InputException($"a contract's value does not fit its type: {error.Message}", error);
        }
    }

    private static AsText<T> Inexact<T>()
    {
        var advice = $"a contract has no {typeof(T).Name}; use a decimal or a BigDecimal";
        return new(_ => throw new InputException(advice), _ => throw new InputException(advice));
    }

    private sealed class AsText<T>(Func<string, T> parse, Func<T, string> format) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) =>
            parse(reader.TokenType == JsonTokenType.Number
                ? JsonElement.ParseValue(ref reader).GetRawText() : reader.GetString() ?? "null");

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteStringValue(format(value));
    }
}
