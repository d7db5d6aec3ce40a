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

    /// <summary>
    /// Throws an <see cref="UnavailableException"/> unless the node is healthy. With <c>warn</c>, an
    /// unhealthy node passes, and each new verdict on it is reported; then only a read needs the
    /// client's writes.
    /// </summary>
    public async Task CheckAsync(Connection node, bool isSubmission, Action<UnavailableException>? warn,
        CancellationToken cancellationToken)
    {
        ulong written;
        lock (_lock)
        {
            written = warn is not null && isSubmission ? 0 : _written;
            if (_verdicts.TryGetValue(node, out var known) && known.Height >= written &&
                Environment.TickCount64 < known.Expiry)
                return;
        }
        var (height, fault) = await ProbeAsync(node, written, cancellationToken).ConfigureAwait(false);
        if (fault is not null && warn is null)
            throw node.Unavailable(fault);
        if (height < written)
            throw node.Unavailable($"it is at block {height}, but this client has written to block {written}");
        lock (_lock)
            _verdicts[node] = (height, Environment.TickCount64 + VerdictMs);
        if (fault is not null)
            warn?.Invoke(node.Unavailable(fault));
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

    private static async Task<(ulong Height, string? Fault)> ProbeAsync(Connection node, ulong written,
        CancellationToken cancellationToken)
    {
        try
        {
            var status = await node.CallAsync<Status>("chain.status",
                new Dictionary<string, object?>(), cancellationToken).ConfigureAwait(false);
            return (status.Height, status switch
            {
                { IsHalted: true } => "its chain is halted",
                { HasQuorum: false } => "it cannot reach a quorum of validators",
                { HasCaughtUp: false } => "it has not caught up yet",
                _ => null,
            });
        }
        catch (VTChainException error) when (error is AccessException or RpcException)
        {
            return (written, null); // The client may have only the right to submit.
        }
    }
}
