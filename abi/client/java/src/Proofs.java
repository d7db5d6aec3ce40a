// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks Merkle proofs against a block that the caller trusts to be final. A proof that is false
 * or malformed throws {@link ProofException}.
 */
public final class Proofs {
    private static final int TREE_DEPTH_MAX = 256;
    // A path in the state ends at nothing, at the entry or at another entry.
    private static final int END_EMPTY = 0;
    private static final int END_ENTRY = 1;
    private static final int END_OTHER = 2;

    /**
     * Only a contract's run has {@code gasUsed} and the hash {@code result}; else they are null.
     */
    public record ProvenReceipt(
            String code, BigInteger fee, BigInteger burned, Long gasUsed, String result) {}

    /** Without a receipt, the transaction is in the block but may have failed. */
    public record ProvenTransaction(SignedTransaction.Decoded transaction, Header block,
            long index, Optional<ProvenReceipt> receipt) {}

    private record Leaf(Bytes hash, Optional<Bytes> value) {}

    private Proofs() {}

    /**
     * Checks that a result of {@code tx.proof} shows a transaction that has succeeded. The trusted
     * block is the one after the transaction's, which proves its receipt. A transaction that has
     * failed is an {@link ExecutionException}.
     */
    public static ProvenTransaction verifyTransaction(Api.TxProof proof, String trustedBlockId) {
        ProvenTransaction proven = verifyInclusion(proof, trustedBlockId);
        check(proven.receipt().isPresent(), "the proof has no receipt, so the transaction may have"
                + " failed; ask for it again once the next block is final");
        String code = proven.receipt().get().code();
        ExecutionException.check(
                code, "the proof shows that the transaction failed: " + code, null, null);
        return proven;
    }

    /**
     * Checks only that a transaction is in a block, where it may have failed. The trusted block is
     * that one, or the next if the proof has the receipt.
     */
    public static ProvenTransaction verifyInclusion(Api.TxProof proof, String trustedBlockId) {
        Bytes trusted = Hashes.parse(trustedBlockId);
        check(proof.block() != null, "the transaction is not final");
        try {
            Header block = Header.decode(proof.block().header());
            long index = proof.block().index();
            Bytes leaf = Hashes.tagged("VTC/txleaf/1", Bytes.fromHex(proof.tx()));
            check(merkleRoot(leaf, index, block.txCount(), proof.block().path())
                    .equals(block.bodyRoot()), "the transaction is not in the block");
            var transaction = SignedTransaction.decode(proof.tx());
            check(transaction.id().equals(proof.id()), "the proof is for another transaction");
            var executed = Optional.ofNullable(proof.executed());
            Header newest = executed.map(part -> Header.decode(part.header())).orElse(block);
            check(newest.id().equals(trusted.toString()), "the proof is for another block");
            return new ProvenTransaction(transaction, block, index,
                    executed.map(part -> verifyReceipt(proof, block, newest)));
        } catch (InputException error) {
            throw malformed(error);
        }
    }

    /** Checks a state proof. The result is empty if it proves that the entry is absent. */
    public static <T> Optional<T> verifyEntry(
            EntryKey<T> key, String proof, String trustedStateRoot) {
        Bytes trusted = Hashes.parse(trustedStateRoot);
        try {
            return Reader.decode("proof", Bytes.fromHex(proof), in -> {
                Bytes[] roots =
                        Stream.generate(() -> in.fixed(Hashes.SIZE)).limit(4).toArray(Bytes[]::new);
                check(Hashes.tagged("VTC/state/1", roots).equals(trusted),
                        "the proof is for another state");
                return verifyPath(in, key.path(), roots[key.ledger()]);
            }).map(key.decoder());
        } catch (InputException error) {
            throw malformed(error);
        }
    }

