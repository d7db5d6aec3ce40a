// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>What a transaction has besides its sender and its payload.</summary>
/// <param name="ValidUntil">The last height that may include it; 0 for any.</param>
/// <param name="Fee">In smallest units of the gas asset.</param>
public sealed record Envelope(
    string ChainId, ulong Nonce, ulong ValidUntil, ulong GasLimit, UInt128 Fee);

/// <summary>Two hexadecimal strings, which can be stored and sent again after a restart.</summary>
public sealed record SignedTransaction(string Id, string Raw);

/// <summary>What protects a transaction of version 3 against replay in place of a nonce.</summary>
/// <param name="Id">32 bytes in hexadecimal.</param>
/// <param name="IsKeyed">Whether the id is the hash of a key that the sender chose, or else random.</param>
/// <param name="ExpiresMs">The last block time that the transaction may have, in Unix milliseconds.</param>
public sealed record TransactionRequestId(string Id, bool IsKeyed, long ExpiresMs);

/// <summary>A decoded transaction. Signing and decoding need no node.</summary>
/// <param name="Payload">It is null if this release cannot decode the bytes.</param>
public sealed record Transaction(string Id, string Sender, Envelope Envelope, ushort Kind,
    ReadOnlyMemory<byte> PayloadBytes, Payload? Payload)
{
    private const ushort Version = 1;
    private const ushort Version3 = 3;
    private const int Version3SizeMax = 65_536;
    private const byte MultisigScheme = 3;
    private const byte GuardNonce = 0;
    private const byte GuardRequestKey = 2;
    // What the node reports as the nonce of a transaction with a request id.
    private const ulong NoNonce = (1UL << 53) - 1;
    private const string Domain = "VTC/tx/1";

    /// <summary>If it is not null, the envelope has the placeholder nonce 2^53 - 1.</summary>
    public TransactionRequestId? RequestId { get; init; }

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
            var isVersion3 = ReadIsVersion3(r);
            var chainId = r.Hash();
            var scheme = (byte)r.Number(new(1));
            var (keyMax, signatureMax) =
                scheme == MultisigScheme ? (1027, 4130) : isVersion3 ? (4096, 8192) : (64, 256);
            var sender = Addresses.Of((SignatureScheme)scheme, ReadAtMost(r, keyMax, "public key"), prefix);
            var requestId = isVersion3 ? ReadRequestId(r) : null;
            var (nonce, validUntil) = requestId is null ? (r.UInt64(), r.UInt64()) : (NoNonce, 0UL);
            var envelope = new Envelope(chainId, nonce, validUntil, r.UInt64(), r.Number(new(16)));
            var (kind, data) = ((ushort)r.Number(new(2)), r.Bytes(Layout.Sized));
            var id = Wire.Hex(Wire.TaggedHash(Domain, r.Consumed));
            ReadAtMost(r, signatureMax, "signature");
            if (isVersion3 && r.Consumed.Length > Version3SizeMax)
                throw new InputException($"the transaction has more than {Version3SizeMax} bytes");
            return new Transaction(id, sender, envelope, kind, data, TryDecode(kind, data, prefix))
            {
                RequestId = requestId,
            };
        });

    private static bool ReadIsVersion3(Reader r)
    {
        var version = r.Number(new(2));
        if (version == Version)
            return false;
        if (version != Version3)
            throw new InputException("the transaction has an unknown version");
        if (r.Number(new(1)) != 0)
            throw new InputException("the transaction has a reserved form");
        return true;
    }

    private static byte[] ReadAtMost(Reader r, int max, string what)
    {
        var data = r.Bytes(Layout.Sized);
        return data.Length <= max ? data : throw new InputException($"the {what} has more than {max} bytes");
    }

    private static TransactionRequestId? ReadRequestId(Reader r)
    {
        var guard = (byte)r.Number(new(1));
        if (guard == GuardNonce)
            return null;
        if (guard > GuardRequestKey)
            throw new InputException("the transaction has an unknown guard");
        var (id, expiry) = (r.Hash(), r.UInt64());
        return expiry <= long.MaxValue ? new(id, guard == GuardRequestKey, (long)expiry)
            : throw new InputException("the expiry is not below 2^63");
    }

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
