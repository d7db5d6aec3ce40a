// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.Key;
import java.security.MessageDigest;
import java.util.Arrays;
import vtchain.Chain;

/** Checksums and hashes. The node computes SHA-256, and the JDK's code the others. */
final class HashPatches {
    private HashPatches() {}

    static int updateCrc(int crc, int value, int polynomial) {
        int bits = crc ^ value & 0xff;
        for (int i = 0; i < Byte.SIZE; i++) {
            bits = bits >>> 1 ^ polynomial & -(bits & 1);
        }
        return bits;
    }

    @Patch("java.util.zip.CRC32")
    static final class CrcPatch {
        static int update(int checksum, int value) {
            return ~updateCrc(~checksum, value, 0xedb88320);
        }

        static int updateBytes0(int checksum, byte[] bytes, int start, int length) {
            int result = checksum;
            for (int i = start; i < start + length; i++) {
                result = update(result, bytes[i]);
            }
            return result;
        }
    }

    @Patch("java.util.zip.CRC32C")
    static final class CastagnoliPatch {
        static int updateBytes(int crc, byte[] bytes, int start, int end) {
            int result = crc;
            for (int i = start; i < end; i++) {
                result = updateCrc(result, bytes[i], 0x82f63b78);
            }
            return result;
        }
    }

    @Patch("java.util.zip.Adler32")
    static final class AdlerPatch {
        private static final int MODULUS = 65521;

        static int update(int checksum, int value) {
            int low = ((checksum & 0xffff) + (value & 0xff)) % MODULUS;
            return ((checksum >>> 16) + low) % MODULUS << 16 | low;
        }

        static int updateBytes(int checksum, byte[] bytes, int start, int length) {
            int result = checksum;
            for (int i = start; i < start + length; i++) {
                result = update(result, bytes[i]);
            }
            return result;
        }
    }

    /** The original uses variable handles. */
    @Patch("sun.security.provider.ByteArrayAccess")
    static final class WordsPatch {
        static void b2iBig(byte[] in, int from, int[] out, int to, int size) {
            for (int i = 0; i < size / Integer.BYTES; i++) {
                out[to + i] = ByteBuffer.wrap(in).getInt(from + i * Integer.BYTES);
            }
        }

        static void b2iBig64(byte[] in, int from, int[] out) {
            b2iBig(in, from, out, 0, 64);
        }

        static void b2lBig128(byte[] in, int from, long[] out) {
            for (int i = 0; i < 128 / Long.BYTES; i++) {
                out[i] = ByteBuffer.wrap(in).getLong(from + i * Long.BYTES);
            }
        }

        static void i2bBig4(int value, byte[] out, int to) {
            ByteBuffer.wrap(out).putInt(to, value);
        }

        static void i2bLittle4(int value, byte[] out, int to) {
            i2bBig4(Integer.reverseBytes(value), out, to);
        }

        static void i2bBig(int[] in, int from, byte[] out, int to, int size) {
            for (int i = 0; i < size / Integer.BYTES; i++) {
                i2bBig4(in[from + i], out, to + i * Integer.BYTES);
            }
        }

        static void i2bLittle(int[] in, int from, byte[] out, int to, int size) {
            for (int i = 0; i < size / Integer.BYTES; i++) {
                i2bLittle4(in[from + i], out, to + i * Integer.BYTES);
            }
        }

        static void l2bBig(long[] in, int from, byte[] out, int to, int size) {
            for (int i = 0; i < size / Long.BYTES; i++) {
                ByteBuffer.wrap(out).putLong(to + i * Long.BYTES, in[from + i]);
            }
        }
    }

    @Patch("sun.security.provider.DigestBase")
    abstract static class EnginePatch {
        native void engineUpdate(byte[] bytes, int start, int length);

        native byte[] engineDigest();

        native int engineGetDigestLength();
    }

    @Patch("sun.security.provider.SHA")
    static final class Sha1Patch extends EnginePatch {}

    @Patch("sun.security.provider.SHA2$SHA224")
    static final class Sha224Patch extends EnginePatch {}

    @Patch("sun.security.provider.SHA5$SHA384")
    static final class Sha384Patch extends EnginePatch {}

