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

    /** What a check has found. The fault is null if the node's status names none. */
    private record Verdict(long height, String fault, long madeAt) {}

    private record Status(@SerializedName("executed_height") long height, boolean halted,
            @SerializedName("quorum_reachable") Boolean hasQuorum,
            @SerializedName("caught_up") Boolean hasCaughtUp) {}

    private final Map<Connection, Verdict> verdicts = new ConcurrentHashMap<>();
    private final AtomicLong written = new AtomicLong();

    /** Operators need these methods most when no node is healthy. */
    static boolean isDiagnostic(String method) {
        return Rpc.NODE_METHODS.contains(method) || DIAGNOSTIC.matcher(method).matches();
    }

    /** Throws {@link UnavailableException} unless the node is healthy. */
    void check(Connection node) {
        long needed = written.get();
        Verdict verdict = verdicts.get(node);
        if (verdict != null && verdict.height() >= needed
                && System.nanoTime() - verdict.madeAt() < VERDICT_NANOS) {
            return;
        }
        verdict = probe(node, needed);
        if (verdict.fault() != null) {
            throw node.unavailable(verdict.fault(), null);
        }
        if (verdict.height() < needed) {
            throw node.unavailable("it is at block " + verdict.height()
                    + ", but this client has written to block " + needed, null);
        }
        verdicts.put(node, verdict);
    }

    void forget(Connection node) {
        verdicts.remove(node);
    }

    /** Notes that the node has reported a transaction as final in this block. */
    void recordWrite(Connection node, long height) {
        verdicts.computeIfPresent(node, (key, known) -> new Verdict(
                Math.max(known.height(), height), known.fault(), known.madeAt()));
        written.accumulateAndGet(height, Math::max);
    }

    private static Verdict probe(Connection node, long needed) {
        Status status;
        try {
            status = node.call("chain.status", new JsonObject(), Status.class);
        } catch (AccessException | RpcException refused) {
            // The client may only have the right to submit.
            return new Verdict(needed, null, System.nanoTime());
        }
        return new Verdict(status.height(),
                faultOf(status.halted(), status.hasQuorum(), status.hasCaughtUp()),
                System.nanoTime());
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
