// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Objects;

/** Converts the values of one type to and from JSON. The translator creates the instances. */
public abstract class Codec {
    static final String NULL_MESSAGE =
            "the chain cannot take null; use Optional for a value that may be absent";

    /** Whether a value, or anything in it, can be changed in place. The translator sets it. */
    public boolean changeable;

    abstract Object read(JsonReader in);

    abstract void writeValue(JsonWriter out, Object value);

    /** The value of an argument or a field that is left out. */
    Object absent() {
        throw JsonReader.mismatch();
    }

    final void write(JsonWriter out, Object value) {
        writeValue(out, Objects.requireNonNull(value, NULL_MESSAGE));
    }

    /** Writes a part of a prefix or a bound, whose type the compiler has not checked. */
    void writePart(JsonWriter out, Object value) {
        write(out, value);
    }

    /** Writes a part of a key, which is not null, in one way for all its spellings. */
    void writeCanonical(JsonWriter out, Object value) {
        writeValue(out, value);
    }

    /** Whether {@link #parts} can give another result for the same value. */
    public boolean isMutable() {
        return false;
    }

    /** A new array of the values that one directly consists of, or null for a scalar. */
    Object[] parts(Object value) {
        return null;
    }

    /** Whether a value would be stored like another, or like a snapshot. */
    boolean matches(Object value, Object other) {
        if (value == other || value == null || other == null) {
            return value == other;
        }
        Object[] parts = parts(value);
        if (parts == null) {
            return value.equals(other);
        }
        Object[] others = other instanceof Snapshot snapshot ? snapshot.parts : parts(other);
        boolean same = parts.length == others.length;
        for (int i = 0; same && i < parts.length; i++) {
            same = partCodec(i).matches(parts[i], others[i]);
        }
        return same;
    }

    /** Enters each changeable object of a value: as true if it is there already, else as false. */
    final void findShared(Object value, Map<Object, Boolean> isShared) {
        if (!changeable || value == null) {
            return;
        }
        isShared.put(value, isShared.containsKey(value));
        try {
            Object[] parts = parts(value);
            for (int i = 0; i < parts.length; i++) {
                partCodec(i).findShared(parts[i], isShared);
            }
        } catch (ConcurrentModificationException e) {
            // A sublist ends its life when the whole list changes, and has no parts from then on.
        }
    }

    /**
     * Gives a value the contents of a newer one. The result is another object only if the old one
     * cannot change. Storage keeps no identities, so this refuses an object whose place is not
     * certain, and a shared one, whose change would also reach a place that nobody has written.
     */
    final Object merge(Object old, Object fresh, Map<Object, Boolean> isShared, Runnable refuse) {
        if (matches(old, fresh)) {
            return old;
        }
        if (!changeable || old == null) {
            return fresh;
        }
        if (fresh == null || isShared.getOrDefault(old, false) || !keepsPlaces(old, fresh)) {
            refuse.run();
        }
        Object[] olds = parts(old);
        Object[] parts = parts(fresh);
        boolean keepsParts = olds.length == parts.length;
        for (int i = 0; i < Math.min(olds.length, parts.length); i++) {
            parts[i] = partCodec(i).merge(olds[i], parts[i], isShared, refuse);
            keepsParts = keepsParts && parts[i] == olds[i];
        }
        return keepsParts ? old : assign(old, fresh, parts);
    }

    /** Whether each old part is for certain the new one in its place. */
    boolean keepsPlaces(Object old, Object fresh) {
        return true;
    }

    /** Gives a value these parts, or returns a new one like the model if it cannot change. */
    Object assign(Object value, Object model, Object[] parts) {
        return rebuild(model, parts);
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
