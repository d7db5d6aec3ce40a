// SPDX-License-Identifier: Apache-2.0
import java.math.BigInteger;
import java.util.List;
import vtchain.Amount;

/** Exact interest arithmetic. A rate is for a year, in basis points; a month has a twelfth. */
final class Rates {
    static final int WHOLE = 10_000;
    static final int SEARCH_MAX = 10 * WHOLE;
    private static final int MONTHLY = 12 * WHOLE;

    private Rates() {}

    /** Rounds down. */
    static Amount part(Amount amount, int basisPoints) {
        return amount.multiply(basisPoints).divide(WHOLE);
    }

    /** One month's interest, rounded half up. */
    static Amount interest(Amount balance, int rate) {
        return balance.multiply(rate).add(Amount.of(MONTHLY / 2)).divide(MONTHLY);
    }

    /** The equal monthly payment that repays the principal, rounded up. */
    static Amount annuity(Amount principal, int rate, int months) {
        if (rate == 0) {
            return principal.add(Amount.of(months - 1)).divide(months);
        }
        BigInteger grown = power(MONTHLY + rate, months);
        BigInteger dividend = principal.multiply(rate).toBigInteger().multiply(grown);
        BigInteger divisor = grown.subtract(power(MONTHLY, months)).multiply(big(MONTHLY));
        return Amount.of(dividend.add(divisor).subtract(BigInteger.ONE).divide(divisor));
    }

    /**
     * Twelve times the monthly rate at which the payments are worth the principal, to the nearest
     * basis point. A higher rate than {@link #SEARCH_MAX} is reported as that.
     */
    static int annualRate(Amount principal, List<BigInteger> payments) {
        int low = 0;
        int high = SEARCH_MAX;
        while (low < high) {
            int middle = (low + high) / 2;
            if (reachesHalfAbove(middle, principal, payments)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Runs an account at half a basis point more than the rate, scaled to stay in integers. */
    private static boolean reachesHalfAbove(int rate, Amount principal, List<BigInteger> payments) {
        BigInteger unit = big(2L * MONTHLY);
        BigInteger growth = big(2L * (MONTHLY + rate) + 1);
        BigInteger scale = BigInteger.ONE;
        BigInteger balance = principal.toBigInteger();
        for (BigInteger payment : payments) {
            scale = scale.multiply(unit);
            balance = balance.multiply(growth).subtract(payment.multiply(scale));
        }
        return balance.signum() <= 0;
    }

    private static BigInteger power(long base, int exponent) {
        BigInteger result = BigInteger.ONE;
        for (int i = 0; i < exponent; i++) {
            result = result.multiply(big(base));
        }
        return result;
    }

    private static BigInteger big(long value) {
        return BigInteger.valueOf(value);
    }
}