    private static ProvenReceipt verifyReceipt(Api.TxProof proof, Header block, Header next) {
        check(next.parent().equals(block.id()), "the receipt is from another block");
        Api.TxProofExecuted part = proof.executed();
        boolean hasRun = part.result() != null;
        Bytes data = Writer.encode("receipt", out -> {
            out.hash(proof.id());
            out.at("code", part.code()).number(part.code(), 4);
            out.at("fee_units", part.feeUnits()).amount(part.feeUnits(), Limits.AMOUNT);
            out.at("burned_units", part.burnedUnits()).amount(part.burnedUnits(), Limits.AMOUNT);
            if (hasRun) {
                out.at("gas_used", part.gasUsed()).number(part.gasUsed(), 8);
                out.at("result", part.result()).hash(part.result());
            }
        });
        Bytes leaf = Hashes.tagged(hasRun ? "VTC/receipt/2" : "VTC/receipt/1", data);
        check(merkleRoot(leaf, proof.block().index(), block.txCount(), part.path())
                .equals(next.receiptsRoot()), "the receipt is not in the block");
        return new ProvenReceipt(Ledger.receiptCode(part.code()), part.feeUnits(),
                part.burnedUnits(), hasRun ? part.gasUsed() : null, part.result());
    }

    /** A node without a sibling moves up unchanged. */
    private static String merkleRoot(Bytes leaf, long index, long count, List<String> path) {
        check(index >= 0 && index < count, "the index is out of range");
        check(path != null, "the Merkle path is missing");
        Iterator<String> siblings = path.iterator();
        Bytes node = leaf;
        for (long at = index, width = count; width > 1; at /= 2, width = (width + 1) / 2) {
            if ((at ^ 1) < width) {
                check(siblings.hasNext(), "the Merkle path is too short");
                node = parent("VTC/merkle/1", node, Hashes.parse(siblings.next()), at % 2 == 1);
            }
        }
        check(!siblings.hasNext(), "the Merkle path is too long");
        return node.toString();
    }

    private static Optional<Bytes> verifyPath(Reader in, Bytes path, Bytes root) {
        int depth = (int) in.number(2);
        check(depth <= TREE_DEPTH_MAX, "the path is too long");
        Bytes present = in.fixed((depth + 7) / 8);
        var siblings = new Bytes[depth];
        for (int i = 0; i < depth; i++) {
            siblings[i] = bit(present, i) ? in.fixed(Hashes.SIZE) : Hashes.ZERO;
        }
        Leaf leaf = readLeaf(in, path, depth);
        Bytes node = leaf.hash();
        for (int i = depth - 1; i >= 0; i--) {
            node = parent("VTC/node/1", node, siblings[i], bit(path, i));
        }
        check(node.equals(root), "the entry is not in the state");
        return leaf.value();
    }

    // A salted value begins with a zero byte and 12 bytes of salt.
    private static Bytes withoutSalt(Bytes stored) {
        return stored.size() > 13 && stored.toArray()[0] == 0
                ? stored.slice(13, stored.size()) : stored;
    }

    private static Leaf readLeaf(Reader in, Bytes path, int depth) {
        long end = in.number(1);
        if (end == END_EMPTY) {
            return new Leaf(Hashes.ZERO, Optional.empty());
        }
        if (end == END_ENTRY) {
            Bytes value = in.bytes(Limits.SIZED);
            return new Leaf(Hashes.tagged("VTC/leaf/1", path, Hashes.tagged("VTC/value/1", value)),
                    Optional.of(withoutSalt(value)));
        }
        Bytes other = in.fixed(Hashes.SIZE);
        boolean isAbsent = end == END_OTHER && !other.equals(path);
        for (int i = 0; i < depth; i++) {
            isAbsent &= bit(other, i) == bit(path, i);
        }
        check(isAbsent, "the proof does not show absence");
        return new Leaf(
                Hashes.tagged("VTC/leaf/1", other, in.fixed(Hashes.SIZE)), Optional.empty());
    }

    private static Bytes parent(String tag, Bytes node, Bytes sibling, boolean isRight) {
        return isRight ? Hashes.tagged(tag, sibling, node) : Hashes.tagged(tag, node, sibling);
    }

    private static boolean bit(Bytes bits, int index) {
        return (bits.data[index / 8] >> 7 - index % 8 & 1) != 0;
    }

    private static void check(boolean condition, String failure) {
        if (!condition) {
            throw new ProofException(failure, null);
        }
    }

    private static ProofException malformed(InputException cause) {
        return new ProofException("the proof is malformed: " + cause.getMessage(), cause);
    }
}
