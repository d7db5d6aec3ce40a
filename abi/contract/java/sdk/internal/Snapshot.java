// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.ConcurrentModificationException;
import vtchain.runtime.Intrinsic;

/** An object and its parts at some moment. A part that can change is a snapshot in turn. */
final class Snapshot {
    final Object value;
    final Object[] parts;
    /** The bytes of a row that has an index. They include all the fields that an index can use. */
    Object image;
    private final Codec codec;

    Snapshot(Codec codec, Object value) {
        this.codec = codec;
        this.value = value;
        parts = codec.changeable ? codec.parts(value) : new Object[0];
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] != null && codec.partCodec(i).changeable) {
                parts[i] = new Snapshot(codec.partCodec(i), parts[i]);
            }
        }
    }

    boolean matches(Object other) {
        try {
            return codec.matches(other, codec.changeable ? this : value);
        } catch (ConcurrentModificationException e) {
            // A sublist ends its life when the whole list changes.
            return true;
        }
    }

    /** Whether no part was changed or replaced, even by an equal one. */
    boolean isIntact() {
        try {
            Object[] now = codec.changeable ? codec.parts(value) : parts;
            boolean same = now.length == parts.length;
            for (int i = 0; same && i < parts.length; i++) {
                same = parts[i] instanceof Snapshot inner
                        ? inner.value == now[i] && inner.isIntact()
                        : codec.partCodec(i).matches(now[i], parts[i]);
            }
            return same;
        } catch (ConcurrentModificationException e) {
            return true;
        }
    }

    /** During a collection: whether the contract still refers to the value or to a part of it. */
    boolean isInUse() {
        boolean found = isReachable(value);
        for (Object part : parts) {
            found = found || part instanceof Snapshot inner && inner.isInUse();
        }
        return found;
    }

    @Intrinsic("gc_is_reachable")
    private static native boolean isReachable(Object object);
}
