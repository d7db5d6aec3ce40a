// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.math.BigInteger;

/**
 * An exact quantity from 0 to 2^128 - 1 smallest units. A result outside that range throws
 * ArithmeticException.
 */
public final class Amount implements Comparable<Amount> {
    public static final Amount ZERO = new Amount(0, 0);

    /** A long holds any number with this many digits. */
    private static final int LONG_DIGITS = 18;
    private static final long BILLION = 1_000_000_000;
    private static final long LOW_HALF = 0xffff_ffffL;

    private final long high;
    private final long low;

    private Amount(long high, long low) {
        this.high = high;
        this.low = low;
    }

    public static Amount of(long units) {
        if (units < 0) {
            throw negative();
        }
        return new Amount(0, units);
    }

    public static Amount of(BigInteger units) {
        if (units.signum() < 0) {
            throw negative();
        }
        if (units.bitLength() > 128) {
            throw tooLarge();
        }
        return new Amount(units.shiftRight(64).longValue(), units.longValue());
    }

    /** Reads decimal digits. Anything else throws NumberFormatException. */
    public static Amount parse(String digits) {
        int length = digits.length();
        long head = 0;
        Amount result = null;
        for (int i = 0; i < Math.max(length, 1); i++) {
            int digit = i < length ? digits.charAt(i) - '0' : -1;
            if (digit < 0 || digit > 9) {
                throw new NumberFormatException("not an amount: \"" + digits + "\"");
            }
            if (i < LONG_DIGITS) {
                head = head * 10 + digit;
            } else {
                result = (result == null ? of(head) : result).multiply(10).add(of(digit));
            }
        }
        return result == null ? of(head) : result;
    }

    public Amount add(Amount other) {
        long carry = Long.compareUnsigned(low + other.low, low) < 0 ? 1 : 0;
        Amount sum = new Amount(high + other.high + carry, low + other.low);
        if (sum.isLessThan(this)) {
            throw tooLarge();
        }
        return sum;
    }

    public Amount subtract(Amount other) {
        if (isLessThan(other)) {
            throw negative();
        }
        long borrow = Long.compareUnsigned(low, other.low) < 0 ? 1 : 0;
        return new Amount(high - other.high - borrow, low - other.low);
    }

    public Amount multiply(long factor) {
        if (factor < 0) {
            throw negative();
        }
        if (upperProduct(high, factor) != 0) {
            throw tooLarge();
        }
        return new Amount(high * factor, 0)
                .add(new Amount(upperProduct(low, factor), low * factor));
    }

    /** Rounds down. */
    public Amount divide(long divisor) {
        return of(toBigInteger().divide(of(divisor).toBigInteger()));
    }

    /** Returns {@code this * numerator / denominator}, rounded down. Only the result must fit. */
    public Amount scale(Amount numerator, Amount denominator) {
        return of(toBigInteger().multiply(numerator.toBigInteger())
                .divide(denominator.toBigInteger()));
    }

    public boolean isZero() {
        return (high | low) == 0;
    }

    public boolean isLessThan(Amount other) {
        return compareTo(other) < 0;
    }

    public Amount min(Amount other) {
        return isLessThan(other) ? this : other;
    }

    public Amount max(Amount other) {
        return isLessThan(other) ? other : this;
    }

    public long longValueExact() {
        if (high != 0 || low < 0) {
            throw new ArithmeticException("the amount does not fit in a long");
        }
        return low;
    }

    public BigInteger toBigInteger() {
        byte[] magnitude = new byte[16];
        for (int i = 0; i < 8; i++) {
            magnitude[7 - i] = (byte) (high >>> 8 * i);
            magnitude[15 - i] = (byte) (low >>> 8 * i);
        }
        return new BigInteger(1, magnitude);
    }

    @Override
    public int compareTo(Amount other) {
        return high != other.high ? Long.compareUnsigned(high, other.high)
                : Long.compareUnsigned(low, other.low);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Amount amount && high == amount.high && low == amount.low;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(high) + Long.hashCode(low);
    }

    @Override
    public String toString() {
        if (high == 0 && low >= 0) {
            return Long.toString(low);
        }
        // Long division in 32-bit digits takes off the last nine decimal digits.
        long[] parts = {high >>> 32, high & LOW_HALF, low >>> 32, low & LOW_HALF};
        long rest = 0;
        for (int i = 0; i < parts.length; i++) {
            long dividend = rest << 32 | parts[i];
            parts[i] = dividend / BILLION;
            rest = dividend % BILLION;
        }
        return new Amount(parts[0] << 32 | parts[1], parts[2] << 32 | parts[3])
                + Long.toString(BILLION + rest).substring(1);
    }

    /** The upper 64 bits of the product of an unsigned number and one that is not negative. */
    private static long upperProduct(long unsigned, long factor) {
        return Math.multiplyHigh(unsigned, factor) + (unsigned < 0 ? factor : 0);
    }

    private static ArithmeticException negative() {
        return new ArithmeticException("an amount cannot be negative");
    }

    private static ArithmeticException tooLarge() {
        return new ArithmeticException("an amount cannot exceed 2^128 - 1");
    }
}
