// SPDX-License-Identifier: Apache-2.0
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text.Json;

namespace VTChain.Client;

public sealed record ContractEvent(string Name, ContractValue Fields);

public sealed record CallResult(ContractValue Result, IReadOnlyList<ContractEvent> Events, Outcome Outcome);

/// <summary>A contract, called through its interface. Threads may share it.</summary>
public sealed class Contract
{
    private const int PieceSize = 48 << 10;
    private const int PieceSizeMin = 256;
    // How often other uploads of the same file and sender may set ours back.
    private const int SetbacksMax = 32;

    private readonly ChainClient _client;
    private readonly ContractInterface _interface;

    private Contract(ChainClient client, string address, ContractInterface declared) =>
        (_client, Address, _interface) = (client, address, declared);

    public string Address { get; }

    /// <summary>The declarations of its methods, events and types.</summary>
    public JsonElement Interface => _interface.Json;

    /// <summary>Fetches a contract's interface from the chain.</summary>
    public static async Task<Contract> AtAsync(ChainClient client, string address,
        CancellationToken cancellationToken = default)
    {
        var found = await client.Rpc.ContractGetAsync(address, count: 1,
            cancellationToken: cancellationToken).ConfigureAwait(false);
        if ($"{found.Status}".Equals("retired", StringComparison.OrdinalIgnoreCase))
        {
            throw new InputException($"the contract {address} is retired, so it has no interface; to learn the " +
                "outcome of an earlier call, look its request id up with the method ledger.request");
        }
        return found.Interface is { ValueKind: JsonValueKind.Object } declared
            ? new(client, found.Contract, new(declared))
            : throw new InputException($"the contract {address} has no interface");
    }

    /// <summary>Uploads a package from <c>vtchain contract build</c>, and runs its <c>init</c>.</summary>
    /// <param name="runtime">The interpreter that the package needs, unless the chain has it.</param>
    /// <param name="options">They apply to the deployment, and not to the uploads before it.</param>
    public static async Task<Contract> DeployAsync(ChainClient client, ISigner signer, byte[] package,
        IReadOnlyList<object?>? arguments = null, byte[]? runtime = null, BigDecimal amount = default,
        string asset = ChainClient.TokenAsset, SendOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        options?.Check();
        if (options?.Sponsor is not null)
            throw new InputException("a deployment cannot have a sponsor");
        var text = ChainRecord.Decode<PackageRecord>(package).Interface.Bytes;
        if (text.IsEmpty)
            throw new InputException("the package has no interface");
        var declared = new ContractInterface(ContractJson.Convert(() => JsonElement.Parse(text.Span)));
        var hasInit = arguments?.Count > 0 || declared.Find("methods", "init") is not null;
        var input = hasInit
            ? await CanonicalInput.WriteAsync(client, declared, "init", arguments, cancellationToken).ConfigureAwait(false)
            : default;
        var (id, units) = await client.ToUnitsAsync(amount, asset, cancellationToken).ConfigureAwait(false);
        if (runtime is not null)
            await UploadAsync(client, signer, runtime, cancellationToken).ConfigureAwait(false);
        var code = await UploadAsync(client, signer, package, cancellationToken).ConfigureAwait(false);
        var outcome = await client.SendAsync(signer,
            new TxInvoke { Act = TxInvokeAct.Deploy, Code = code, Asset = id, Amount = units, Input = input },
            options, cancellationToken).ConfigureAwait(false);
        // A node may have pruned the run of a repeated deployment, whose id gives the address.
        return new(client,
            outcome is { Repeated: true, Run: null } ? Addresses.OfContract(outcome.Id) : RunOf(outcome).Contract,
            declared);
    }

    /// <summary>Stores a package or a runtime, or resumes doing so, and returns its id.</summary>
    public static async Task<string> UploadAsync(ChainClient client, ISigner signer, byte[] data,
        CancellationToken cancellationToken = default)
    {
        var file = Wire.Hex(SHA256.HashData(data));

        async Task<int> UploadedBytesAsync()
        {
            // In this order, an upload that ends in between is not started again.
            var begun = await client.Rpc.ContractsUploadAsync(Addresses.Of(signer), file,
                cancellationToken: cancellationToken).ConfigureAwait(false);
            var stored = await client.Rpc.ContractsFileAsync(file,
                cancellationToken: cancellationToken).ConfigureAwait(false);
            return stored.Value is null ? (int)(begun.Value?.Received ?? 0) : data.Length;
        }

        var offset = await UploadedBytesAsync().ConfigureAwait(false);
        for (int size = PieceSize, setbacks = 0; offset < data.Length;)
        {
            var piece = data[offset..Math.Min(offset + size, data.Length)];
            try
            {
                await client.SendAsync(signer,
                    new TxUpload { File = file, Size = (uint)data.Length, Offset = (uint)offset, Data = piece },
                    cancellationToken: cancellationToken).ConfigureAwait(false);
                offset += piece.Length;
            }
            // The chain may limit transactions to less than the usual size.
            catch (RejectedException error) when (error.Code == "too_large" && size > PieceSizeMin)
            {
                size = Math.Max(size / 2, PieceSizeMin);
            }
            // Another program with this key has sent a piece.
            catch (ExecutionException error) when (error.Code == "bad_piece")
            {
                var tried = offset;
                offset = await UploadedBytesAsync().ConfigureAwait(false);
                if (offset <= tried && ++setbacks > SetbacksMax)
                {
                    throw new RejectedException(
                        "other uploads with this key keep restarting the file; try again", "bad_piece", null);
                }
            }
        }
        return file;
    }

