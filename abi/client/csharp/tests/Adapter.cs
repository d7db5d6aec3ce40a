// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using VTChain.Client;

/// <summary>Connects the shared scenario to this SDK; abi/client/README.md has the protocol.</summary>
sealed class Adapter
{
    ChainClient _client = null!;
    SignedTransaction? _signed;
    Task<List<ChainEvent>> _events = null!;
    JsonNode _request = null!;

    public static async Task<object> AttemptAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return new { result = (object?)await work() };
        }
        catch (VTChainException error)
        {
            return new
            {
                error = error.GetType().Name.Replace("Exception", "Error"),
                message = error.Message,
                code = (error as RejectedException)?.Code ?? (error as ExecutionException)?.Code ??
                    (object?)(long?)(error as RpcException)?.Code,
                reason = (error as ContractException)?.Reason,
                transaction = (error as OutcomeUnknownException)?.Transaction,
            };
        }
    }

    public async Task<object?> RunAsync(JsonNode request)
    {
        _request = request;
        return Text("op") switch
        {
            "record" => Record(),
            "address" => Addresses.Parse(Text("text")),
            "same_address" => Addresses.Same(Text("text"), Text("address")),
            "amount" => Amount((byte)request["decimals"]!),
            "load_key" => Key.Load(Text("file"), (string?)request["password"]).Address,
            "new_key" => NewKey(),
            "decode" => Fields(Decoded()),
            "sign" => await Transaction.SignAsync(Signer(), Decoded().Payload!, Decoded().Envelope),
            "sign_plainly" => await Transaction.SignAsync(Signer(), Decoded().Payload!,
                Envelope.Of(Decoded().Envelope.ChainId, 0, Decoded().Envelope.Fee)),
            "connect" => Connect(),
            "rpc" => await RpcAsync(),
            "balance" => await _client.GetBalanceAsync(Text("address"), Text("asset")),
            "pay" => await PayAsync(Signer()),
            "send" => await _client.SendAsync(Signer(), Decoded().Payload!, Options()),
            "compound" => await _client.SendAsync(Signer(),
                await Task.WhenAll(request["actions"]!.AsArray().Select(ActionAsync!)), Options()),
            "statement" => await StatementAsync(),
            "multisig_address" => Account().Address,
            "multisig_propose" => WriteOut((await _client.ProposeAsync(Account(), await ActionAsync(request), Options())).Save),
            "multisig_sign" => WriteOut((await Proposal.Load(Text("file")).SignAsync(Signer())).Save),
            "multisig_send" => await _client.WaitAsync(
                Proposal.Load(Texts("files")[0]).Combine(Texts("files")[1..].Select(MemberSignature.Load))),
            "multisig_pay" => await _client.SendAsync(Account().CreateSigner(Texts("keys").Select(file => Key.Load(file))),
                await ActionAsync(request), Options()),
            "last_signed" => _signed,
            "wait" => await _client.WaitAsync(new(Text("id"), Text("raw"))),
            "submit" => (await _client.SubmitAsync(new(Text("id"), Text("raw")), ApiStage.Final)).Id,
            "submit_many" => await Task.WhenAll((await _client.SubmitManyAsync(
                request["transactions"]!.AsArray().Select(
                    tx => new SignedTransaction((string)tx!["id"]!, (string)tx["raw"]!))))
                .Select(error => AttemptAsync(() => error is null ? Task.FromResult<object?>(null) : throw error))),
            "deploy" => (await Contract.DeployAsync(_client, Signer(), File.ReadAllBytes(Text("package")),
                Arguments(request), File.ReadAllBytes(Text("runtime")), options: Options())).Address,
            "view" => (await (await AtAsync(request)).ViewAsync(Text("method"), Arguments(request))).ToObject(),
            "wait_for_migration" => await _client.WaitForMigrationAsync(Text("contract")),
            "call" => await CallAsync(),
            "contract_event" =>
                Plain((await (await AtAsync(request)).SubscribeAsync((ulong)request["start"]!).FirstAsync()).Events),
            "subscribe" => Subscribe(),
            "collect" => (await _events).Select(e => new { e.Id, tx = e.Data.GetProperty("tx").GetProperty("id") }),
            "verify_transaction" => VerifyTransaction(),
            "verify_inclusion" => Proofs.VerifyInclusion(
                JsonElement.Parse(request["proof"]!.ToJsonString()), Text("block")).Transaction.Id,
            "verify_account" =>
                Proofs.VerifyEntry(AccountEntry.KeyOf(Text("address")), Text("proof"), Text("root"))?.Token,
            "verify_holder" =>
                Proofs.VerifyEntry(AssetHolderEntry.KeyOf(Text("id"), Text("address")), Text("proof"), Text("root"))
                    ?.FreezeReason.ToString(),
            "verify_request" =>
                Proofs.VerifyEntry(RequestEntry.KeyOf(Text("address"), Text("id")), Text("proof"), Text("root"))?.Tx,
            var other => throw new NotSupportedException(other),
        };
    }

    static List<object?> Arguments(JsonNode call) => (List<object?>)Neutral.Read(call["args"])!;

    static object Plain(IEnumerable<ContractEvent> events) =>
        events.Select(e => new { e.Name, fields = e.Fields.ToObject() });

    string Text(string name) => (string)_request[name]!;

    string[] Texts(string name) => [.. _request[name]!.AsArray().Select(item => $"{item}")];

    MultisigAccount Account() => Text("account").Split('@') is [var file, var account]
        ? MultisigAccount.Load(file).ForAccount(account) : MultisigAccount.Load(Text("account"));

    object? WriteOut(Action<string> save)
    {
        save(Text("out"));
        return null;
    }

    async Task<object> StatementAsync()
    {
        DateTimeOffset? Time(string name) =>
            (long?)_request[name] is { } ms ? DateTimeOffset.FromUnixTimeMilliseconds(ms) : null;
        var statement = await _client.GetStatementAsync(Text("address"), new()
        {
            Asset = (string?)_request["asset"],
            From = Time("from_ms"),
            To = Time("to_ms"),
            PageSize = (int?)_request["page_size"] ?? 1000,
        });
        return new { statement.Opening, statement.Closing, amounts = await statement.Select(e => e.Amount).ToListAsync() };
    }

    ISigner Signer() => Text("key").Split('@') is [var name, var account]
        ? new AccountSigner(account, KeyNamed(name)) : KeyNamed(Text("key"));

    // OpenSSL's engine finds the module in PKCS11_MODULE_PATH.
    static ISigner KeyNamed(string name)
    {
        if (name.Split(':') is not ["pkcs11", var label] || !OperatingSystem.IsLinux())
            return Key.Load(name);
        var pin = Environment.GetEnvironmentVariable("VT_PKCS11_PIN");
        using var handle = SafeEvpPKeyHandle.OpenPrivateKeyFromEngine(
            "pkcs11", $"pkcs11:token=sdk;object={label};type=private;pin-value={pin}");
        return new ECDsaSigner(new ECDsaOpenSsl(handle));
    }

    static object[] Fields(Transaction tx)
    {
        object[] fields = [tx.Id, tx.Sender, tx.Envelope.Nonce, tx.Envelope.ValidUntil, tx.Envelope.Fee];
        if (tx.RequestId is { } found)
            fields = [.. fields, found.Id, found.IsKeyed, found.ExpiresMs];
        return tx.Signer is null ? fields : [.. fields, tx.Signer];
    }

    Transaction Decoded() => Transaction.Decode(Text("raw"));

    Task<Contract> AtAsync(JsonNode call) => Contract.AtAsync(_client, (string)call["contract"]!);

    SendOptions Options() => new()
    {
        Wait = Enum.Parse<Finality>((string?)_request["wait"] ?? "final", ignoreCase: true),
        Fee = _request["fee"] is null ? default(BigDecimal?) : BigDecimal.Parse(Text("fee")),
        GasLimit = (ulong?)_request["gas_limit"],
        ValidFor = (uint?)_request["valid_for"] ?? 0,
        RequestId = (string?)_request["request_id"],
        RequestExpiry = (long?)_request["request_expiry_ms"] is { } expiry ? TimeSpan.FromMilliseconds(expiry) : null,
        Ordered = (bool?)_request["ordered"] ?? false,
        Sponsor = (string?)_request["sponsor"],
        OnSigned = transaction => Task.FromResult(_signed = transaction),
    };

    object Record()
    {
        var record = ChainRecord.Decode(ChainRecord.Types[(int)_request["record"]!],
            (byte[])Neutral.Read(_request["bytes"])!);
        return new { value = (object)record, bytes = record.Encode() };
    }

    object[] Amount(byte decimals)
    {
        var units = BigDecimal.Parse(Text("text")).ToUnits(decimals);
        return [units, BigDecimal.FromUnits(units, decimals)];
    }

    string NewKey()
    {
        var key = Key.Generate(Enum.Parse<SignatureScheme>(Text("scheme"), ignoreCase: true));
        key.Save(Text("file"), (string?)_request["password"]);
        return key.Address;
    }

    object? Connect()
    {
        _client = new(_request["nodes"]!.AsArray().Select(url => new NodeAddress($"{url}")), new()
        {
            Chain = Text("chain"),
            ChainId = (string?)_request["chain_id"],
            AllowStale = _request["allow_stale"] is not null,
            OnOutage = error => File.WriteAllText("outage", error.Message),
            Token = (string?)_request["token"],
            TrustedCertificates = _request["ca"] is null
                ? null : [X509CertificateLoader.LoadCertificateFromFile(Text("ca"))],
            ClientCertificate = _request["certificate"] is null
                ? null : X509Certificate2.CreateFromPemFile(Text("certificate"), Text("certificate_key")),
            Timeout = TimeSpan.FromMilliseconds((long?)_request["timeout_ms"] ?? 30_000),
            RequestTimeout = TimeSpan.FromMilliseconds((long?)_request["request_timeout_ms"] ?? 10_000),
        });
        return null;
    }

    async Task<object> RpcAsync() => Text("method") switch
    {
        "chain.status" => await _client.Rpc.ChainStatusAsync(),
        "block.get" => await _client.Rpc.BlockGetAsync((long)_request["params"]!["height"]!),
        "account.get" => await _client.Rpc.AccountGetAsync((string)_request["params"]!["address"]!),
        "tx.get" => await _client.Rpc.TxGetAsync(Param("id")),
        "exchange.ticker" => await _client.Rpc.ExchangeTickerAsync(Param("base"), Param("quote")),
        "exchange.depth" => await _client.Rpc.ExchangeDepthAsync(Param("base"), Param("quote")),
        "exchange.trades" => await _client.Rpc.ExchangeTradesAsync(Param("base"), Param("quote")),
        "exchange.candles" => await _client.Rpc.ExchangeCandlesAsync(
            (ulong)_request["params"]!["market"]!, (ulong)_request["params"]!["seconds"]!),
        "invoices.get" => await _client.Rpc.InvoicesGetAsync(Param("merchant"), Param("reference")),
        var other => throw new NotSupportedException(other),
    };

    string Param(string name) => (string)_request["params"]![name]!;

    Task<object[]> PayAsync(ISigner signer) => Task.WhenAll(_request["amounts"]!.AsArray().Select(amount =>
        AttemptAsync(() => _client.TransferAsync(signer, Text("to"), BigDecimal.Parse($"{amount}"),
            memo: (string?)_request["memo"] ?? "", options: Options()))));

    async Task<ActionPayload> ActionAsync(JsonNode action) => action["to"] is { } to
        ? await _client.PrepareTransferAsync($"{to}", BigDecimal.Parse($"{action["amount"]}"))
        : await (await AtAsync(action)).PrepareCallAsync($"{action["method"]}", Arguments(action));

    async Task<object> CallAsync()
    {
        var done = await (await AtAsync(_request)).CallAsync(Signer(), Text("method"), Arguments(_request),
            BigDecimal.Parse((string?)_request["amount"] ?? "0"), options: Options());
        return new { result = done.Result.ToObject(), events = Plain(done.Events) };
    }

    object? Subscribe()
    {
        _events = _client.SubscribeAsync([EventType.Transaction], (ulong?)_request["start"], (string?)_request["after"])
            .Take((int)_request["count"]!).ToListAsync().AsTask();
        return null;
    }

    object VerifyTransaction()
    {
        var proven = Proofs.VerifyTransaction(JsonElement.Parse(_request["proof"]!.ToJsonString()), Text("block"));
        return new { proven.Transaction.Id, proven.Receipt!.Code };
    }
}
