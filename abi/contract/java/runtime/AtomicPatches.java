// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

/** With one thread, atomic variables are plain ones. Lambdas often use them as counters. */
final class AtomicPatches {
    private AtomicPatches() {}

    /** The translator gives these the offsets that the fields have in the contract. */
    @Patch("jdk.internal.misc.Unsafe")
    static final class UnsafePatch {
        @Intrinsic("UNSAFE_GET_INT")
        native int getIntVolatile(Object object, long offset);

        @Intrinsic("UNSAFE_PUT_INT")
        native void putIntVolatile(Object object, long offset, int value);

        @Intrinsic("UNSAFE_GET_LONG")
        native long getLongVolatile(Object object, long offset);

        @Intrinsic("UNSAFE_PUT_LONG")
        native void putLongVolatile(Object object, long offset, long value);

        boolean compareAndSetInt(Object object, long offset, int expected, int next) {
            boolean equal = getIntVolatile(object, offset) == expected;
            if (equal) {
                putIntVolatile(object, offset, next);
            }
            return equal;
        }

        boolean compareAndSetLong(Object object, long offset, long expected, long next) {
            boolean equal = getLongVolatile(object, offset) == expected;
            if (equal) {
                putLongVolatile(object, offset, next);
            }
            return equal;
        }
    }

    @Patch("java.util.concurrent.ConcurrentHashMap$Node")
    static final class NodePatch {}

    @Patch("java.util.concurrent.ConcurrentHashMap")
    static final class ConcurrentMapPatch {
        static final int NCPU = 1;

        static NodePatch tabAt(NodePatch[] table, int index) {
            return table[index];
        }

        static void setTabAt(NodePatch[] table, int index, NodePatch node) {
            table[index] = node;
        }

        static boolean casTabAt(NodePatch[] table, int index, NodePatch expected, NodePatch node) {
            boolean equal = table[index] == expected;
            table[index] = equal ? node : table[index];
            return equal;
        }

        static ClassPatch comparableClassFor(Object key) {
            return UtilPatches.HashMapPatch.comparableClassFor(key);
        }
    }

    @Patch("java.util.concurrent.atomic.AtomicBoolean")
    static final class BooleanPatch {
        int value;

        boolean getAndSet(boolean next) {
            boolean previous = value != 0;
            value = next ? 1 : 0;
            return previous;
        }

        boolean compareAndSet(boolean expected, boolean next) {
            return value != 0 == expected && getAndSet(next) == expected;
        }
    }

    @Patch("java.util.concurrent.atomic.AtomicReference")
    static final class ReferencePatch {
        Object value;

        Object getAndSet(Object next) {
            Object previous = value;
            value = next;
            return previous;
        }

        boolean compareAndSet(Object expected, Object next) {
            return value == expected && getAndSet(next) == expected;
        }

        boolean weakCompareAndSetVolatile(Object expected, Object next) {
            return compareAndSet(expected, next);
        }
    }
}