    /// <summary>Runs a view on a node, without a transaction.</summary>
    /// <exception cref="ExecutionException">The view failed.</exception>
    public async Task<ContractValue> ViewAsync(string method, IReadOnlyList<object?>? arguments = null,
        string? caller = null, CancellationToken cancellationToken = default)
    {
        var declared = _interface.Method(method);
        var input = Wire.Hex(ContractJson.Input(method, arguments).Bytes.Span);
        var run = await _client.Rpc.ContractAskAsync(Address, input, caller,
            cancellationToken: cancellationToken).ConfigureAwait(false);
        var code = run.Outcome switch { 0 => "done", 1 => "run_reverted", 2 => "run_no_gas", _ => "run_failed" };
        ExecutionException.ThrowIfFailed(code, run.Text, run);
        return _interface.Result(declared, run);
    }

    /// <summary>Makes a call without sending it, for use as an action.</summary>
    public async Task<TxInvoke> PrepareCallAsync(string method, IReadOnlyList<object?>? arguments = null,
        BigDecimal amount = default, string asset = ChainClient.TokenAsset,
        CancellationToken cancellationToken = default)
    {
        _interface.Method(method);
        var input = await CanonicalInput.WriteAsync(_client, _interface, method, arguments, cancellationToken)
            .ConfigureAwait(false);
        var (id, units) = await _client.ToUnitsAsync(amount, asset, cancellationToken).ConfigureAwait(false);
        return new() { Act = TxInvokeAct.Call, Contract = Address, Asset = id, Amount = units, Input = input };
    }

    /// <summary>Runs a method in a transaction. Without a gas limit, it simulates it first.</summary>
    /// <inheritdoc cref="ChainClient.SendAsync(ISigner, Payload, SendOptions?, CancellationToken)" path="/exception"/>
    public async Task<CallResult> CallAsync(ISigner signer, string method,
        IReadOnlyList<object?>? arguments = null, BigDecimal amount = default,
        string asset = ChainClient.TokenAsset, SendOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        var call = await PrepareCallAsync(method, arguments, amount, asset, cancellationToken)
            .ConfigureAwait(false);
        var outcome = await _client.SendAsync(signer, call, options, cancellationToken).ConfigureAwait(false);
        return ResultOf(method, outcome);
    }

    /// <summary>Decodes the outcome of a transaction whose last call ran the given method.</summary>
    public CallResult ResultOf(string method, Outcome outcome) =>
        new(_interface.Result(_interface.Method(method), RunOf(outcome)), EventsOf(RunOf(outcome)), outcome);

    /// <summary>Decodes the events that this contract emitted in a run.</summary>
    public IReadOnlyList<ContractEvent> EventsOf(ApiRun run)
    {
        var address = Addresses.Parse(Address);
        return [.. run.Events.Where(emitted => Addresses.Parse(emitted.Contract).SequenceEqual(address))
            .Select(emitted => _interface.Event(emitted.Data))];
    }

    /// <summary>Yields this contract's events by transaction or timer, with an id for <c>after</c>.</summary>
    /// <inheritdoc cref="ChainClient.SubscribeAsync" path="/param"/>
    public async IAsyncEnumerable<(string Id, IReadOnlyList<ContractEvent> Events)> SubscribeAsync(
        ulong? start = null, string? after = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (var next in _client.SubscribeAsync([EventType.Transaction, EventType.Timer],
            start, after, cancellationToken: cancellationToken).ConfigureAwait(false))
        {
            if (next.Data.Member("run") is { } run && EventsOf(run.As<ApiRun>()) is [_, ..] events)
                yield return (next.Id, events);
        }
    }

    private static ApiRun RunOf(Outcome outcome) => outcome.Run ?? throw new RpcException(
        $"transaction {outcome.Id} has succeeded, but the node has no result of a contract for it; " +
        "if it is pruned, ask an archive", RpcCode.Pruned, null);
}
