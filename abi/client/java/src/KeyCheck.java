// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps payments on a subchain from a key that was replaced on the parent chain, which the
 * subchain's ledger cannot know. It asks once for each recipient.
 */
final class KeyCheck {
    /** Runs a question on a node. */
    interface Asker {
        <T> T ask(Function<Connection, T> question);
    }

    private static final Set<Integer> WITHHELD =
            Set.of(Api.ErrorCode.DENIED, Api.ErrorCode.NOT_FOUND, Api.ErrorCode.METHOD);

    private final Asker asker;
    private final String parent;
    private final Map<String, String> faults = new HashMap<>();
    private boolean isReadable;

    /** A main chain has the parent "". */
    KeyCheck(Asker asker, String parent) {
        this.asker = asker;
        this.parent = parent;
        isReadable = !parent.isEmpty();
    }

    /** Asks only this node, and leaves the retries to the caller. */
    KeyCheck(Connection node, String parent) {
        this(new Asker() {
            @Override
            public <T> T ask(Function<Connection, T> question) {
                return question.apply(node);
            }
        }, parent);
    }

    /** Returns "" for a main chain, and null if the client may only submit. */
    static String askParent(Connection node) {
        return unlessWithheld(() -> node.rpc().chainStatus().send())
                .map(status -> Objects.requireNonNullElse(status.parent(), "")).orElse(null);
    }

    /** The request is the hash of a request id, or null. A repeat must get the first outcome. */
    Optional<VTChainException> refusal(String sender, Payload payload, String request) {
        String lead = request == null ? "nothing was sent" : "this attempt was not sent, but an"
                + " earlier one may still run, so keep the request id";
        return fault(sender, payload)
                .filter(fault -> request == null
                        || !asker.ask(node -> hasRequest(node, sender, request)))
                .map(fault -> new RejectedException(lead + ": " + fault, "other_key", null));
    }

    Optional<VTChainException> refusal(List<SignedTransaction> batch) {
        int number = 0;
        for (SignedTransaction transaction : batch) {
            if (!isReadable) {
                break;
            }
            number++;
            Optional<String> fault =
                    decode(transaction).flatMap(found -> fault(found.sender(), found.payload()));
            if (fault.isPresent() && !isKnown(transaction)) {
                return Optional.of(new RejectedException("transaction " + number + " of "
                        + batch.size() + " stops the batch; an earlier call may have sent some of"
                        + " it, so do not sign it again: " + fault.get(), "other_key", null));
            }
        }
        return Optional.empty();
    }

    /** To reject what the node has already would invite a second payment. */
    boolean isKnown(SignedTransaction transaction) {
        return decode(transaction).filter(found -> asker.ask(node ->
                Optional.ofNullable(found.envelope().requestId())
                        .filter(request -> hasRequest(node, found.sender(), request.id()))
                        .isPresent()
                || !node.rpc().txGet(found.id()).send().where().equals("unknown"))).isPresent();
    }

    /** In this order, an attempt that becomes final meanwhile is not missed. */
    private static boolean hasRequest(Connection node, String sender, String request) {
        try {
            if (node.rpc().txWaiting(sender, request).send().tx() != null) {
                return true;
            }
        } catch (RpcException error) {
            // An older node or a light node cannot tell.
        }
        return node.rpc().ledgerRequest(sender, request).send().value() != null;
    }

    /** The node judges what this release cannot decode. */
    private static Optional<SignedTransaction.Decoded> decode(SignedTransaction transaction) {
        try {
            return Optional.of(SignedTransaction.decode(transaction.raw()));
        } catch (InputException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Returns nothing if the node denies the question, does not run the chain or lacks the method.
     * Any other failure says nothing about the keys.
     */
    private static <T> Optional<T> unlessWithheld(Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (AccessException | RpcException error) {
            Throwable cause = error instanceof AccessException ? error.getCause() : error;
            if (cause instanceof RpcException answer && WITHHELD.contains(answer.code())) {
                return Optional.empty();
            }
            throw error;
        }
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

    /** Describes the first recipient that must not be paid. */
    private Optional<String> fault(String sender, Payload payload) {
        // A contract has no key, and a conversion pays nobody else.
        return recipients(payload).stream()
                .filter(to -> isReadable && Addresses.parse(to).toArray()[0] != 0
                        && !isSame(to, sender))
                .map(to -> faults.computeIfAbsent(
                        to, account -> asker.ask(node -> compareKeys(node, account))))
                .filter(fault -> !fault.isEmpty()).findFirst();
    }

    private String compareKeys(Connection node, String account) {
        var answer = unlessWithheld(() -> node.rpcOf(parent).movesKey(account).send());
        isReadable = answer.isPresent();
        if (answer.isEmpty() || answer.get().value() == null) {
            return "";
        }
        // A chain below rule version 3 denies the question, and has only original keys.
        String here = unlessWithheld(() -> node.rpc().movesKey(account).send())
                .map(keys -> keys.value()).map(keys -> keys.key()).orElse(account);
        if (isSame(answer.get().value().key(), here)) {
            return "";
        }
        return account + " has replaced its key on " + parent + ", but another key, which may be"
                + " lost or stolen, rules on " + node.chain() + "; have its owner run `vtchain"
                + " account rotate --chain " + node.chain() + " --key OLD --to NEW`, or use"
                + " withOtherKey or submitManyUnchecked if you trust that key";
    }
}
