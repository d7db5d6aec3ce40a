// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/**
 * An unsigned transaction of a {@link MultisigAccount}, in the file format of the wallet and of
 * {@code vtchain tx send --unsigned}. It is immutable, and its methods throw
 * {@link InputException}.
 */
public final class Proposal {
    private final MultisigAccount account;
    private final Bytes unsigned;
    private final SignedTransaction.Decoded transaction;

    private Proposal(MultisigAccount account, Bytes unsigned) {
        this.account = account;
        this.unsigned = unsigned;
        String raw = SignedTransaction.assemble(unsigned, Bytes.EMPTY).raw();
        this.transaction = SignedTransaction.decode(raw);
        if (!transaction.signer().equals(account.ownAddress())) {
            throw new InputException("the transaction's sender is not this account");
        }
    }

    /** Makes a proposal without a node. {@link Client#propose} finds the envelope for you. */
    public static Proposal of(MultisigAccount account, Payload payload, Envelope envelope) {
        String named = account.address().equals(account.ownAddress()) ? null : account.address();
        return new Proposal(account, SignedTransaction.unsigned(
                named, Scheme.MULTISIG.code, account.publicKey(), payload, envelope));
    }

    public static Proposal load(Path file) {
        return MultisigFile.load(file, Proposal::parse);
    }

    public static Proposal parse(String text) {
        JsonObject file = MultisigFile.parse(text, "transaction");
        return new Proposal(MultisigAccount.readFrom(file), MultisigFile.bytes(file, "unsigned"));
    }

    public MultisigAccount account() {
        return account;
    }

    /** Returns what the members are asked to sign. Check it before you do. */
    public SignedTransaction.Decoded transaction() {
        return transaction;
    }

    public MemberSignature sign(Signer member) {
        account.indexOf(member.publicKey());
        return new MemberSignature(
                transaction.id(), member.publicKey(), member.sign(Bytes.fromHex(transaction.id())));
    }

    /** Verifies each signature, and returns the transaction for {@link Client#await}. */
    public SignedTransaction combine(List<MemberSignature> signatures) {
        var valid = new TreeMap<Integer, Bytes>();
        for (MemberSignature given : signatures) {
            String name = "the signature of the key " + given.key();
            if (!given.id().equals(transaction.id())) {
                throw new InputException(name + " belongs to another transaction");
            }
            int index = account.indexOf(given.key());
            if (!account.verifies(index, Bytes.fromHex(given.id()), given.signature())) {
                throw new InputException(name + " is not valid");
            }
            valid.put(index, given.signature());
        }
        return SignedTransaction.assemble(unsigned, account.combine(valid));
    }

    /** Returns the text of its file. */
    public String export() {
        JsonObject file = account.addTo(MultisigFile.begin("transaction"));
        file.addProperty("unsigned", unsigned.toString());
        return file + "\n";
    }

    /** It never overwrites a file. */
    public void save(Path file) {
        MultisigFile.save(file, export());
    }
}
