// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;

namespace VTChain.Client;

/// <summary>The base of this package's exceptions, which mean the same in every SDK.</summary>
public class VTChainException(string message, Exception? cause = null)
    : Exception(message, cause);

/// <summary>A value, some bytes or a key file is malformed, or a password is wrong.</summary>
public sealed class InputException(string message, Exception? cause = null)
    : VTChainException(message, cause);

/// <summary>No node answered in time. If a transaction was being sent, no node has it.</summary>
public sealed class UnavailableException(string message, Exception? cause = null)
    : VTChainException(message, cause);

/// <summary>The node refused the credentials or the request, or TLS does not trust it.</summary>
public sealed class AccessException(string message, Exception? cause = null)
    : VTChainException(message, cause);

/// <summary>A JSON-RPC error that has no class of its own.</summary>
public sealed class RpcException(string message, RpcCode code, JsonElement? details)
    : VTChainException(message)
{
    public RpcCode Code { get; } = code;

    public JsonElement? Details { get; } = details;
}

/// <summary>The chain did not take the transaction, so it has cost nothing.</summary>
public sealed class RejectedException(string message, string code, JsonElement? details)
    : VTChainException(message)
{
    /// <summary>The reason, such as <c>no_funds</c>.</summary>
    public string Code { get; } = code;

    public JsonElement? Details { get; } = details;
}

/// <summary>
/// The transaction may still execute. Pass it to <see cref="ChainClient.WaitAsync"/>.
/// </summary>
public sealed class OutcomeUnknownException(SignedTransaction transaction, Exception cause)
    : VTChainException(
        $"transaction {transaction.Id} may still execute, so wait for it and do not sign " +
        $"it again: {cause.Message}", cause)
{
    public SignedTransaction Transaction { get; } = transaction;
}

/// <summary>A transaction, a simulation or a view failed.</summary>
public class ExecutionException(string message, string code, ApiReceipt? receipt = null)
    : VTChainException(message)
{
    /// <summary>The receipt code, such as <c>asset_exists</c>.</summary>
    public string Code { get; } = code;

    /// <summary>It exists if the transaction is final and has paid its fee.</summary>
    public ApiReceipt? Receipt { get; } = receipt;

    internal static void ThrowIfFailed(string code, string text, ApiRun? run,
        ApiReceipt? receipt = null)
    {
        if (run?.Error is { } error)
        {
            // The error of an action has only its number, and the code's text has the cause.
            if (error.Name == "ActionFailed" && code != "run_reverted")
                error = new() { Name = error.Name, Message = $"{error.Message}: {text}", Location = error.Location };
            throw new ContractException(error, code, receipt);
        }
        if (code != "done")
            throw new ExecutionException(text, code, receipt);
    }
}

/// <summary>A contract failed.</summary>
public sealed class ContractException(ApiContractError error, string code, ApiReceipt? receipt)
    : ExecutionException($"{error.Name}: {error.Message}", code, receipt)
{
    /// <summary>The name of the contract's error.</summary>
    public string Reason { get; } = error.Name;

    public string Location { get; } = error.Location;
}

/// <summary>A proof is false or malformed.</summary>
public sealed class ProofException(string message, Exception? cause = null)
    : VTChainException(message, cause);
