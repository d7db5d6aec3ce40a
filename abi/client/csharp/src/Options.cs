// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography.X509Certificates;

namespace VTChain.Client;

/// <summary>A node's URL, and its token if it differs from the client's.</summary>
public sealed record NodeAddress(string Url, string? Token = null)
{
    public static implicit operator NodeAddress(string url) => new(url);

    /// <summary>Returns the URL, and never the token.</summary>
    public override string ToString() => Url;
}

public sealed class ClientOptions
{
    /// <summary>The name of the chain.</summary>
    public string Chain { get; init; } = "main";

    /// <summary>The client signs only for this chain; by default, for the first that it sees.</summary>
    public string? ChainId { get; init; }

    /// <summary>A token from <c>vtchain access token</c>. It needs TLS, except on loopback.</summary>
    public string? Token { get; init; }

    /// <summary>The authorities that TLS trusts instead of the system's.</summary>
    public X509Certificate2Collection? TrustedCertificates { get; init; }

    /// <summary>The certificate that the client shows, with its private key.</summary>
    public X509Certificate2? ClientCertificate { get; init; }

    /// <summary>How long each step is retried.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long one node may take for one request.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Also reads from nodes that are behind or cut off, instead of waiting for a healthy one.</summary>
    public bool AllowStale { get; init; }

    /// <summary>
    /// A subscription calls it repeatedly while it finds no healthy node, and ends if it throws.
    /// The default writes a line to standard error.
    /// </summary>
    public Action<UnavailableException> OnOutage { get; init; } = error =>
        Console.Error.WriteLine($"no node is healthy: {error.Message}");

    /// <summary>Changes the HTTP handler before its first use, for example to set a proxy.</summary>
    public Action<SocketsHttpHandler>? ConfigureHandler { get; init; }
}

/// <summary>How far a transaction must get before its outcome is returned.</summary>
public enum Finality
{
    Final,
    /// <summary>Also waits for the block that proves the receipt.</summary>
    Executed,
}

public sealed record SendOptions
{
    public Finality Wait { get; init; }

    /// <summary>In whole units of the gas asset; by default the minimum, from the node.</summary>
    public BigDecimal? Fee { get; init; }

    /// <summary>By default, calls and compound transactions are simulated to find it.</summary>
    public ulong? GasLimit { get; init; }

    /// <summary>The address of an account that has offered to pay the fee.</summary>
    public string? Sponsor { get; init; }

    /// <summary>
    /// The chain runs at most one transaction of the sender under this key, such as an order number.
    /// It has 1 to 256 bytes of UTF-8. The default is a random id.
    /// </summary>
    public string? RequestId { get; init; }

    /// <summary>How long a transaction with a request id may wait for a block; 5 minutes by default.</summary>
    public TimeSpan? RequestExpiry { get; init; }

    /// <summary>Uses the account's next nonce, and fails if another writer has that first.</summary>
    public bool Ordered { get; init; }

    /// <summary>Implies <see cref="Ordered"/>, and expires after this many blocks instead of 1,000.</summary>
    public uint ValidFor { get; init; }

    /// <summary>
    /// Runs before any node sees the transaction. Store it here to survive a crash. It runs again only if
    /// an attempt with <see cref="RequestId"/> expires and another one is signed.
    /// </summary>
    public Func<SignedTransaction, Task>? OnSigned { get; init; }

    internal static TimeSpan ExpiryDefault => TimeSpan.FromMinutes(5);

    internal TimeSpan Expiry => RequestExpiry ?? ExpiryDefault;

    internal bool WantsNonce => Ordered || ValidFor != 0;

    internal void Check()
    {
        if (Expiry.TotalMilliseconds < 1)
            throw new InputException("RequestExpiry must be at least 1 ms");
        if (RequestExpiry is not null && WantsNonce)
        {
            throw new InputException(
                "Ordered and ValidFor use a nonce, so leave out RequestExpiry; ValidFor limits the blocks");
        }
        if (RequestId is null)
            return;
        TransactionRequestId.HashKey(RequestId);
        if (WantsNonce)
        {
            throw new InputException("a request id replaces the nonce, so it excludes ordered and " +
                "ValidFor; limit its time with RequestExpiry");
        }
    }
}
