// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Code that is written for several threads, on one. */
public class Locks {
    public static void main(String[] args) throws Exception {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        System.out.println(lock.tryLock() + " " + lock.getHoldCount());
        ReentrantReadWriteLock shared = new ReentrantReadWriteLock();
        shared.readLock().lock();
        System.out.println(shared.writeLock().tryLock());
        shared.readLock().unlock();
        System.out.println(shared.writeLock().tryLock());
        Semaphore seats = new Semaphore(1);
        seats.acquire();
        CountDownLatch latch = new CountDownLatch(1);
        latch.countDown();
        latch.await();
        System.out.println(seats.tryAcquire() + " " + latch.getCount());
        for (BlockingQueue<Integer> queue : List.<BlockingQueue<Integer>>of(
                new ArrayBlockingQueue<>(2), new LinkedBlockingQueue<>(2),
                new LinkedBlockingDeque<>(2))) {
            queue.put(1);
            System.out.println(queue.offer(2) + " " + queue.offer(3) + queue.take() + queue);
        }
        LongAdder count = new LongAdder();
        DoubleAdder weight = new DoubleAdder();
        count.add(5);
        weight.add(1.5);
        int[] numbers = {3, 1, 2};
        Arrays.parallelSort(numbers);
        System.out.println(count.sumThenReset() + " " + count + weight + Arrays.toString(numbers)
                + new CopyOnWriteArraySet<>(List.of(2, 1, 2)));
    }
}
