// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.Objects;

/** Converts the values of one type to and from JSON. The translator creates the instances. */
public abstract class Codec {
    abstract Object read(JsonReader in);

    abstract void writeValue(JsonWriter out, Object value);

    /** The value of an argument or a field that is left out. */
    Object absent() {
        throw JsonReader.mismatch();
    }

    final void write(JsonWriter out, Object value) {
        writeValue(out, Objects.requireNonNull(value,
                "the chain cannot take null; use Optional for a value that may be absent"));
    }
}