    @Patch("sun.security.provider.SHA5$SHA512")
    static final class Sha512Patch extends EnginePatch {}

    @Patch("sun.security.provider.MD5")
    static final class Md5Patch extends EnginePatch {
        int[] state;

        /** One block as in RFC 1321. The original uses variable handles. */
        void implCompress0(byte[] bytes, int start) {
            ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            int[] shifts = {7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21};
            int a = state[0], b = state[1], c = state[2], d = state[3];
            for (int i = 0; i < 64; i++) {
                int round = i / 16;
                int mixed = round == 0 ? b & c | ~b & d : round == 1 ? d & b | ~d & c
                        : round == 2 ? b ^ c ^ d : c ^ (b | ~d);
                int word = round == 0 ? i : round == 1 ? 5 * i + 1 : round == 2 ? 3 * i + 5 : 7 * i;
                int sum = a + mixed + (int) (long) (Math.abs(Math.sin(i + 1)) * 0x1p32)
                        + block.getInt(start + word % 16 * Integer.BYTES);
                a = d;
                d = c;
                c = b;
                b += Integer.rotateLeft(sum, shifts[round * 4 + i % 4]);
            }
            state[0] += a;
            state[1] += b;
            state[2] += c;
            state[3] += d;
        }
    }

    private static final class Digest extends MessageDigest {
        private final ByteArrayOutputStream input = new ByteArrayOutputStream();
        /** Null for SHA-256. */
        private final EnginePatch engine;

        Digest(String name, EnginePatch engine) {
            super(name);
            this.engine = engine;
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
            return engine == null ? 32 : engine.engineGetDigestLength();
        }

        @Override
        protected byte[] engineDigest() {
            byte[] bytes = input.toByteArray();
            input.reset();
            if (engine == null) {
                return Chain.sha256(bytes);
            }
            engine.engineUpdate(bytes, 0, bytes.length);
            return engine.engineDigest();
        }

        @Override
        protected void engineReset() {
            input.reset();
        }
    }

    @Patch("java.security.MessageDigest")
    static final class DigestPatch {
        static MessageDigest getInstance(String name) {
            if (isSha(name, "256")) {
                return new Digest(name, null);
            }
            EnginePatch engine = !JdkData.hasOtherHashes() ? null
                    : name.equalsIgnoreCase("MD5") ? new Md5Patch()
                    : name.equalsIgnoreCase("SHA") || isSha(name, "1") ? new Sha1Patch()
                    : isSha(name, "224") ? new Sha224Patch()
                    : isSha(name, "384") ? new Sha384Patch()
                    : isSha(name, "512") ? new Sha512Patch() : null;
            if (engine == null) {
                Faults.unsupported("the hash " + name);
            }
            return new Digest(name, engine);
        }

        @Added
        static boolean isSha(String name, String number) {
            return name.equalsIgnoreCase("SHA-" + number) || name.equalsIgnoreCase("SHA" + number);
        }
    }

    /** HMAC as in RFC 2104. Only the methods that are declared here are available. */
    @Patch("javax.crypto.Mac")
    static final class MacPatch {
        private static final int INNER_PAD = 0x36;
        private static final int OUTER_PAD = 0x5c;

        MessageDigest hash;
        byte[] secret;

        @Added
        MacPatch(MessageDigest hash) {
            this.hash = hash;
        }

        static MacPatch getInstance(String name) {
            if (!name.regionMatches(true, 0, "Hmac", 0, 4)) {
                Faults.unsupported("the authentication code " + name);
            }
            return new MacPatch(DigestPatch.getInstance(name.substring(4)));
        }

        int getMacLength() {
            return hash.getDigestLength();
        }

        void init(Key key) {
            int block = getMacLength() > 32 ? 128 : 64;
            byte[] bytes = key.getEncoded();
            hash.reset();
            secret = Arrays.copyOf(bytes.length > block ? hash.digest(bytes) : bytes, block);
            reset();
        }

        void reset() {
            if (secret != null) {
                hash.reset();
                begin(INNER_PAD);
            }
        }

        void update(byte value) {
            started().update(value);
        }

        void update(byte[] bytes) {
            started().update(bytes);
        }

        void update(byte[] bytes, int start, int length) {
            started().update(bytes, start, length);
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
            if (secret == null) {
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
