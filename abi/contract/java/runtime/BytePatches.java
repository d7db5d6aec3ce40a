// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.security.Key;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import vtchain.Chain;

/** Byte buffers, streams in memory, checksums, and the hash that the node computes. */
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

    /** The original keeps its decoder in a weak reference. */
    @Patch("java.nio.charset.CharsetEncoder")
    static final class EncoderPatch {
        Charset charset;

        boolean isLegalReplacement(byte[] bytes) {
            CharBuffer text = CharBuffer.allocate(bytes.length);
            return !charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
        }
    }

    @Patch("java.util.zip.CRC32")
    static final class ChecksumPatch {
        private static final int POLYNOMIAL = 0xedb88320;

        static int update(int checksum, int value) {
            int bits = ~checksum ^ value & 0xff;
            for (int i = 0; i < Byte.SIZE; i++) {
                bits = bits >>> 1 ^ POLYNOMIAL & -(bits & 1);
            }
            return ~bits;
        }

        static int updateBytes0(int checksum, byte[] bytes, int start, int length) {
            int result = checksum;
            for (int i = start; i < start + length; i++) {
                result = update(result, bytes[i]);
            }
            return result;
        }
    }

    private static final class Sha256 extends MessageDigest {
        private final ByteArrayOutputStream input = new ByteArrayOutputStream();

        Sha256(String name) {
            super(name);
        }

        @Override
        protected void engineUpdate(byte value) {
            input.write(value);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int start, int length) {
            input.write(bytes, start, length);
        }

        @Override
        protected int engineGetDigestLength() {
            return 32;
        }

        @Override
        protected byte[] engineDigest() {
            byte[] hash = Chain.sha256(input.toByteArray());
            input.reset();
            return hash;
        }

        @Override
        protected void engineReset() {
            input.reset();
        }
    }

    @Patch("java.security.MessageDigest")
    static final class DigestPatch {
        static MessageDigest getInstance(String name) {
            if (!name.equalsIgnoreCase("SHA-256") && !name.equalsIgnoreCase("SHA256")) {
                Faults.unsupported(name + ", unlike SHA-256,");
            }
            return new Sha256(name);
        }
    }

    /** HMAC as in RFC 2104. Only the methods that are declared here are available. */
    @Patch("javax.crypto.Mac")
    static final class MacPatch {
        private static final int BLOCK = 64;
        private static final int INNER_PAD = 0x36;
        private static final int OUTER_PAD = 0x5c;

        MessageDigest hash;
        byte[] secret;

        @Added
        MacPatch() {}

        static MacPatch getInstance(String name) {
            if (!name.equalsIgnoreCase("HmacSHA256")) {
                Faults.unsupported(name + ", unlike HmacSHA256,");
            }
            return new MacPatch();
        }

        void init(Key key) {
            hash = DigestPatch.getInstance("SHA-256");
            byte[] bytes = key.getEncoded();
            secret = Arrays.copyOf(bytes.length > BLOCK ? hash.digest(bytes) : bytes, BLOCK);
            begin(INNER_PAD);
        }

        void update(byte[] bytes) {
            started().update(bytes);
        }

        byte[] doFinal(byte[] bytes) {
            update(bytes);
            return doFinal();
        }

        byte[] doFinal() {
            byte[] inner = started().digest();
            begin(OUTER_PAD);
            byte[] result = hash.digest(inner);
            begin(INNER_PAD);
            return result;
        }

        @Added
        MessageDigest started() {
            if (hash == null) {
                throw new IllegalStateException("MAC not initialized");
            }
            return hash;
        }

        @Added
        void begin(int pad) {
            for (byte value : secret) {
                hash.update((byte) (value ^ pad));
            }
        }
    }
}
