// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.math.BigInteger;
import java.util.Random;

/** Mathematical functions. They are compiled into the contract, so every node agrees on them. */
final class MathPatches {
    private MathPatches() {}

    @Patch("java.lang.Float")
    static final class FloatPatch {
        @Intrinsic("float_to_bits")
        static native int floatToRawIntBits(float value);

        @Intrinsic("float_from_bits")
        static native float intBitsToFloat(int bits);
    }

    @Patch("java.lang.Double")
    static final class DoublePatch {
        @Intrinsic("double_to_bits")
        static native long doubleToRawLongBits(double value);

        @Intrinsic("double_from_bits")
        static native double longBitsToDouble(long bits);
    }

    @Patch("java.math.BigInteger")
    static final class BigIntegerPatch {
        /** The original takes its witnesses from the thread's generator if it is given none. */
        boolean passesMillerRabin(int rounds, Random given) {
            BigInteger self = (BigInteger) (Object) this;
            BigInteger last = self.subtract(BigInteger.ONE);
            int twos = last.getLowestSetBit();
            Random random = given != null ? given : new Random(self.hashCode());
            for (int round = 0; round < rounds; round++) {
                // A given generator must end in the same state as on a JVM.
                BigInteger witness;
                do {
                    witness = new BigInteger(self.bitLength(), random);
                } while (witness.compareTo(BigInteger.ONE) <= 0 || witness.compareTo(self) >= 0);
                BigInteger power = witness.modPow(last.shiftRight(twos), self);
                boolean passes = power.equals(BigInteger.ONE);
                for (int i = 0; i < twos && !passes; i++) {
                    passes = power.equals(last);
                    power = power.multiply(power).mod(self);
                }
                if (!passes) {
                    return false;
                }
            }
            return true;
        }
    }

    /** The algorithm for the largest numbers runs as tasks of a pool of threads. */
    @Jdk("21")
    @Patch("java.math.BigInteger")
    static final class LargeProductPatch {
        static native BigInteger multiplyKaratsuba(BigInteger a, BigInteger b);

        native BigInteger squareKaratsuba();

        static BigInteger multiplyToomCook3(
                BigInteger a, BigInteger b, boolean parallel, int depth) {
            return multiplyKaratsuba(a, b);
        }

        BigInteger squareToomCook3(boolean parallel, int depth) {
            return squareKaratsuba();
        }
    }

    /** The C library's results are closer to HotSpot's than those of StrictMath are. */
    @Patch("java.lang.Math")
    static final class MathPatch {
        @Intrinsic("exp") static native double exp(double x);
        @Intrinsic("java_pow") static native double pow(double x, double y);
        @Intrinsic("log") static native double log(double x);
        @Intrinsic("log10") static native double log10(double x);
        @Intrinsic("sin") static native double sin(double x);
        @Intrinsic("cos") static native double cos(double x);
        @Intrinsic("tan") static native double tan(double x);
    }

    @Patch("java.lang.StrictMath")
    static final class StrictMathPatch {
        @Intrinsic("sqrt") static native double sqrt(double x);
        @Intrinsic("floor") static native double floor(double x);
        @Intrinsic("ceil") static native double ceil(double x);
    }

    /** JDK 21 has these in Java. */
    @Jdk("17")
    @Patch("java.lang.StrictMath")
    static final class NativeMathPatch {
        @Intrinsic("log") static native double log(double x);
        @Intrinsic("log10") static native double log10(double x);
        @Intrinsic("log1p") static native double log1p(double x);
        @Intrinsic("expm1") static native double expm1(double x);
        @Intrinsic("sin") static native double sin(double x);
        @Intrinsic("cos") static native double cos(double x);
        @Intrinsic("tan") static native double tan(double x);
        @Intrinsic("asin") static native double asin(double x);
        @Intrinsic("acos") static native double acos(double x);
        @Intrinsic("atan") static native double atan(double x);
        @Intrinsic("atan2") static native double atan2(double y, double x);
        @Intrinsic("sinh") static native double sinh(double x);
        @Intrinsic("cosh") static native double cosh(double x);
        @Intrinsic("tanh") static native double tanh(double x);
        @Intrinsic("remainder") static native double IEEEremainder(double x, double y);
    }
}
