// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>The signature schemes, with their codes on the chain.</summary>
public enum SignatureScheme
{
    Schnorr = 1,
    Ed25519 = 2,
    /// <summary>That of a <see cref="MultisigAccount"/>. No single key has it.</summary>
    Multisig = 3,
    /// <summary>ECDSA on the curve P-256.</summary>
    P256 = 4,
}

/// <summary>
/// What signs for an account: a <see cref="Key"/>, or your bridge to an HSM. A signer of your own signs for the
/// address of its public key, even if it wraps a <see cref="Key"/> or an <see cref="AccountSigner"/> that has another
/// account. So wrap it in an <see cref="AccountSigner"/>, not the other way round.
/// </summary>
public interface ISigner
{
    SignatureScheme Scheme { get; }

    ReadOnlyMemory<byte> PublicKey { get; }

    /// <summary>Signs the 32 bytes of a transaction's id.</summary>
    ValueTask<byte[]> SignAsync(ReadOnlyMemory<byte> digest,
        CancellationToken cancellationToken = default);
}

/// <summary>A key pair in memory. Threads may share it.</summary>
public sealed partial class Key : ISigner
{
    private const int SecretSize = 32;

    private readonly byte[] _secret;
    private readonly byte[] _pair;

    /// <exception cref="InputException">The bytes are no secret key of this scheme.</exception>
    public Key(ReadOnlySpan<byte> secret, SignatureScheme scheme = SignatureScheme.Schnorr)
    {
        if (secret.Length != SecretSize)
            throw new InputException($"a secret key has {SecretSize} bytes, not {secret.Length}");
        (_pair, PublicKey) = scheme switch
        {
            SignatureScheme.Schnorr => Native.SchnorrPair(secret),
            SignatureScheme.Ed25519 => Native.Ed25519Pair(secret),
            SignatureScheme.P256 => ([], ECDsaSigner.PublicKeyOf(secret.ToArray())),
            _ => throw new InputException($"the scheme is Schnorr, Ed25519 or P256, not {scheme}"),
        };
        _secret = secret.ToArray();
        Scheme = scheme;
        Address = OwnAddress = Addresses.Of(scheme, PublicKey.Span);
    }

    public SignatureScheme Scheme { get; }

    public ReadOnlyMemory<byte> PublicKey { get; }

    /// <summary>The account that it signs for, in the form <c>vt1...</c>, which subchains accept too.</summary>
    public string Address { get; private init; }

    /// <summary>The address that follows from the public key.</summary>
    public string OwnAddress { get; }

    /// <summary>Returns a copy that signs for this account.</summary>
    public Key ForAccount(string account) =>
        new(_secret, Scheme) { Address = Addresses.Format(Addresses.Parse(account)) };

    public static Key Generate(SignatureScheme scheme = SignatureScheme.Schnorr) =>
        new(RandomNumberGenerator.GetBytes(SecretSize), scheme);

    /// <summary>Except with P-256, it uses no randomness, so equal transactions have equal bytes.</summary>
    public ValueTask<byte[]> SignAsync(ReadOnlyMemory<byte> digest,
        CancellationToken cancellationToken = default)
    {
        if (digest.Length != Wire.HashSize)
            throw new InputException($"a key signs a hash of {Wire.HashSize} bytes");
        if (Scheme == SignatureScheme.P256)
            return new(ECDsaSigner.Sign(_secret, digest));
        return new(Scheme == SignatureScheme.Schnorr
            ? Native.SchnorrSign(_pair, digest.Span) : Native.Ed25519Sign(_pair, digest.Span));
    }

    /// <summary>Returns the address, and never the secret.</summary>
    public override string ToString() => Address;
}
