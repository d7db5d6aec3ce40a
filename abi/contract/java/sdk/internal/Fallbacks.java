// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.IdentityHashMap;

/**
 * Each absent key gets its own copy of the fallback, so no change reaches another key.
 * A copy has the identity of the fallback, so that {@code orders.get(id) == NONE} holds, and that
 * of another copy while neither is changed. The same goes for the parts of a copy.
 */
public final class Fallbacks {
    /** From a copy to what it was made of. It is null until the first copy is made. */
    private static IdentityHashMap<Object, Origin> origins;

    private record Origin(Codec codec, Object original) {}

    private Fallbacks() {}

    static Object copy(Codec codec, Object fallback) {
        if (origins == null) {
            origins = new IdentityHashMap<>();
        }
        Object copy = codec.copy(fallback);
        // A record's constructor may replace its arguments, so only now are the parts known.
        noteOrigins(codec, copy, fallback);
        return copy;
    }

    /** The copy has become its key's value, so it and its parts are objects of their own. */
    static void forget(Snapshot copy) {
        if (copy != null) {
            origins.remove(copy.value);
            for (Object part : copy.parts) {
                forget(part instanceof Snapshot inner ? inner : null);
            }
        }
    }

    /** The object whose identity this one has. */
    public static Object original(Object object) {
        Origin origin = origins == null ? null : origins.get(object);
        return origin == null ? object : origin.original;
    }

    /** Replaces {@code ==} in the user's classes and in {@link Object#equals}. */
    public static boolean same(Object a, Object b) {
        if (a == b || origins == null) {
            return a == b;
        }
        Object fallback = original(a);
        if (fallback != original(b)) {
            return false;
        }
        return a == fallback || b == fallback || isUnchanged(a) && isUnchanged(b);
    }

    /** Replaces {@code ==} in the user's {@code equals}, which takes it to mean equal contents. */
    public static boolean sameAndUnchanged(Object a, Object b) {
        return a == b || same(a, b) && isUnchanged(a) && isUnchanged(b);
    }

    private static boolean isUnchanged(Object object) {
        Origin origin = origins.get(object);
        return origin == null || origin.codec.matches(object, origin.original);
    }

    private static void noteOrigins(Codec codec, Object copy, Object original) {
        if (!codec.changeable || copy == original || copy == null || original == null) {
            return;
        }
        origins.put(copy, new Origin(codec, original));
        Object[] copies = codec.parts(copy);
        Object[] originals = codec.parts(original);
        for (int i = 0; i < Math.min(copies.length, originals.length); i++) {
            noteOrigins(codec.partCodec(i), copies[i], originals[i]);
        }
    }
}
