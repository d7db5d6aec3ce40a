// SPDX-License-Identifier: Apache-2.0
using System.Numerics;
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>
/// Signs with a P-256 key behind <see cref="ECDsa"/>, such as one in a PKCS#11 token. Threads may share it.
/// The key stays the caller's, and its failures are an <see cref="InputException"/>.
/// </summary>
public sealed class ECDsaSigner : ISigner
{
    private const int Size = 32;

    private static readonly BigInteger Order =
        Number(Wire.FromHex("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551"));

    private readonly ECDsa _key;

    /// <summary>It signs once, to prove that the private and the public key are a pair.</summary>
    /// <exception cref="InputException">They are not, or the key is on another curve.</exception>
    public ECDsaSigner(ECDsa key)
    {
        var parameters = Ask(() => key.ExportParameters(includePrivateParameters: false));
        if (parameters.Curve.Oid?.Value != ECCurve.NamedCurves.nistP256.Oid.Value)
            throw new InputException("the key is not a P-256 key");
        // Nobody can find a transaction with this id.
        var probe = "VTChain checks this key pair now"u8.ToArray();
        using var verifier = ECDsa.Create(parameters);
        if (!verifier.VerifyHash(probe, Sign(key, probe)))
        {
            throw new InputException("the private and the public key are not a pair, so nobody could sign for " +
                "their address; check their labels and ids in the token");
        }
        _key = key;
        PublicKey = Compress(parameters.Q);
        Address = Addresses.Of(this);
    }

    public SignatureScheme Scheme => SignatureScheme.P256;

    public ReadOnlyMemory<byte> PublicKey { get; }

    /// <summary>The address in the form <c>vt1...</c>, which subchains accept too.</summary>
    public string Address { get; }

    public ValueTask<byte[]> SignAsync(ReadOnlyMemory<byte> digest, CancellationToken cancellationToken = default) =>
        new(Sign(_key, digest));

    internal static byte[] PublicKeyOf(byte[] secret)
    {
        if (Number(secret).IsZero || Number(secret) >= Order)
            throw new InputException("these bytes are not a secret key of the scheme p256");
        using var key = Open(secret);
        return Compress(key.ExportParameters(includePrivateParameters: false).Q);
    }

    internal static byte[] Sign(byte[] secret, ReadOnlyMemory<byte> digest)
    {
        using var key = Open(secret);
        return Sign(key, digest);
    }

    private static ECDsa Open(byte[] secret) =>
        ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = secret });

    private static byte[] Compress(ECPoint point) => [(byte)(2 + point.Y![^1] % 2), .. point.X!];

    private static byte[] Sign(ECDsa key, ReadOnlyMemory<byte> digest)
    {
        byte[] signature;
        lock (key)
            signature = Ask(() => key.SignHash(digest.ToArray()));
        // A chain accepts only the lower of the two values of s.
        var s = Number(signature.AsSpan(Size));
        var low = BigInteger.Min(s, Order - s).ToByteArray(isUnsigned: true, isBigEndian: true);
        return [.. signature[..Size], .. new byte[Size - low.Length], .. low];
    }

    private static T Ask<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (CryptographicException error)
        {
            throw new InputException(
                $"nothing was sent, because the key failed: {error.Message}; check the token's session", error);
        }
    }

    private static BigInteger Number(ReadOnlySpan<byte> digits) => new(digits, isUnsigned: true, isBigEndian: true);
}
