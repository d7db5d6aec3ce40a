// SPDX-License-Identifier: Apache-2.0
using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>
/// The cryptography that .NET lacks: BIP 340 from libsecp256k1, and Ed25519 and scrypt from
/// libsodium. Each library is loaded when it is first needed.
/// </summary>
internal static partial class Native
{
    private const string Secp256k1 = "libsecp256k1";
    private const string Sodium = "libsodium";
    private const uint ContextNone = 1;

    // Linux has the name without a version only in the development packages.
    private static readonly Dictionary<string, int[]> SharedObjectVersions = new()
    {
        [Secp256k1] = [6, 5, 2, 1],
        [Sodium] = [26, 23],
    };

    private static readonly Lazy<nint> Context = new(() =>
    {
        var context = secp256k1_context_create(ContextNone);
        // Blinding protects the secret keys against side channels.
        Require(secp256k1_context_randomize(context, RandomNumberGenerator.GetBytes(32)) == 1);
        return context;
    });

    static Native() => NativeLibrary.SetDllImportResolver(typeof(Native).Assembly, Load);

    /// <summary>Returns the library's form of a key pair, and the public key.</summary>
    public static (byte[] Pair, byte[] PublicKey) SchnorrPair(ReadOnlySpan<byte> secret)
    {
        var (pair, point, publicKey) = (new byte[96], new byte[64], new byte[32]);
        if (secp256k1_keypair_create(Context.Value, pair, secret) != 1)
            throw new InputException("these bytes are not a secret key of the scheme schnorr");
        Require(secp256k1_keypair_xonly_pub(Context.Value, point, 0, pair) == 1);
        Require(secp256k1_xonly_pubkey_serialize(Context.Value, publicKey, point) == 1);
        return (pair, publicKey);
    }

    public static byte[] SchnorrSign(byte[] pair, ReadOnlySpan<byte> digest)
    {
        var signature = new byte[64];
        Require(secp256k1_schnorrsig_sign32(Context.Value, signature, digest, pair, new byte[32]) == 1);
        return signature;
    }

    /// <inheritdoc cref="SchnorrPair"/>
    public static (byte[] Pair, byte[] PublicKey) Ed25519Pair(ReadOnlySpan<byte> secret)
    {
        var (pair, publicKey) = (new byte[64], new byte[32]);
        Require(sodium_init() >= 0 && crypto_sign_ed25519_seed_keypair(publicKey, pair, secret) == 0);
        return (pair, publicKey);
    }

    public static byte[] Ed25519Sign(byte[] pair, ReadOnlySpan<byte> digest)
    {
        var signature = new byte[64];
        Require(crypto_sign_ed25519_detached(signature, 0, digest, (ulong)digest.Length, pair) == 0);
        return signature;
    }

    /// <summary>The key has 32 bytes.</summary>
    public static bool IsPublicKey(SignatureScheme scheme, byte[] key)
    {
        if (scheme != SignatureScheme.Ed25519)
            return secp256k1_xonly_pubkey_parse(Context.Value, new byte[64], key) == 1;
        Require(sodium_init() >= 0);
        return crypto_core_ed25519_is_valid_point(key) == 1;
    }

    /// <summary>The key and the digest have 32 bytes.</summary>
    public static bool Verify(SignatureScheme scheme, byte[] publicKey, byte[] digest, byte[] signature)
    {
        if (signature.Length != 64)
            return false;
        if (scheme == SignatureScheme.Ed25519)
        {
            Require(sodium_init() >= 0);
            return crypto_sign_ed25519_verify_detached(signature, digest, (ulong)digest.Length, publicKey) == 0;
        }
        var point = new byte[64];
        return secp256k1_xonly_pubkey_parse(Context.Value, point, publicKey) == 1 &&
            secp256k1_schnorrsig_verify(Context.Value, signature, digest, (nuint)digest.Length, point) == 1;
    }

    public static byte[] Scrypt(byte[] password, byte[] salt, ulong n, uint r, uint p)
    {
        var key = new byte[32];
        Require(sodium_init() >= 0 && crypto_pwhash_scryptsalsa208sha256_ll(password,
            (nuint)password.Length, salt, (nuint)salt.Length, n, r, p, key, (nuint)key.Length) == 0);
        return key;
    }

    private static void Require(bool hasSucceeded)
    {
        if (!hasSucceeded)
            throw new VTChainException("a cryptographic library failed; memory may be short");
    }

    private static nint Load(string library, Assembly assembly, DllImportSearchPath? path)
    {
        var versioned = SharedObjectVersions[library].Select(number => $"{library}.so.{number}");
        foreach (var name in versioned.Prepend(library))
        {
            if (NativeLibrary.TryLoad(name, assembly, path, out var handle))
                return handle;
        }
        throw new VTChainException($"this key needs the library {library}; put it beside the " +
            $"program, or install it: `sudo apt install {library}-dev`");
    }

    [LibraryImport(Secp256k1)]
    private static partial nint secp256k1_context_create(uint flags);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_context_randomize(nint context, ReadOnlySpan<byte> seed);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_keypair_create(
        nint context, Span<byte> pair, ReadOnlySpan<byte> secret);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_keypair_xonly_pub(
        nint context, Span<byte> point, nint parity, ReadOnlySpan<byte> pair);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_xonly_pubkey_serialize(
        nint context, Span<byte> output, ReadOnlySpan<byte> point);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_schnorrsig_sign32(nint context, Span<byte> signature,
        ReadOnlySpan<byte> digest, ReadOnlySpan<byte> pair, ReadOnlySpan<byte> auxiliary);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_xonly_pubkey_parse(
        nint context, Span<byte> point, ReadOnlySpan<byte> input);

    [LibraryImport(Secp256k1)]
    private static partial int secp256k1_schnorrsig_verify(nint context, ReadOnlySpan<byte> signature,
        ReadOnlySpan<byte> message, nuint messageSize, ReadOnlySpan<byte> point);

    [LibraryImport(Sodium)]
    private static partial int sodium_init();

    [LibraryImport(Sodium)]
    private static partial int crypto_core_ed25519_is_valid_point(ReadOnlySpan<byte> point);

    [LibraryImport(Sodium)]
    private static partial int crypto_sign_ed25519_verify_detached(ReadOnlySpan<byte> signature,
        ReadOnlySpan<byte> message, ulong messageSize, ReadOnlySpan<byte> publicKey);

    [LibraryImport(Sodium)]
    private static partial int crypto_sign_ed25519_seed_keypair(
        Span<byte> publicKey, Span<byte> pair, ReadOnlySpan<byte> seed);

    [LibraryImport(Sodium)]
    private static partial int crypto_sign_ed25519_detached(Span<byte> signature,
        nint signatureSize, ReadOnlySpan<byte> message, ulong messageSize, ReadOnlySpan<byte> pair);

    [LibraryImport(Sodium)]
    private static partial int crypto_pwhash_scryptsalsa208sha256_ll(
        ReadOnlySpan<byte> password, nuint passwordSize, ReadOnlySpan<byte> salt, nuint saltSize,
        ulong n, uint r, uint p, Span<byte> key, nuint keySize);
}
