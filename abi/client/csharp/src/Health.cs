// SPDX-License-Identifier: Apache-2.0
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace VTChain.Client;

/// <summary>What a check has found. The fault is null if the node's status names none.</summary>
internal sealed record Verdict(Connection Node, ulong Height, string? Fault, long Expiry)
{
    // The copies of a verdict share it.
    private readonly StrongBox<bool> _isReported = new();

    /// <summary>Returns true once for each check.</summary>
    public bool TryReport() => !Interlocked.Exchange(ref _isReported.Value, true);
}

/// <summary>Decides whether a node may answer: it is current and has the client's writes.</summary>
internal sealed class Health
{
    private const long VerdictMs = 2000;

    private readonly Lock _lock = new();
    private readonly Dictionary<Connection, Verdict> _verdicts = [];
    private ulong _written;

    private sealed record Status(
        [property: JsonPropertyName("executed_height")] ulong Height = 0,
        [property: JsonPropertyName("halted")] bool IsHalted = false,
        [property: JsonPropertyName("quorum_reachable")] bool HasQuorum = true,
        [property: JsonPropertyName("caught_up")] bool HasCaughtUp = true);

    /// <summary>The last block in which this client has seen a transaction of its own.</summary>
    public ulong Written
    {
        get
        {
            lock (_lock)
                return _written;
        }
    }

    /// <summary>Returns a recent verdict, or asks the node.</summary>
    public async Task<Verdict> CheckAsync(Connection node, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            if (_verdicts.TryGetValue(node, out var known) && known.Height >= _written &&
                Environment.TickCount64 < known.Expiry)
                return known;
        }
        var (height, fault) = await ProbeAsync(node, Written, cancellationToken).ConfigureAwait(false);
        lock (_lock)
            return _verdicts[node] = new(node, height, fault, Environment.TickCount64 + VerdictMs);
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
