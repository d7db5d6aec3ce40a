// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** The nonces of one account, for any number of threads. */
final class Nonces {
    /**
     * A sender holds this until a node has taken its transaction, so that a rejection leaves no gap
     * that would block later ones.
     */
    private final Lock turn = new ReentrantLock(true);
    private final Set<Long> inFlight = new HashSet<>();
    /** Every lower nonce is final, whatever a lagging node says. */
    private long floor;

    <T> T inTurn(Duration timeout, Supplier<T> task) {
        try {
            if (!turn.tryLock(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)) {
                throw new UnavailableException("the timeout passed behind earlier transactions of"
                        + " this key, so this one was not signed; send it again", null);
            }
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the thread was interrupted", error);
        }
        try {
            return task.get();
        } finally {
            turn.unlock();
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
