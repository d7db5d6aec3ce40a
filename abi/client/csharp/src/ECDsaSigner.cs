// SPDX-License-Identifier: Apache-2.0
using System.Numerics;
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>
/// Signs with a P-256 key behind <see cref="ECDsa"/>, such as one in a PKCS#11 token. Threads may share it.
/// The key stays the caller's, and its failures are a <see cref="CryptographicException"/>.
/// </summary>
public sealed class ECDsaSigner : ISigner
{
    private const int Size = 32;

    private static readonly BigInteger Order =
        Number(Wire.FromHex("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551"));

    private readonly ECDsa _key;

    /// <exception cref="InputException">The key is on another curve.</exception>
    public ECDsaSigner(ECDsa key)
    {
        var parameters = key.ExportParameters(includePrivateParameters: false);
        if (parameters.Curve.Oid?.Value != ECCurve.NamedCurves.nistP256.Oid.Value)
            throw new InputException("the key is not a P-256 key");
        _key = key;
        PublicKey = (byte[])[(byte)(2 + parameters.Q.Y![^1] % 2), .. parameters.Q.X!];
        Address = Addresses.Of(this);
    }

    public SignatureScheme Scheme => SignatureScheme.P256;

    public ReadOnlyMemory<byte> PublicKey { get; }

    /// <summary>The address in the form <c>vt1...</c>, which subchains accept too.</summary>
    public string Address { get; }

    public ValueTask<byte[]> SignAsync(ReadOnlyMemory<byte> digest, CancellationToken cancellationToken = default)
    {
        byte[] signature;
        lock (_key)
            signature = _key.SignHash(digest.ToArray());
        // A chain accepts only the lower of the two values of s.
        var s = Number(signature.AsSpan(Size));
        var low = BigInteger.Min(s, Order - s).ToByteArray(isUnsigned: true, isBigEndian: true);
        return new([.. signature[..Size], .. new byte[Size - low.Length], .. low]);
    }

    private static BigInteger Number(ReadOnlySpan<byte> digits) => new(digits, isUnsigned: true, isBigEndian: true);
}
