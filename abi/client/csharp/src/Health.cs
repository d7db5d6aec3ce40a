// SPDX-License-Identifier: Apache-2.0
using System.Text.Json.Serialization;

namespace VTChain.Client;

/// <summary>Decides whether a node may answer: it is current and has the client's writes.</summary>
internal sealed class Health
{
    private const long VerdictMs = 2000;

    private readonly Lock _lock = new();
    private readonly Dictionary<Connection, Verdict> _verdicts = [];
    private ulong _written;

    private sealed record Verdict(ulong Height, long Expiry);

    private sealed record Status(
        [property: JsonPropertyName("executed_height")] ulong Height = 0,
        [property: JsonPropertyName("halted")] bool IsHalted = false,
        [property: JsonPropertyName("quorum_reachable")] bool HasQuorum = true,
        [property: JsonPropertyName("caught_up")] bool HasCaughtUp = true);

    /// <exception cref="UnavailableException">The node is not healthy.</exception>
    public async Task CheckAsync(Connection node, CancellationToken cancellationToken)
    {
        ulong written;
        lock (_lock)
        {
            written = _written;
            if (_verdicts.TryGetValue(node, out var known) && known.Height >= written &&
                Environment.TickCount64 < known.Expiry)
                return;
        }
        var (height, fault) = await ProbeAsync(node, written, cancellationToken).ConfigureAwait(false);
        if (fault is not null || height < written)
            throw node.Unavailable(fault ?? $"it is at block {height}, but this client has written to block {written}");
        lock (_lock)
            _verdicts[node] = new(height, Environment.TickCount64 + VerdictMs);
    }

    public void Forget(Connection node)
    {
        lock (_lock)
            _verdicts.Remove(node);
    }

    /// <summary>Notes that the node has reported a transaction as final in this block.</summary>
    public void RecordWrite(Connection node, ulong height)
    {
        lock (_lock)
        {
            _written = Math.Max(_written, height);
            if (_verdicts.TryGetValue(node, out var known))
                _verdicts[node] = known with { Height = Math.Max(known.Height, height) };
        }
    }

    /// <summary>Returns why such a node is not healthy, or null.</summary>
    public static string? FaultOf(bool? isHalted, bool? hasQuorum, bool? hasCaughtUp) =>
        isHalted == true ? "its chain is halted"
        : hasQuorum == false ? "it cannot reach a quorum of validators"
        : hasCaughtUp == false ? "it has not caught up yet" : null;

    private static async Task<(ulong Height, string? Fault)> ProbeAsync(Connection node, ulong written,
        CancellationToken cancellationToken)
    {
        try
        {
            var status = await node.CallAsync<Status>("chain.status",
                new Dictionary<string, object?>(), cancellationToken).ConfigureAwait(false);
            return (status.Height, FaultOf(status.IsHalted, status.HasQuorum, status.HasCaughtUp));
        }
        catch (VTChainException error) when (error is AccessException or RpcException)
        {
            return (written, null); // The client may have only the right to submit.
        }
    }
}
