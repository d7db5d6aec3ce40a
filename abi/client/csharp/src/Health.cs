// SPDX-License-Identifier: Apache-2.0
using System.Text.Json.Serialization;

namespace VTChain.Client;

/// <summary>Decides whether a node may answer: it is current and has the client's writes.</summary>
internal sealed class Health
{
    private const long VerdictMs = 2000;

    private readonly Lock _lock = new();
    private readonly Dictionary<Connection, (ulong Height, long Expiry)> _verdicts = [];
    private ulong _written;

    private sealed record Status(
        [property: JsonPropertyName("executed_height")] ulong Height = 0,
        [property: JsonPropertyName("halted")] bool IsHalted = false,
        [property: JsonPropertyName("quorum_reachable")] bool HasQuorum = true,
        [property: JsonPropertyName("caught_up")] bool HasCaughtUp = true);

    /// <summary>Throws an <see cref="UnavailableException"/> unless the node is healthy.</summary>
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
        var height = await ProbeAsync(node, written, cancellationToken).ConfigureAwait(false);
        lock (_lock)
            _verdicts[node] = (height, Environment.TickCount64 + VerdictMs);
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
                _verdicts[node] = (Math.Max(known.Height, height), known.Expiry);
        }
    }

    private static async Task<ulong> ProbeAsync(Connection node, ulong written,
        CancellationToken cancellationToken)
    {
        try
        {
            var status = await node.CallAsync<Status>("chain.status",
                new Dictionary<string, object?>(), cancellationToken).ConfigureAwait(false);
            return status switch
            {
                { IsHalted: true } => throw node.Unavailable("its chain is halted"),
                { HasQuorum: false } => throw node.Unavailable("it cannot reach a quorum of validators"),
                { HasCaughtUp: false } => throw node.Unavailable("it has not caught up yet"),
                _ when status.Height < written => throw node.Unavailable(
                    $"it is at block {status.Height}, but this client has written to block {written}"),
                _ => status.Height,
            };
        }
        catch (VTChainException error) when (error is AccessException or RpcException)
        {
            return written; // The client may have only the right to submit.
        }
    }
}
