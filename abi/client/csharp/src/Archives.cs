// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;

namespace VTChain.Client;

/// <summary>Repeats a call for pruned data at the archives that the node names.</summary>
internal static class Archives
{
    private const int HopsMax = 4;

    /// <summary>Returns the first result of an archive, or else the most telling error.</summary>
    public static async Task<JsonElement> FollowAsync(string method, string url, JsonElement reply,
        Func<string, Task<JsonElement>> ask)
    {
        List<string> trail = [];
        // Only reads are followed, so that no node can have a command run elsewhere.
        if (method is "block.get" or "tx.get" or "tx.proof" or "account.get" or "balance.get")
            Add(trail, url, reply);
        for (var i = 0; i < trail.Count; i++)
        {
            JsonElement answer;
            try
            {
                answer = await ask(trail[i]).ConfigureAwait(false);
            }
            catch (VTChainException)
            {
                continue;
            }
            if (answer.Member("result") is not null)
                return answer;
            Add(trail, trail[i], answer);
            // An archive that hides the chain from strangers says "not found".
            if (CodeOf(answer) is not (null or RpcCode.Pruned or RpcCode.Denied or RpcCode.NotFound))
                reply = answer;
        }
        return reply;
    }

    private static void Add(List<string> trail, string source, JsonElement reply)
    {
        var data = reply.Member("error")?.Member("data");
        if (CodeOf(reply) != RpcCode.Pruned ||
            data?.Member("archives") is not { ValueKind: JsonValueKind.Array } archives)
            return;
        foreach (var archive in archives.EnumerateArray())
        {
            var url = archive.Member("api")?.ToString() ?? "";
            var isSafe = Has(url, "https://") || (Has(url, "http://") && Has(source, "http://"));
            var isLater = Number(archive, "first_height") > Number(data, "height");
            if (isSafe && !isLater && trail.Count < HopsMax && !trail.Contains(url))
                trail.Add(url);
        }
    }

    private static bool Has(string url, string scheme) => url.StartsWith(scheme, StringComparison.Ordinal);

    private static RpcCode? CodeOf(JsonElement reply) => (RpcCode?)Number(reply.Member("error"), "code");

    private static long? Number(JsonElement? value, string name) =>
        value?.Member(name) is { ValueKind: JsonValueKind.Number } member && member.TryGetInt64(out var number)
            ? number : null;
}
