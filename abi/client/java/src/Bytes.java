// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HexFormat;

/** An immutable sequence of bytes. Its text form is hexadecimal. */
public final class Bytes implements Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    /** This package reads it without a copy, and never writes to it. */
    final byte[] data;

    Bytes(byte[] data) {
        this.data = data;
    }

    public static Bytes of(byte[] data) {
        return new Bytes(data.clone());
    }

    public static Bytes fromHex(String text) {
        if (text == null || text.length() % 2 != 0
                || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new InputException("expected pairs of hexadecimal digits");
        }
        return new Bytes(HexFormat.of().parseHex(text));
    }

    /** Encodes text as UTF-8, and restores the bytes that {@link #toText} escaped. */
    public static Bytes fromText(String text) {
        var out = new ByteArrayOutputStream();
        text.codePoints().forEach(point -> {
            if (point >= 0xdc80 && point <= 0xdcff) {
                out.write(point);
            } else if (Character.getType(point) == Character.SURROGATE) {
                throw new InputException("the text contains half of a surrogate pair");
            } else {
                out.writeBytes(Character.toString(point).getBytes(UTF_8));
            }
        });
        return new Bytes(out.toByteArray());
    }

    /**
     * Decodes UTF-8. The chain's texts may hold any bytes, so if these are not UTF-8, each byte
     * above 127 becomes one of the unpaired surrogates U+DC80 to U+DCFF, and nothing is lost.
     */
    public String toText() {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString();
        } catch (CharacterCodingException notUtf8) {
            var text = new StringBuilder();
            for (byte value : data) {
                text.append((char) (value < 0 ? 0xdc00 | value & 0xff : value));
            }
            return text.toString();
        }
    }

    public byte[] toArray() {
        return data.clone();
    }

    public int size() {
        return data.length;
    }

    Bytes slice(int from, int to) {
        return new Bytes(Arrays.copyOfRange(data, from, to));
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(data, other.data);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && Arrays.equals(data, bytes.data);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(data);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(data);
    }
}
