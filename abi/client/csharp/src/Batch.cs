// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;

namespace VTChain.Client;

/// <summary>
/// One request of a binary submission. What it does not bring into a mempool goes through
/// <see cref="Delivery"/>, which knows when to retry and what a rejection proves.
/// </summary>
internal sealed class Batch
{
    private const int CountMax = 1024;
    private const int BytesMax = 512 << 10;

    private readonly List<SignedTransaction> _transactions = [];
    private readonly List<byte> _body = [];
    // Whether a node may have them although it did not say so.
    private bool _mayBeHeld;

    public static async Task<IReadOnlyList<VTChainException?>> DeliverAsync(Transport transport,
        IEnumerable<SignedTransaction> transactions, CancellationToken cancellationToken)
    {
        List<VTChainException?> results = [];
        // Nothing is sent after it, because each step would wait for the timeout again.
        VTChainException? failure = null;
        foreach (var batch in Split(transactions))
        {
            var taken = new bool[batch._transactions.Count];
            failure ??= await ErrorOfAsync(async () => taken = await transport.SubmitAsync(
                node => batch.OfferAsync(node, cancellationToken), cancellationToken)
                .ConfigureAwait(false)).ConfigureAwait(false);
            foreach (var (transaction, isTaken) in batch._transactions.Zip(taken))
            {
                results.Add(isTaken
                    ? null : await SettleAsync(transaction, batch._mayBeHeld).ConfigureAwait(false));
            }
        }
        return results;

        async Task<VTChainException?> SettleAsync(SignedTransaction transaction, bool mayBeHeld)
        {
            if (failure is not null)
            {
                return mayBeHeld ? new OutcomeUnknownException(transaction, failure)
                    : new UnavailableException($"not submitted after a failure: {failure.Message}");
            }
            var error = await ErrorOfAsync(() => new Delivery(transport, transaction, mayBeHeld)
                .RunAsync(ApiStage.Received, cancellationToken)).ConfigureAwait(false);
            failure = error is RejectedException ? null : error;
            return error;
        }
    }

    // A cancellation must not lose the results so far.
    private static async Task<VTChainException?> ErrorOfAsync(Func<Task> step)
    {
        try
        {
            await step().ConfigureAwait(false);
            return null;
        }
        catch (Exception error) when (error is VTChainException or OperationCanceledException)
        {
            return error as VTChainException ?? new UnavailableException(error.Message, error);
        }
    }

    private static List<Batch> Split(IEnumerable<SignedTransaction> transactions)
    {
        List<Batch> batches = [];
        foreach (var transaction in transactions)
        {
            var data = Writer.Run(w => w.Bytes(Wire.FromHex(transaction.Raw), Layout.Sized));
            if (batches is not [.., { _transactions.Count: < CountMax } last] ||
                last._body.Count + data.Length > BytesMax)
                batches.Add(new());
            batches[^1]._transactions.Add(transaction);
            batches[^1]._body.AddRange(data);
        }
        return batches;
    }

    private async Task<bool[]> OfferAsync(Connection node, CancellationToken cancellationToken)
    {
        var (wasSentBefore, taken) = (_mayBeHeld, new bool[_transactions.Count]);
        _mayBeHeld = true;
        try
        {
            var answer = await node.PostAsync($"/submit/{Uri.EscapeDataString(node.Options.Chain)}",
                [.. _body], "application/octet-stream", cancellationToken).ConfigureAwait(false);
            if (!Read(answer, taken))
                throw node.Unavailable("the answer to a batch is malformed");
        }
        catch (AccessException)
        {
            // The node may lack the route. If it is more, tx.submit will tell.
        }
        _mayBeHeld = wasSentBefore;
        return taken;
    }

    private static bool Read(JsonElement answer, bool[] taken)
    {
        if (Number(answer, "count") != taken.Length ||
            answer.Member("refused") is not { ValueKind: JsonValueKind.Array } runs)
            return false;
        Array.Fill(taken, true);
        foreach (var run in runs.EnumerateArray())
        {
            var (first, count) = (Number(run, "index"), Number(run, "count"));
            if (first < 0 || count < 1 || count > taken.Length - first)
                return false;
            Array.Clear(taken, first, count);
        }
        return true;
    }

    private static int Number(JsonElement value, string name) =>
        value.Member(name) is { ValueKind: JsonValueKind.Number } member &&
        member.TryGetInt32(out var number) ? number : -1;
}
