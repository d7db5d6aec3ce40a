// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/** How to send a transaction. It is immutable: {@code SendOptions.DEFAULT.withSponsor(shop)}. */
public final class SendOptions implements Cloneable {
    public static final SendOptions DEFAULT = new SendOptions();

    static final long EXPIRY_DEFAULT_MS = 300_000;
    private static final long EXPIRY_DAYS_MAX = 36_500;

    // Null means that the client or the chain decides. Only a fresh copy is ever written to.
    BigDecimal fee;
    Long gasLimit;
    String sponsor;
    Duration timeout;
    String requestId;
    Duration requestExpiry;
    boolean isOrdered;
    long validFor;
    Api.Stage stage = Api.Stage.FINAL;
    Consumer<SignedTransaction> onSigned;

    private SendOptions() {}

    /** In whole units of the gas asset. The default is the minimum that a node quotes. */
    public SendOptions withFee(BigDecimal amount) {
        return copy(options -> options.fee = amount);
    }

    /** By default, a simulation finds the limit of a contract call or a compound transaction. */
    public SendOptions withGasLimit(long gas) {
        return copy(options -> options.gasLimit = gas);
    }

    /** This account pays the fee. The payload becomes an action of a compound transaction. */
    public SendOptions withSponsor(String address) {
        Addresses.parse(address);
        return copy(options -> options.sponsor = address);
    }

    /** Overrides {@link Client.Builder#timeout}. */
    public SendOptions withTimeout(Duration limit) {
        return copy(options -> options.timeout = limit);
    }

    /**
     * The chain runs at most one transaction of the sender under this key, such as an order number.
     * It has 1 to 256 bytes of UTF-8. The default is a random id.
     */
    public SendOptions withRequestId(String key) {
        SignedTransaction.hashKey(key);
        return copy(options -> options.requestId = key);
    }

    /** How long a transaction with a request id may wait for a block; 5 minutes by default. */
    public SendOptions withRequestExpiry(Duration limit) {
        if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.toDays() > EXPIRY_DAYS_MAX) {
            throw new InputException(
                    "the request expiry must be from 1 ms to " + EXPIRY_DAYS_MAX + " days");
        }
        return copy(options -> options.requestExpiry = limit);
    }

    /** Uses the account's next nonce, and fails if another writer has that first. */
    public SendOptions withOrdered() {
        return copy(options -> options.isOrdered = true);
    }

    /** Implies {@link #withOrdered}, and expires after this many blocks instead of 1,000. */
    public SendOptions withValidFor(long blocks) {
        if (blocks < 0) {
            throw new InputException("a transaction cannot be valid for " + blocks + " blocks");
        }
        return copy(options -> options.validFor = blocks);
    }

    /** Also waits for the next block, which proves the receipt. */
    public SendOptions withProvenReceipt() {
        return copy(options -> options.stage = Api.Stage.EXECUTED);
    }

    /**
     * The listener runs before any node sees the transaction. Store it to survive a crash. It runs
     * again only if an attempt with {@link #withRequestId} expires and another one is signed.
     */
    public SendOptions withOnSigned(Consumer<SignedTransaction> listener) {
        return copy(options -> options.onSigned = Objects.requireNonNull(listener));
    }

    void reportSigned(SignedTransaction transaction) {
        if (onSigned != null) {
            onSigned.accept(transaction);
        }
    }

    long expiryMs() {
        return requestExpiry == null ? EXPIRY_DEFAULT_MS : requestExpiry.toMillis();
    }

    boolean wantsNonce() {
        return isOrdered || validFor != 0;
    }

    private SendOptions copy(Consumer<SendOptions> change) {
        try {
            var copy = (SendOptions) clone();
            change.accept(copy);
            if (copy.requestId != null && copy.wantsNonce()) {
                throw new InputException("a request id replaces the nonce, so it excludes ordered"
                        + " and validFor; limit its time with the request expiry");
            }
            if (copy.requestExpiry != null && copy.wantsNonce()) {
                throw new InputException("ordered and validFor use a nonce, so leave out the"
                        + " request expiry; validFor limits the blocks");
            }
            return copy;
        } catch (CloneNotSupportedException error) {
            throw new AssertionError(error);
        }
    }
}
