// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonElement;
import java.util.Optional;

/** A JSON-RPC error that has no class of its own. */
public final class RpcException extends VTChainException {
    private static final long serialVersionUID = 1;

    private final int code;
    private final transient JsonElement data;

    RpcException(String message, int code, JsonElement data) {
        super(message, null);
        this.code = code;
        this.data = data;
    }

    /** Returns one of {@link Api.ErrorCode}. */
    public int code() {
        return code;
    }

    public Optional<JsonElement> data() {
        return Optional.ofNullable(data);
    }
}
