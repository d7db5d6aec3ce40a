// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>
/// Keeps payments on a subchain from a key that was replaced on the parent chain, which the subchain's
/// ledger cannot know. It asks one node, once for each recipient.
/// </summary>
internal sealed class KeyCheck(Connection node, string parent, CancellationToken cancellationToken)
{
    private readonly Dictionary<string, bool> _verdicts = [];
    private bool _isReadable = true;

    /// <summary>A repeat of the request with this hash must get the first outcome.</summary>
    public async Task<RejectedException?> RefusalAsync(string sender, Payload? payload, string? request)
    {
        foreach (var to in RecipientsOf(payload))
        {
            if (!await IsExposedAsync(sender, to).ConfigureAwait(false))
                continue;
            if (request is not null && (await node.LedgerRequestAsync(sender, request,
                cancellationToken: cancellationToken).ConfigureAwait(false)).Value is not null)
                break;
            var chain = node.Options.Chain;
            return new($"nothing was sent, because {to} has replaced its key on {parent}, but its original " +
                $"key, which may be lost or stolen, still rules on {chain}; have its owner run `vtchain " +
                $"account rotate --chain {chain} --key ORIGINAL --to NEW`, or use OtherKey or " +
                "SubmitManyUncheckedAsync if you trust that key", "other_key", null);
        }
        return null;
    }

    /// <summary>To reject what the node has already would invite a second payment.</summary>
    public async Task<RejectedException?> RefusalAsync(SignedTransaction transaction)
    {
        if (TryDecode(() => Transaction.Decode(transaction.Raw)) is not { } found ||
            await RefusalAsync(found.Sender, found.Payload, found.RequestId?.Id).ConfigureAwait(false)
                is not { } refusal)
            return null;
        var status = await node.TxGetAsync(found.Id, cancellationToken).ConfigureAwait(false);
        return status.Where == "unknown" ? refusal : null;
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

    private async Task<bool> IsExposedAsync(string sender, string to)
    {
        // A contract has no key, and a conversion pays nobody else.
        if (!_isReadable || Addresses.Parse(to)[0] == 0 || IsSame(to, sender))
            return false;
        if (_verdicts.TryGetValue(to, out var verdict))
            return verdict;
        return _verdicts[to] = await IsReplacedAsync(to).ConfigureAwait(false) &&
            await OriginalRulesAsync(to).ConfigureAwait(false);
    }

    private async Task<bool> IsReplacedAsync(string account)
    {
        try
        {
            var entry = await node.CallOnAsync<ApiMovesKeyResult>(parent, "moves.key",
                new Dictionary<string, object?> { ["account"] = account }, cancellationToken).ConfigureAwait(false);
            return entry.Value is { } value && !IsSame(value.Key, account);
        }
        // A parent that cannot be read must not get in the way of a payment.
        catch (VTChainException)
        {
            _isReadable = false;
            return false;
        }
    }

    private async Task<bool> OriginalRulesAsync(string account)
    {
        try
        {
            var keys = await node.AccountsGetAsync(account, cancellationToken: cancellationToken)
                .ConfigureAwait(false);
            return keys.Value is not { } value || IsSame(value.Key, account);
        }
        // A chain below rule version 3 denies the question, and has only original keys.
        catch (AccessException)
        {
            return true;
        }
    }
}
