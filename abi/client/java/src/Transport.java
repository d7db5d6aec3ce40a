// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/** Retries and failover among the nodes of one chain. */
final class Transport implements Request.Caller {
    static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private static final long BACKOFF_FIRST_MS = 100;
    private static final long BACKOFF_MAX_MS = 2000;

    private final List<Connection> nodes;
    private final Duration defaultTimeout;
    private volatile int current;
    private volatile boolean isClosed;

    Transport(List<Connection> nodes, Duration defaultTimeout) {
        this.nodes = nodes;
        this.defaultTimeout = defaultTimeout;
    }

    @Override
    public <T> T call(String method, JsonObject params, Type type) {
        return run(null, node -> node.call(method, params, type));
    }

    /**
     * Runs a task on one node after another while it throws UnavailableException. A node that
     * refuses access is not asked again in this run. What one node does not find, the others are
     * asked for once.
     *
     * @param timeout Null for the client's.
     */
    <T> T run(Duration timeout, Function<Connection, T> task) {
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
            }
            if (missing != null) {
                throw missing;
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
        current = (nodes.indexOf(node) + 1) % nodes.size();
        sleep(BACKOFF_FIRST_MS);
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        nodes.forEach(Connection::close);
    }

    private void sleep(long milliseconds) {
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
