// SPDX-License-Identifier: Apache-2.0
using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;

namespace VTChain.Client;

// The way of a transaction: gas, fee, a request id or a nonce, signature, delivery and outcome.
public sealed partial class ChainClient
{
    private const uint ValidForDefault = 1000;
    // A proposal lasts as long as the chain allows, but at most a day.
    private const double ProposalMsMax = 86_400_000;
    private const double ClockMarginMs = 60_000;
    private const int ResignPauseFirstMs = 100;
    private const int ResignPauseMaxMs = 2000;
    // A node further ahead could keep a transaction until the ledger has forgotten its key.
    private const long NodeLeadMaxMs = 7_200_000;

    private static readonly string NoSponsor = Addresses.Format(new byte[Addresses.Size]);
    // The limit for a random id, and the least that a chain may set for a key.
    private static readonly TimeSpan ExpiryAlways = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<string, Nonces> _nonces = new();
    private string? _chainId;

    // What a node says about its chain, and the time there.
    private sealed record Chain(ApiChainStatusResult Status, long NowMs);

    // Everything but the guard.
    private sealed record Draft(string Sender, Payload Payload, SendOptions Options, ulong Gas, UInt128 Fee,
        bool IsRepeat)
    {
        public Envelope WithRequestId(Chain chain)
        {
            var expiryMs = (long)Options.Expiry.TotalMilliseconds;
            var request = Options.RequestId is { } key
                ? TransactionRequestId.OfKey(key, chain.NowMs + Salt.Expiry(Payload, expiryMs))
                : TransactionRequestId.Random(chain.NowMs + expiryMs);
            return Envelope.Of(chain.Status.ChainId, request, Gas, Fee);
        }

        public Envelope WithNonce(Chain chain, ulong nonce) => new(chain.Status.ChainId, nonce,
            chain.Status.FinalHeight + (Options.ValidFor == 0 ? ValidForDefault : Options.ValidFor), Gas, Fee);

        public async Task<SignedTransaction> SignAsync(ISigner signer, Envelope envelope,
            CancellationToken cancellationToken)
        {
            var transaction = await Transaction.SignAsync(signer, Payload, envelope, cancellationToken)
                .ConfigureAwait(false);
            if (Options.OnSigned is { } onSigned)
                await onSigned(transaction).ConfigureAwait(false);
            return transaction;
        }
    }

    /// <summary>
    /// Sends a transaction of any kind, and waits for finality. By default it has a random request id, and
    /// expires after 5 minutes.
    /// </summary>
    /// <exception cref="RejectedException">The chain did not take it.</exception>
    /// <exception cref="ExecutionException">It failed, in a block or in the simulation.</exception>
    /// <exception cref="OutcomeUnknownException">It may still execute, even if you cancelled.</exception>
    /// <exception cref="OperationCanceledException">You cancelled, and no node has it.</exception>
    public async Task<Outcome> SendAsync(ISigner signer, Payload payload, SendOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        var draft = await DraftAsync(Addresses.Of(signer), MultisigAccount.SignaturesOf(signer), payload,
            options ?? new(), cancellationToken).ConfigureAwait(false);
        return await (draft.Options.WantsNonce ? SendWithNonceAsync(signer, draft, cancellationToken)
            : SendWithRequestIdAsync(signer, draft, cancellationToken)).ConfigureAwait(false);
    }

    /// <summary>Sends up to 64 actions in one transaction: all take effect, or none does.</summary>
    /// <inheritdoc cref="SendAsync(ISigner, Payload, SendOptions?, CancellationToken)" path="/exception"/>
    public Task<Outcome> SendAsync(ISigner signer, IEnumerable<ActionPayload> actions,
        SendOptions? options = null, CancellationToken cancellationToken = default) =>
        SendAsync(signer, new TxCompound { Sponsor = NoSponsor, Actions = [.. actions.SelectMany(ActionsOf)] },
            options, cancellationToken);

