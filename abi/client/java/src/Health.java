// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Decides whether a node may answer: it is current and has the client's writes. */
final class Health {
    private static final long VERDICT_NANOS = 2_000_000_000L;
    private static final Pattern DIAGNOSTIC = Pattern.compile(
            "chain\\.(status|draft_recovery|resume_voting)|(backup|events|monitor)\\..*");

    /** What a check has found. The fault is null if the node's status names none. */
    record Verdict(Connection node, long height, String fault, long madeAt, AtomicBoolean isNew) {
        Verdict(Connection node, long height, String fault) {
            this(node, height, fault, System.nanoTime(), new AtomicBoolean(true));
        }
    }

    private record Status(@SerializedName("executed_height") long height, boolean halted,
            @SerializedName("quorum_reachable") Boolean hasQuorum,
            @SerializedName("caught_up") Boolean hasCaughtUp) {}

    private final Map<Connection, Verdict> verdicts = new ConcurrentHashMap<>();
    private final AtomicLong written = new AtomicLong();

    /** Operators need these methods most when no node is healthy. */
    static boolean isDiagnostic(String method) {
        return Rpc.NODE_METHODS.contains(method) || DIAGNOSTIC.matcher(method).matches();
    }

    /** Returns a recent verdict, or asks the node. */
    Verdict check(Connection node) {
        long needed = written.get();
        Verdict verdict = verdicts.get(node);
        if (verdict == null || verdict.height() < needed
                || System.nanoTime() - verdict.madeAt() >= VERDICT_NANOS) {
            verdict = probe(node, needed);
            verdicts.put(node, verdict);
        }
        return verdict;
    }

    /** Returns the last block in which this client has seen a transaction of its own. */
    long written() {
        return written.get();
    }

    void forget(Connection node) {
        verdicts.remove(node);
    }

    /** Notes that the node has reported a transaction as final in this block. */
    void recordWrite(Connection node, long height) {
        verdicts.computeIfPresent(node, (key, known) -> new Verdict(node,
                Math.max(known.height(), height), known.fault(), known.madeAt(), known.isNew()));
        written.accumulateAndGet(height, Math::max);
    }

    private static Verdict probe(Connection node, long needed) {
        Status status;
        try {
            status = node.call("chain.status", new JsonObject(), Status.class);
        } catch (AccessException | RpcException refused) {
            return new Verdict(node, needed, null); // The client may only have the right to submit.
        }
        return new Verdict(node, status.height(),
                faultOf(status.halted(), status.hasQuorum(), status.hasCaughtUp()));
    }

    /** Returns why such a node is not healthy, or null. */
    static String faultOf(boolean isHalted, Boolean hasQuorum, Boolean hasCaughtUp) {
        if (isHalted) {
            return "its chain is halted";
        }
        if (Boolean.FALSE.equals(hasQuorum)) {
            return "it cannot reach a quorum of validators";
        }
        return Boolean.FALSE.equals(hasCaughtUp) ? "it has not caught up yet" : null;
    }
}
