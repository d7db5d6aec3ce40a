// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Client;

/// <summary>A member's signature, in the file format of <c>vtchain tx sign</c> and the wallet.</summary>
/// <param name="Id">The id of the transaction.</param>
/// <param name="Key">The member's public key. Like the signature, it is hexadecimal.</param>
public sealed record MemberSignature(string Id, string Key, string Signature)
{
    public static MemberSignature Load(string path) => MultisigFile.Load(path, Parse);

    public static MemberSignature Parse(string text) => MultisigFile.Parse<MemberSignature>(text, "signature",
        file => new(MultisigFile.Hex(file, "id"), MultisigFile.Hex(file, "key"), MultisigFile.Hex(file, "signature")));

    /// <summary>Returns the text of its file.</summary>
    public string Export() =>
        MultisigFile.Export("signature", new() { ["id"] = Id, ["key"] = Key, ["signature"] = Signature });

    /// <summary>It never overwrites a file.</summary>
    public void Save(string path) => MultisigFile.Save(path, Export());
}

/// <summary>
/// An unsigned transaction of a <see cref="MultisigAccount"/>, in the file format of the wallet and of
/// <c>vtchain tx send --unsigned</c>. It is immutable, and its methods throw <see cref="InputException"/>.
/// </summary>
public sealed class Proposal
{
    private readonly byte[] _unsigned;

    private Proposal(MultisigAccount account, byte[] unsigned)
    {
        (Account, _unsigned) = (account, unsigned);
        Transaction = Transaction.Decode(Transaction.Assemble(unsigned, []).Raw);
        if ((Transaction.Signer ?? Transaction.Sender) != account.OwnAddress)
            throw new InputException("the transaction's sender is not this account");
    }

    public MultisigAccount Account { get; }

    /// <summary>What the members are asked to sign. Check it before you do.</summary>
    public Transaction Transaction { get; }

    /// <summary>Needs no node. <see cref="ChainClient.ProposeAsync"/> finds the envelope for you.</summary>
    public static Proposal Create(MultisigAccount account, Payload payload, Envelope envelope) =>
        new(account, Transaction.EncodeUnsigned(account.Address == account.OwnAddress ? null : account.Address,
            SignatureScheme.Multisig, account.PublicKey, payload, envelope));

    public static Proposal Load(string path) => MultisigFile.Load(path, Parse);

    public static Proposal Parse(string text) => MultisigFile.Parse<Proposal>(text, "transaction",
        file => new(MultisigAccount.ReadFrom(file), Wire.FromHex(MultisigFile.Hex(file, "unsigned"))));

    public async Task<MemberSignature> SignAsync(ISigner member, CancellationToken cancellationToken = default)
    {
        var key = Wire.Hex(member.PublicKey.Span);
        Account.IndexOf(key);
        var signature = await member.SignAsync(Wire.FromHex(Transaction.Id), cancellationToken).ConfigureAwait(false);
        return new(Transaction.Id, key, Wire.Hex(signature));
    }

    /// <summary>Verifies each signature, and returns the transaction for <see cref="ChainClient.WaitAsync"/>.</summary>
    public SignedTransaction Combine(IEnumerable<MemberSignature> signatures)
    {
        SortedDictionary<int, byte[]> valid = [];
        foreach (var given in signatures)
        {
            if (given.Id != Transaction.Id)
                throw new InputException($"the signature of the key {given.Key} belongs to another transaction");
            var (index, signature) = (Account.IndexOf(given.Key), Wire.FromHex(given.Signature));
            if (!Native.Verify(Account.Scheme, Wire.FromHex(given.Key), Wire.FromHex(given.Id), signature))
                throw new InputException($"the signature of the key {given.Key} is not valid");
            valid[index] = signature;
        }
        return Transaction.Assemble(_unsigned, Account.Combine(valid));
    }

    /// <summary>Returns the text of its file.</summary>
    public string Export() => MultisigFile.Export("transaction",
        new() { ["account"] = Account.ToJson(), ["unsigned"] = Wire.Hex(_unsigned) });

    /// <summary>It never overwrites a file.</summary>
    public void Save(string path) => MultisigFile.Save(path, Export());
}
