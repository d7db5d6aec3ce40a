// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps payments on a subchain from a key that was replaced on the parent chain, which the
 * subchain's ledger cannot know. It asks one node, once for each recipient.
 */
final class KeyCheck {
    private final Connection node;
    private final String parent;
    private final Map<String, Boolean> verdicts = new HashMap<>();
    private boolean isReadable = true;

    KeyCheck(Connection node, String parent) {
        this.node = node;
        this.parent = parent;
    }

    /** The request is the hash of a request id, or null. A repeat must get the first outcome. */
    Optional<VTChainException> refusal(String sender, Payload payload, String request) {
        return recipients(payload).stream().filter(to -> isExposed(sender, to)).findFirst()
                .filter(to -> request == null
                        || node.rpc().ledgerRequest(sender, request).send().value() == null)
                .map(to -> new RejectedException("nothing was sent, because " + to
                        + " has replaced its key on " + parent + ", but its original key, which"
                        + " may be lost or stolen, still rules on " + node.chain() + "; have its"
                        + " owner run `vtchain account rotate --chain " + node.chain() + " --key"
                        + " ORIGINAL --to NEW`, or use withOtherKey or submitManyUnchecked if you"
                        + " trust that key", "other_key", null));
    }

    /** To reject what the node has already would invite a second payment. */
    Optional<VTChainException> refusal(SignedTransaction transaction) {
        SignedTransaction.Decoded found;
        try {
            found = SignedTransaction.decode(transaction.raw());
        } catch (InputException malformed) {
            return Optional.empty();
        }
        String request = SignedTransaction.decodeRequestId(transaction.raw())
                .map(SignedTransaction.RequestId::id).orElse(null);
        return refusal(found.sender(), found.payload(), request)
                .filter(error -> node.rpc().txGet(found.id()).send().where().equals("unknown"));
    }

    private static List<String> recipients(Payload given) {
        Payload payload = given instanceof Payload.Raw raw ? SignedTransaction.typed(raw) : given;
        if (payload instanceof Ledger.TxCompound compound) {
            return compound.actions().stream().flatMap(action ->
                    recipients(new Payload.Raw(action.kind(), action.payload())).stream()).toList();
        }
        return Ledger.recipient(payload).stream().toList();
    }

    private static boolean isSame(String one, String other) {
        return Addresses.parse(one).equals(Addresses.parse(other));
    }

    private boolean isExposed(String sender, String to) {
        // A contract has no key, and a conversion pays nobody else.
        return isReadable && Addresses.parse(to).toArray()[0] != 0 && !isSame(to, sender)
                && verdicts.computeIfAbsent(to, key -> isReplaced(to) && originalRules(to));
    }

    private boolean isReplaced(String account) {
        try {
            var entry = node.rpcOf(parent).movesKey(account).send().value();
            return entry != null && !isSame(entry.key(), account);
        } catch (VTChainException error) {
            if (Thread.currentThread().isInterrupted()) {
                throw error;
            }
            // A parent that cannot be read must not get in the way of a payment.
            isReadable = false;
            return false;
        }
    }

    private boolean originalRules(String account) {
        try {
            var keys = node.rpc().accountsGet(account).send().value();
            return keys == null || isSame(keys.key(), account);
        } catch (AccessException error) {
            // A chain below rule version 3 denies the question, and has only original keys.
            return true;
        }
    }
}
