// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>
/// Gives different ids to equal transactions that have one nonce or one key. Otherwise they would be one
/// transaction, and both senders would get its receipt.
/// </summary>
internal static class Salt
{
    private const ulong GasRange = 1UL << 14;
    // Such a limit may be the chain's maximum, and the salt is under a thousandth of it.
    private const ulong GasAmple = 1UL << 24;

    // Unused gas is refunded, and a kind that is not metered ignores the limit.
    public static ulong Gas(Payload payload, ulong limit, SendOptions options)
    {
        if (!payload.IsMetered && (options.WantsNonce || options.RequestId is not null))
            return Random();
        var salt = options.WantsNonce ? Random() % GasRange : 0;
        return limit >= GasAmple ? limit - salt : limit + salt;
    }

    public static long Expiry(Payload payload, long expiryMs) =>
        payload.IsMetered ? expiryMs - ((long)Random() % ((expiryMs / 10) + 1)) : expiryMs;

    private static ulong Random() => BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) % (1UL << 52);
}
