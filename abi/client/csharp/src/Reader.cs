// SPDX-License-Identifier: Apache-2.0
using System.Buffers.Binary;

namespace VTChain.Client;

/// <summary>Reads little-endian fields, and accepts only the one encoding of each value.</summary>
internal sealed class Reader
{
    private readonly ReadOnlyMemory<byte> _source;
    private readonly string _prefix;
    private string? _place;
    private int _offset;

    private Reader(ReadOnlyMemory<byte> source, string prefix) =>
        (_source, _prefix) = (source, prefix);

    /// <summary>The bytes that have been read.</summary>
    public ReadOnlySpan<byte> Consumed => _source.Span[.._offset];

    private uint Left => (uint)(_source.Length - _offset);

    /// <summary>Reads all of the source. An error names the field that caused it.</summary>
    public static T Run<T>(ReadOnlyMemory<byte> source, string prefix, Func<Reader, T> read)
    {
        var reader = new Reader(source, prefix);
        try
        {
            var value = read(reader);
            return reader.Left == 0
                ? value : throw new InputException($"{reader.Left} bytes are left over");
        }
        catch (InputException error) when (reader._place is not null)
        {
            throw new InputException($"{reader._place}: {error.Message}", error);
        }
    }

    public Reader At(string place)
    {
        _place = place;
        return this;
    }

    /// <summary>Passes over the byte 1 with which some entries may end.</summary>
    public void SkipFlag()
    {
        if (Left == 1 && _source.Span[_offset] == 1)
            _offset++;
    }

    public void Tag(byte tag)
    {
        if (Take(1)[0] != tag)
            throw new InputException("it is another kind of entry");
    }

    public UInt128 Number(Layout layout, string what = "value")
    {
        Span<byte> padded = stackalloc byte[16];
        Take((uint)layout.Width).CopyTo(padded);
        return layout.Check(BinaryPrimitives.ReadUInt128LittleEndian(padded), what);
    }

    public ulong UInt64() => (ulong)Number(new(8));

    public bool Bool() => Number(new(1, Max: 1)) == 1;

    public T Choice<T>(int width) where T : struct, Enum
    {
        var number = (ulong)Number(new(width));
        var value = (T)Enum.ToObject(typeof(T), number);
        return Enum.IsDefined(value)
            ? value : throw new InputException($"the value {number} is not known");
    }

    public string Hash() => Wire.Hex(Take(Wire.HashSize));

    public string Address() => Addresses.Format(Take(Addresses.Size), _prefix);

    public byte[] Fixed(Layout layout) => Take((uint)layout.Width).ToArray();

    public byte[] Bytes(Layout layout) => Take(
        layout.Width == 0 ? layout.Check(Left, "length") : Number(layout, "length")).ToArray();

    public Utf8Text Text(Layout layout) => new(Bytes(layout));

    public Utf8Text CString(Layout layout) => Text(layout).WithoutNul();

    public List<T> List<T>(Layout layout, Func<Reader, T> read)
    {
        var count = layout.Width == 0 ? 0 : Number(layout, "count");
        var (items, place, previous) = (new List<T>(), _place, _offset);
        while (layout.Width == 0 ? Left > 0 : (uint)items.Count < count)
        {
            var start = _offset;
            items.Add(read(this));
            _place = place;
            layout.CheckOrder(Consumed[previous..start], Consumed[start..]);
            previous = start;
        }
        layout.Check((uint)items.Count, "count");
        return items;
    }

    private ReadOnlySpan<byte> Take(UInt128 size)
    {
        if (size > Left)
            throw new InputException("the data is cut short");
        _offset += (int)size;
        return Consumed[^(int)size..];
    }
}
