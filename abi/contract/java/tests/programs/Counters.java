// SPDX-License-Identifier: Apache-2.0

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Atomic variables, concurrent maps and synchronized code on one thread. */
class Counters {
    static synchronized int next(AtomicInteger counter) {
        synchronized (counter) {
            return counter.incrementAndGet();
        }
    }

    public static void main(String[] args) throws Exception {
        AtomicInteger ids = new AtomicInteger();
        AtomicLong total = new AtomicLong(5);
        AtomicBoolean first = new AtomicBoolean(true);
        AtomicReference<String> last = new AtomicReference<>("");
        Map<String, Integer> seen = new ConcurrentHashMap<>();
        List.of("b", "a", "b").forEach(name -> {
            System.out.println(
                    next(ids) + name + total.addAndGet(10) + first.compareAndSet(true, false));
            last.updateAndGet(text -> text + name);
            seen.merge(name, 1, Integer::sum);
        });
        System.out.println(
                ids.accumulateAndGet(7, Math::max) + " " + total.getAndSet(0) + last + seen);
    }
}
