// SPDX-License-Identifier: Apache-2.0
using System.Globalization;
using System.Numerics;
using System.Text;
using VTChain.Client;

/// <summary>What only this SDK has: cancellation, cultures and the types of .NET.</summary>
static class Checks
{
    public static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    static readonly string Somebody = Key.Generate().Address;

    enum State { Open, Closed }

    record Sample(int Small, UInt128 Funds, BigInteger Huge, decimal Price, byte[] Data, State State, long? Note);

    public static async Task RunAsync()
    {
        CultureInfo.CurrentCulture = new("") { NumberFormat = { NumberDecimalSeparator = ",", NegativeSign = "−" } };
        foreach (var check in new[] { AmountsAreExact, FieldsAreChecked, KeysKeepTheirAccounts, CancellingKeepsTheTransaction,
            MalformedAnswersFailOver, EventsResumeAfterAPartialOne, ContractValuesAreTyped })
        {
            await check().WaitAsync(TimeSpan.FromMinutes(2));
            Console.WriteLine($"ok: {check.Method.Name}");
        }
    }

    public static void Same<T>(T actual, T expected)
    {
        if (!Equals(actual, expected))
            throw new InvalidOperationException($"got {actual}, expected {expected}");
    }

    static async Task<T> Fails<T>(string says, Func<object> work) where T : Exception
    {
        try
        {
            await (work() as Task ?? Task.CompletedTask);
        }
        catch (T error) when (error.Message.Contains(says))
        {
            return error;
        }
        throw new InvalidOperationException($"expected {typeof(T).Name} '{says}'");
    }

    static async Task AmountsAreExact()
    {
        Same(((BigDecimal)(-12.50m)).ToString(), "-12.50");
        Same<BigDecimal>(1.50m, 1.5m);
        Same(((BigDecimal)1.50m).GetHashCode(), ((BigDecimal)1.5m).GetHashCode());
        Same(default(BigDecimal).ToUnits(18), UInt128.Zero);
        var most = BigDecimal.FromUnits(UInt128.MaxValue, 18);
        Same((most.ToString(), most.ToUnits(18)), ("340282366920938463463.374607431768211455", UInt128.MaxValue));
        await Fails<OverflowException>("too many digits", () => (decimal)most);
        await Fails<InputException>("too large", () => most.ToUnits(19));
    }

    static async Task FieldsAreChecked()
    {
        var asset = ChainClient.TokenAsset;
        await Fails<InputException>("tx_transfer.to: 'bob'", new TxTransfer { To = "bob", Asset = asset, Amount = 1 }.Encode);
        await Fails<InputException>("tx_invoke.contract: it is missing",
            new TxInvoke { Act = TxInvokeAct.Call, Asset = asset, Amount = 0 }.Encode);
        await Fails<InputException>("tx_invoke.code: it exists only for deploy",
            new TxInvoke { Act = TxInvokeAct.Call, Code = asset, Asset = asset, Amount = 0 }.Encode);
        await Fails<InputException>("tx_invoke.act: expected Deploy", new TxInvoke { Act = (TxInvokeAct)99, Asset = asset, Amount = 0 }.Encode);
        await Fails<InputException>("tx_sponsor.contracts: the elements must be sorted",
            new TxSponsor { Budget = 1, FeeMax = 0, AccountMax = 0, Contracts = [Somebody, Somebody] }.Encode);
        await Fails<InputException>("surrogate", () => (Utf8Text)"\ud83d");
        var keyed = Envelope.Of(asset, TransactionRequestId.OfKey("order", 1), 0, 1);
        foreach (var both in new[] { keyed with { Nonce = 7 }, keyed with { ValidUntil = 90 } })
        {
            await Fails<InputException>("replaces the nonce", () => Transaction.SignAsync(
                Key.Generate(), new TxTransfer { To = Somebody, Asset = asset, Amount = 1 }, both));
        }
        Same(new NodeAddress("https://node1.example", "secret").ToString(), "https://node1.example");
    }

    static async Task KeysKeepTheirAccounts()
    {
        var payment = new TxTransfer { To = Somebody, Asset = ChainClient.TokenAsset, Amount = 1 };
        foreach (var scheme in Enum.GetValues<SignatureScheme>().Except([SignatureScheme.Multisig]))
        {
            var key = Key.Generate(scheme).ForAccount(Somebody);
            var signed = await Transaction.SignAsync(key, payment, new(ChainClient.TokenAsset, 0, 0, 0, 1));
            var decoded = Transaction.Decode(signed.Raw);
            Same((decoded.Sender, decoded.Signer), (Somebody, key.OwnAddress));
            Same(Key.Parse(key.Export(null)).Address, key.OwnAddress);
        }
    }

