// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>The nonces of one account, for any number of concurrent senders.</summary>
internal sealed class Nonces
{
    private readonly Lock _lock = new();
    private readonly HashSet<ulong> _inFlight = [];
    // Every lower nonce is final, whatever a lagging node says.
    private ulong _floor;

    /// <summary>
    /// A sender holds this until a node has taken its transaction, so that a rejection leaves no
    /// gap that would block later ones.
    /// </summary>
    public SemaphoreSlim Turn { get; } = new(1);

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
