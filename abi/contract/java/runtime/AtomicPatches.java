// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

/** With one thread, atomic variables are plain ones, and a lock is always free to take. */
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

        @Intrinsic("UNSAFE_GET_REF")
        native Object getReferenceVolatile(Object object, long offset);

        @Intrinsic("UNSAFE_PUT_REF")
        native void putReferenceVolatile(Object object, long offset, Object value);

        boolean compareAndSetReference(Object object, long offset, Object expected, Object next) {
            boolean equal = getReferenceVolatile(object, offset) == expected;
            if (equal) {
                putReferenceVolatile(object, offset, next);
            }
            return equal;
        }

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

    /** Locks need an owner. Waiting for another thread is not supported. */
    @Patch("java.lang.Thread")
    static class ThreadPatch {
        @Added
        ThreadPatch(OnlyThread unused) {}

        static ThreadPatch currentThread() {
            return OnlyThread.INSTANCE;
        }

        static boolean interrupted() {
            return false;
        }

        @Jdk("21")
        boolean isVirtual() {
            return false;
        }
    }

    private static final class OnlyThread extends ThreadPatch {
        static final OnlyThread INSTANCE = new OnlyThread();

        OnlyThread() {
            super(null);
        }
    }

    @Patch("java.util.concurrent.ForkJoinPool")
    static final class PoolPatch {
        static int getCommonPoolParallelism() {
            return 1;
        }
    }

    /** The base of the adders and accumulators. */
    @Patch("java.util.concurrent.atomic.Striped64")
    static final class AdderPatch {
        long base;

        boolean casBase(long expected, long next) {
            return base == expected && getAndSetBase(next) == expected;
        }

        long getAndSetBase(long next) {
            long previous = base;
            base = next;
            return previous;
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

        void lazySet(boolean next) {
            getAndSet(next);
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

        void lazySet(Object next) {
            value = next;
        }

        boolean compareAndSet(Object expected, Object next) {
            return value == expected && getAndSet(next) == expected;
        }

        boolean weakCompareAndSetVolatile(Object expected, Object next) {
            return compareAndSet(expected, next);
        }
    }
}
