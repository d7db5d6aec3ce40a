// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>Selects the entries of a statement.</summary>
public sealed record StatementOptions
{
    /// <summary>An id, ISSUER/SYMBOL or a native symbol; by default the chain's token.</summary>
    public string? Asset { get; init; }

    /// <summary>The start of the period.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The first moment after the period.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>How many entries one request fetches, from 1 to 1000.</summary>
    public int PageSize { get; init; } = 1000;
}

/// <summary>
/// The credits and debits of an account in one asset, oldest first, up to the block that was the newest
/// when it was opened. Enumerating it fetches pages. Threads may share it.
/// </summary>
public sealed class Statement : IAsyncEnumerable<ApiAccountStatementResultEntriesItem>
{
    private readonly Transport _transport;
    private readonly Query _query;
    private readonly ApiAccountStatementResult _first;
    // The newest entry, whose page fixes the closing balance and the last block.
    private readonly ApiAccountStatementResult _end;

    private sealed record Query(string Address, StatementOptions Options)
    {
        public Task<ApiAccountStatementResult> AskAsync(Connection node, string? page, bool isEnd,
            CancellationToken cancellationToken) =>
            node.AccountStatementAsync(Address, Options.Asset is { } asset ? ChainClient.AssetParameter(asset) : null,
                Options.From?.ToUnixTimeMilliseconds(),
                Options.To?.ToUnixTimeMilliseconds(), isEnd, page, isEnd ? 1 : Options.PageSize, cancellationToken);
    }

    private Statement(Transport transport, Query query, ApiAccountStatementResult first,
        ApiAccountStatementResult end) =>
        (_transport, _query, _first, _end) = (transport, query, first, end);

    /// <summary>The balance before the first entry, in whole units.</summary>
    public BigDecimal Opening => BigDecimal.Parse(_first.Opening);

    /// <summary>The balance after the last entry, in whole units.</summary>
    public BigDecimal Closing => BigDecimal.Parse(_end.Closing);

    /// <summary>The first height whose entries the node has. Earlier ones are in the opening balance.</summary>
    public ulong CompleteFrom => _first.CompleteFrom;

    public async IAsyncEnumerator<ApiAccountStatementResultEntriesItem> GetAsyncEnumerator(
        CancellationToken cancellationToken = default)
    {
        for (var page = _first; ; page = await AfterAsync(page, cancellationToken).ConfigureAwait(false))
        {
            foreach (var entry in page.Entries)
            {
                if (entry.Height > LastHeight(_end))
                    yield break;
                yield return entry;
            }
            if (page.Next is null)
                yield break;
        }
    }

    internal static Task<Statement> OpenAsync(Transport transport, string address, StatementOptions options,
        CancellationToken cancellationToken) => transport.RunAsync(async node =>
        {
            var query = new Query(address, options);
            var end = await query.AskAsync(node, null, isEnd: true, cancellationToken).ConfigureAwait(false);
            var first = await query.AskAsync(node, null, isEnd: false, cancellationToken).ConfigureAwait(false);
            return new Statement(transport, query, first, end);
        }, cancellationToken);

    private static ulong LastHeight(ApiAccountStatementResult page) =>
        page.Entries.Count == 0 ? 0 : page.Entries[^1].Height;

    private Task<ApiAccountStatementResult> AfterAsync(ApiAccountStatementResult page,
        CancellationToken cancellationToken) => _transport.RunAsync(async node =>
        {
            var next = await _query.AskAsync(node, page.Next, isEnd: false, cancellationToken).ConfigureAwait(false);
            return next.Height >= Math.Max(_end.Height, LastHeight(_end)) && next.Opening == page.Closing &&
                next.CompleteFrom <= LastHeight(page) ? next
                : throw node.Unavailable("it lacks entries of this statement, as it is behind or has pruned them");
        }, cancellationToken);
}
