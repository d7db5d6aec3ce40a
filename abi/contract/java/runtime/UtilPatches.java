// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/** Takes randomness, reflection and raw memory access out of the collections. */
public final class UtilPatches {
    private UtilPatches() {}

    /** The JDK draws these at each start, to vary the order of Set.of and Map.of. */
    @Patch("java.util.ImmutableCollections")
    static final class ImmutableCollectionsPatch {
        static final long SALT32L = 0;
        static final boolean REVERSE = false;
    }

    /** Shows a generator's state to the search for lost changes. */
    @Patch("java.util.Random")
    public static final class RandomPatch {
        public AtomicLong seed;
    }

    @Patch("java.util.HashMap")
    static final class HashMapPatch {
        static ClassPatch comparableClassFor(Object key) {
            return ClassPatch.of(key).comparable ? ClassPatch.of(key) : null;
        }
    }

    @Patch("jdk.internal.util.ArraysSupport")
    static final class ArraysSupportPatch {
        /** Reports that all elements remain, so the caller compares them one by one. */
        static int vectorizedMismatch(
                Object a, long aOffset, Object b, long bOffset, int length, int scale) {
            return ~length;
        }
    }

    /** The original's messages would bring Formatter into every contract. */
    @Patch("jdk.internal.util.Preconditions")
    static final class PreconditionsPatch {
        /** JDK 17 has neither of these. */
        static BiFunction<?, ?, ?> SIOOBE_FORMATTER, AIOOBE_FORMATTER;

        static RuntimeException outOfBoundsCheckIndex(
                BiFunction<?, ?, ?> factory, int index, int length) {
            return outside(factory, "Index " + index, length);
        }

        static RuntimeException outOfBoundsCheckFromToIndex(
                BiFunction<?, ?, ?> factory, int from, int to, int length) {
            return outside(factory, "Range [" + from + ", " + to + ")", length);
        }

        static RuntimeException outOfBoundsCheckFromIndexSize(
                BiFunction<?, ?, ?> factory, int from, int size, int length) {
            return outside(factory, "Range [" + from + ", " + from + " + " + size + ")", length);
        }

        @Added
        static RuntimeException outside(BiFunction<?, ?, ?> factory, String subject, int length) {
            String message = subject + " out of bounds for length " + length;
            if (factory != null && factory == SIOOBE_FORMATTER) {
                return new StringIndexOutOfBoundsException(message);
            }
            return factory != null && factory == AIOOBE_FORMATTER
                    ? new ArrayIndexOutOfBoundsException(message)
                    : new IndexOutOfBoundsException(message);
        }

        /** Only the checks of long indexes still come here. */
        static String outOfBoundsMessage(String check, List<?> numbers) {
            Object first = numbers.get(0);
            return (check.equals("checkIndex") ? "Index " + first
                    : "Range [" + first + ", "
                    + (check.equals("checkFromIndexSize") ? first + " + " : "")
                            + numbers.get(1) + ")")
                    + " out of bounds for length " + numbers.get(numbers.size() - 1);
        }
    }

    /** Parallel streams run sequentially, which their specification allows. */
    @Patch("java.util.stream.AbstractPipeline")
    static final class PipelinePatch {
        boolean isParallel() {
            return false;
        }
    }

    /** The JDK's own checks of its streams log through the platform's logger. */
    @Patch("java.util.stream.Tripwire")
    static final class StreamTripwirePatch {
        static final boolean ENABLED = false;
    }

    @Patch("java.util.Tripwire")
    static final class TripwirePatch {
        static final boolean ENABLED = false;
    }
}
