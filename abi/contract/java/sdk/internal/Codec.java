// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.Objects;

/** Converts the values of one type to and from JSON. The translator creates the instances. */
public abstract class Codec {
    /** Whether a value, or anything in it, can be changed in place. The translator sets it. */
    public boolean changeable;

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

    /** Writes a part of a prefix or a bound, whose type the compiler has not checked. */
    void writePart(JsonWriter out, Object value) {
        write(out, value);
    }

    /** Whether {@link #parts} can give another result for the same value. */
    public boolean isMutable() {
        return false;
    }

    /** A new array of the values that one directly consists of. */
    Object[] parts(Object value) {
        return new Object[0];
    }

    /** An equal value that shares nothing changeable with the given one, which may contain null. */
    final Object copy(Object value) {
        if (!changeable || value == null) {
            return value;
        }
        Object[] parts = parts(value);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = partCodec(i).copy(parts[i]);
        }
        return rebuild(value, parts);
    }

    /** A new value like the model, but of these parts. A type without parts needs none. */
    Object rebuild(Object model, Object[] parts) {
        return model;
    }

    /** The codecs of the parts. A list has one for all. */
    public Codec[] partCodecs() {
        return new Codec[0];
    }

    Codec partCodec(int index) {
        Codec[] codecs = partCodecs();
        return codecs[Math.min(index, codecs.length - 1)];
    }
}
