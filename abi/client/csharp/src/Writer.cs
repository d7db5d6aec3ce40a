// SPDX-License-Identifier: Apache-2.0
using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;

namespace VTChain.Client;

/// <summary>Writes little-endian fields, and refuses values outside their layout.</summary>
internal sealed class Writer
{
    private readonly ArrayBufferWriter<byte> _output = new();
    private string? _place;

    /// <summary>Returns what was written. An error names the field that caused it.</summary>
    public static byte[] Run(Action<Writer> write)
    {
        var writer = new Writer();
        try
        {
            write(writer);
            return writer._output.WrittenSpan.ToArray();
        }
        catch (InputException error) when (writer._place is not null)
        {
            throw new InputException($"{writer._place}: {error.Message}", error);
        }
    }

    public void At(string place) => _place = place;

    public static void CheckPresence(bool isGiven, bool isNeeded, string variants)
    {
        if (isGiven != isNeeded)
            throw new InputException(isGiven ? $"it exists only for {variants}" : "it is missing");
    }

    public void Number(UInt128 value, Layout layout, string what = "value")
    {
        BinaryPrimitives.WriteUInt128LittleEndian(_output.GetSpan(16), layout.Check(value, what));
        _output.Advance(layout.Width);
    }

    public void BigEndian(ulong value, int width)
    {
        BinaryPrimitives.WriteUInt64BigEndian(_output.GetSpan(8), value << 8 * (8 - width));
        _output.Advance(width);
    }

    public void Bool(bool value) => Number(value ? 1u : 0u, new(1));

    public void Choice<T>(T value, int width) where T : struct, Enum
    {
        if (!Enum.IsDefined(value))
            throw new InputException($"expected {string.Join(" or ", Enum.GetNames<T>())}");
        Number(Convert.ToUInt64(value, CultureInfo.InvariantCulture), new(width));
    }

    public void Hash(string value) => _output.Write(Wire.FromHex(value, Wire.HashSize));

    public void Address(string value) => _output.Write(Addresses.Parse(value));

    public void AddressWithoutScheme(string value) =>
        _output.Write(Addresses.Parse(value).AsSpan(1));

    public void Fixed(ReadOnlySpan<byte> value, Layout layout)
    {
        if (value.Length != layout.Width)
            throw new InputException($"expected {layout.Width} bytes, not {value.Length}");
        _output.Write(value);
    }

    public void Bytes(ReadOnlySpan<byte> value, Layout layout)
    {
        Number((uint)value.Length, layout, "length");
        _output.Write(value);
    }

    public void Text(Utf8Text value, Layout layout) => Bytes(value.Bytes.Span, layout);

    public void CString(Utf8Text value, Layout layout) => Text(value.WithoutNul(), layout);

    public void List<T>(IReadOnlyList<T> items, Layout layout, Action<Writer, T> write)
    {
        Number((uint)items.Count, layout, "count");
        var (place, previous) = (_place, _output.WrittenCount);
        foreach (var item in items)
        {
            var start = _output.WrittenCount;
            write(this, item);
            _place = place;
            layout.CheckOrder(_output.WrittenSpan[previous..start], _output.WrittenSpan[start..]);
            previous = start;
        }
    }
}
