// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Decides whether a node may answer: it is current and has the client's writes. */
final class Health {
    private static final long VERDICT_NANOS = 2_000_000_000L;
    private static final Pattern DIAGNOSTIC = Pattern.compile(
            "chain\\.(status|draft_recovery|resume_voting)|(backup|events|monitor)\\..*");

    private record Verdict(long height, long madeAt) {}

    private record Status(@SerializedName("executed_height") long height, boolean halted,
            @SerializedName("quorum_reachable") Boolean hasQuorum,
            @SerializedName("caught_up") Boolean hasCaughtUp) {}

    private final Map<Connection, Verdict> verdicts = new ConcurrentHashMap<>();
    private final AtomicLong written = new AtomicLong();

    /** Operators need these methods most when no node is healthy. */
    static boolean isDiagnostic(String method) {
        return Rpc.NODE_METHODS.contains(method) || DIAGNOSTIC.matcher(method).matches();
    }

    /** Throws UnavailableException unless the node is healthy. */
    void check(Connection node) {
        long needed = written.get();
        Verdict known = verdicts.get(node);
        if (known == null || known.height() < needed
                || System.nanoTime() - known.madeAt() >= VERDICT_NANOS) {
            verdicts.put(node, new Verdict(probe(node, needed), System.nanoTime()));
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

    private static long probe(Connection node, long needed) {
        Status status;
        try {
            status = node.call("chain.status", new JsonObject(), Status.class);
        } catch (AccessException | RpcException refused) {
            return needed; // The client may have only the right to submit.
        }
        if (status.halted()) {
            throw node.unavailable("its chain is halted", null);
        }
        if (Boolean.FALSE.equals(status.hasQuorum())) {
            throw node.unavailable("it cannot reach a quorum of validators", null);
        }
        if (Boolean.FALSE.equals(status.hasCaughtUp())) {
            throw node.unavailable("it has not caught up yet", null);
        }
        if (status.height() < needed) {
            throw node.unavailable("it is at block " + status.height()
                    + ", but this client has written to block " + needed, null);
        }
        return status.height();
    }
}
