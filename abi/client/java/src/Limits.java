// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.util.List;

/**
 * What a schema allows in a field. The writer and the reader apply the same checks.
 *
 * @param width The size of the value, or of the length or count in front of it; 0 takes the rest.
 */
record Limits(int width, long min, long max) {
    /** The largest unsigned long. */
    static final long NONE = -1;
    /** In place of a list's sort offset: its elements may have any order. */
    static final int UNSORTED = -1;
    /** Any bytes behind a length of 32 bits. */
    static final Limits SIZED = new Limits(4, 0, NONE);
    static final Limits AMOUNT = new Limits(16, 0, NONE);

    long check(long value, String what) {
        if (Long.compareUnsigned(value, min) < 0) {
            throw new InputException(
                    "the " + what + " is " + value + ", but at least " + min + " is needed");
        }
        if (Long.compareUnsigned(value, max) > 0) {
            throw new InputException("the " + what + " is " + value + ", but the limit is " + max);
        }
        return value;
    }

    BigInteger check(BigInteger amount) {
        if (amount.signum() < 0 || amount.bitLength() > 8 * width) {
            throw new InputException(amount + " is not an unsigned integer of 128 bits");
        }
        check(amount.bitLength() > Long.SIZE ? NONE : amount.longValue(), "amount");
        return amount;
    }

    /** Sorted elements are compared from {@code sortOffset} on. */
    void check(List<Bytes> elements, int sortOffset) {
        check(elements.size(), "count");
        if (sortOffset == UNSORTED) {
            return;
        }
        List<Bytes> keys = elements.stream().map(e -> e.slice(sortOffset, e.size())).toList();
        if (!keys.equals(keys.stream().sorted().distinct().toList())) {
            throw new InputException("the elements must be sorted by their bytes, without repeats");
        }
    }

    static String withoutNul(String text) {
        if (text.indexOf(0) >= 0) {
            throw new InputException("it contains U+0000");
        }
        return text;
    }
}
