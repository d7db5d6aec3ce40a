// SPDX-License-Identifier: Apache-2.0
using System.Diagnostics;

namespace VTChain.Client;

/// <summary>The nonces of one account, for any number of concurrent senders.</summary>
internal sealed class Nonces
{
    private readonly Lock _lock = new();
    private readonly HashSet<ulong> _inFlight = [];
    // Every lower nonce is final, whatever a lagging node says.
    private ulong _floor;
    // When a node last took a transaction in its turn.
    private long _takenAt = Stopwatch.GetTimestamp();

    /// <summary>
    /// A sender holds this until a node has taken its transaction, so that a rejection leaves no
    /// gap that would block later ones.
    /// </summary>
    private SemaphoreSlim Turn { get; } = new(1);

    /// <summary>Gives up once it has waited for the timeout without a node taking a transaction.</summary>
    public async Task BeginTurnAsync(int timeoutMs, CancellationToken cancellationToken)
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        // It is a single wait, because a repeated one would lose its place in the queue.
        var turn = Turn.WaitAsync(waiting.Token);
        var left = TimeSpan.FromMilliseconds(timeoutMs);
        do
        {
            await turn.WaitAsync(left, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            left = TimeSpan.FromMilliseconds(timeoutMs) - Stopwatch.GetElapsedTime(Volatile.Read(ref _takenAt));
        }
        while (!turn.IsCompleted && left > TimeSpan.Zero);
        waiting.Cancel();
        await turn.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (turn.IsCompletedSuccessfully)
            return;
        cancellationToken.ThrowIfCancellationRequested();
        throw new UnavailableException("no node took an earlier transaction of this key within the timeout, " +
            "so this one was not signed; send it again");
    }

    public void MarkTaken() => Volatile.Write(ref _takenAt, Stopwatch.GetTimestamp());

    public void EndTurn() => Turn.Release();

    /// <summary>Reserves the lowest free nonce, given the next one according to a node.</summary>
    public ulong Reserve(ulong reported)
    {
        lock (_lock)
        {
            var nonce = Math.Max(reported, _floor);
            while (!_inFlight.Add(nonce))
                nonce++;
            return nonce;
        }
    }

    public void Release(ulong nonce, bool isFinal)
    {
        lock (_lock)
        {
            _inFlight.Remove(nonce);
            if (isFinal)
                _floor = Math.Max(_floor, nonce + 1);
        }
    }
}
