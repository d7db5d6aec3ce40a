// SPDX-License-Identifier: Apache-2.0
using System.Numerics;
using System.Text;

namespace VTChain.Client;

/// <summary>Bech32m (BIP 350): <c>vt1...</c> on a main chain, <c>vs1...</c> on a subchain.</summary>
public static class Addresses
{
    /// <summary>The size of an address in bytes.</summary>
    public const int Size = 21;

    private const string Alphabet = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private const int Bech32m = 0x2BC830A3;
    // The bytes of an address and 2 bits of padding fill this many letters.
    private const int Letters = 34;
    private const int ChecksumLetters = 6;
    private const byte EthereumScheme = 8;

    private static readonly int[] Generator =
        [0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3];

    public static string Format(ReadOnlySpan<byte> address, string prefix = "vt")
    {
        if (address.Length != Size)
            throw new InputException($"an address has {Size} bytes, not {address.Length}");
        var number = new BigInteger(address, isUnsigned: true, isBigEndian: true);
        var groups = Groups(number << 2, Letters).ToArray();
        var checksum = Checksum([.. prefix.Select(c => c >> 5), 0, .. prefix.Select(c => c & 31),
            .. groups, .. new int[ChecksumLetters]]);
        var letters = groups.Concat(Groups(checksum, ChecksumLetters)).Select(g => Alphabet[g]);
        return $"{prefix}1{string.Concat(letters)}";
    }

    /// <summary>Returns the bytes of an address in either form, or in Ethereum's.</summary>
    /// <exception cref="InputException">The text is malformed, or its checksum is wrong.</exception>
    public static byte[] Parse(string text)
    {
        if (text?.Length == 2 * Size && text.StartsWith("0x", StringComparison.Ordinal) &&
            text[2..].All(char.IsAsciiHexDigit) && HasEthereumChecksum(text[2..]))
        {
            var bytes = Convert.FromHexString(text[2..]);
            // Ethereum's zero address is the burn address.
            return [bytes.Any(b => b != 0) ? EthereumScheme : (byte)0, .. bytes];
        }
        if (text?.Length == "vt1".Length + Letters + ChecksumLetters && Ascii.IsValid(text))
        {
            var lower = text.ToLowerInvariant();
            var number = lower.Substring("vt1".Length, Letters).Aggregate(
                BigInteger.Zero, (sum, letter) => sum << 5 | Alphabet.IndexOf(letter) & 31) >> 2;
            var digits = number.ToByteArray(isUnsigned: true, isBigEndian: true);
            byte[] address = [.. new byte[Size - digits.Length], .. digits];
            var isMixed = text.Any(char.IsLower) && text.Any(char.IsUpper);
            if (!isMixed && (lower == Format(address, "vt") || lower == Format(address, "vs")))
                return address;
        }
        throw new InputException(
            $"'{text}' is not an address such as vt1...; look for a typing error");
    }

    /// <summary>Whether both name one account. An Ethereum address does not show the scheme.</summary>
    /// <exception cref="InputException">One of them is no address.</exception>
    public static bool Same(string first, string second)
    {
        var (a, b) = (Parse(first), Parse(second));
        return a.AsSpan(1).SequenceEqual(b.AsSpan(1)) &&
            (a[0] == b[0] || a[0] == EthereumScheme || b[0] == EthereumScheme);
    }

    /// <summary>Returns the address of a public key.</summary>
    public static string Of(SignatureScheme scheme, ReadOnlySpan<byte> publicKey,
        string prefix = "vt")
    {
        var digest = Wire.TaggedHash("VTC/address/1", [(byte)scheme, .. publicKey]);
        return Format([(byte)scheme, .. digest[..(Size - 1)]], prefix);
    }

    internal static string Of(ISigner signer) => signer switch
    {
        AccountSigner named => named.Address,
        Key key => key.Address,
        _ => Of(signer.Scheme, signer.PublicKey.Span),
    };

    /// <summary>Returns the address of the contract that a transaction with a request id has deployed.</summary>
    internal static string OfContract(string transactionId) =>
        Format([0, .. Wire.TaggedHash("VTC/contractaddress/2", Wire.FromHex(transactionId))[..(Size - 1)]]);

    // By EIP-55. Digits in one case carry no checksum.
    private static bool HasEthereumChecksum(string digits)
    {
        var (lower, upper) = (digits.ToLowerInvariant(), digits.ToUpperInvariant());
        var nibbles = Convert.ToHexString(Keccak.Hash256(Encoding.ASCII.GetBytes(lower)));
        var cased = lower.Select((digit, i) => nibbles[i] > '7' ? upper[i] : digit);
        return digits == lower || digits == upper || digits.SequenceEqual(cased);
    }

    private static IEnumerable<int> Groups(BigInteger number, int count) =>
        Enumerable.Range(1, count).Select(i => (int)(number >> 5 * (count - i) & 31));

    private static int Checksum(int[] groups)
    {
        var checksum = 1;
        foreach (var group in groups)
        {
            var top = checksum >> 25;
            checksum = (checksum & 0x1FFFFFF) << 5 ^ group;
            for (var i = 0; i < Generator.Length; i++)
                checksum ^= Generator[i] * (top >> i & 1);
        }
        return checksum ^ Bech32m;
    }
}
