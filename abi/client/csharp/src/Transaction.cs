// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;

namespace VTChain.Client;

/// <summary>What a transaction has besides its sender and its payload.</summary>
/// <param name="ValidUntil">The last height that may include it; 0 for any.</param>
/// <param name="Fee">In smallest units of the gas asset.</param>
public sealed record Envelope(
    string ChainId, ulong Nonce, ulong ValidUntil, ulong GasLimit, UInt128 Fee)
{
    // What the node reports as the nonce of a transaction with a request id.
    internal const ulong NoNonce = (1UL << 53) - 1;

    /// <summary>The version of the encoding, 1 or 3.</summary>
    public ushort Version { get; init; } = 1;

    /// <summary>In version 3, it replaces the nonce and the last height.</summary>
    public TransactionRequestId? RequestId { get; init; }

    /// <summary>
    /// Makes an envelope with which each signed transaction gets a random request id. That expires in
    /// 5 minutes by this machine's clock.
    /// </summary>
    public static Envelope Of(string chainId, ulong gasLimit, UInt128 fee) =>
        new(chainId, NoNonce, 0, gasLimit, fee) { Version = 3 };

    /// <summary>Makes an envelope of version 3 with a request id.</summary>
    public static Envelope Of(string chainId, TransactionRequestId requestId, ulong gasLimit, UInt128 fee) =>
        new(chainId, NoNonce, 0, gasLimit, fee) { Version = 3, RequestId = requestId };
}

/// <summary>Two hexadecimal strings, which can be stored and sent again after a restart.</summary>
public sealed record SignedTransaction(string Id, string Raw);

/// <summary>What protects a transaction of version 3 against replay in place of a nonce.</summary>
/// <param name="Id">32 bytes in hexadecimal.</param>
/// <param name="IsKeyed">Whether the id is the hash of a key that the sender chose, or else random.</param>
/// <param name="ExpiresMs">The last block time that the transaction may have, in Unix milliseconds.</param>
public sealed record TransactionRequestId(string Id, bool IsKeyed, long ExpiresMs)
{
    private const int KeySizeMax = 256;

    /// <param name="key">The sender's name for an order, in 1 to 256 bytes of UTF-8.</param>
    public static TransactionRequestId OfKey(string key, long expiresMs) => new(HashKey(key), true, expiresMs);

    /// <summary>It begins with its expiry, which saves the nodes work.</summary>
    public static TransactionRequestId Random(long expiresMs) =>
        new($"{(uint)expiresMs:x8}{Wire.Hex(RandomNumberGenerator.GetBytes(Wire.HashSize - 4))}", false, expiresMs);

    internal static string HashKey(string key)
    {
        var data = Wire.Utf8(key);
        return data.Length is > 0 and <= KeySizeMax
            ? Wire.Hex(Wire.TaggedHash("VTC/requestkey/1", data))
            : throw new InputException(
                $"the request id has {data.Length} bytes; give a key of 1 to {KeySizeMax}, such as an order number");
    }
}

