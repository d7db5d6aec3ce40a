// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>What a transaction has besides its sender and its payload.</summary>
/// <param name="ValidUntil">The last height that may include it; 0 for any.</param>
/// <param name="Fee">In smallest units of the gas asset.</param>
public sealed record Envelope(
    string ChainId, ulong Nonce, ulong ValidUntil, ulong GasLimit, UInt128 Fee);

/// <summary>Two hexadecimal strings, which can be stored and sent again after a restart.</summary>
public sealed record SignedTransaction(string Id, string Raw);

/// <summary>A decoded transaction. Signing and decoding need no node.</summary>
/// <param name="Payload">It is null if this release cannot decode the bytes.</param>
public sealed record Transaction(string Id, string Sender, Envelope Envelope, ushort Kind,
    ReadOnlyMemory<byte> PayloadBytes, Payload? Payload)
{
    private const ushort Version = 1;
    private const string Domain = "VTC/tx/1";

    public static async Task<SignedTransaction> SignAsync(ISigner signer, Payload payload,
        Envelope envelope, CancellationToken cancellationToken = default)
    {
        var body = Writer.Run(w =>
        {
            w.Number(Version, new(2));
            w.Hash(envelope.ChainId);
            w.Number((byte)signer.Scheme, new(1));
            w.Bytes(signer.PublicKey.Span, Layout.Sized);
            w.Number(envelope.Nonce, new(8));
            w.Number(envelope.ValidUntil, new(8));
            w.Number(envelope.GasLimit, new(8));
            w.Number(envelope.Fee, new(16));
            w.Number(payload.TransactionKind, new(2));
            w.Bytes(payload.Encode(), Layout.Sized);
        });
        var id = Wire.TaggedHash(Domain, body);
        var signature = await signer.SignAsync(id, cancellationToken).ConfigureAwait(false);
        return new(Wire.Hex(id),
            Wire.Hex([.. body, .. Writer.Run(w => w.Bytes(signature, Layout.Sized))]));
    }

    /// <summary>Decodes a transaction from hexadecimal. It does not verify the signature.</summary>
    /// <exception cref="InputException">The bytes are no transaction.</exception>
    public static Transaction Decode(string raw, string prefix = "vt") =>
        Reader.Run(Wire.FromHex(raw), prefix, r =>
        {
            if (r.Number(new(2)) != Version)
                throw new InputException("the transaction has an unknown version");
            var chainId = r.Hash();
            var scheme = (SignatureScheme)(byte)r.Number(new(1));
            var sender = Addresses.Of(scheme, r.Bytes(Layout.Sized), prefix);
            var envelope = new Envelope(chainId, r.UInt64(), r.UInt64(), r.UInt64(), r.Number(new(16)));
            var (kind, data) = ((ushort)r.Number(new(2)), r.Bytes(Layout.Sized));
            var id = Wire.Hex(Wire.TaggedHash(Domain, r.Consumed));
            r.Bytes(Layout.Sized);
            return new Transaction(id, sender, envelope, kind, data, TryDecode(kind, data, prefix));
        });

    // A block may hold a transaction of a newer kind, or one that failed with `bad_payload`.
    private static Payload? TryDecode(ushort kind, byte[] data, string prefix)
    {
        try
        {
            return Schema.PayloadType(kind) is { } type
                ? (Payload)ChainRecord.Decode(type, data, prefix) : null;
        }
        catch (InputException)
        {
            return null;
        }
    }
}
