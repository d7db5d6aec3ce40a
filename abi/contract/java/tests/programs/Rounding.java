// SPDX-License-Identifier: Apache-2.0

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** The scales, rounding modes and errors of BigDecimal. */
class Rounding {
    public static void main(String[] args) throws Exception {
        for (RoundingMode mode : RoundingMode.values()) {
            try {
                System.out.println(mode + " " + new BigDecimal("-2.345").setScale(2, mode));
            } catch (ArithmeticException e) {
                System.out.println(e.getMessage());
            }
        }
        BigDecimal price = new BigDecimal("1200.500");
        System.out.println(price.stripTrailingZeros() + " " + price.movePointLeft(12) + " "
                + price.doubleValue());
        System.out.println(price.equals(new BigDecimal("1200.5")) + " "
                + price.compareTo(BigDecimal.valueOf(1200.5)));
        System.out.println(new BigDecimal(0.1) + " " + price.sqrt(new MathContext(20)) + " "
                + price.toBigInteger());
        try {
            System.out.println(BigDecimal.ONE.divide(BigDecimal.valueOf(3)));
        } catch (ArithmeticException e) {
            System.out.println(e.getMessage());
        }
    }
}
