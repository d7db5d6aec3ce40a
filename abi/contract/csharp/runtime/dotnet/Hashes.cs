// SPDX-License-Identifier: Apache-2.0
using System;
using System.Security.Cryptography;

// .NET leaves hashes to OpenSSL. Here SHA-256 is the node's, and HMAC is built on it.
namespace VTChain.Runtime;

[Replaces("System.Security.Cryptography.HashProviderDispenser/OneShotHashProvider")]
static class OneShotHashMethods
{
    const int BlockSize = 64;

    public static int HashData(string algorithm, ReadOnlySpan<byte> data, Span<byte> hash)
    {
        if (algorithm != "SHA256")
            throw new PlatformNotSupportedException(algorithm + " is not supported in a contract.");
        Chain.Sha256(data.ToArray()).CopyTo(hash);
        return SHA256.HashSizeInBytes;
    }

    public static int MacData(string algorithm, ReadOnlySpan<byte> key, ReadOnlySpan<byte> data, Span<byte> mac)
    {
        key = key.Length > BlockSize ? Chain.Sha256(key.ToArray()) : key;
        return HashData(algorithm, Keyed(key, 0x5c, Chain.Sha256(Keyed(key, 0x36, data))), mac);
    }

    static byte[] Keyed(ReadOnlySpan<byte> key, int pad, ReadOnlySpan<byte> data)
    {
        var block = new byte[BlockSize + data.Length];
        for (int i = 0; i < BlockSize; i++)
            block[i] = (byte)((i < key.Length ? key[i] : 0) ^ pad);
        data.CopyTo(block.AsSpan(BlockSize));
        return block;
    }
}

/// <summary>Stands in for a HashProvider, whose methods all lead here.</summary>
sealed class HashState(string algorithm, byte[] key)
{
    byte[] data = [];

    public void Append(ReadOnlySpan<byte> more) => data = [.. data, .. more];
    public void Reset() => data = [];

    public int Finish(Span<byte> hash)
    {
        byte[] all = data;
        Reset();
        return key == null ? OneShotHashMethods.HashData(algorithm, all, hash)
                           : OneShotHashMethods.MacData(algorithm, key, all, hash);
    }
}

[Replaces("System.Security.Cryptography.HashProviderDispenser")]
static class HashDispenserMethods
{
    public static HashState CreateHashProvider(string algorithm) => new(algorithm, null);
    public static HashState CreateMacProvider(string algorithm, ReadOnlySpan<byte> key) =>
        new(algorithm, key.ToArray());
}

[Replaces("System.Security.Cryptography.HashProvider")]
static class HashProviderMethods
{
    public static int get_HashSizeInBytes(HashState self) => SHA256.HashSizeInBytes;
    public static void AppendHashData(HashState self, ReadOnlySpan<byte> data) => self.Append(data);
    public static void AppendHashData(HashState self, byte[] data, int start, int count) =>
        self.Append(data.AsSpan(start, count));
    public static int FinalizeHashAndReset(HashState self, Span<byte> hash) => self.Finish(hash);
    public static void Reset(HashState self) => self.Reset();
    public static void Dispose(HashState self) { }
    public static void Dispose(HashState self, bool disposing) { }

    public static byte[] FinalizeHashAndReset(HashState self)
    {
        var hash = new byte[SHA256.HashSizeInBytes];
        self.Finish(hash);
        return hash;
    }

    public static bool TryFinalizeHashAndReset(HashState self, Span<byte> hash, out int written) =>
        (written = hash.Length < SHA256.HashSizeInBytes ? 0 : self.Finish(hash)) > 0;
}
