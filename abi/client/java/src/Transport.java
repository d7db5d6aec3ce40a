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
        return run(null, Health.isDiagnostic(method), node -> node.call(method, params, type));
    }

    /**
     * Runs a task on one healthy node after another while they are unavailable. A node that
     * refuses access is not asked again in this run. What one node does not find, the others are
     * asked for once.
     *
     * @param timeout Null for the client's.
     */
    <T> T run(Duration timeout, Function<Connection, T> task) {
        return run(timeout, false, task);
    }

    /** A lenient run turns to unhealthy nodes after the first round. */
    <T> T run(Duration timeout, boolean isLenient, Function<Connection, T> task) {
        return retry(timeout, isLenient, false, task);
    }

    /** Runs a task that submits transactions. */
    <T> T submit(Duration timeout, Function<Connection, T> task) {
        return retry(timeout, false, true, task);
    }

    private <T> T retry(Duration timeout, boolean isLenient, boolean isSubmission,
            Function<Connection, T> task) {
        boolean isAlone = nodes.size() == 1;
        boolean mustCheck = !allowsStale && !(isLenient && isAlone);
        long start = System.nanoTime();
        Duration limit = Objects.requireNonNullElse(timeout, defaultTimeout);
        var candidates = new ArrayList<>(nodes);
        Collections.rotate(candidates, -current);
        VTChainException failure = null;
        AccessException refusal = null;
        for (long pause = BACKOFF_FIRST_MS; ; pause = Math.min(2 * pause, BACKOFF_MAX_MS)) {
            RpcException missing = null;
            for (Connection node : List.copyOf(candidates)) {
                checkRunning();
                try {
                    if (mustCheck) {
                        health.check(node, isSubmission, isAlone ? onOutage : null);
                    }
                    T result = task.apply(node);
                    current = nodes.indexOf(node);
                    return result;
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
                if (!isAlone || missing == null) {
                    health.forget(node);
                }
            }
            if (missing != null) {
                throw missing;
            }
            if (isLenient && mustCheck) {
                mustCheck = false;
                continue;
            }
            if (candidates.isEmpty()
                    || Duration.ofNanos(System.nanoTime() - start).compareTo(limit) >= 0) {
                throw refusal != null ? refusal : failure;
            }
            sleep(ThreadLocalRandom.current().nextLong(pause / 2, pause));
        }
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
}
