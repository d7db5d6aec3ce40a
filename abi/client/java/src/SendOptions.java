// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/** How to send a transaction. It is immutable: {@code SendOptions.DEFAULT.withSponsor(shop)}. */
public final class SendOptions implements Cloneable {
    public static final SendOptions DEFAULT = new SendOptions();

    // Null means that the client or the chain decides. Only a fresh copy is ever written to.
    BigDecimal fee;
    Long gasLimit;
    String sponsor;
    Duration timeout;
    long validFor;
    Api.Stage stage = Api.Stage.FINAL;
    Consumer<SignedTransaction> onSigned = transaction -> {};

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

    /** The transaction expires after this many blocks. By default it never does. */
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

    /** The listener runs before any node sees the transaction. Store it to survive a crash. */
    public SendOptions withOnSigned(Consumer<SignedTransaction> listener) {
        return copy(options -> options.onSigned = Objects.requireNonNull(listener));
    }

    private SendOptions copy(Consumer<SendOptions> change) {
        try {
            var copy = (SendOptions) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException error) {
            throw new AssertionError(error);
        }
    }
}
