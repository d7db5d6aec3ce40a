// SPDX-License-Identifier: Apache-2.0
using System.ComponentModel;
using System.Reflection;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Metadata;

enum Stage { [Description("Not yet sent")] Draft, Sent }

record Line(string Item, decimal Price = 1.5m);

class Invoice
{
    [JsonPropertyName("no"), DisplayName("Number")] public required int Id { get; init; }
    [JsonConverter(typeof(JsonStringEnumConverter))] public Stage Stage { get; set; }
    [JsonIgnore] public string Secret { get; set; } = "hidden";
    public DateOnly? Paid { get; set; }
    public IReadOnlyList<Line> Lines { get; set; } = [];
    public Dictionary<string, object> Extra { get; set; } = [];
}

static class Program
{
    static void Main()
    {
        var web = new JsonSerializerOptions(JsonSerializerDefaults.Web);
        var invoice = JsonSerializer.Deserialize<Invoice>(
            """{"no":"7","stage":"Sent","lines":[{"item":"é"}],"extra":{"a":[1]}}""", web)!;
        invoice.Extra["b"] = 2.5;
        Console.WriteLine(JsonSerializer.Serialize(new { invoice, Ok = true }));
        var quoted = new JsonSerializerOptions { NumberHandling = JsonNumberHandling.WriteAsString };
        Console.WriteLine(JsonSerializer.Serialize(JsonSerializer.Deserialize<List<int>>("""["1",2]""", web), quoted));
        Console.WriteLine(JsonSerializer.Serialize(new Dictionary<string, Line> { ["a"] = new("b") }, quoted));
        try
        {
            JsonSerializer.Deserialize<Invoice>("{}");
        }
        catch (JsonException error)
        {
            Console.WriteLine(error.Message);
        }
        typeof(Invoice).GetProperty("Secret")!.SetValue(invoice, "shown");
        foreach (PropertyInfo property in invoice.GetType().GetProperties())
            Console.WriteLine(
                $"{property.GetCustomAttribute<DisplayNameAttribute>()?.DisplayName ?? property.Name} " +
                $"{property.GetValue(invoice)}");
        Console.WriteLine(typeof(Stage).GetField("Draft")!.GetCustomAttribute<DescriptionAttribute>()!.Description);
        using var mac = new HMACSHA256(new byte[70]);
        Console.WriteLine(Convert.ToHexString([.. mac.ComputeHash([1]), .. SHA256.HashData("abc"u8)]));
    }
}