    /// <summary>
    /// Prepares a transaction for the members of an account to sign. Signatures take time to collect, so
    /// by default it expires after about a day. With your own request id the default is 5 minutes, because
    /// a retry must expire before the ledger forgets the first attempt.
    /// </summary>
    public async Task<Proposal> ProposeAsync(MultisigAccount account, Payload payload,
        SendOptions? options = null, CancellationToken cancellationToken = default)
    {
        options ??= new();
        if (!options.WantsNonce && options.RequestId is null)
        {
            options = options with
            {
                // Only a key may outlast ten minutes, so the random id is given as one.
                RequestId = RandomNumberGenerator.GetHexString(32),
                RequestExpiry = options.RequestExpiry ?? TimeSpan.FromMilliseconds(
                    Math.Min(await RequestMemoryMsAsync(cancellationToken).ConfigureAwait(false), ProposalMsMax) -
                    ClockMarginMs),
            };
        }
        var draft = await DraftAsync(account.Address, account.Threshold, payload, options,
            cancellationToken).ConfigureAwait(false);
        if (draft.Options.RequestId is not null)
        {
            await CheckExpiryAsync(draft.Options, cancellationToken).ConfigureAwait(false);
            return Proposal.Create(account, draft.Payload,
                draft.WithRequestId(await AskChainAsync(cancellationToken).ConfigureAwait(false)));
        }
        var (chain, nonce) = await AskNonceAsync(draft, cancellationToken).ConfigureAwait(false);
        return Proposal.Create(account, draft.Payload, draft.WithNonce(chain, nonce));
    }

    /// <summary>Submits a transaction that no node has seen yet, and returns at a stage.</summary>
    /// <exception cref="ExecutionException">The stage is final or later, and it has failed.</exception>
    public async Task<ApiTxSubmitResult> SubmitAsync(SignedTransaction transaction,
        ApiStage stage = ApiStage.Received, CancellationToken cancellationToken = default)
    {
        var result = await new Delivery(_transport, transaction, mayBeHeld: false).RunAsync(stage, cancellationToken)
            .ConfigureAwait(false);
        if (stage is ApiStage.Final or ApiStage.Executed && result.Receipt?.Code != "done")
            await WaitAsync(transaction, Finality.Final, cancellationToken).ConfigureAwait(false);
        return result;
    }

    /// <summary>Submits transactions that no node has seen yet, in binary batches.</summary>
    /// <returns>
    /// In their order, null for each that a node has received, and otherwise the exception of
    /// <see cref="SubmitAsync"/>. Nothing more is sent after one that is no rejection, or after a
    /// cancellation.
    /// </returns>
    public Task<IReadOnlyList<VTChainException?>> SubmitManyAsync(
        IEnumerable<SignedTransaction> transactions, CancellationToken cancellationToken = default) =>
        Batch.DeliverAsync(_transport, transactions, cancellationToken);

    /// <summary>
    /// Submits a transaction that may have been sent, and waits for its outcome. These bytes run at most
    /// once. Until they expire, that may be after a rejection.
    /// </summary>
    public Task<Outcome> WaitAsync(SignedTransaction transaction,
        Finality finality = Finality.Final, CancellationToken cancellationToken = default) =>
        SettleAsync(transaction, finality, mayBeHeld: true, cancellationToken);

    private async Task<Outcome> SettleAsync(SignedTransaction transaction, Finality finality, bool mayBeHeld,
        CancellationToken cancellationToken)
    {
        var delivery = new Delivery(_transport, transaction, mayBeHeld);
        var stage = finality == Finality.Final ? ApiStage.Final : ApiStage.Executed;
        var result = await delivery.RunAsync(stage, cancellationToken).ConfigureAwait(false);
        // A light node reports a receipt only when the next block has proven it.
        if (result.Receipt is null)
            result = await delivery.RunAsync(ApiStage.Executed, cancellationToken).ConfigureAwait(false);
        if (result is not { Receipt: { } receipt, Height: { } height, Index: { } index })
            throw new OutcomeUnknownException(transaction, new VTChainException("the node gave no receipt"));
        ExecutionException.ThrowIfFailed(receipt.Code, receipt.Text, result.Run, receipt);
        return new(result.Id, height, index, receipt, result.Run) { Repeated = result.Repeated == true };
    }

    private static IReadOnlyList<ActionRecord> ActionsOf(Payload payload) => payload switch
    {
        TxCompound compound => compound.Actions,
        ActionPayload and not TxInvoke { Act: not TxInvokeAct.Call } =>
            [new() { Kind = payload.TransactionKind, Payload = payload.Encode() }],
        _ => throw new InputException(
            $"this {payload.GetType().Name} must be a transaction of its own, without a sponsor"),
    };

