// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace VTChain.Client;

/// <summary>Reads the JSON of the API.</summary>
public static class ApiJson
{
    internal static readonly JsonSerializerOptions Options = new()
    {
        // A node writes integers from 2^53 on as strings.
        NumberHandling = JsonNumberHandling.AllowReadingFromString,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter() },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    /// <summary>Reads a part of an event, or one type of a union, as a class of the API.</summary>
    /// <exception cref="JsonException">The value has another type.</exception>
    public static T As<T>(this JsonElement value) =>
        value.Deserialize<T>(Options) ?? throw new JsonException("the value is null");

    /// <summary>Returns a member of an object, or null if there is none.</summary>
    internal static JsonElement? Member(this JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty(name, out var member)
            ? member : null;
}