    static async Task CancellingKeepsTheTransaction()
    {
        using var stop = new CancellationTokenSource();
        var submitted = new List<string>();
        using var node = new FakeNode((_, request) =>
        {
            submitted.Add($"{request!["params"]!["raw"]}");
            stop.Cancel();
            return "";
        });
        using var client = new ChainClient([node.Url]);
        var transaction = new SignedTransaction("01", "0203");
        var unknown = await Fails<OutcomeUnknownException>("do not sign it again",
            () => client.SubmitAsync(transaction, cancellationToken: stop.Token));
        Same((unknown.Transaction, unknown.InnerException is OperationCanceledException), (transaction, true));
        await Fails<OperationCanceledException>("", () => client.SubmitAsync(transaction, cancellationToken: stop.Token));
        await Fails<OutcomeUnknownException>("", () => client.WaitAsync(transaction, cancellationToken: stop.Token));
        Same(string.Join(' ', submitted), "0203");
    }

    static async Task MalformedAnswersFailOver()
    {
        using var good = new FakeNode((_, _) => $$$"""
            {"result": {"asset": "", "amount": "1.5", "height": "{{{ulong.MaxValue}}}", "state_root": "", "newer": 1}}
            """);
        foreach (var answer in new[] { "", "<html>", "[]", """{"result": null}""", """{"result": {}}""",
            """{"error": 1}""", """{"error": {"code": [], "message": 2}}""" })
        {
            using var bad = new FakeNode((_, _) => answer);
            using var alone = new ChainClient([bad.Url], new() { Timeout = TimeSpan.Zero });
            await Fails<UnavailableException>(bad.Url, () => alone.GetBalanceAsync(Somebody));
            using var both = new ChainClient([bad.Url, good.Url]);
            Same((await both.Rpc.BalanceGetAsync(Somebody, "BVC")).Height, ulong.MaxValue);
        }
    }

    static async Task EventsResumeAfterAPartialOne()
    {
        static string Event(string id) => $"event: transaction\nid: {id}\ndata: {{\"text\": \"a: {id}\"}}\n";
        using var first = new FakeNode((_, _) => $"id: 4\n\n:\n\n{Event("5.1")}\n{Event("5.2")}");
        using var second = new FakeNode((head, _) => Event(head.Contains("Last-Event-ID: 5.1\n") ? "5.2" : "0") + "\n");
        using var client = new ChainClient([first.Url, second.Url], new() { AllowStale = true });
        using var stop = new CancellationTokenSource();
        await using var events = client.SubscribeAsync([EventType.Transaction], 5).GetAsyncEnumerator(stop.Token);
        foreach (var id in new[] { "5.1", "5.2" })
        {
            Same(await events.MoveNextAsync(), true);
            Same((events.Current.Id, events.Current.Data.GetProperty("text").GetString()), (id, $"a: {id}"));
        }
        stop.Cancel();
        await Fails<OperationCanceledException>("", () => events.MoveNextAsync().AsTask());
    }

    static async Task ContractValuesAreTyped()
    {
        const string Canonical = """
            {"small":-7,"funds":"340282366920938463463374607431768211455","huge":"-9","price":"-12.50","data":"00ff","state":"closed","note":null}
            """;
        var input = "";
        using var node = new FakeNode((_, request) =>
        {
            input = Encoding.UTF8.GetString(Convert.FromHexString($"{request!["params"]!["input"]}"));
            // One result has the members of both `contract.get` and `contract.ask`.
            return $$$"""
                {"result": {"contract": "{{{Somebody}}}", "owner": null, "since": 1, "version": 1, "bytecode": "",
                 "code": "", "status": "active", "versions": [], "balance": "0", "height": 1,
                 "interface": {"name": "Echo", "methods": [{"name": "echo", "returns": "Sample"}]},
                 "outcome": 0, "gas_used": 0, "events": [], "text": "",
                 "output": "{{{Convert.ToHexString(Encoding.UTF8.GetBytes(Canonical))}}}"}}
                """;
        });
        using var client = new ChainClient([node.Url], new() { AllowStale = true });
        var contract = await Contract.AtAsync(client, Somebody);
        var sample = new Sample(-7, UInt128.MaxValue, -9, -12.50m, [0, 255], State.Closed, null);
        var result = await contract.ViewAsync("echo", [sample]);
        Same(input, $"[\"echo\",{Canonical.Replace("-7", "\"-7\"")}]");
        Same(result.As<Sample>() with { Data = sample.Data }, sample);
        Same(Convert.ToHexString(result.As<Sample>().Data), "00FF");
        await Fails<InputException>("does not fit", () => result.As<long>());
        await Fails<InputException>("use a decimal", () => contract.ViewAsync("echo", [0.5f]));
        await Fails<InputException>("surrogate", () => contract.ViewAsync("echo", ["\ud83d"]));
    }
}
