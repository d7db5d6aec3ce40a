// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>
/// Keeps payments on a subchain from a key that was replaced on the parent chain, which the subchain's
/// ledger cannot know. It asks once for each recipient. A main chain has the parent "".
/// </summary>
internal sealed class KeyCheck(KeyCheck.Asker ask, string parent, CancellationToken cancellationToken)
{
    /// <summary>Runs a question on a node.</summary>
    public delegate Task<bool> Asker(Func<Connection, Task<bool>> question);

    private readonly Dictionary<string, string?> _faults = [];
    private bool _isReadable = parent != "";

    /// <summary>Returns "" for a main chain, and null if the client may only submit.</summary>
    public static async Task<string?> AskParentAsync(Connection node, CancellationToken cancellationToken) =>
        await UnlessWithheldAsync(node.ChainStatusAsync(cancellationToken)).ConfigureAwait(false) is { } status
            ? status.Parent ?? "" : null;

    /// <summary>A repeat of the request with this hash must get the first outcome.</summary>
    public async Task<RejectedException?> RefusalAsync(string sender, Payload? payload, string? request)
    {
        if (await FaultAsync(sender, payload).ConfigureAwait(false) is not { } fault ||
            (request is not null && await ask(node => HasRequestAsync(node, sender, request)).ConfigureAwait(false)))
            return null;
        var lead = request is null ? "nothing was sent"
            : "this attempt was not sent, but an earlier one may still run, so keep the request id";
        return new($"{lead}: {fault}", "other_key", null);
    }

    public async Task<RejectedException?> RefusalAsync(List<SignedTransaction> batch)
    {
        for (var i = 0; i < batch.Count && _isReadable; i++)
        {
            var transaction = batch[i];
            if (TryDecode(() => Transaction.Decode(transaction.Raw)) is { } found &&
                await FaultAsync(found.Sender, found.Payload).ConfigureAwait(false) is { } fault &&
                !await IsKnownAsync(transaction).ConfigureAwait(false))
            {
                return new($"transaction {i + 1} of {batch.Count} stops the batch; an earlier call may have " +
                    $"sent some of it, so do not sign it again: {fault}", "other_key", null);
            }
        }
        return null;
    }

    /// <summary>To reject what the node has already would invite a second payment.</summary>
    public async Task<bool> IsKnownAsync(SignedTransaction transaction) =>
        TryDecode(() => Transaction.Decode(transaction.Raw)) is { } found && await ask(async node =>
            (found.RequestId is { } request &&
                await HasRequestAsync(node, found.Sender, request.Id).ConfigureAwait(false)) ||
            (await node.TxGetAsync(found.Id, cancellationToken).ConfigureAwait(false)).Where != "unknown")
            .ConfigureAwait(false);

    // In this order, an attempt that becomes final meanwhile is not missed.
    private async Task<bool> HasRequestAsync(Connection node, string sender, string request)
    {
        try
        {
            if ((await node.TxWaitingAsync(sender, request, cancellationToken).ConfigureAwait(false)).Tx is not null)
                return true;
        }
        catch (RpcException)
        {
            // An older node or a light node cannot tell.
        }
        return (await node.LedgerRequestAsync(sender, request, cancellationToken: cancellationToken)
            .ConfigureAwait(false)).Value is not null;
    }

    // Returns null if the node denies the question, does not run the chain or lacks the method. Any other
    // failure says nothing about the keys.
    private static async Task<T?> UnlessWithheldAsync<T>(Task<T> answer) where T : class
    {
        try
        {
            return await answer.ConfigureAwait(false);
        }
        catch (VTChainException error) when ((error is AccessException ? error.InnerException : error)
            is RpcException { Code: RpcCode.Denied or RpcCode.NotFound or RpcCode.Method })
        {
            return null;
        }
    }

    // The node judges what this release cannot decode.
    private static T? TryDecode<T>(Func<T> decode) where T : class
    {
        try
        {
            return decode();
        }
        catch (InputException)
        {
            return null;
        }
    }

    private static IEnumerable<string> RecipientsOf(Payload? payload) => payload switch
    {
        TxCompound compound => compound.Actions.SelectMany(action => Schema.PayloadType(action.Kind) is { } type
            ? RecipientsOf(TryDecode(() => (Payload)ChainRecord.Decode(type, action.Payload))) : []),
        { PaidAccount: { } to } => [to],
        _ => [],
    };

    private static bool IsSame(string one, string other) =>
        Addresses.Parse(one).AsSpan().SequenceEqual(Addresses.Parse(other));

    // Describes the first recipient that must not be paid.
    private async Task<string?> FaultAsync(string sender, Payload? payload)
    {
        foreach (var to in RecipientsOf(payload))
        {
            // A contract has no key, and a conversion pays nobody else.
            if (!_isReadable || Addresses.Parse(to)[0] == 0 || IsSame(to, sender))
                continue;
            if (!_faults.ContainsKey(to))
                _isReadable = await ask(node => CompareKeysAsync(node, to)).ConfigureAwait(false);
            if (_faults.GetValueOrDefault(to) is { } fault)
                return fault;
        }
        return null;
    }

    // Records the account's fault, and returns false if the node withholds the parent.
    private async Task<bool> CompareKeysAsync(Connection node, string account)
    {
        var there = await UnlessWithheldAsync(node.CallOnAsync<ApiMovesKeyResult>(parent, "moves.key",
            new Dictionary<string, object?> { ["account"] = account }, cancellationToken)).ConfigureAwait(false);
        if (there?.Value is not { } entry)
        {
            _faults[account] = null;
            return there is not null;
        }
        // A chain below rule version 3 denies the question, and has only original keys.
        var here = await UnlessWithheldAsync(node.MovesKeyAsync(account, cancellationToken: cancellationToken))
            .ConfigureAwait(false);
        var chain = node.Options.Chain;
        _faults[account] = IsSame(entry.Key, here?.Value?.Key ?? account) ? null :
            $"{account} has replaced its key on {parent}, but another key, which may be lost or stolen, rules " +
            $"on {chain}; have its owner run `vtchain account rotate --chain {chain} --key OLD --to NEW`, or " +
            "use OtherKey or SubmitManyUncheckedAsync if you trust that key";
        return true;
    }
}