/// <summary>A decoded transaction. Signing and decoding need no node.</summary>
/// <param name="Payload">It is null if this release cannot decode the bytes.</param>
public sealed record Transaction(string Id, string Sender, Envelope Envelope, ushort Kind,
    ReadOnlyMemory<byte> PayloadBytes, Payload? Payload)
{
    private const ushort Version = 1;
    private const ushort Version3 = 3;
    private const int Version3SizeMax = 65_536;
    private const byte FormOwnKey = 0;
    private const byte FormAccount = 1;
    private const byte GuardNonce = 0;
    private const byte GuardRandomId = 1;
    private const byte GuardRequestKey = 2;
    private const string Domain = "VTC/tx/1";

    /// <summary>If it is not null, the envelope has the placeholder nonce 2^53 - 1.</summary>
    public TransactionRequestId? RequestId { get; init; }

    /// <summary>The address of the key that signs, if that is not the sender's.</summary>
    public string? Signer { get; init; }

    public static async Task<SignedTransaction> SignAsync(ISigner signer, Payload payload,
        Envelope envelope, CancellationToken cancellationToken = default)
    {
        var body = EncodeUnsigned(AccountSigner.NamedBy(signer), signer.Scheme, signer.PublicKey, payload, envelope);
        var id = Wire.TaggedHash(Domain, body);
        return Assemble(body, await signer.SignAsync(id, cancellationToken).ConfigureAwait(false));
    }

    /// <summary>Decodes a transaction from hexadecimal. It does not verify the signature.</summary>
    /// <exception cref="InputException">The bytes are no transaction.</exception>
    public static Transaction Decode(string raw, string prefix = "vt") =>
        Reader.Run(Wire.FromHex(raw), prefix, r =>
        {
            var isVersion3 = ReadIsVersion3(r);
            var form = isVersion3 ? (byte)r.Number(new(1)) : FormOwnKey;
            if (form > FormAccount)
                throw new InputException("the transaction has a reserved form");
            var chainId = r.Hash();
            var account = form == FormAccount ? r.Address() : null;
            var scheme = (SignatureScheme)(byte)r.Number(new(1));
            var (keyMax, signatureMax) =
                scheme == SignatureScheme.Multisig ? (1027, 4130) : isVersion3 ? (4096, 8192) : (64, 256);
            var signer = Addresses.Of(scheme, ReadAtMost(r, keyMax, "public key"), prefix);
            if (account == signer)
                throw new InputException("the transaction names its key's own account");
            var requestId = isVersion3 ? ReadRequestId(r) : null;
            var (nonce, validUntil) = requestId is null ? (r.UInt64(), r.UInt64()) : (Envelope.NoNonce, 0UL);
            var envelope = new Envelope(chainId, nonce, validUntil, r.UInt64(), r.Number(new(16)))
            {
                Version = isVersion3 ? Version3 : Version,
                RequestId = requestId,
            };
            var (kind, data) = ((ushort)r.Number(new(2)), r.Bytes(Layout.Sized));
            var id = Wire.Hex(Wire.TaggedHash(Domain, r.Consumed));
            ReadAtMost(r, signatureMax, "signature");
            if (isVersion3 && r.Consumed.Length > Version3SizeMax)
                throw new InputException($"the transaction has more than {Version3SizeMax} bytes");
            return new Transaction(id, account ?? signer, envelope, kind, data, TryDecode(kind, data, prefix))
            {
                Signer = account is null ? null : signer,
                RequestId = requestId,
            };
        });

    /// <summary>Encodes everything before the signature. The account is null if it is the key's own.</summary>
    internal static byte[] EncodeUnsigned(string? account, SignatureScheme scheme, ReadOnlyMemory<byte> publicKey,
        Payload payload, Envelope envelope) => Writer.Run(w =>
        {
            if (envelope is not ({ Version: Version3 } or { Version: Version, RequestId: null }))
                throw new InputException("an envelope has version 1 or 3, and only 3 has a request id");
            if (account is not null)
                envelope = envelope with { Version = Version3 };
            if (envelope is { Version: Version3, Nonce: Envelope.NoNonce, RequestId: null })
            {
                var expires = DateTimeOffset.UtcNow + SendOptions.ExpiryDefault;
                envelope = envelope with { RequestId = TransactionRequestId.Random(expires.ToUnixTimeMilliseconds()) };
            }
            w.Number(envelope.Version, new(2));
            if (envelope.Version == Version3)
                w.Number(account is null ? FormOwnKey : FormAccount, new(1));
            w.Hash(envelope.ChainId);
            if (account is not null)
                w.Address(account);
            w.Number((byte)scheme, new(1));
            w.Bytes(publicKey.Span, Layout.Sized);
            WriteGuard(w, envelope);
            w.Number(envelope.GasLimit, new(8));
            w.Number(envelope.Fee, new(16));
            w.Number(payload.TransactionKind, new(2));
            w.Bytes(payload.Encode(), Layout.Sized);
        });

    internal static SignedTransaction Assemble(byte[] unsigned, byte[] signature) =>
        new(Wire.Hex(Wire.TaggedHash(Domain, unsigned)),
            Wire.Hex([.. unsigned, .. Writer.Run(w => w.Bytes(signature, Layout.Sized))]));

    private static void WriteGuard(Writer w, Envelope envelope)
    {
        if (envelope.RequestId is { } request)
        {
            if (envelope is not { Nonce: 0 or Envelope.NoNonce, ValidUntil: 0 })
                throw new InputException("a request id replaces the nonce and ValidUntil; leave them 0");
            w.Number(request.IsKeyed ? GuardRequestKey : GuardRandomId, new(1));
            w.Hash(request.Id);
            w.Number((ulong)request.ExpiresMs, new(8, Max: long.MaxValue), "expiry");
            return;
        }
        if (envelope.Version == Version3)
            w.Number(GuardNonce, new(1));
        w.Number(envelope.Nonce, new(8));
        w.Number(envelope.ValidUntil, new(8));
    }

    private static bool ReadIsVersion3(Reader r)
    {
        var version = r.Number(new(2));
        if (version == Version)
            return false;
        if (version != Version3)
            throw new InputException(
                "the transaction has neither version 1 nor 3; read an Ethereum transaction with tx.get");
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
