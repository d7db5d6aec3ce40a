// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.util.Locale;
import java.util.Optional;

/**
 * An event of a chain. The manual's page on the API describes the data of each kind.
 *
 * @param id Store it with your result, and pass it to {@link EventOptions#after} after a restart.
 */
public record Event(Kind kind, String id, JsonObject data) {
    public enum Kind {
        /** A block has become final. */
        FINAL,
        TRANSACTION,
        /** A call that a contract had scheduled has run. */
        TIMER,
        /** The chain has stopped on the node. */
        HALTED;

        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Optional<Api.Transaction> transaction() {
        return member("tx", Api.Transaction.class);
    }

    /** Returns what the contracts of the transaction or the timer did. */
    public Optional<Api.Run> run() {
        return member("run", Api.Run.class);
    }

    /** See {@link EventOptions#withProof}. */
    public Optional<Api.TxProof> proof() {
        return member("proof", Api.TxProof.class);
    }

    private <T> Optional<T> member(String name, Class<T> type) {
        return Optional.ofNullable(Json.<T>convert(Json.GSON, data.get(name), type));
    }
}