    private async Task<Outcome> SendWithRequestIdAsync(ISigner signer, Draft draft,
        CancellationToken cancellationToken)
    {
        await CheckExpiryAsync(draft.Options, cancellationToken).ConfigureAwait(false);
        var clock = Stopwatch.StartNew();
        for (var pause = ResignPauseFirstMs; ; pause = Math.Min(2 * pause, ResignPauseMaxMs))
        {
            var chain = await AskChainAsync(cancellationToken).ConfigureAwait(false);
            var transaction = await draft.SignAsync(signer, draft.WithRequestId(chain), cancellationToken)
                .ConfigureAwait(false);
            try
            {
                return await SettleAsync(transaction, draft.Options.Wait, draft.IsRepeat, cancellationToken)
                    .ConfigureAwait(false);
            }
            // Only a key makes a second signature safe.
            catch (RejectedException error) when (error.Code == "request_expired" &&
                draft.Options.RequestId is not null && !_transport.IsOver(clock))
            {
                // Each expired attempt makes an idle chain produce a block.
                await Task.Delay(pause, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    // The chain would refuse such an expiry only after everyone has signed.
    private async Task CheckExpiryAsync(SendOptions options, CancellationToken cancellationToken)
    {
        if (options.Expiry <= ExpiryAlways)
            return;
        if (options.RequestId is null)
            throw new InputException("RequestExpiry may be at most 10 minutes; for more, give a RequestId");
        var limitMs = await RequestMemoryMsAsync(cancellationToken).ConfigureAwait(false);
        if (options.Expiry.TotalMilliseconds > limitMs)
        {
            throw new InputException(
                $"RequestExpiry may be at most {(long)limitMs / 1000} seconds, which is chain.request_memory");
        }
    }

    private async Task<double> RequestMemoryMsAsync(CancellationToken cancellationToken)
    {
        string limit;
        try
        {
            var found = await Rpc.ChainParamsAsync(cancellationToken).ConfigureAwait(false);
            limit = found.Parameters.FirstOrDefault(one => one.Name == "chain.request_memory")?.Value ?? "";
        }
        // A light node may not know the limit.
        catch (RpcException)
        {
            return double.PositiveInfinity;
        }
        var (digits, unitMs) = limit switch
        {
            [.. var count, 'm', 's'] => (count, 1),
            [.. var count, 's'] => (count, 1000),
            [.. var count, 'm'] => (count, 60_000),
            [.. var count, 'h'] => (count, 3_600_000),
            [.. var count, 'd'] => (count, 86_400_000),
            _ => ("", 0),
        };
        return double.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number * unitMs : double.PositiveInfinity;
    }

    private async Task<Outcome> SendWithNonceAsync(ISigner signer, Draft draft, CancellationToken cancellationToken)
    {
        var nonces = _nonces.GetOrAdd(Addresses.Of(signer), _ => new());
        var (nonce, transaction) = await EnterPoolAsync(nonces, signer, draft, cancellationToken)
            .ConfigureAwait(false);
        try
        {
            var outcome = await WaitAsync(transaction, draft.Options.Wait, cancellationToken)
                .ConfigureAwait(false);
            nonces.Release(nonce, isFinal: true);
            return outcome;
        }
        catch (Exception error)
        {
            nonces.Release(nonce, isFinal: error is ExecutionException);
            throw;
        }
    }

    private async Task<Draft> DraftAsync(string sender, int signatures, Payload payload,
        SendOptions options, CancellationToken cancellationToken)
    {
        options.Check();
        if (options.Sponsor is { } sponsor)
            payload = new TxCompound { Sponsor = sponsor, Actions = ActionsOf(payload) };
        var encoded = Wire.Hex(payload.Encode());
        var gas = options.GasLimit ?? (payload is not (TxCompound or TxInvoke) ? 0
            : await _transport.RunAsync(node => EstimateGasAsync(node, sender, payload, options, cancellationToken),
                cancellationToken).ConfigureAwait(false));
        var draft = new Draft(sender, payload, options, Salt.Gas(payload, gas ?? 0, options), 0, IsRepeat: gas is null);
        if (options.Fee is { } fee)
        {
            var (_, units) = await ToUnitsAsync(fee, GasAsset, cancellationToken).ConfigureAwait(false);
            return draft with { Fee = units };
        }
        var least = await Rpc.TxFeeAsync(payload.TransactionKind, encoded,
            draft.Gas == 0 ? null : long.CreateSaturating(draft.Gas), signatures == 1 ? null : signatures,
            cancellationToken).ConfigureAwait(false);
        return draft with { Fee = BigDecimal.Parse(least.Units).ToUnits(0) };
    }

    // A repeat may fail only because its first attempt has run. Then the result is null, and tx.submit
    // will tell.
    private static async Task<ulong?> EstimateGasAsync(Connection node, string sender, Payload payload,
        SendOptions options, CancellationToken cancellationToken)
    {
        try
        {
            return await SimulateAsync(node, sender, payload, cancellationToken).ConfigureAwait(false);
        }
        catch (VTChainException error)
            when (options.RequestId is { } key && error is ExecutionException or RejectedException or RpcException)
        {
            var first = await node.LedgerRequestAsync(sender, TransactionRequestId.HashKey(key),
                cancellationToken: cancellationToken).ConfigureAwait(false);
            if (first.Value is null)
                throw;
            return null;
        }
    }

    private static async Task<ulong> SimulateAsync(Connection node, string sender, Payload payload,
        CancellationToken cancellationToken)
    {
        if (payload is TxInvoke invoke)
        {
            var call = await node.ContractSimulateAsync(invoke.Contract, invoke.Code, caller: sender,
                input: Wire.Hex(invoke.Input.Bytes.Span), asset: invoke.Asset, units: $"{invoke.Amount}",
                cancellationToken: cancellationToken).ConfigureAwait(false);
            ExecutionException.ThrowIfFailed(call.Code, call.Text, call.Run);
            return call.GasEstimate;
        }
        var trial = await node.TxSimulateAsync(sender, Wire.Hex(payload.Encode()),
            cancellationToken: cancellationToken).ConfigureAwait(false);
        ExecutionException.ThrowIfFailed(trial.Code, trial.Text, trial.Run);
        return trial.GasEstimate;
    }

    // The nonce stays reserved if a node has taken the transaction.
    private async Task<(ulong Nonce, SignedTransaction Transaction)> EnterPoolAsync(Nonces nonces,
        ISigner signer, Draft draft, CancellationToken cancellationToken)
    {
        ulong? nonce = null;
        await nonces.BeginTurnAsync(_transport.TimeoutMs, cancellationToken).ConfigureAwait(false);
        try
        {
            var (chain, reported) = await AskNonceAsync(draft, cancellationToken).ConfigureAwait(false);
            nonce = nonces.Reserve(reported);
            var transaction = await draft.SignAsync(signer, draft.WithNonce(chain, nonce.Value), cancellationToken)
                .ConfigureAwait(false);
            await SubmitAsync(transaction, ApiStage.Received, cancellationToken).ConfigureAwait(false);
            nonces.MarkTaken();
            return (nonce.Value, transaction);
        }
        catch when (nonce is not null)
        {
            nonces.Release(nonce.Value, isFinal: false);
            throw;
        }
        finally
        {
            nonces.EndTurn();
        }
    }

    private Task<(Chain, ulong)> AskNonceAsync(Draft draft, CancellationToken cancellationToken) =>
        _transport.RunAsync(async node =>
        {
            var chain = await AskChainAsync(node, cancellationToken).ConfigureAwait(false);
            var account = await node.AccountGetAsync(draft.Sender, count: 1,
                cancellationToken: cancellationToken).ConfigureAwait(false);
            return (chain, account.NextNonce ?? throw node.Unavailable(
                Health.FaultOf(chain.Status.Halted, chain.Status.QuorumReachable, hasCaughtUp: false)!));
        }, cancellationToken);

    private Task<Chain> AskChainAsync(CancellationToken cancellationToken) =>
        _transport.RunAsync(node => AskChainForExpiryAsync(node, cancellationToken), cancellationToken);

    private async Task<Chain> AskChainForExpiryAsync(Connection node, CancellationToken cancellationToken)
    {
        var chain = await AskChainAsync(node, cancellationToken).ConfigureAwait(false);
        var leadMs = chain.NowMs - DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        if (leadMs > NodeLeadMaxMs)
        {
            throw new AccessException(
                $"{node.Url}: the node's time is {leadMs / 60_000} minutes ahead of this machine's, and an " +
                "expiry allows for 120; correct this machine's clock, or use another node");
        }
        return chain;
    }

    // The last block of an idle chain is old, so its time alone would not do for an expiry.
    private async Task<Chain> AskChainAsync(Connection node, CancellationToken cancellationToken)
    {
        var status = await node.ChainStatusAsync(cancellationToken).ConfigureAwait(false);
        Interlocked.CompareExchange(ref _chainId, status.ChainId, null);
        if (status.ChainId != _chainId)
            throw new AccessException($"{node.Url} serves the chain {status.ChainId}, not {_chainId}");
        return new(status, Math.Max(node.ClockMs, status.FinalTimeMs));
    }
}
