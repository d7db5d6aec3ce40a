// SPDX-License-Identifier: Apache-2.0
using System.Text;

namespace VTChain.Client;

/// <summary>A text on the chain. It keeps its bytes, because they need not be UTF-8.</summary>
public readonly record struct Utf8Text(ReadOnlyMemory<byte> Bytes)
{
    public static implicit operator Utf8Text(string text) => new(Wire.Utf8(text));

    public bool Equals(Utf8Text other) => Bytes.Span.SequenceEqual(other.Bytes.Span);

    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);

    /// <summary>Returns the text, with U+FFFD for bytes that are not UTF-8.</summary>
    public override string ToString() => Encoding.UTF8.GetString(Bytes.Span);

    internal Utf8Text WithoutNul() =>
        Bytes.Span.Contains((byte)0) ? throw new InputException("it contains U+0000") : this;
}
