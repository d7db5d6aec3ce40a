// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The future of a blocking call. Once that has begun, only the call itself tells how it ended. */
final class Call<T> extends CompletableFuture<T> {
    private final Object lock = new Object();
    private boolean hasBegun;
    private boolean isWithdrawn;
    private Thread worker;

    private Call() {}

    static <T> CompletableFuture<T> start(Executor executor, Supplier<T> work) {
        var call = new Call<T>();
        executor.execute(() -> call.run(work));
        return call;
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        synchronized (lock) {
            if (worker != null) {
                worker.interrupt();
            }
            if (hasBegun) {
                return false;
            }
            isWithdrawn = true;
        }
        return super.cancel(mayInterruptIfRunning);
    }

    private void run(Supplier<T> work) {
        synchronized (lock) {
            if (isWithdrawn || isDone()) {
                return;
            }
            hasBegun = true;
            worker = Thread.currentThread();
        }
        try {
            complete(runAndDetach(work));
        } catch (Throwable error) {
            completeExceptionally(error);
        }
    }

    /** A cancellation must not reach the dependent stages or the thread's next task. */
    private T runAndDetach(Supplier<T> work) {
        try {
            return work.get();
        } finally {
            synchronized (lock) {
                worker = null;
                Thread.interrupted();
            }
        }
    }
}
