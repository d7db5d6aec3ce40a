// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import vtchain.runtime.Intrinsic;

/** Writes JSON as UTF-8, and puts in the commas. */
public final class JsonWriter {
    private static final String HEX = "0123456789abcdef";

    byte[] buffer = new byte[192];
    int length;
    /** How many objects of plain classes are open. */
    int depth;
    private boolean needsComma;

    /** Continues a request from the result of its {@link #toBytes}. */
    static JsonWriter resume(byte[] text) {
        JsonWriter out = new JsonWriter();
        out.append(text, 0, text.length);
        out.needsComma = true;
        return out;
    }

    public JsonWriter open(char bracket) {
        startValue(1);
        buffer[length++] = (byte) bracket;
        needsComma = false;
        return this;
    }

    public JsonWriter close(char bracket) {
        reserve(1);
        buffer[length++] = (byte) bracket;
        needsComma = true;
        return this;
    }

    public JsonWriter key(String name) {
        string(name).close(':');
        needsComma = false;
        return this;
    }

    public JsonWriter bool(boolean value) {
        return literal(value ? "true" : "false");
    }

    /** Large numbers are written as strings, as in the canonical form. */
    public JsonWriter number(long value) {
        String digits = Long.toString(value);
        return value > -1L << 53 && value < 1L << 53 ? literal(digits) : string(digits);
    }

    public JsonWriter bytes(byte[] value) {
        return string(HexFormat.of().formatHex(value));
    }

    /** Writes null, or the object's text as a string. */
    public JsonWriter nullable(Object value) {
        return value == null ? literal("null") : string(value.toString());
    }

    public JsonWriter string(String value) {
        byte[] text = value.getBytes(StandardCharsets.UTF_8);
        startValue(text.length + 2);
        buffer[length++] = '"';
        int start = 0;
        for (int i = skipPlainWords(text, 0); i < text.length; i++) {
            byte c = text[i];
            if (c <= '"' && c >= 0 && c != ' ' && c != '!' || c == '\\') {
                append(text, start, i);
                reserve(6);
                ascii("\\u00" + HEX.charAt(c >> 4) + HEX.charAt(c & 15));
                start = i + 1;
            }
        }
        append(text, start, text.length);
        return close('"');
    }

    byte[] toBytes() {
        return Arrays.copyOf(buffer, length);
    }

    @Override
    public String toString() {
        return new String(buffer, 0, length, StandardCharsets.UTF_8);
    }

    /**
     * Returns an index from {@code start} on, before which all is ASCII and needs no escape. The
     * body is for the translator, which writes the interface with this class.
     */
    @Intrinsic("skip_plain_words")
    static int skipPlainWords(byte[] text, int start) {
        return start;
    }

    private JsonWriter literal(String text) {
        startValue(text.length());
        ascii(text);
        return this;
    }

    @SuppressWarnings("deprecation")
    private void ascii(String text) {
        text.getBytes(0, text.length(), buffer, length);
        length += text.length();
    }

    private void append(byte[] text, int start, int end) {
        reserve(end - start);
        System.arraycopy(text, start, buffer, length, end - start);
        length += end - start;
    }

    private void startValue(int size) {
        reserve(size + 1);
        if (needsComma) {
            buffer[length++] = ',';
        }
        needsComma = true;
    }

    private void reserve(int size) {
        if (size > buffer.length - length) {
            buffer = Arrays.copyOf(buffer, 2 * length + size);
        }
    }
}
