// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Retries and failover among the nodes of one chain. */
final class Transport implements Request.Caller {
    private static final long BACKOFF_FIRST_MS = 100;
    private static final long BACKOFF_MAX_MS = 2000;

    /** What a run is for, which decides how it goes on when no node is healthy. */
    enum Use {
        /** It warns, and takes a node that has the client's writes. */
        READ,
        /** It warns, and takes any node. */
        SUBMISSION,
        /** It takes any node without a warning. */
        DIAGNOSTIC,
        /** It waits for a healthy node. */
        SEARCH,
    }

    final Health health = new Health();

    private final List<Connection> nodes;
    private final Duration defaultTimeout;
    private final boolean allowsStale;
    private final Consumer<UnavailableException> onOutage;
    private volatile int current;
    private volatile boolean isClosed;

    Transport(List<Connection> nodes, Duration defaultTimeout, boolean allowsStale,
            Consumer<UnavailableException> onOutage) {
        this.allowsStale = allowsStale;
        this.onOutage = onOutage;
        this.nodes = nodes;
        this.defaultTimeout = defaultTimeout;
    }

    @Override
    public <T> T call(String method, JsonObject params, Type type) {
        // Until the client has written, a lookup takes the nodes as a submission does.
        boolean isLookup = List.of("tx.get", "tx.proof").contains(method) && health.written() == 0;
        Use use = Health.isDiagnostic(method) ? Use.DIAGNOSTIC
                : isLookup ? Use.SUBMISSION : Use.READ;
        return run(null, use, node -> node.call(method, params, type));
    }

    /**
     * Runs a task on one healthy node after another while they are unavailable. A node that
     * refuses access is not asked again in this run. What one node does not find, the others are
     * asked for once.
     *
     * @param timeout Null for the client's.
     */
    <T> T run(Duration timeout, Function<Connection, T> task) {
        return run(timeout, Use.READ, task);
    }

    /** Runs a task that submits transactions. */
    <T> T submit(Duration timeout, Function<Connection, T> task) {
        return run(timeout, Use.SUBMISSION, task);
    }

    <T> T run(Duration timeout, Use use, Function<Connection, T> task) {
        boolean mustCheck = !allowsStale && !(use == Use.DIAGNOSTIC && nodes.size() == 1);
        // The only node gets a submission in any state, so a first check would delay it.
        boolean isDirect = use == Use.SUBMISSION && nodes.size() == 1;
        long start = System.nanoTime();
        var run = new Run<>(use, task);
        for (long pause = BACKOFF_FIRST_MS; ; pause = Math.min(2 * pause, BACKOFF_MAX_MS)) {
            if (mustCheck && !isDirect ? run.askHealthyFirst() : run.askAny()) {
                return run.result;
            }
            isDirect = false;
            if (run.missing != null) {
                throw run.missing;
            }
            if (use == Use.DIAGNOSTIC && mustCheck) {
                mustCheck = false;
                continue;
            }
            if (run.candidates.isEmpty() || isOver(start, timeout)) {
                throw run.error();
            }
            sleep(ThreadLocalRandom.current().nextLong(pause / 2, pause));
        }
    }

    /** Tells whether a timeout, or else the client's, has passed since {@code System.nanoTime}. */
    boolean isOver(long start, Duration timeout) {
        return Duration.ofNanos(System.nanoTime() - start).compareTo(limit(timeout)) >= 0;
    }

    /** Returns a call's own timeout, or else the client's. */
    Duration limit(Duration timeout) {
        return Objects.requireNonNullElse(timeout, defaultTimeout);
    }

    /** Makes the next run start with another node, after a short pause. */
    void leave(Connection node) {
        health.forget(node);
        current = (nodes.indexOf(node) + 1) % nodes.size();
        sleep(BACKOFF_FIRST_MS);
    }

    /** Tells the program that a subscription has no healthy node. */
    void reportOutage(UnavailableException error) {
        checkRunning();
        onOutage.accept(error);
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        nodes.forEach(Connection::close);
    }

