// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.lang.reflect.Type;

/** A call of the API whose result has the type {@code T}. One thread at a time may use it. */
public abstract class Request<T> {
    /** Sends a request to one node or to any, and converts the result to {@code type}. */
    interface Caller {
        <T> T call(String method, JsonObject params, Type type);
    }

    private final Caller caller;
    private final String method;
    private final Type type;
    private final JsonObject params = new JsonObject();

    Request(Caller caller, String method, Type type) {
        this.caller = caller;
        this.method = method;
        this.type = type;
    }

    /** A null leaves the parameter out. */
    final void set(String name, Object value) {
        if (value == null) {
            params.remove(name);
        } else {
            params.add(name, Json.GSON.toJsonTree(value));
        }
    }

    /** Sends the request, with retries and failover, and waits for its result. */
    public final T send() {
        return caller.call(method, params, type);
    }
}
