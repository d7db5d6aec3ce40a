// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>Gives equal transactions different ids. core/wire/salt.h defines the method.</summary>
public static class Salt
{
    private const ulong Min = 1UL << 52;
    private const ulong GasRange = 1UL << 14;

    /// <summary>Returns a random height that no chain reaches, for <see cref="Envelope.ValidUntil"/>.</summary>
    public static ulong Random() =>
        Min + (BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) % Min);

    internal static Envelope Apply(Envelope envelope, Payload payload)
    {
        var salt = Random();
        if (envelope.ValidUntil == 0)
            return envelope with { ValidUntil = salt };
        if (!payload.IsMetered)
            return envelope with { GasLimit = salt };
        return envelope;
    }

    internal static ulong Estimate(ulong gas, ulong used, ulong validFor) =>
        validFor != 0 && gas > used ? gas - (Random() % GasRange % (((gas - used) / 4) + 1)) : gas;
}