    void sleep(long milliseconds) {
        checkRunning();
        try {
            Thread.sleep(milliseconds);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkRunning() {
        if (isClosed || Thread.currentThread().isInterrupted()) {
            throw new UnavailableException(
                    isClosed ? "the client is closed" : "the thread was interrupted", null);
        }
    }

    /** The rounds of one task. Each of its methods returns whether it has succeeded. */
    private final class Run<T> {
        private final List<Connection> candidates = new ArrayList<>(nodes);
        private final Use use;
        private final Function<Connection, T> task;
        private T result;
        private UnavailableException failure;
        private AccessException refusal;
        private RpcException missing;

        Run(Use use, Function<Connection, T> task) {
            this.use = use;
            this.task = task;
            Collections.rotate(candidates, -current);
        }

        /** A node that is no coordinator is not at fault while one that may be is down. */
        VTChainException error() {
            return refusal == null || failure != null && !candidates.isEmpty()
                    && refusal.isForLackOfStatements() ? failure : refusal;
        }

        boolean askAny() {
            return List.copyOf(candidates).stream()
                    .anyMatch(node -> attempt(node, () -> ask(node)));
        }

        boolean askHealthyFirst() {
            long written = health.written();
            var healthy = new ArrayList<Connection>();
            var unhealthy = new ArrayList<Health.Verdict>();
            for (Connection node : List.copyOf(candidates)) {
                if (attempt(node, () -> {
                    Health.Verdict verdict = health.check(node);
                    if (verdict.fault() == null && verdict.height() >= written) {
                        healthy.add(node);
                        return ask(node);
                    }
                    unhealthy.add(verdict);
                    failure = node.unavailable(verdict.height() >= written ? verdict.fault()
                            : "it is at block " + verdict.height()
                                    + ", but this client has written to block " + written, null);
                    return false;
                })) {
                    return true;
                }
            }
            if (healthy.isEmpty() && (use == Use.READ || use == Use.SUBMISSION)) {
                return askUnhealthy(unhealthy, use == Use.READ ? written : 0);
            }
            unhealthy.forEach(verdict -> health.forget(verdict.node()));
            return false;
        }

        private boolean askUnhealthy(List<Health.Verdict> verdicts, long needed) {
            verdicts.sort(Comparator.comparingLong(Health.Verdict::height).reversed());
            for (Health.Verdict verdict : verdicts) {
                Connection node = verdict.node();
                if (verdict.height() >= needed && attempt(node, () -> {
                    if (verdict.fault() != null && verdict.isNew().getAndSet(false)) {
                        warn(verdict);
                    }
                    return ask(node);
                })) {
                    return true;
                }
            }
            return false;
        }

        /** A handler that throws refuses the node, so the next call must ask it again. */
        private void warn(Health.Verdict verdict) {
            try {
                onOutage.accept(verdict.node().unavailable(verdict.fault(), null));
            } catch (RuntimeException error) {
                health.forget(verdict.node());
                throw error;
            }
        }

        private boolean ask(Connection node) {
            result = task.apply(node);
            current = nodes.indexOf(node);
            return true;
        }

        /** Notes the failures of a step after which another node may help. */
        private boolean attempt(Connection node, BooleanSupplier step) {
            checkRunning();
            try {
                return step.getAsBoolean();
            } catch (UnavailableException error) {
                failure = error;
            } catch (AccessException error) {
                refusal = error;
                candidates.remove(node);
            } catch (RpcException error) {
                if (error.code() != Api.ErrorCode.NOT_FOUND
                        && error.code() != Api.ErrorCode.ELSEWHERE
                        && error.code() != Api.ErrorCode.PRUNED) {
                    throw error;
                }
                missing = error;
            }
            if (nodes.size() > 1 || missing == null) {
                health.forget(node);
            }
            return false;
        }
    }
}
