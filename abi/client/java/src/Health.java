// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Decides whether a node may answer: it is current and has the client's writes. */
final class Health {
    private static final long VERDICT_NANOS = 2_000_000_000L;
    private static final Pattern DIAGNOSTIC = Pattern.compile(
            "chain\\.(status|draft_recovery|resume_voting)|(backup|events|monitor)\\..*");

    private record Verdict(long height, long madeAt) {}

    private record Finding(long height, String fault) {}

    private record Status(@SerializedName("executed_height") long height, boolean halted,
            @SerializedName("quorum_reachable") Boolean hasQuorum,
            @SerializedName("caught_up") Boolean hasCaughtUp) {}

    private final Map<Connection, Verdict> verdicts = new ConcurrentHashMap<>();
    private final AtomicLong written = new AtomicLong();

    /** Operators need these methods most when no node is healthy. */
    static boolean isDiagnostic(String method) {
        return Rpc.NODE_METHODS.contains(method) || DIAGNOSTIC.matcher(method).matches();
    }

    /**
     * Throws UnavailableException unless the node is healthy. If {@code warn} is not null, an
     * unhealthy node passes, and each new verdict on it is reported; then only a read needs the
     * client's writes.
     */
    void check(Connection node, boolean isSubmission, Consumer<UnavailableException> warn) {
        long needed = warn != null && isSubmission ? 0 : written.get();
        Verdict known = verdicts.get(node);
        if (known == null || known.height() < needed
                || System.nanoTime() - known.madeAt() >= VERDICT_NANOS) {
            Finding found = probe(node, needed);
            if (found.fault() != null && warn == null) {
                throw node.unavailable(found.fault(), null);
            }
            if (found.height() < needed) {
                throw node.unavailable("it is at block " + found.height()
                        + ", but this client has written to block " + needed, null);
            }
            verdicts.put(node, new Verdict(found.height(), System.nanoTime()));
            if (found.fault() != null) {
                warn.accept(node.unavailable(found.fault(), null));
            }
        }
    }

    void forget(Connection node) {
        verdicts.remove(node);
    }

    /** Notes that the node has reported a transaction as final in this block. */
    void recordWrite(Connection node, long height) {
        verdicts.computeIfPresent(node,
                (key, known) -> new Verdict(Math.max(known.height(), height), known.madeAt()));
        written.accumulateAndGet(height, Math::max);
    }

    private static Finding probe(Connection node, long needed) {
        Status status;
        try {
            status = node.call("chain.status", new JsonObject(), Status.class);
        } catch (AccessException | RpcException refused) {
            return new Finding(needed, null); // The client may have only the right to submit.
        }
        if (status.halted()) {
            return new Finding(status.height(), "its chain is halted");
        }
        if (Boolean.FALSE.equals(status.hasQuorum())) {
            return new Finding(status.height(), "it cannot reach a quorum of validators");
        }
        if (Boolean.FALSE.equals(status.hasCaughtUp())) {
            return new Finding(status.height(), "it has not caught up yet");
        }
        return new Finding(status.height(), null);
    }
}
