// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The methods of a {@link Client} with futures, which fail with the same exceptions. Threads may
 * share it, and it ends with its client.
 *
 * <p>{@code cancel} returns true only if the call has not begun, so a cancelled future has sent
 * nothing. Otherwise it stops the retries and returns false. The future then completes with the
 * result, with {@link OutcomeUnknownException} if a node may have the transaction, or with
 * {@link UnavailableException}. Cancelling a dependent stage, or {@code orTimeout}, stops nothing.
 */
public final class AsyncClient {
    private static final int THREADS_MAX = 64;

    private final Client client;
    private final Executor executor;

    AsyncClient(Client client, Executor executor) {
        this.client = client;
        this.executor = executor;
    }

    /** Its threads start on demand and end when idle, so it needs no shutdown. */
    static Executor newPool() {
        var pool = new ThreadPoolExecutor(THREADS_MAX, THREADS_MAX, 10, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), AsyncClient::newThread);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Runs any blocking use of the client, such as a method of a bound contract. */
    public <T> CompletableFuture<T> run(Function<Client, T> work) {
        return Call.start(executor, () -> work.apply(client));
    }

    /** Sends a request that {@link Client#rpc} has made. */
    public <T> CompletableFuture<T> call(Request<T> request) {
        return Call.start(executor, request::send);
    }

    public CompletableFuture<BigDecimal> balance(String address, String asset) {
        return run(blocking -> blocking.balance(address, asset));
    }

    public CompletableFuture<Outcome> transfer(Signer signer, String to, String amount) {
        return run(blocking -> blocking.transfer(signer, to, amount));
    }

    /** Pays whole units of an asset, which is an id or a native symbol. */
    public CompletableFuture<Outcome> transfer(Signer signer, String to, BigDecimal amount,
            String asset, String memo, SendOptions options) {
        return run(blocking ->
                blocking.send(signer, blocking.payment(to, amount, asset, memo), options));
    }

    public CompletableFuture<Outcome> send(Signer signer, Payload payload, SendOptions options) {
        return run(blocking -> blocking.send(signer, payload, options));
    }

    public CompletableFuture<Outcome> send(
            Signer signer, List<? extends Payload> actions, SendOptions options) {
        List<Payload> copy = List.copyOf(actions);
        return run(blocking -> blocking.send(signer, copy, options));
    }

    /** Cancelling it does not withdraw the transaction. */
    public CompletableFuture<Outcome> await(SignedTransaction transaction, SendOptions options) {
        return run(blocking -> blocking.await(transaction, options));
    }

    public CompletableFuture<Contract> contractAt(String address) {
        return run(blocking -> Contract.at(blocking, address));
    }

    public CompletableFuture<Contract> deploy(
            Signer signer, Bytes code, SendOptions options, Object... args) {
        return run(blocking -> Contract.deploy(blocking, signer, code, options, args));
    }

    public CompletableFuture<Long> awaitMigration(String contract) {
        return run(blocking -> blocking.awaitMigration(contract));
    }

    public CompletableFuture<Object> view(Contract contract, String method, Object... args) {
        return Call.start(executor, () -> contract.view(method, args));
    }

    public CompletableFuture<Contract.CallResult> call(
            Contract contract, Signer signer, String method, Object... args) {
        return Call.start(executor, () -> contract.call(signer, method, args));
    }

    /**
     * Passes each event to the handler, on a thread of its own. The future completes when the
     * client is closed or the handler throws, and cancelling it closes the subscription.
     *
     * @param subscribe For example {@code blocking -> blocking.events(options, kind)}.
     */
    public <T> CompletableFuture<Void> events(
            Function<Client, Subscription<T>> subscribe, Consumer<? super T> handler) {
        return Call.start(task -> newThread(task).start(), () -> {
            try (Subscription<T> events = subscribe.apply(client)) {
                while (!Thread.currentThread().isInterrupted() && events.hasNext()) {
                    handler.accept(events.next());
                }
            } catch (UnavailableException error) {
                if (!Thread.currentThread().isInterrupted()) {
                    throw error;
                }
            }
            return null;
        });
    }

    private static Thread newThread(Runnable task) {
        var thread = new Thread(task, "vtchain-client");
        thread.setDaemon(true);
        return thread;
    }
}
