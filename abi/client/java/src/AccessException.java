// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

/** A node refused the credentials, is not trusted by TLS, or serves another chain. */
public final class AccessException extends VTChainException {
    private static final long serialVersionUID = 1;

    AccessException(String message, Throwable cause) {
        super(message, cause);
    }

    boolean isForLackOfStatements() {
        return getCause() instanceof RpcException answer
                && answer.data().orElse(null) instanceof JsonObject data
                && new JsonPrimitive("no_statements").equals(data.get("reason"));
    }
}
