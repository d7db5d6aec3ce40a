// SPDX-License-Identifier: Apache-2.0
using System.Numerics;

namespace VTChain.Client;

/// <summary>Keccak-256 for the checksum of an Ethereum address. .NET has only SHA-3, whose padding differs.</summary>
internal static class Keccak
{
    private const int Rate = 136;

    /// <summary>Takes less than one block of 136 bytes.</summary>
    public static byte[] Hash256(ReadOnlySpan<byte> data)
    {
        var lanes = new ulong[25];
        void Absorb(int at, byte value) => lanes[at / 8] ^= (ulong)value << at % 8 * 8;
        for (var i = 0; i < data.Length; i++)
            Absorb(i, data[i]);
        Absorb(data.Length, 1);
        Absorb(Rate - 1, 0x80);
        Permute(lanes);
        return [.. Enumerable.Range(0, 32).Select(i => (byte)(lanes[i / 8] >> i % 8 * 8 & 0xFF))];
    }

    // Keccak-f[1600] of FIPS 202. The lane (x, y) is at x + 5 * y.
    private static void Permute(ulong[] a)
    {
        var (b, c, register) = (new ulong[25], new ulong[5], 1);
        for (var round = 0; round < 24; round++)
        {
            for (var i = 0; i < 5; i++)
                c[i] = a[i] ^ a[i + 5] ^ a[i + 10] ^ a[i + 15] ^ a[i + 20];
            for (var i = 0; i < 25; i++)
                a[i] ^= c[(i + 4) % 5] ^ BitOperations.RotateLeft(c[(i + 1) % 5], 1);
            b[0] = a[0];
            for (int t = 0, x = 1, y = 0; t < 24; t++)
            {
                var lane = BitOperations.RotateLeft(a[x + 5 * y], (t + 1) * (t + 2) / 2 % 64);
                (x, y) = (y, (2 * x + 3 * y) % 5);
                b[x + 5 * y] = lane;
            }
            for (var i = 0; i < 25; i++)
                a[i] = b[i] ^ ~b[i / 5 * 5 + (i + 1) % 5] & b[i / 5 * 5 + (i + 2) % 5];
            for (var j = 0; j < 7; j++)
            {
                a[0] ^= (ulong)(register & 1) << (1 << j) - 1;
                register = (register << 1 ^ (register >> 7) * 0x71) & 0xFF;
            }
        }
    }
}
