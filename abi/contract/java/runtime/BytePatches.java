// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.util.Objects;

/** Byte buffers, and streams in memory. */
final class BytePatches {
    private BytePatches() {}

    /** ByteBuffer reads its array through these. The order of the bytes is little-endian. */
    @Patch("jdk.internal.misc.Unsafe")
    static final class UnsafePatch {
        static int ARRAY_BYTE_BASE_OFFSET;

        short getShortUnaligned(Object array, long offset) {
            return (short) read(array, offset, Short.BYTES);
        }

        char getCharUnaligned(Object array, long offset) {
            return (char) read(array, offset, Character.BYTES);
        }

        int getIntUnaligned(Object array, long offset) {
            return (int) read(array, offset, Integer.BYTES);
        }

        long getLongUnaligned(Object array, long offset) {
            return read(array, offset, Long.BYTES);
        }

        void putShortUnaligned(Object array, long offset, short value) {
            write(array, offset, Short.BYTES, value);
        }

        void putCharUnaligned(Object array, long offset, char value) {
            write(array, offset, Character.BYTES, value);
        }

        void putIntUnaligned(Object array, long offset, int value) {
            write(array, offset, Integer.BYTES, value);
        }

        void putLongUnaligned(Object array, long offset, long value) {
            write(array, offset, Long.BYTES, value);
        }

        /** All kinds of arrays have their elements at one offset. */
        void copyMemory(Object source, long from, Object target, long to, long size) {
            Memory.move(Objects.requireNonNull(source), (int) from - ARRAY_BYTE_BASE_OFFSET,
                    Objects.requireNonNull(target), (int) to - ARRAY_BYTE_BASE_OFFSET, (int) size,
                            1);
        }

        @Added
        static long read(Object array, long offset, int size) {
            long value = 0;
            for (int i = size - 1; i >= 0; i--) {
                value = value << 8 | ((byte[]) array)[(int) offset - ARRAY_BYTE_BASE_OFFSET
                        + i] & 0xff;
            }
            return value;
        }

        @Added
        static void write(Object array, long offset, int size, long value) {
            for (int i = 0; i < size; i++) {
                ((byte[]) array)[(int) offset - ARRAY_BYTE_BASE_OFFSET
                        + i] = (byte) (value >> 8 * i);
            }
        }
    }

    @Patch("jdk.internal.misc.UnsafeConstants")
    static final class ConstantsPatch {
        static final boolean BIG_ENDIAN = false;
    }

    @Patch("java.lang.ref.Reference")
    static final class ReferencePatch {
        static void reachabilityFence(Object object) {}
    }

    /** Without these locks, readers and writers use monitors. */
    @Jdk("21")
    @Patch("jdk.internal.misc.InternalLock")
    static final class LockPatch {
        static LockPatch newLockOrNull() {
            return null;
        }

        static Object newLockOr(Object monitor) {
            return monitor;
        }
    }

    /** Buffered streams and writers ask this when they choose their size. */
    @Patch("jdk.internal.misc.VM")
    static final class MachinePatch {
        static boolean isBooted() {
            return true;
        }
    }

    /** The original keeps its decoder in a weak reference. */
    @Patch("java.nio.charset.CharsetEncoder")
    static final class EncoderPatch {
        Charset charset;

        boolean isLegalReplacement(byte[] bytes) {
            CharBuffer text = CharBuffer.allocate(bytes.length);
            return !charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
        }
    }

    @Patch("sun.nio.cs.ThreadLocalCoders")
    static final class CodersPatch {
        static CharsetDecoder decoderFor(Object charset) {
            return ((Charset) charset).newDecoder();
        }

        static CharsetEncoder encoderFor(Object charset) {
            return ((Charset) charset).newEncoder();
        }
    }

    /** Data streams use these. The originals use variable handles. */
    @Jdk("21")
    @Patch("jdk.internal.util.ByteArray")
    static final class ByteArrayPatch {
        static char getChar(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getChar(at);
        }

        static void setChar(byte[] bytes, int at, char value) {
            ByteBuffer.wrap(bytes).putChar(at, value);
        }

        static short getShort(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getShort(at);
        }

        static void setShort(byte[] bytes, int at, short value) {
            ByteBuffer.wrap(bytes).putShort(at, value);
        }

        static int getUnsignedShort(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getChar(at);
        }

        static void setUnsignedShort(byte[] bytes, int at, int value) {
            ByteBuffer.wrap(bytes).putChar(at, (char) value);
        }

        static int getInt(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getInt(at);
        }

        static void setInt(byte[] bytes, int at, int value) {
            ByteBuffer.wrap(bytes).putInt(at, value);
        }

        static long getLong(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getLong(at);
        }

        static void setLong(byte[] bytes, int at, long value) {
            ByteBuffer.wrap(bytes).putLong(at, value);
        }

        static float getFloat(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getFloat(at);
        }

        static void setFloat(byte[] bytes, int at, float value) {
            ByteBuffer.wrap(bytes).putInt(at, Float.floatToIntBits(value));
        }

        static double getDouble(byte[] bytes, int at) {
            return ByteBuffer.wrap(bytes).getDouble(at);
        }

        static void setDouble(byte[] bytes, int at, double value) {
            ByteBuffer.wrap(bytes).putLong(at, Double.doubleToLongBits(value));
        }
    }
}
