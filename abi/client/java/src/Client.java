// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * The client of one chain. It believes its nodes. Its methods block, throw subclasses of
 * {@link VTChainException}, and may be called by any number of threads.
 */
public final class Client implements AutoCloseable {
    private static final long MIGRATION_POLL_MS = 250;

    private final Transport transport;
    private final Sender sender;
    private final Rpc rpc;
    private final Executor threads = AsyncClient.newPool();
    private final Map<String, Api.AssetGetResult> assets = new ConcurrentHashMap<>();

    private Client(Transport transport, String chainId) {
        this.transport = transport;
        this.sender = new Sender(transport, chainId);
        this.rpc = new Rpc(transport);
    }

    /** Returns a client of the chain "main" with the default settings. */
    public static Client connect(String... nodes) {
        return builder().nodes(nodes).build();
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns the methods of the API, with retries and failover. */
    public Rpc rpc() {
        return rpc;
    }

    /** Returns a balance of the chain's token in whole units. */
    public BigDecimal balance(String address) {
        return balance(address, Amounts.TOKEN);
    }

    /** Returns a balance in whole units. The asset is an id, ISSUER/SYMBOL or a native symbol. */
    public BigDecimal balance(String address, String asset) {
        return rpc.balanceGet(address, Amounts.assetParameter(asset)).send().amount();
    }

    /** Pays whole units of the chain's token, such as "12.5", and waits for finality. */
    public Outcome transfer(Signer signer, String to, String amount) {
        return send(signer, payment(to, Amounts.parse(amount), Amounts.TOKEN, ""));
    }

    /**
     * Describes a payment in whole units for {@link #send}. The asset is an id, ISSUER/SYMBOL or a
     * native symbol.
     */
    public Ledger.TxTransfer payment(String to, BigDecimal amount, String asset, String memo) {
        return new Ledger.TxTransfer(to, asset(asset).id(), units(amount, asset), memo);
    }

    public Outcome send(Signer signer, Payload payload) {
        return send(signer, payload, SendOptions.DEFAULT);
    }

    /**
     * Sends a transaction of any kind, and waits for finality. By default it has a random request
     * id, and expires after 5 minutes.
     */
    public Outcome send(Signer signer, Payload payload, SendOptions options) {
        return sender.send(signer, payload, options);
    }

    public Outcome send(Signer signer, List<? extends Payload> actions) {
        return send(signer, actions, SendOptions.DEFAULT);
    }

    /** Sends actions as one compound transaction. They all take effect, or none does. */
    public Outcome send(Signer signer, List<? extends Payload> actions, SendOptions options) {
        return send(signer, Sender.compound(actions), options);
    }

    /**
     * Prepares a transaction for the members of an account to sign. Signatures take time to
     * collect, so by default it expires after about a day. With your own request id the default
     * is 5 minutes, because a retry must expire before the ledger forgets the first attempt.
     */
    public Proposal propose(MultisigAccount account, Payload payload, SendOptions options) {
        return sender.propose(account, payload, options);
    }

    /**
     * Submits a transaction that no node has seen yet, and returns when it reaches a stage. From
     * the final stage on, one that has failed throws as in {@link #await}.
     */
    public Api.TxSubmitResult submit(SignedTransaction transaction, Api.Stage stage) {
        var result = new Delivery(transaction, stage, false).run(transport, null);
        if ((stage == Api.Stage.FINAL || stage == Api.Stage.EXECUTED)
                && (result.receipt() == null || !"done".equals(result.receipt().code()))) {
            await(transaction);
        }
        return result;
    }

    /**
     * Submits transactions that no node has seen yet, in binary batches. Returns, in their order,
     * nothing for each that a node has received, and otherwise the exception of {@link #submit}.
     * Nothing more is sent after one that is no {@link RejectedException}.
     */
    public List<Optional<VTChainException>> submitMany(List<SignedTransaction> transactions) {
        return Batch.deliver(transport, transactions);
    }

    public Outcome await(SignedTransaction transaction) {
        return await(transaction, SendOptions.DEFAULT);
    }

    /**
     * Submits a transaction that may have been sent, and waits for its outcome. These bytes run at
     * most once. Until they expire, that may be after a rejection. Of the options, it uses
     * the timeout and {@link SendOptions#withProvenReceipt}.
     */
    public Outcome await(SignedTransaction transaction, SendOptions options) {
        return sender.await(transaction, options);
    }

    /**
     * Waits for the migration that an upgrade has begun, and returns how many rows it has skipped.
     * The timeout begins again whenever it advances.
     */
    public long awaitMigration(String contract) {
        for (long rows = -1, since = 0; ; transport.sleep(MIGRATION_POLL_MS)) {
            Api.ContractGetResult found = rpc.contractGet(contract).count(1).send();
            Api.ContractGetResultMigration migration = found.migration();
            if (migration == null) {
                return Objects.requireNonNullElse(found.skippedRows(), 0L);
            }
            if (migration.error() != null) {
                throw new ContractException(migration.error(), "", "migrating", null);
            }
            if (migration.rows() != rows) {
                rows = migration.rows();
                since = System.nanoTime();
            } else if (transport.isOver(since, null)) {
                throw new UnavailableException("the migration of " + contract
                        + " does not advance; check the chain's status, and wait again", null);
            }
        }
    }

    /** Opens the statement of an account. One of the nodes must be a coordinator. */
    public Statement statement(String address, StatementOptions options) {
        return Statement.open(transport, address, options);
    }

    /** Returns this client's methods with futures. At most 64 run at a time, and the rest wait. */
    public AsyncClient async() {
        return async(threads);
    }

    /** The same on your own threads, such as virtual ones. Each call blocks one while it runs. */
    public AsyncClient async(Executor executor) {
        return new AsyncClient(this, executor);
    }

    /** Subscribes to the events of one or more types. The caller closes the subscription. */
    public Subscription<Event> events(EventOptions options, Event.Kind... kinds) {
        return subscribe(options, List.of(kinds), Optional::of);
    }

    /**
     * Ends all subscriptions and retries. A transaction that is under way throws
     * {@link OutcomeUnknownException} unless its answer has arrived.
     */
    @Override
    public void close() {
        transport.close();
    }

    <T> Subscription<T> subscribe(
            EventOptions options, List<Event.Kind> kinds, Function<Event, Optional<T>> select) {
        if (kinds.isEmpty()) {
            throw new InputException("give one or more kinds of events");
        }
        long start = options.height() != null
                ? options.height() : rpc.chainStatus().send().finalHeight() + 1;
        return new Subscription<>(transport, kinds, start, options, select);
    }

    BigInteger units(BigDecimal amount, String asset) {
        return Amounts.toUnits(amount, (int) asset(asset).decimals());
    }

    /** An asset's id and decimals never change. */
    Api.AssetGetResult asset(String name) {
        if (!assets.containsKey(name)) {
            assets.put(name, rpc.assetGet(Amounts.assetParameter(name)).send());
        }
        return assets.get(name);
    }

    /** The settings of a client. Only the nodes are required. */
    public static final class Builder {
        private final Map<String, String> ownTokens = new LinkedHashMap<>();
        private String chain = "main";
        private String chainId;
        private String token;
        private SSLContext tls;
        private Duration timeout = Duration.ofSeconds(30);
        private Duration requestTimeout = Duration.ofSeconds(10);
        private boolean allowsStale;
        private Consumer<UnavailableException> onOutage = error ->
                System.getLogger("vtchain.client").log(System.Logger.Level.WARNING,
                        "no node is healthy: " + error.getMessage());

        private Builder() {}

        /** Adds nodes by URL. The client tries them in this order. */
        public Builder nodes(String... urls) {
            List.of(urls).forEach(url -> node(url, null));
            return this;
        }

        /** Adds a node that has a token of its own. */
        public Builder node(String url, String ownToken) {
            ownTokens.put(url, ownToken);
            return this;
        }

        public Builder chain(String name) {
            chain = Objects.requireNonNull(name);
            return this;
        }

        /** The client signs only for this chain, whatever a node says. */
        public Builder chainId(String id) {
            chainId = Hashes.parse(id).toString();
            return this;
        }

        /** A token travels only over TLS or to this machine. */
        public Builder token(String bearerToken) {
            token = bearerToken;
            return this;
        }

        /** Replaces the platform's trusted authorities. {@link Tls} reads PEM files. */
        public Builder tls(SSLContext context) {
            tls = context;
            return this;
        }

        /** How long each step is retried; 30 seconds by default. */
        public Builder timeout(Duration limit) {
            timeout = Objects.requireNonNull(limit);
            return this;
        }

        /** How long a node may be silent before the client leaves it; 10 seconds by default. */
        public Builder requestTimeout(Duration limit) {
            if (limit.isNegative() || limit.isZero()) {
                throw new InputException("the request timeout must be positive");
            }
            requestTimeout = limit;
            return this;
        }

        /** Also reads from nodes that are behind or cut off, instead of waiting for another. */
        public Builder allowStale(boolean isAllowed) {
            allowsStale = isAllowed;
            return this;
        }

        /**
         * A subscription calls the handler repeatedly while it finds no healthy node, and passes
         * its exceptions on to the reader. The default is a warning through {@link System.Logger}.
         */
        public Builder onOutage(Consumer<UnavailableException> handler) {
            onOutage = Objects.requireNonNull(handler);
            return this;
        }

        /** Checks the settings. The first request opens a connection. */
        public Client build() {
            if (ownTokens.isEmpty()) {
                throw new InputException("give the addresses of one or more nodes");
            }
            var settings = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
            HttpClient http = (tls == null ? settings : settings.sslContext(tls)).build();
            var nodes = new ArrayList<Connection>();
            ownTokens.forEach((url, own) -> nodes.add(
                    new Connection(url, own != null ? own : token, chain, requestTimeout, http)));
            return new Client(new Transport(nodes, timeout, allowsStale, onOutage), chainId);
        }
    }
}
