// SPDX-License-Identifier: Apache-2.0
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace VTChain.Client;

/// <summary>
/// Writes the input of a call in the canonical JSON of the contract ABI. A repeat under a request id must
/// have the bytes of the first attempt, whichever client made it. Whatever does not fit its type stays, for
/// the node to refuse.
/// </summary>
internal sealed partial class CanonicalInput(ContractInterface declared, ApiChainStatusResult? status)
{
    private static readonly JsonElement Null = JsonElement.Parse("null");

    private bool _needsStatus;

    public static async Task<Utf8Text> WriteAsync(ChainClient client, ContractInterface declared, string method,
        IEnumerable<object?>? arguments, CancellationToken cancellationToken)
    {
        List<JsonElement> call = [.. JsonElement.Parse(ContractJson.Input(method, arguments).Bytes.Span).EnumerateArray()];
        List<string> types = ["", .. Members(declared.Find("methods", method), "params").Select(one => one.Type)];
        while (call.Count < types.Count && types[call.Count].EndsWith('?'))
            call.Add(Null);
        var writer = new CanonicalInput(declared, null);
        var text = writer.List(call, i => types.ElementAtOrDefault(i) ?? "");
        if (!writer._needsStatus)
            return text;
        var found = await client.Rpc.ChainStatusAsync(cancellationToken).ConfigureAwait(false);
        return new CanonicalInput(declared, found).List(call, i => types.ElementAtOrDefault(i) ?? "");
    }

    private static IEnumerable<(string Name, string Type)> Members(JsonElement? parent, string section) =>
        ContractInterface.Items(parent, section).Select(one => ($"{one.Member("name")}", $"{one.Member("type")}"));

    private static string Quote(string text) => '"' + Special().Replace(text,
        found => found.Value[0] < ' ' ? $"\\u{(int)found.Value[0]:x4}" : '\\' + found.Value) + '"';

    private static string Number(string text, bool mayBeBare)
    {
        if (NumberShape().Match(text) is not { Success: true, Groups: var parts })
            return Quote(text);
        var digits = text[parts[2].Index..];
        var number = (digits.Trim('0', '.').Length == 0 ? "" : parts[1].Value) + digits;
        return mayBeBare && ulong.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var size) &&
            size < 1UL << 53 ? number : Quote(number);
    }

    [GeneratedRegex(@"[\x00-\x1f""\\]")]
    private static partial Regex Special();

    [GeneratedRegex(@"^(-?)0*(0|[1-9][0-9]*)(\.[0-9]+)?\z")]
    private static partial Regex NumberShape();

    private static string? Hex(string text) => text.All(char.IsAsciiHexDigit) ? text.ToLowerInvariant() : null;

    private string List(IEnumerable<JsonElement> items, Func<int, string> typeAt) =>
        $"[{string.Join(',', items.Select((item, i) => Value(typeAt(i), item)))}]";

    private string Value(string type, JsonElement json) => (type, json.ValueKind) switch
    {
        ("asset", JsonValueKind.Null) => Quote(Asset(ChainClient.TokenAsset)),
        (_, JsonValueKind.Null) => "null",
        ([.. var inner, '?'], _) => Value(inner, json),
        ([.. var inner, '[', ']'], JsonValueKind.Array) => List(json.EnumerateArray(), _ => inner),
        (_, JsonValueKind.Object) => Record(type, json),
        (_, JsonValueKind.String) => Scalar(type, json.GetString()!),
        ("int32" or "int" or "amount" or "bigint" or "decimal", JsonValueKind.Number) =>
            Scalar(type, json.GetRawText()),
        _ => json.GetRawText(),
    };

    private string Scalar(string type, string text) => type switch
    {
        "int32" or "int" => Number(text, mayBeBare: true),
        "amount" or "bigint" or "decimal" => Number(text, mayBeBare: false),
        "bytes" => Quote(Hex(text is ['0', 'x', .. var digits] ? digits : text) ?? text),
        "address" => Quote(Address(text)),
        "asset" => Quote(Asset(text)),
        _ => Quote(text),
    };

    private string Record(string type, JsonElement json)
    {
        List<string> members = [];
        var unknown = json.EnumerateObject().Count();
        foreach (var (name, memberType) in Members(declared.Find("types", type), "fields"))
        {
            var isGiven = json.TryGetProperty(name, out var member);
            if (!isGiven && !memberType.EndsWith('?'))
                return json.GetRawText();
            unknown -= isGiven ? 1 : 0;
            members.Add($"{Quote(name)}:{Value(memberType, isGiven ? member : Null)}");
        }
        return unknown == 0 ? $"{{{string.Join(',', members)}}}" : json.GetRawText();
    }

    private string Address(string text)
    {
        try
        {
            var address = Addresses.Parse(text);
            _needsStatus = true;
            return Addresses.Format(address, string.IsNullOrEmpty(status?.Parent) ? "vt" : "vs");
        }
        catch (InputException)
        {
            return text;
        }
    }

    private string Asset(string text)
    {
        if (text is not (ChainClient.TokenAsset or ChainClient.GasAsset))
            return text.Length == ChainClient.TokenAsset.Length ? Hex(text) ?? text : text;
        _needsStatus = true;
        return (text == ChainClient.TokenAsset ? status?.Token.Symbol : status?.Gas.Symbol) ?? text;
    }
}
