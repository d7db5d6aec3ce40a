// SPDX-License-Identifier: Apache-2.0

import java.math.BigInteger;
import java.util.Random;
import java.util.function.Supplier;
import vtchain.Amount;

/** The SDK's Amount agrees with BigInteger on seeded random values. */
class Amounts {
    static final BigInteger LIMIT = BigInteger.ONE.shiftLeft(128);

    static void expect(BigInteger exact, Supplier<Amount> operation) {
        String result;
        try {
            result = operation.get().toString();
        } catch (ArithmeticException e) {
            result = "out of range";
        }
        boolean fits = exact.signum() >= 0 && exact.compareTo(LIMIT) < 0;
        if (!result.equals(fits ? exact.toString() : "out of range")) {
            throw new AssertionError(result + " instead of " + exact);
        }
    }

    static BigInteger draw(Random random) {
        BigInteger bits = new BigInteger(random.nextInt(129), random);
        return random.nextInt(4) == 0 ? LIMIT.subtract(BigInteger.ONE).subtract(bits) : bits;
    }

    public static void main(String[] args) throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 60; i++) {
            BigInteger a = draw(random);
            BigInteger b = draw(random);
            long n = 1 + (random.nextLong() >>> 1 + random.nextInt(63));
            expect(a.add(b), () -> Amount.parse(a.add(b).toString()));
            expect(a.add(b), () -> Amount.of(a).add(Amount.of(b)));
            expect(a.subtract(b), () -> Amount.of(a).subtract(Amount.of(b)));
            expect(a.multiply(BigInteger.valueOf(n)), () -> Amount.of(a).multiply(n));
            expect(a.divide(BigInteger.valueOf(n)), () -> Amount.of(a).divide(n));
            expect(a.min(b), () -> Amount.of(a).min(Amount.of(b)));
            expect(a.max(b), () -> Amount.of(a).max(Amount.of(b)));
        }
        System.out.println(Amount.of(1000).scale(Amount.of(2), Amount.of(3)));
    }
}
