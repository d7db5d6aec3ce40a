// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.util.HashMap;
import java.util.Map;
import vtchain.internal.Fallbacks;

/** Replaces what java.lang asks of the JVM. A contract has one thread and no stack traces. */
final class LangPatches {
    private LangPatches() {}

    @Patch("java.lang.Object")
    static final class ObjectPatch {
        @Override
        public int hashCode() {
            return System.identityHashCode(Fallbacks.original(this));
        }

        @Override
        public boolean equals(Object other) {
            return Fallbacks.same(this, other);
        }

        @Override
        protected Object clone() throws CloneNotSupportedException {
            ClassPatch type = ClassPatch.of(this);
            if (!((Object) this instanceof Cloneable)) {
                throw new CloneNotSupportedException(type.name);
            }
            return type.isArray() ? Memory.copyArray(this, type.size)
                    : Memory.copyObject(this, type.size);
        }
    }

    @Patch("java.lang.System")
    static final class SystemPatch {
        @Intrinsic("identity_hash")
        static native int identityHashCode(Object object);

        static String lineSeparator() {
            return "\n";
        }

        static void gc() {}

        @SuppressWarnings("removal")
        static SecurityManager getSecurityManager() {
            return null;
        }

        static void arraycopy(Object source, int from, Object target, int to, int length) {
            ClassPatch type = ClassPatch.of(target);
            boolean same = ClassPatch.of(source) == type;
            boolean compatible = same ? type.isArray()
                    : source instanceof Object[] && target instanceof Object[];
            if (!compatible) {
                throw new ArrayStoreException("arraycopy: type mismatch");
            }
            if ((from | to | length) < 0 || length > Memory.length(source) - from
                    || length > Memory.length(target) - to) {
                throw new ArrayIndexOutOfBoundsException("arraycopy: the range is out of bounds");
            }
            if (!same && !type.isInstance(source)) {
                for (int i = 0; i < length; i++) {
                    Faults.checkStore(target, ((Object[]) source)[from + i]);
                }
            }
            Memory.move(source, from, target, to, length, type.size);
        }
    }

    @Patch("java.lang.reflect.Array")
    static final class ArrayPatch {
        static Object newInstance(ClassPatch componentType, int length) {
            ClassPatch type = componentType.arrayType;
            if (type == null) {
                Faults.unsupported("Array.newInstance for " + componentType.name);
            }
            return Memory.newArray(type.number, type.size, length);
        }

        static int getLength(Object array) {
            if (!array.getClass().isArray()) {
                throw new IllegalArgumentException("Argument is not an array");
            }
            return Memory.length(array);
        }
    }

    @Patch("java.lang.Throwable")
    static final class ThrowablePatch {
        String sourceFile;
        int sourceLine;
        ThrowablePatch cause;
        /** Whether it reports something that a JVM could have done. */
        boolean isUnsupported;

        ThrowablePatch fillInStackTrace() {
            return this;
        }

        StackTraceElement[] getOurStackTrace() {
            return new StackTraceElement[0];
        }
    }

    @Patch("java.lang.NullPointerException")
    static final class NullPointerPatch {
        String getExtendedNPEMessage() {
            return null;
        }
    }

    @Patch("java.lang.String")
    static final class StringPatch {
        String intern() {
            return Interner.intern((String) (Object) this);
        }
    }

    @Patch("java.lang.StringCoding")
    static final class StringCodingPatch {
        @Intrinsic("has_negatives")
        static native boolean hasNegatives(byte[] text, int start, int length);

        @Jdk("21")
        @Intrinsic("count_positives")
        static native int countPositives(byte[] text, int start, int length);
    }

    private static final class Interner {
        private static final Map<String, String> STRINGS = new HashMap<>();

        static {
            for (int i = 0; literal(i) != null; i++) {
                intern(literal(i));
            }
        }

        static String intern(String text) {
            STRINGS.putIfAbsent(text, text);
            return STRINGS.get(text);
        }

        @Intrinsic("string_literal")
        static native String literal(int index);
    }

    @Patch("java.lang.StringConcatHelper")
    static final class ConcatPatch {
        static byte[] newArray(long lengthAndCoder) {
            return new byte[(int) lengthAndCoder << (int) (lengthAndCoder >> 32)];
        }
    }

    @Patch("jdk.internal.misc.Unsafe")
    static final class UnsafePatch {
        Object allocateUninitializedArray(ClassPatch componentType, int length) {
            return ArrayPatch.newInstance(componentType, length);
        }

        void storeFence() {}
    }

    @Patch("java.lang.ThreadLocal")
    abstract static class ThreadLocalPatch {
        Object value;
        boolean isSet;

        native Object initialValue();

        /** The original's counter depends on what the translator's JVM has done. */
        static int nextHashCode() {
            return 0;
        }

        Object get() {
            if (!isSet) {
                set(initialValue());
            }
            return value;
        }

        void set(Object next) {
            value = next;
            isSet = true;
        }

        void remove() {
            isSet = false;
        }
    }

    /** Libraries keep a logger in a static field. Only using one is refused. */
    @Patch("java.util.logging.Logger")
    static final class LoggerPatch {
        static LoggerPatch getLogger(String name) {
            return null;
        }
    }
}
