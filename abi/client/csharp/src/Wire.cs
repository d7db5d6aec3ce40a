// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;
using System.Text;

namespace VTChain.Client;

/// <summary>The primitives of the chain's encoding.</summary>
internal static class Wire
{
    public const int HashSize = 32;

    private static readonly UTF8Encoding StrictUtf8 = new(false, throwOnInvalidBytes: true);

    public static string Hex(ReadOnlySpan<byte> data) => Convert.ToHexStringLower(data);

    public static byte[] FromHex(string? text, int? size = null)
    {
        if (text is null || text.Length % 2 != 0 || !text.All(char.IsAsciiHexDigit))
            throw new InputException("expected pairs of hexadecimal digits");
        if (size is not null && text.Length != 2 * size)
            throw new InputException($"expected {2 * size} hexadecimal digits, not {text.Length}");
        return Convert.FromHexString(text);
    }

    /// <summary>The default encoder would silently replace half of a surrogate pair.</summary>
    public static byte[] Utf8(string text)
    {
        try
        {
            return StrictUtf8.GetBytes(text);
        }
        catch (EncoderFallbackException error)
        {
            throw new InputException(
                $"the text has half of a surrogate pair at index {error.Index}", error);
        }
    }

    /// <summary>The tagged hash of BIP 340, which the chain uses for everything.</summary>
    public static byte[] TaggedHash(string tag, ReadOnlySpan<byte> data)
    {
        var prefix = SHA256.HashData(Utf8(tag));
        return SHA256.HashData([.. prefix, .. prefix, .. data]);
    }
}

/// <summary>How a field is encoded, and its limits.</summary>
/// <param name="Width">The size of a value, or of the length in front; 0 takes the rest.</param>
/// <param name="SortFrom">The elements ascend by their bytes from this offset on.</param>
internal readonly record struct Layout(
    int Width, ulong Min = 0, ulong? Max = null, int? SortFrom = null)
{
    /// <summary>The layout of the byte strings in transactions, headers and proofs.</summary>
    public static readonly Layout Sized = new(4);

    public UInt128 Check(UInt128 value, string what)
    {
        var max = Max ?? (Width is 0 or 16 ? UInt128.MaxValue : (UInt128.One << 8 * Width) - 1);
        if (value < Min)
            throw new InputException($"the {what} is {value}, but at least {Min} is needed");
        if (value > max)
            throw new InputException($"the {what} is {value}, but the limit is {max}");
        return value;
    }

    public void CheckOrder(ReadOnlySpan<byte> previous, ReadOnlySpan<byte> next)
    {
        if (SortFrom is { } from && !previous.IsEmpty &&
            previous[from..].SequenceCompareTo(next[from..]) >= 0)
            throw new InputException("the elements must be sorted by their bytes, without repeats");
    }
}
