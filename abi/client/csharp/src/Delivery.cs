// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>
/// Submits the same bytes again and again; the chain executes them at most once. Once any node
/// may hold them, only a proven rejection is a known outcome.
/// </summary>
internal sealed class Delivery(Transport transport, SignedTransaction transaction, bool mayBeHeld)
{
    private const long WaitMsMax = 60_000;

    private bool _mayBeHeld = mayBeHeld;

    public async Task<ApiTxSubmitResult> RunAsync(ApiStage stage, CancellationToken cancellationToken)
    {
        try
        {
            return await transport.SubmitAsync(node => AttemptAsync(node, stage, cancellationToken),
                cancellationToken).ConfigureAwait(false);
        }
        // A cancellation counts too: its caller could take it for a payment that was not made.
        catch (Exception error) when (_mayBeHeld)
        {
            throw new OutcomeUnknownException(transaction, error);
        }
    }

    private async Task<ApiTxSubmitResult> AttemptAsync(Connection node, ApiStage stage,
        CancellationToken cancellationToken)
    {
        var wasSentBefore = _mayBeHeld;
        var waitMs = Math.Min((long)node.Options.RequestTimeout.TotalMilliseconds / 2 + 1, WaitMsMax);
        _mayBeHeld = true;
        try
        {
            var result = await node.TxSubmitAsync(transaction.Raw, stage, waitMs,
                cancellationToken: cancellationToken).ConfigureAwait(false);
            transport.Health.RecordWrite(node, result.Height ?? 0);
            return result;
        }
        catch (AccessException)
        {
            _mayBeHeld = wasSentBefore;
            throw;
        }
        catch (VTChainException error) when (error is RejectedException or RpcException)
        {
            var code = (error as RejectedException)?.Code;
            // These two say that an attempt under this request id may run, or may have run.
            _mayBeHeld = code is "request_pending" or "request_forgotten" ||
                (wasSentBefore && !await IsProvenAsync(code, node, cancellationToken).ConfigureAwait(false));
            // Another node may hold what this one rejects, and the other two rejections pass
            // when the sender's earlier transactions are final.
            if (_mayBeHeld || code is "pool_sender_full" or "nonce_gap")
                throw node.Unavailable(error.Message, error);
            throw;
        }
    }

    // Whether the rejection shows that a new transaction cannot repeat the effect of this one. A
    // gateway may have changed nodes since the rejection, so the transaction is looked up as well.
    private async Task<bool> IsProvenAsync(string? code, Connection node,
        CancellationToken cancellationToken) =>
        code is "request_expired" or "request_conflict" || IsSuperseded(code) ||
        (code is "replay" or "expired" && await HasAllBlocksAsync(node, cancellationToken).ConfigureAwait(false) &&
            await node.TxGetAsync(transaction.Id, cancellationToken).ConfigureAwait(false) is { Where: "unknown" });

    // A proof from another chain takes effect at most once, so a fresh one may replace it.
    private static bool IsSuperseded(string? code) =>
        code is "not_vouched" or "move_over" or "controls_outdated";

    // A node that lacks old blocks or receipts calls even an executed transaction a replay. A light
    // node has none, although its first height is 0.
    private static async Task<bool> HasAllBlocksAsync(Connection node,
        CancellationToken cancellationToken) =>
        await node.ChainStatusAsync(cancellationToken).ConfigureAwait(false)
            is { CaughtUp: true, FirstHeight: <= 1, Retention: null or { CompleteFrom: 0 } } &&
        !(await node.NodeStatusAsync(cancellationToken).ConfigureAwait(false)).Roles.Contains("ordinary");
}
