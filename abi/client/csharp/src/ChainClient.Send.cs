// SPDX-License-Identifier: Apache-2.0
using System.Collections.Concurrent;

namespace VTChain.Client;

// The way of a transaction: gas, fee, nonce, one signature, delivery and outcome.
public sealed partial class ChainClient
{
    private static readonly string NoSponsor = Addresses.Format(new byte[Addresses.Size]);

    private readonly ConcurrentDictionary<string, Nonces> _nonces = new();
    private string? _chainId;

    /// <summary>Signs a transaction of any kind, exactly once, and waits for finality.</summary>
    /// <exception cref="RejectedException">The chain did not take it.</exception>
    /// <exception cref="ExecutionException">It failed, in a block or in the simulation.</exception>
    /// <exception cref="OutcomeUnknownException">It may still execute, even if you cancelled.</exception>
    /// <exception cref="OperationCanceledException">You cancelled, and no node has it.</exception>
    public async Task<Outcome> SendAsync(ISigner signer, Payload payload, SendOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        options ??= new();
        if (options.Sponsor is { } sponsor)
            payload = new TxCompound { Sponsor = sponsor, Actions = ActionsOf(payload) };
        var sender = Addresses.Of(signer);
        var (gas, fee) = await PriceAsync(sender, payload, options, cancellationToken)
            .ConfigureAwait(false);
        var nonces = _nonces.GetOrAdd(sender, _ => new());
        var (nonce, transaction) = await EnterPoolAsync(nonces, signer, payload, gas, fee, options,
            cancellationToken).ConfigureAwait(false);
        try
        {
            var outcome = await WaitAsync(transaction, options.Wait, cancellationToken)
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

    /// <summary>Sends up to 64 actions in one transaction: all take effect, or none does.</summary>
    /// <inheritdoc cref="SendAsync(ISigner, Payload, SendOptions?, CancellationToken)" path="/exception"/>
    public Task<Outcome> SendAsync(ISigner signer, IEnumerable<ActionPayload> actions,
        SendOptions? options = null, CancellationToken cancellationToken = default) =>
        SendAsync(signer, new TxCompound { Sponsor = NoSponsor, Actions = [.. actions.SelectMany(ActionsOf)] },
            options, cancellationToken);

    /// <summary>Submits a transaction that no node has seen yet, and returns at a stage.</summary>
    public Task<ApiTxSubmitResult> SubmitAsync(SignedTransaction transaction,
        ApiStage stage = ApiStage.Received, CancellationToken cancellationToken = default) =>
        new Delivery(_transport, transaction, mayBeHeld: false).RunAsync(stage, cancellationToken);

    /// <summary>Submits transactions that no node has seen yet, in binary batches.</summary>
    /// <returns>
    /// In their order, null for each that a node has received, and otherwise the exception of
    /// <see cref="SubmitAsync"/>. Nothing more is sent after one that is no rejection, or after a
    /// cancellation.
    /// </returns>
    public Task<IReadOnlyList<VTChainException?>> SubmitManyAsync(
        IEnumerable<SignedTransaction> transactions, CancellationToken cancellationToken = default) =>
        Batch.DeliverAsync(_transport, transactions, cancellationToken);

    /// <summary>Settles a transaction that may have been sent. It is safe to repeat.</summary>
    public async Task<Outcome> WaitAsync(SignedTransaction transaction,
        Finality finality = Finality.Final, CancellationToken cancellationToken = default)
    {
        var delivery = new Delivery(_transport, transaction, mayBeHeld: true);
        var stage = finality == Finality.Final ? ApiStage.Final : ApiStage.Executed;
        var result = await delivery.RunAsync(stage, cancellationToken).ConfigureAwait(false);
        // A light node reports a receipt only when the next block has proven it.
        if (result.Receipt is null)
            result = await delivery.RunAsync(ApiStage.Executed, cancellationToken).ConfigureAwait(false);
        if (result is not { Receipt: { } receipt, Height: { } height, Index: { } index })
            throw new OutcomeUnknownException(transaction, new VTChainException("the node gave no receipt"));
        ExecutionException.ThrowIfFailed(receipt.Code, receipt.Text, result.Run, receipt);
        return new(result.Id, height, index, receipt, result.Run);
    }

    private static IReadOnlyList<ActionRecord> ActionsOf(Payload payload) => payload switch
    {
        TxCompound compound => compound.Actions,
        ActionPayload and not TxInvoke { Act: not TxInvokeAct.Call } =>
            [new() { Kind = payload.TransactionKind, Payload = payload.Encode() }],
        _ => throw new InputException(
            $"this {payload.GetType().Name} must be a transaction of its own, without a sponsor"),
    };

    private async Task<(ulong Gas, UInt128 Fee)> PriceAsync(string sender, Payload payload,
        SendOptions options, CancellationToken cancellationToken)
    {
        var encoded = Wire.Hex(payload.Encode());
        var gas = options.GasLimit ??
            await EstimateGasAsync(sender, payload, options.ValidFor, cancellationToken)
                .ConfigureAwait(false);
        if (options.Fee is { } fee)
            return (gas, (await ToUnitsAsync(fee, GasAsset, cancellationToken).ConfigureAwait(false)).Units);
        var least = await Rpc.TxFeeAsync(payload.TransactionKind, encoded,
            gas == 0 ? null : long.CreateSaturating(gas), cancellationToken: cancellationToken).ConfigureAwait(false);
        return (gas, BigDecimal.Parse(least.Units).ToUnits(0));
    }

    private async Task<ulong> EstimateGasAsync(string sender, Payload payload, ulong validFor,
        CancellationToken cancellationToken)
    {
        if (payload is TxCompound)
        {
            var trial = await Rpc.TxSimulateAsync(sender, Wire.Hex(payload.Encode()),
                cancellationToken: cancellationToken).ConfigureAwait(false);
            ExecutionException.ThrowIfFailed(trial.Code, trial.Text, trial.Run);
            return Salt.Estimate(trial.GasEstimate, trial.GasUsed, validFor);
        }
        if (payload is TxInvoke invoke)
        {
            var trial = await Rpc.ContractSimulateAsync(invoke.Contract, invoke.Code, caller: sender,
                input: Wire.Hex(invoke.Input.Bytes.Span), asset: invoke.Asset, units: $"{invoke.Amount}",
                cancellationToken: cancellationToken).ConfigureAwait(false);
            ExecutionException.ThrowIfFailed(trial.Code, trial.Text, trial.Run);
            return Salt.Estimate(trial.GasEstimate, trial.GasUsed, validFor);
        }
        return 0;
    }

    // The nonce stays reserved if a node has taken the transaction.
    private async Task<(ulong Nonce, SignedTransaction Transaction)> EnterPoolAsync(Nonces nonces,
        ISigner signer, Payload payload, ulong gas, UInt128 fee, SendOptions options,
        CancellationToken cancellationToken)
    {
        ulong? nonce = null;
        await nonces.Turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var (status, reported) = await _transport.RunAsync(
                node => AskNonceAsync(node, Addresses.Of(signer), cancellationToken),
                cancellationToken).ConfigureAwait(false);
            nonce = nonces.Reserve(reported);
            var validUntil = options.ValidFor == 0 ? 0 : status.FinalHeight + options.ValidFor;
            var envelope = Salt.Apply(new(status.ChainId, nonce.Value, validUntil, gas, fee), payload);
            var transaction = await Transaction.SignAsync(signer, payload, envelope, cancellationToken)
                .ConfigureAwait(false);
            if (options.OnSigned is { } onSigned)
                await onSigned(transaction).ConfigureAwait(false);
            await SubmitAsync(transaction, ApiStage.Received, cancellationToken).ConfigureAwait(false);
            return (nonce.Value, transaction);
        }
        catch when (nonce is not null)
        {
            nonces.Release(nonce.Value, isFinal: false);
            throw;
        }
        finally
        {
            nonces.Turn.Release();
        }
    }

    private async Task<(ApiChainStatusResult, ulong)> AskNonceAsync(Connection node, string sender,
        CancellationToken cancellationToken)
    {
        var status = await node.ChainStatusAsync(cancellationToken).ConfigureAwait(false);
        Interlocked.CompareExchange(ref _chainId, status.ChainId, null);
        if (status.ChainId != _chainId)
            throw new AccessException($"{node.Url} serves the chain {status.ChainId}, not {_chainId}");
        var account = await node.AccountGetAsync(sender, count: 1,
            cancellationToken: cancellationToken).ConfigureAwait(false);
        return (status, account.NextNonce ?? throw node.Unavailable("it has not caught up yet"));
    }
}
