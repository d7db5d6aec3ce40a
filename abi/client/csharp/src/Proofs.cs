// SPDX-License-Identifier: Apache-2.0
using System.Text.Json;

namespace VTChain.Client;

/// <summary>The header of a block.</summary>
/// <param name="ExecHeight">The height after which the state root and the receipts root hold.</param>
public sealed record BlockHeader(string ChainId, ulong Height, ulong Epoch, string Parent, long TimeMs,
    string Proposer, uint ProposerIndex, uint TxCount, string BodyRoot, ulong ExecHeight,
    string StateRoot, string ReceiptsRoot, IReadOnlyList<string> LedgerRoots, string Params,
    ReadOnlyMemory<byte> Payload, ReadOnlyMemory<byte> Handoff, string Id)
{
    private const ushort Version = 1;

    /// <summary>Decodes a header from hexadecimal, and computes its id.</summary>
    /// <exception cref="InputException">The bytes are no header of a block.</exception>
    public static BlockHeader Decode(string encoded, string prefix = "vt") =>
        Reader.Run(Wire.FromHex(encoded), prefix, r => r.Number(new(2)) != Version
            ? throw new InputException("the header is not that of a block")
            : new BlockHeader(ChainId: r.Hash(), Height: r.UInt64(), Epoch: r.UInt64(),
                Parent: r.Hash(), TimeMs: (long)r.UInt64(), Proposer: r.Address(),
                ProposerIndex: (uint)r.Number(new(4)), TxCount: (uint)r.Number(new(4)),
                BodyRoot: r.Hash(), ExecHeight: r.UInt64(), StateRoot: r.Hash(), ReceiptsRoot: r.Hash(),
                LedgerRoots: [r.Hash(), r.Hash(), r.Hash(), r.Hash()], Params: r.Hash(),
                Payload: r.Bytes(Layout.Sized), Handoff: r.Bytes(Layout.Sized),
                Id: Wire.Hex(Wire.TaggedHash("VTC/header/1", r.Consumed))));
}

/// <param name="Result">The hash of a contract's result.</param>
public sealed record ProvenReceipt(string Code, UInt128 Fee, UInt128 Burned, ulong? GasUsed, string? Result);

/// <param name="Receipt">Without it, the transaction is in the block but may have failed.</param>
public sealed record ProvenTransaction(
    Transaction Transaction, BlockHeader Block, ulong Index, ProvenReceipt? Receipt);

/// <summary>Checks Merkle proofs against a block that the caller trusts to be final.</summary>
public static class Proofs
{
    private const int LedgerCount = 4;

    private static readonly Layout Hash = new(Wire.HashSize);

    /// <summary>Checks that a result of <c>tx.proof</c> shows a transaction that has succeeded.</summary>
    /// <param name="trustedBlockId">The block after the transaction's, which proves its receipt.</param>
    /// <exception cref="ProofException">The proof is false or malformed, or has no receipt.</exception>
    /// <exception cref="ExecutionException">The transaction has failed.</exception>
    public static ProvenTransaction VerifyTransaction(ApiTxProof proof, string trustedBlockId, string prefix = "vt")
    {
        var proven = VerifyInclusion(proof, trustedBlockId, prefix);
        var code = proven.Receipt?.Code ?? throw new ProofException("the proof has no receipt, so the " +
            "transaction may have failed; ask for it again once the next block is final");
        ExecutionException.ThrowIfFailed(code, $"the proof shows that the transaction failed: {code}", null);
        return proven;
    }

    /// <summary>Checks only that a transaction is in a block, where it may have failed.</summary>
    /// <param name="trustedBlockId">The transaction's block, or the next if the proof has the receipt.</param>
    /// <exception cref="ProofException">The proof is false or malformed.</exception>
    public static ProvenTransaction VerifyInclusion(ApiTxProof proof, string trustedBlockId,
        string prefix = "vt") => AsProof(() =>
    {
        var inclusion = proof.Block ?? throw new ProofException("the transaction is not final");
        var block = BlockHeader.Decode(inclusion.Header, prefix);
        var leaf = Wire.TaggedHash("VTC/txleaf/1", Wire.FromHex(proof.Tx));
        Check(MerkleRoot(leaf, inclusion.Index, block.TxCount, inclusion.Path) == block.BodyRoot,
            "the transaction is not in the block");
        var transaction = Transaction.Decode(proof.Tx, prefix);
        Check(transaction.Id == proof.Id, "the proof is for another transaction");
        var (newest, receipt) = (block, default(ProvenReceipt));
        if (proof.Executed is { } executed)
        {
            newest = BlockHeader.Decode(executed.Header);
            Check(newest.Parent == block.Id, "the receipt is from another block");
            (receipt, leaf) = ReadReceipt(transaction.Id, executed);
            Check(MerkleRoot(leaf, inclusion.Index, block.TxCount, executed.Path) == newest.ReceiptsRoot,
                "the receipt is not in the block");
        }
        Check(IsSame(newest.Id, trustedBlockId), "the proof is for another block");
        return new ProvenTransaction(transaction, block, inclusion.Index, receipt);
    });

    /// <summary>Checks a proof that is still JSON, such as that of an event.</summary>
    /// <inheritdoc cref="VerifyTransaction(ApiTxProof, string, string)"/>
    public static ProvenTransaction VerifyTransaction(JsonElement proof, string trustedBlockId,
        string prefix = "vt") => VerifyTransaction(AsProof(() => proof.As<ApiTxProof>()), trustedBlockId, prefix);

