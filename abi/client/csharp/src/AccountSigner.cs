// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>
/// Signs for an account with the key that has replaced its first one, or with a limited key. Wrap your own
/// <see cref="ISigner"/> in it, not the other way round.
/// </summary>
/// <exception cref="InputException">The account is no address.</exception>
public sealed class AccountSigner(string account, ISigner key) : ISigner
{
    /// <summary>The account's address in the form <c>vt1...</c>.</summary>
    public string Address { get; } = Addresses.Format(Addresses.Parse(account));

    public SignatureScheme Scheme => key.Scheme;

    public ReadOnlyMemory<byte> PublicKey => key.PublicKey;

    public ValueTask<byte[]> SignAsync(ReadOnlyMemory<byte> digest, CancellationToken cancellationToken = default) =>
        key.SignAsync(digest, cancellationToken);

    /// <summary>Returns the account that a transaction must name, or null if it follows from the key.</summary>
    internal static string? NamedBy(ISigner signer) =>
        Addresses.Of(signer) is var account && account != Addresses.Of(signer.Scheme, signer.PublicKey.Span)
            ? account : null;
}
