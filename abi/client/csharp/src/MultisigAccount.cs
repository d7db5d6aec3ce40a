// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;
using System.Text.Json.Nodes;

namespace VTChain.Client;

/// <summary>
/// An account for which any <see cref="Threshold"/> of 2 to 16 keys sign. It is immutable and holds no
/// secret. Its methods throw <see cref="InputException"/>.
/// </summary>
public sealed class MultisigAccount
{
    private const int KeysMax = 16;
    private const int KeySize = 32;

    private readonly string[] _keys;

    private sealed class Members(MultisigAccount account, SortedDictionary<int, ISigner> signers) : ISigner
    {
        public SignatureScheme Scheme => SignatureScheme.Multisig;

        public ReadOnlyMemory<byte> PublicKey => account.PublicKey;

        public async ValueTask<byte[]> SignAsync(ReadOnlyMemory<byte> digest,
            CancellationToken cancellationToken = default)
        {
            SortedDictionary<int, byte[]> signatures = [];
            foreach (var (index, signer) in signers.Take(account.Threshold))
                signatures[index] = await signer.SignAsync(digest, cancellationToken).ConfigureAwait(false);
            return account.Combine(signatures);
        }
    }

    /// <param name="keys">The members' public keys in hexadecimal, in any order.</param>
    public MultisigAccount(IEnumerable<string> keys, int threshold, SignatureScheme scheme = SignatureScheme.Schnorr)
    {
        _keys = [.. keys.Select(key => Wire.Hex(Wire.FromHex(key, KeySize))).Order(StringComparer.Ordinal)];
        if (scheme is not (SignatureScheme.Schnorr or SignatureScheme.Ed25519))
            throw new InputException($"the scheme of the keys is Schnorr or Ed25519, not {scheme}");
        if (_keys.Length is < 2 or > KeysMax || _keys.Distinct().Count() < _keys.Length)
            throw new InputException($"an account needs 2 to {KeysMax} different keys");
        if (_keys.FirstOrDefault(key => !Native.IsPublicKey(scheme, Wire.FromHex(key))) is { } invalid)
            throw new InputException($"{invalid} is not a valid {scheme} key");
        if (threshold < 1 || threshold > _keys.Length)
            throw new InputException($"the threshold is {threshold}, but must be from 1 to {_keys.Length}");
        (Scheme, Threshold) = (scheme, threshold);
        PublicKey = [(byte)scheme, (byte)threshold, (byte)_keys.Length, .. Wire.FromHex(string.Concat(_keys))];
        Address = OwnAddress = Addresses.Of(SignatureScheme.Multisig, PublicKey);
    }

    /// <summary>The scheme of the members' keys.</summary>
    public SignatureScheme Scheme { get; }

    public int Threshold { get; }

    /// <summary>The members' public keys in hexadecimal, ascending.</summary>
    public IReadOnlyList<string> Keys => _keys.AsReadOnly();

    /// <summary>The account that the keys sign for, in the form <c>vt1...</c>, which subchains accept too.</summary>
    public string Address { get; private init; }

    /// <summary>The address that follows from the keys and the threshold.</summary>
    public string OwnAddress { get; }

    /// <summary>The list that stands for a public key in a transaction.</summary>
    internal byte[] PublicKey { get; }

    /// <summary>
    /// Reads a file that <c>vtchain key multisig</c>, the wallet or <see cref="Save"/> wrote. Like
    /// <see cref="Key.Load"/>, it honours a file <c>PATH.acts-for</c>.
    /// </summary>
    public static MultisigAccount Load(string path)
    {
        var found = MultisigFile.Load(path, Parse);
        return found.ForAccount(Key.RecordedAccount(path, found.OwnAddress));
    }

    /// <summary>Returns these members as the keys of an account that has rotated to them.</summary>
    public MultisigAccount ForAccount(string account) =>
        new(_keys, Threshold, Scheme) { Address = Addresses.Format(Addresses.Parse(account)) };

    public static MultisigAccount Parse(string text) => MultisigFile.Parse(text, "account", ReadFrom);

    /// <summary>Returns the text of its file.</summary>
    public string Export() => MultisigFile.Export("account", new() { ["account"] = ToJson() });

    /// <summary>It never overwrites a file.</summary>
    public void Save(string path) => MultisigFile.Save(path, Export());

    /// <summary>Returns a signer for the account, given at least <see cref="Threshold"/> of its members.</summary>
    public ISigner CreateSigner(IEnumerable<ISigner> members)
    {
        SortedDictionary<int, ISigner> signers = [];
        foreach (var member in members)
            signers[IndexOf(Wire.Hex(member.PublicKey.Span))] = member;
        CheckCount(signers.Count);
        return new AccountSigner(Address, new Members(this, signers));
    }

    /// <summary>Returns how many signatures the fee of a signer's transaction must cover.</summary>
    internal static int SignaturesOf(ISigner signer) =>
        signer.Scheme == SignatureScheme.Multisig ? signer.PublicKey.Span[1] : 1;

    internal static MultisigAccount ReadFrom(JsonElement file)
    {
        var account = MultisigFile.Get<JsonElement>(file, "account");
        if (MultisigFile.Get<bool>(account, "all"))
        {
            throw new InputException("all keys of this account sign as one (MuSig2), which this library " +
                "cannot do; use `vtchain tx sign` or the wallet");
        }
        var scheme = MultisigFile.Get<string>(account, "scheme") switch
        {
            "schnorr" => SignatureScheme.Schnorr,
            "ed25519" => SignatureScheme.Ed25519,
            _ => throw new InputException("the scheme must be schnorr or ed25519"),
        };
        var found = new MultisigAccount(
            MultisigFile.Get<string[]>(account, "keys"), MultisigFile.Get<int>(account, "threshold"), scheme);
        if (account.Member("address") is { } address &&
            Addresses.Format(Addresses.Parse($"{address}")) != found.Address)
            throw new InputException("its address is not that of its keys and threshold");
        return found;
    }

    internal JsonObject ToJson() => new()
    {
        ["scheme"] = Scheme.ToString().ToLowerInvariant(),
        ["all"] = false,
        ["threshold"] = Threshold,
        ["keys"] = new JsonArray([.. _keys.Select(key => (JsonNode)key)]),
        ["address"] = OwnAddress,
    };

    internal int IndexOf(string key) => Array.IndexOf(_keys, key) is >= 0 and var index
        ? index : throw new InputException($"the key {key} does not belong to the account");

    /// <summary>Makes the account's signature of exactly as many as it needs, given by key index.</summary>
    internal byte[] Combine(SortedDictionary<int, byte[]> signatures)
    {
        CheckCount(signatures.Count);
        return Writer.Run(w =>
        {
            w.Number((uint)signatures.Keys.Take(Threshold).Sum(index => 1 << index), new(2));
            foreach (var signature in signatures.Values.Take(Threshold))
                w.Bytes(signature, new(2));
        });
    }

    private void CheckCount(int count)
    {
        if (count < Threshold)
            throw new InputException($"{Threshold} of {_keys.Length} keys must sign, but only {count} did");
    }
}
