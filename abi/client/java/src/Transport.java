// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/** Retries and failover among the nodes of one chain. */
final class Transport implements Request.Caller {
    private static final long BACKOFF_FIRST_MS = 100;
    private static final long BACKOFF_MAX_MS = 2000;

    /** What a run is for, which decides how it goes on when no node is healthy. */
    enum Use {
        /** It waits for a healthy node. */
        HEALTHY,
        /** It is right on a node in any state, as a submission is, so it takes the others. */
        ANY,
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
        Use use = Health.isDiagnostic(method) ? Use.ANY : Use.HEALTHY;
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
        return run(timeout, Use.HEALTHY, task);
    }

    /** Runs a task that submits transactions. */
    <T> T submit(Duration timeout, Function<Connection, T> task) {
        return run(timeout, Use.ANY, task);
    }

    <T> T run(Duration timeout, Use use, Function<Connection, T> task) {
        boolean mustCheck = !allowsStale && !(use == Use.ANY && nodes.size() == 1);
        long start = System.nanoTime();
        var run = new Run<>(task);
        for (long pause = BACKOFF_FIRST_MS; ; pause = Math.min(2 * pause, BACKOFF_MAX_MS)) {
            if (run.askEach(mustCheck)) {
                return run.result;
            }
            if (run.missing != null) {
                throw run.missing;
            }
            if (use == Use.ANY && !run.isAnyHealthy) {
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
        private final Function<Connection, T> task;
        private T result;
        private boolean isAnyHealthy;
        private UnavailableException failure;
        private AccessException refusal;
        private RpcException missing;

        Run(Function<Connection, T> task) {
            this.task = task;
            Collections.rotate(candidates, -current);
        }

        /** A node that is no coordinator is not at fault while one that may be is down. */
        VTChainException error() {
            return refusal == null || failure != null && !candidates.isEmpty()
                    && refusal.isForLackOfStatements() ? failure : refusal;
        }

        boolean askEach(boolean mustCheck) {
            isAnyHealthy = false;
            return List.copyOf(candidates).stream().anyMatch(node -> ask(node, mustCheck));
        }

        /** Notes the failures after which another node may help. */
        private boolean ask(Connection node, boolean mustCheck) {
            checkRunning();
            try {
                if (mustCheck) {
                    health.check(node);
                }
                isAnyHealthy = true;
                result = task.apply(node);
                current = nodes.indexOf(node);
                return true;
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
