// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import vtchain.ChainException;
import vtchain.runtime.Intrinsic;

/** Sends requests to the node. */
public final class Host {
    /** False while the contract is being constructed, when the node answers no requests. */
    static boolean connected;

    private Host() {}

    /** Starts the array of a request. */
    public static JsonWriter request() {
        return new JsonWriter().open('[');
    }

    /** Ends and sends a request, and returns the answer. */
    public static JsonReader send(int operation, JsonWriter request) {
        if (!connected) {
            throw new IllegalStateException("constructors and initialisers cannot use the chain;"
                    + " move this to a method named init");
        }
        request.close(']');
        int length = request(operation, request.buffer, request.length);
        byte[] answer = new byte[Math.abs(length)];
        answer(answer);
        JsonReader in = new JsonReader(answer);
        if (length < 0) {
            throw new ChainException(in.open().text(), in.text());
        }
        return in;
    }

    @Intrinsic("host_request")
    private static native int request(int operation, byte[] text, int length);

    @Intrinsic("host_answer")
    private static native void answer(byte[] target);
}
