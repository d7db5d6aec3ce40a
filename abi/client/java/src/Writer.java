// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Writes the chain's encoding, in which integers are unsigned and little-endian. */
final class Writer {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private String field = "";

    /** Runs {@code body}, and adds the names of the record and the field to its errors. */
    static Bytes encode(String name, Consumer<Writer> body) {
        var writer = new Writer();
        try {
            body.accept(writer);
        } catch (InputException error) {
            throw new InputException(name + writer.field + ": " + error.getMessage());
        }
        return new Bytes(writer.out.toByteArray());
    }

    /** Begins a field, which must have a value. */
    Writer at(String name, Object value) {
        field = "." + name;
        if (value == null) {
            throw new InputException("it is missing");
        }
        return this;
    }

    void absent(String name, Object value, String variants) {
        field = "." + name;
        if (value != null) {
            throw new InputException("it exists only for " + variants);
        }
    }

    void raw(Bytes value) {
        out.writeBytes(value.data);
    }

    void number(long value, int width) {
        checkWidth(value, width);
        for (int i = 0; i < width; i++) {
            out.write((int) (value >>> 8 * i));
        }
    }

    void number(long value, Limits limits) {
        number(limits.check(value, "value"), limits.width());
    }

    /** The keys of ordered entries use this order, so that they sort as their numbers do. */
    void bigEndian(long value, int width) {
        checkWidth(value, width);
        number(Long.reverseBytes(value) >>> Long.SIZE - 8 * width, width);
    }

    void bool(boolean value) {
        out.write(value ? 1 : 0);
    }

    void amount(BigInteger value, Limits limits) {
        number(limits.check(value).longValue(), Long.BYTES);
        number(value.shiftRight(Long.SIZE).longValue(), Long.BYTES);
    }

    void hash(String value) {
        raw(Hashes.parse(value));
    }

    void address(String value) {
        raw(Addresses.parse(value));
    }

    void addressWithoutScheme(String value) {
        Bytes address = Addresses.parse(value);
        raw(address.slice(1, address.size()));
    }

    void fixed(Bytes value, int size) {
        if (value.size() != size) {
            throw new InputException("expected " + size + " bytes, not " + value.size());
        }
        raw(value);
    }

    void bytes(Bytes value, Limits limits) {
        count(limits.check(value.size(), "length"), limits);
        raw(value);
    }

    void text(String value, Limits limits) {
        bytes(Bytes.fromText(value), limits);
    }

    void string(String value, Limits limits) {
        text(Limits.withoutNul(value), limits);
    }

    <T> void element(T value, Function<T, Bytes> encoder) {
        raw(encoder.apply(value));
    }

    <T> void list(List<T> values, Limits limits, int sortOffset, Function<T, Bytes> encoder) {
        List<Bytes> elements = values.stream().map(encoder).toList();
        limits.check(elements, sortOffset);
        count(elements.size(), limits);
        elements.forEach(this::raw);
    }

    private void count(long count, Limits limits) {
        if (limits.width() > 0) {
            number(count, limits.width());
        }
    }

    private static void checkWidth(long value, int width) {
        if (width < Long.BYTES && value >>> 8 * width != 0) {
            throw new InputException(
                    value + " is not an unsigned integer of " + 8 * width + " bits");
        }
    }
}
