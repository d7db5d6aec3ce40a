// SPDX-License-Identifier: Apache-2.0
using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace VTChain.Client;

/// <summary>A transaction that is final and has succeeded.</summary>
public sealed record Outcome(string Id, ulong Height, ulong Index, ApiReceipt Receipt, ApiRun? Run)
{
    /// <summary>Whether this describes an earlier transaction with the same request id.</summary>
    public bool Repeated { get; init; }
}

/// <summary>
/// The client of one chain. It believes its nodes. Share one among all threads and tasks of a
/// program, because it keeps track of nonces. Its failures are <see cref="VTChainException"/>s.
/// </summary>
public sealed partial class ChainClient : IDisposable
{
    /// <summary>The asset id of every chain's token.</summary>
    public const string TokenAsset = "0000000000000000000000000000000000000000000000000000000000000000";

    /// <summary>The id of the asset that pays fees.</summary>
    public const string GasAsset = "0100000000000000000000000000000000000000000000000000000000000000";

    private const int MigrationPollMs = 250;

    private readonly Transport _transport;
    private readonly ConcurrentDictionary<string, ApiAssetGetResult> _assets = new();

    /// <summary>Makes a client without contacting any node.</summary>
    public ChainClient(IEnumerable<NodeAddress> nodes, ClientOptions? options = null)
    {
        _transport = new(nodes, options ?? new());
        _chainId = options?.ChainId?.ToLowerInvariant();
    }

    /// <summary>Every method of the API, with retries and failover.</summary>
    public RpcMethods Rpc => _transport;

    /// <summary>Returns a balance in whole units.</summary>
    public async Task<BigDecimal> GetBalanceAsync(string address, string asset = TokenAsset,
        CancellationToken cancellationToken = default)
    {
        var balance = await Rpc.BalanceGetAsync(address, AssetParameter(asset),
            cancellationToken: cancellationToken).ConfigureAwait(false);
        return BigDecimal.Parse(balance.Amount);
    }

    /// <summary>Returns the id of an asset, and an amount of it in smallest units.</summary>
    public async Task<(string Asset, UInt128 Units)> ToUnitsAsync(BigDecimal amount,
        string asset = TokenAsset, CancellationToken cancellationToken = default)
    {
        if (!_assets.TryGetValue(asset, out var found))
        {
            _assets[asset] = found = await Rpc.AssetGetAsync(AssetParameter(asset),
                cancellationToken: cancellationToken).ConfigureAwait(false);
        }
        return (found.Id, amount.ToUnits((byte)found.Decimals));
    }

    /// <summary>Makes a payment in whole units without sending it, for use as an action.</summary>
    public async Task<TxTransfer> PrepareTransferAsync(string to, BigDecimal amount,
        string asset = TokenAsset, string memo = "", CancellationToken cancellationToken = default)
    {
        var (id, units) = await ToUnitsAsync(amount, asset, cancellationToken).ConfigureAwait(false);
        return new() { To = to, Asset = id, Amount = units, Memo = memo };
    }

    /// <summary>Pays whole units of an asset, given by its id, as ISSUER/SYMBOL or as a native symbol.</summary>
    /// <inheritdoc cref="SendAsync(ISigner, Payload, SendOptions?, CancellationToken)" path="/exception"/>
    public async Task<Outcome> TransferAsync(ISigner signer, string to, BigDecimal amount,
        string asset = TokenAsset, string memo = "", SendOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        var transfer = await PrepareTransferAsync(to, amount, asset, memo, cancellationToken)
            .ConfigureAwait(false);
        return await SendAsync(signer, transfer, options, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Opens the statement of an account. One of the nodes must be a coordinator.</summary>
    public Task<Statement> GetStatementAsync(string address, StatementOptions? options = null,
        CancellationToken cancellationToken = default) =>
        Statement.OpenAsync(_transport, address, options ?? new(), cancellationToken);

    /// <summary>
    /// Waits for the migration that an upgrade has begun, and returns how many rows it has skipped.
    /// The timeout begins again whenever it advances.
    /// </summary>
    public async Task<ulong> WaitForMigrationAsync(string contract, CancellationToken cancellationToken = default)
    {
        var clock = new Stopwatch();
        for (ulong? rows = null; ; await Task.Delay(MigrationPollMs, cancellationToken).ConfigureAwait(false))
        {
            var found = await Rpc.ContractGetAsync(contract, count: 1,
                cancellationToken: cancellationToken).ConfigureAwait(false);
            if (found.Migration is not { } migration)
                return found.SkippedRows ?? 0;
            if (migration.Error is { } error)
                throw new ContractException(error, "migrating", null);
            if (migration.Rows != rows)
            {
                rows = migration.Rows;
                clock.Restart();
            }
            else if (_transport.IsOver(clock))
            {
                throw new UnavailableException(
                    $"the migration of {contract} does not advance; check the chain's status, and wait again");
            }
        }
    }

    /// <summary>Yields each event once and in order, across reconnections and failovers.</summary>
    /// <param name="start">The first height; by default, the next when the enumeration begins.</param>
    /// <param name="after">The id of the last event that you have processed. It overrides the height.</param>
    /// <param name="proof">Whether the event of a transaction has its proof.</param>
    public async IAsyncEnumerable<ChainEvent> SubscribeAsync(IEnumerable<EventType> types,
        ulong? start = null, string? after = null, bool proof = false,
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        start ??= (await Rpc.ChainStatusAsync(cancellationToken).ConfigureAwait(false)).FinalHeight + 1;
        var subscription = new Subscription(_transport, types, start.Value, after, proof);
        await foreach (var next in subscription.ReadAsync(cancellationToken).ConfigureAwait(false))
            yield return next;
    }

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _transport.Dispose();

    // Turns ISSUER/SYMBOL into the id, because a node knows only native symbols.
    internal static string AssetParameter(string asset) => asset?.Split('/', 2) switch
    {
        [_, ""] => throw new InputException($"'{asset}' lacks a symbol; give ISSUER/SYMBOL"),
        [var issuer, var symbol] =>
            Wire.Hex(Wire.TaggedHash("VTC/asset/1", [.. Addresses.Parse(issuer), .. Wire.Utf8(symbol)])),
        _ => asset!,
    };
}
