// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import vtchain.runtime.Intrinsic;
import vtchain.runtime.UtilPatches.RandomPatch;

/**
 * A hash of a value, through containers and the user's classes. Other objects count by their
 * identity, because the JDK's classes fill caches when they are only read.
 */
public final class Fingerprint {
    private static final long ODD_MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final Map<Object, Object> seen = new IdentityHashMap<>(4);
    private long hash;

    private Fingerprint() {}

    static long of(Object value) {
        Fingerprint fingerprint = new Fingerprint();
        fingerprint.add(value);
        return fingerprint.hash;
    }

    public void add(Object value) {
        if (value instanceof Number number) {
            mix(number.longValue());
            mix(number.hashCode());
        } else if (value instanceof CharSequence text) {
            mix(text.toString().hashCode());
        } else if (value instanceof Character character) {
            mix(character);
        } else if (value instanceof AtomicBoolean flag) {
            mix(flag.get() ? 1 : 0);
        } else if (value instanceof BitSet bits) {
            mix(bits.hashCode());
        } else if (value == null || seen.put(value, value) != null) {
            mix(System.identityHashCode(value));
        } else {
            addParts(value);
            Generated.addFields(value, this);
        }
    }

    private void addParts(Object value) {
        if (value instanceof Object[] array) {
            for (Object element : array) {
                add(element);
            }
        } else if (value instanceof Collection<?> collection) {
            for (Object element : collection) {
                add(element);
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                add(entry.getKey());
                add(entry.getValue());
            }
        } else if (value instanceof Optional<?> optional) {
            add(optional.orElse(null));
        } else if (value instanceof AtomicReference<?> reference) {
            add(reference.get());
        } else if (value instanceof Random) {
            add(((RandomPatch) value).seed);
        } else if (value.getClass().isArray() || value instanceof SplittableRandom) {
            mix(hashOfBytes(value));
        } else {
            mix(System.identityHashCode(value));
        }
        mix(-1);
    }

    private void mix(long part) {
        hash = (Long.rotateLeft(hash, 31) + part + 1) * ODD_MULTIPLIER;
    }

    @Intrinsic("hash_of_bytes")
    private static native long hashOfBytes(Object object);
}
