// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Reads what {@link Writer} writes, and refuses every other encoding of a value. */
final class Reader {
    private final Bytes source;
    private int offset;
    private String field = "";

    private Reader(Bytes source) {
        this.source = source;
    }

    /** Runs {@code body}, which must read everything, and adds the place to its errors. */
    static <T> T decode(String name, Bytes data, Function<Reader, T> body) {
        var reader = new Reader(data);
        try {
            T value = body.apply(reader);
            reader.field = "";
            if (reader.left() > 0) {
                throw new InputException(reader.left() + " bytes are left over");
            }
            return value;
        } catch (InputException error) {
            throw new InputException(name + reader.field + ": " + error.getMessage());
        }
    }

    Reader at(String name) {
        field = "." + name;
        return this;
    }

    /** Returns everything that has been read. */
    Bytes consumed() {
        return source.slice(0, offset);
    }

    Bytes fixed(long size) {
        if (size < 0 || size > left()) {
            throw new InputException("the data is cut short");
        }
        int start = offset;
        offset += (int) size;
        return source.slice(start, offset);
    }

    void tag(int expected) {
        if (number(1) != expected) {
            throw new InputException("it is another kind of entry");
        }
    }

    /** Passes over the byte 1 with which some entries may end. */
    void skipFlag() {
        if (left() == 1 && number(1) != 1) {
            throw new InputException("1 bytes are left over");
        }
    }

    long number(int width) {
        byte[] data = fixed(width).data;
        long value = 0;
        for (int i = 0; i < width; i++) {
            value |= (data[i] & 0xffL) << 8 * i;
        }
        return value;
    }

    long number(Limits limits) {
        return limits.check(number(limits.width()), "value");
    }

    boolean bool() {
        return number(new Limits(1, 0, 1)) == 1;
    }

    <T> T choice(int width, T[] values, ToLongFunction<T> codeOf) {
        long code = number(width);
        return Arrays.stream(values).filter(value -> codeOf.applyAsLong(value) == code).findAny()
                .orElseThrow(() -> new InputException("the value " + code + " is not known"));
    }

    BigInteger amount(Limits limits) {
        long low = number(Long.BYTES);
        long high = number(Long.BYTES);
        byte[] bigEndian = ByteBuffer.allocate(limits.width()).putLong(high).putLong(low).array();
        return limits.check(new BigInteger(1, bigEndian));
    }

    String hash() {
        return fixed(Hashes.SIZE).toString();
    }

    String address() {
        return Addresses.format(fixed(Addresses.SIZE));
    }

    Bytes bytes(Limits limits) {
        return fixed(limits.check(limits.width() > 0 ? number(limits.width()) : left(), "length"));
    }

    String text(Limits limits) {
        return bytes(limits).toText();
    }

    String string(Limits limits) {
        return Limits.withoutNul(text(limits));
    }

    <T> T element(Function<Reader, T> decoder) {
        return decoder.apply(this);
    }

    <T> List<T> list(Limits limits, int sortOffset, Function<Reader, T> decoder) {
        String name = field;
        long count = number(limits.width());
        var values = new ArrayList<T>();
        var elements = new ArrayList<Bytes>();
        while (limits.width() > 0 ? Long.compareUnsigned(values.size(), count) < 0 : left() > 0) {
            int start = offset;
            values.add(decoder.apply(this));
            elements.add(source.slice(start, offset));
        }
        field = name;
        limits.check(elements, sortOffset);
        return values;
    }

    private int left() {
        return source.size() - offset;
    }
}