    /// <summary>Checks the inclusion in a proof that is still JSON.</summary>
    /// <inheritdoc cref="VerifyInclusion(ApiTxProof, string, string)"/>
    public static ProvenTransaction VerifyInclusion(JsonElement proof, string trustedBlockId,
        string prefix = "vt") => VerifyInclusion(AsProof(() => proof.As<ApiTxProof>()), trustedBlockId, prefix);

    /// <summary>Checks a state proof. Returns null if it proves that the entry is absent.</summary>
    /// <exception cref="ProofException">The proof is false or malformed.</exception>
    public static T? VerifyEntry<T>(EntryKey<T> key, string proof, string trustedStateRoot,
        string prefix = "vt") where T : ChainRecord => AsProof(() =>
        Reader.Run(Wire.FromHex(proof), prefix, r =>
        {
            var roots = r.Fixed(new(LedgerCount * Wire.HashSize));
            Check(IsSame(Wire.Hex(Wire.TaggedHash("VTC/state/1", roots)), trustedStateRoot),
                "the proof is for another state");
            var depth = (int)r.Number(new(2, Max: 8 * Wire.HashSize), "depth");
            var siblings = Bits(r.Fixed(new((depth + 7) / 8)), depth)
                .Select(isPresent => isPresent ? r.Fixed(Hash) : new byte[Wire.HashSize]).ToArray();
            var (node, value) = ReadLeaf(r, key.Path, depth);
            foreach (var (isRight, sibling) in Bits(key.Path, depth).Zip(siblings).Reverse())
                node = Join("VTC/node/1", node, sibling, isRight);
            Check(roots.AsSpan(key.Ledger * Wire.HashSize).StartsWith(node), "the entry is not in the state");
            return value is null ? null : ChainRecord.Decode<T>(value, prefix);
        }));

    private static T AsProof<T>(Func<T> verify)
    {
        try
        {
            return verify();
        }
        catch (Exception error) when (error is InputException or JsonException)
        {
            throw new ProofException($"the proof is malformed: {error.Message}", error);
        }
    }

    private static void Check(bool condition, string failure)
    {
        if (!condition)
            throw new ProofException(failure);
    }

    private static bool IsSame(string hash, string other) =>
        hash.Equals(other, StringComparison.OrdinalIgnoreCase);

    private static byte[] Join(string domain, byte[] node, byte[] sibling, bool isRight) =>
        Wire.TaggedHash(domain, isRight ? [.. sibling, .. node] : [.. node, .. sibling]);

    // A node without a sibling moves up unchanged.
    private static string MerkleRoot(byte[] node, ulong index, ulong count, IReadOnlyList<string> path)
    {
        Check(index < count, "the index is out of range");
        var used = 0;
        for (; count > 1; (index, count) = (index / 2, (count + 1) / 2))
        {
            if ((index ^ 1) >= count)
                continue;
            Check(used < path.Count, "the Merkle path is too short");
            node = Join("VTC/merkle/1", node, Wire.FromHex(path[used++], Wire.HashSize), index % 2 == 1);
        }
        Check(used == path.Count, "the Merkle path is too long");
        return Wire.Hex(node);
    }

    private static (ProvenReceipt, byte[] Leaf) ReadReceipt(string id, ApiTxProofExecuted executed)
    {
        var receipt = new ProvenReceipt(Schema.ReceiptCode(executed.Code),
            BigDecimal.Parse(executed.FeeUnits).ToUnits(0), BigDecimal.Parse(executed.BurnedUnits).ToUnits(0),
            executed.Result is null ? null : executed.GasUsed, executed.Result);
        var data = Writer.Run(w =>
        {
            w.Hash(id);
            w.Number(executed.Code, new(4));
            w.Number(receipt.Fee, new(16));
            w.Number(receipt.Burned, new(16));
            if (receipt.Result is null)
                return;
            w.Number(receipt.GasUsed ?? throw new InputException("the gas is missing"), new(8));
            w.Hash(receipt.Result);
        });
        return (receipt, Wire.TaggedHash(receipt.Result is null ? "VTC/receipt/1" : "VTC/receipt/2", data));
    }

    private static IEnumerable<bool> Bits(byte[] data, int count) =>
        Enumerable.Range(0, count).Select(i => (data[i / 8] & 0x80 >> i % 8) != 0);

    // A salted value begins with a zero byte and 12 bytes of salt.
    private static byte[] WithoutSalt(byte[] stored) => stored.Length > 13 && stored[0] == 0 ? stored[13..] : stored;

    // The path ends at nothing (0), at the entry (1) or at another entry (2).
    private static (byte[] Leaf, byte[]? Value) ReadLeaf(Reader r, byte[] path, int depth)
    {
        var end = r.Number(new(1, Max: 2));
        if (end == 0)
            return (new byte[Wire.HashSize], null);
        if (end == 1)
        {
            var value = r.Bytes(Layout.Sized);
            return (Wire.TaggedHash("VTC/leaf/1", [.. path, .. Wire.TaggedHash("VTC/value/1", value)]), WithoutSalt(value));
        }
        var other = r.Fixed(Hash);
        Check(!other.SequenceEqual(path) && Bits(other, depth).SequenceEqual(Bits(path, depth)),
            "the proof does not show absence");
        return (Wire.TaggedHash("VTC/leaf/1", [.. other, .. r.Fixed(Hash)]), null);
    }
}
