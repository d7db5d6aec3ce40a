// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>A record that a schema declares: a payload, an entry of the state or a part.</summary>
public abstract class ChainRecord
{
    private protected ChainRecord() { }

    /// <summary>Every class of record, in the order of the schemas.</summary>
    public static IReadOnlyList<Type> Types => Schema.Readers.Keys;

    /// <summary>Decodes a record, and writes its addresses with the given prefix.</summary>
    /// <exception cref="InputException">The bytes are no record of this type.</exception>
    public static ChainRecord Decode(Type type, ReadOnlyMemory<byte> data, string prefix = "vt") =>
        Reader.Run(data, prefix, Schema.Readers[type]);

    /// <inheritdoc cref="Decode(Type, ReadOnlyMemory{byte}, string)"/>
    public static T Decode<T>(ReadOnlyMemory<byte> data, string prefix = "vt")
        where T : ChainRecord => (T)Decode(typeof(T), data, prefix);

    /// <summary>Returns the bytes. The node also applies rules that no schema describes.</summary>
    /// <exception cref="InputException">A field is malformed or exceeds its limit.</exception>
    public byte[] Encode() => Writer.Run(Write);

    internal abstract void Write(Writer w);
}

/// <summary>What a transaction does.</summary>
public abstract class Payload : ChainRecord
{
    public abstract ushort TransactionKind { get; }

    internal virtual bool IsMetered => false;
}

/// <summary>A payload that can have a sponsor, or share a transaction with others.</summary>
public abstract class ActionPayload : Payload;

/// <summary>The place of an entry in the state. The entry's <c>KeyOf</c> makes it.</summary>
public sealed class EntryKey<T> where T : ChainRecord
{
    internal EntryKey(int ledger, string? domain, int prefix, byte[] parts)
    {
        (Ledger, Path) = (ledger, domain is null ? parts : Wire.TaggedHash(domain, parts));
        if (prefix > 0)
        {
            Array.Copy(parts, parts.Length - Wire.HashSize, Path, 0, prefix);
        }
    }

    internal int Ledger { get; }

    internal byte[] Path { get; }
}
