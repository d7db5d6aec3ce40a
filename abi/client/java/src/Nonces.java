// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The nonces of one account, for any number of threads. */
final class Nonces {
    /**
     * The first sender has the turn until a node has taken its transaction, so that a rejection
     * leaves no gap that would block later ones. A timed lock would not keep a sender's place.
     */
    private final Queue<CountDownLatch> queue = new ArrayDeque<>();
    /** When a node last took a transaction of the queue. */
    private volatile long takenAt = System.nanoTime();
    private final Set<Long> inFlight = new HashSet<>();
    /** Every lower nonce is final, whatever a lagging node says. */
    private long floor;

    /**
     * Runs a task that returns once a node has taken its transaction. It gives up if it has waited
     * for the timeout without any earlier task returning.
     */
    <T> T inTurn(Duration timeout, Supplier<T> task) {
        CountDownLatch turn = join();
        try {
            await(turn, TimeUnit.NANOSECONDS.convert(timeout));
            T result = task.get();
            takenAt = System.nanoTime();
            return result;
        } finally {
            leave(turn);
        }
    }

    private synchronized CountDownLatch join() {
        var turn = new CountDownLatch(queue.isEmpty() ? 0 : 1);
        queue.add(turn);
        return turn;
    }

    private synchronized void leave(CountDownLatch turn) {
        queue.remove(turn);
        if (!queue.isEmpty()) {
            queue.element().countDown();
        }
    }

    private void await(CountDownLatch turn, long timeoutNs) {
        try {
            long left = timeoutNs;
            while (!turn.await(left, TimeUnit.NANOSECONDS)) {
                long idle = System.nanoTime() - takenAt;
                if (idle >= timeoutNs) {
                    throw new UnavailableException("no node took an earlier transaction of this key"
                            + " within the timeout, so this one was not signed; send it again",
                            null);
                }
                left = timeoutNs - idle;
            }
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the thread was interrupted", error);
        }
    }

    /** Reserves the lowest free nonce, given the next one according to a node. */
    synchronized long reserve(long reported) {
        long nonce = Math.max(reported, floor);
        while (!inFlight.add(nonce)) {
            nonce++;
        }
        return nonce;
    }

    synchronized void release(long nonce, boolean isFinal) {
        inFlight.remove(nonce);
        if (isFinal) {
            floor = Math.max(floor, nonce + 1);
        }
    }
}
