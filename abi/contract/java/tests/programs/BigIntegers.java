// SPDX-License-Identifier: Apache-2.0

import java.math.BigInteger;
import java.util.Arrays;

/** BigInteger, with numbers large enough for its fast algorithms. */
class BigIntegers {
    public static void main(String[] args) throws Exception {
        BigInteger factorial = BigInteger.ONE;
        for (int i = 2; i <= 40; i++) {
            factorial = factorial.multiply(BigInteger.valueOf(i));
        }
        BigInteger prime = BigInteger.TWO.pow(127).subtract(BigInteger.ONE);
        System.out.println(
                factorial + " " + Arrays.toString(factorial.negate().divideAndRemainder(prime)));
        System.out.println(factorial.modPow(BigInteger.valueOf(65537), prime) + " "
                + factorial.modInverse(prime));
        System.out.println(factorial.gcd(new BigInteger("123456789000")) + " "
                + factorial.sqrt().toString(16));
        System.out.println(prime.isProbablePrime(4) + " "
                + BigInteger.valueOf(561).isProbablePrime(9) + " "
                + BigInteger.valueOf(1_000_000).nextProbablePrime());
        BigInteger huge = factorial.pow(40);
        System.out.println(huge.multiply(huge.add(prime)).divide(huge).toString().hashCode() + " "
                + huge.bitLength());
        System.out.println(prime.shiftRight(70).xor(factorial).doubleValue());
    }
}
