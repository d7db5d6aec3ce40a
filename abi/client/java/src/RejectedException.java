// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonElement;
import java.util.Optional;

/** The chain did not take the transaction, so it has cost nothing. */
public final class RejectedException extends VTChainException {
    private static final long serialVersionUID = 1;

    private final String code;
    private final transient JsonElement data;

    RejectedException(String message, String code, JsonElement data) {
        super(message, null);
        this.code = code;
        this.data = data;
    }

    /** Returns the reason, such as "no_funds". */
    public String code() {
        return code;
    }

    public Optional<JsonElement> data() {
        return Optional.ofNullable(data);
    }
}
