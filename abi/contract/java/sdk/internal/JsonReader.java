// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import vtchain.ChainException;

/** Reads the node's canonical JSON, which is valid and has no white space. */
public final class JsonReader {
    private final byte[] input;
    private int position;

    public JsonReader(byte[] input) {
        this.input = input;
    }

    /** Enters an array or an object. */
    public JsonReader open() {
        byte first = peek();
        if (first != '[' && first != '{') {
            throw mismatch();
        }
        position++;
        return this;
    }

    /** Whether the array or object has more. If it has not, the reader leaves it. */
    public boolean hasNext() {
        byte next = peek();
        boolean ends = next == ']' || next == '}';
        position += ends ? 1 : 0;
        return !ends;
    }

    /** Consumes the next value if it is null. */
    public boolean takeNull() {
        boolean isNull = peek() == 'n';
        position += isNull ? 4 : 0;
        return isNull;
    }

    /** A string's value, or the spelling of a number or a boolean. */
    public String text() {
        byte first = peek();
        if (first == '[' || first == '{' || first == 'n') {
            throw mismatch();
        }
        if (first == '"') {
            return string();
        }
        int start = position;
        while (position < input.length && input[position] != ',' && input[position] != ']'
                && input[position] != '}') {
            position++;
        }
        return ascii(start, position);
    }

    public long number() {
        String digits = text();
        boolean negative = digits.startsWith("-");
        long value = 0;
        for (int i = negative ? 1 : 0; i < digits.length(); i++) {
            int digit = digits.charAt(i) - '0';
            if (digit < 0 || digit > 9 || value < (Long.MIN_VALUE + digit) / 10) {
                throw mismatch();
            }
            value = value * 10 - digit;
        }
        return negative ? value : Math.negateExact(value);
    }

    public byte[] bytes() {
        return HexFormat.of().parseHex(text());
    }

    boolean isEmpty() {
        return input.length == 0;
    }

    void skip() {
        if (peek() == '[' || peek() == '{') {
            for (open(); hasNext();) {
                skip();
            }
        } else if (!takeNull()) {
            text();
        }
    }

    /** Only a migration can meet this: it reads values as an older version wrote them. */
    static ChainException mismatch() {
        return new ChainException("TypeError", "a value does not have its declared type");
    }

    private byte peek() {
        byte next = input[position];
        return next == ',' || next == ':' ? input[++position] : next;
    }

    private String string() {
        byte[] text = input;
        int start = position + 1;
        int end = JsonWriter.skipPlainWords(text, start);
        // Bytes outside ASCII are negative, so one comparison stops at them and at the quote.
        for (byte c = text[end]; c > '"' && c != '\\'; c = text[end]) {
            end++;
        }
        if (text[end] == '"') {
            position = end + 1;
            return ascii(start, end);
        }
        // Decoding never lengthens the text, so it can be done in place.
        for (position = end; text[position] != '"'; end++) {
            byte c = text[position++];
            if (c == '\\' && (c = text[position++]) == 'u') {
                c = (byte) (HexFormat.fromHexDigit(text[position + 2]) << 4
                        | HexFormat.fromHexDigit(text[position + 3]));
                position += 4;
            }
            text[end] = c;
        }
        position++;
        return new String(text, start, end - start, StandardCharsets.UTF_8);
    }

    @SuppressWarnings("deprecation")
    private String ascii(int start, int end) {
        return new String(input, 0, start, end - start);
    }
}
