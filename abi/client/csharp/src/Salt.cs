// SPDX-License-Identifier: Apache-2.0
using System.Numerics;
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>Gives equal transactions different ids. core/wire/salt.h defines the method.</summary>
public static class Salt
{
    private const ulong Min = 1UL << 52;
    private const ulong ExtraGasRange = 1UL << 16;

    /// <summary>Returns a random height that no chain reaches, for <see cref="Envelope.ValidUntil"/>.</summary>
    public static ulong Random() =>
        Min + (BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) % Min);

    // The quote prices one unit of gas, which the status of a chain without contracts does not.
    internal static async Task<Envelope> ApplyAsync(Envelope envelope, Payload payload,
        ApiChainStatusResult status, bool isFeeFixed, Func<Task<ApiTxFeeResult>> quote)
    {
        var salt = Random();
        if (envelope.ValidUntil == 0)
            return envelope with { ValidUntil = salt };
        if (!payload.IsMetered)
            return envelope with { GasLimit = salt };
        BigInteger extra = salt % ExtraGasRange;
        if (envelope.GasLimit + extra > (status.Contracts?.BlockGas ?? ulong.MaxValue))
            extra = -(extra % ((envelope.GasLimit / 1024) + 1));
        var unit = await quote().ConfigureAwait(false);
        BigInteger price = BigDecimal.Parse(unit.Gas).ToUnits((byte)status.Gas.Decimals);
        if (isFeeFixed && extra > 0)
        {
            BigInteger least = BigDecimal.Parse(unit.Fee).ToUnits((byte)status.Gas.Decimals);
            while (extra > 0 && least + ((envelope.GasLimit + extra - 1) * price) > (BigInteger)envelope.Fee)
                extra /= 2;
            return envelope with { GasLimit = (ulong)(envelope.GasLimit + extra) };
        }
        return envelope with
        {
            GasLimit = (ulong)(envelope.GasLimit + extra),
            Fee = UInt128.CreateSaturating((BigInteger)envelope.Fee + (extra * price)),
        };
    }
}
