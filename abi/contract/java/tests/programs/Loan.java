// SPDX-License-Identifier: Apache-2.0

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** An amortisation table in BigDecimal. */
class Loan {
    public static void main(String[] args) throws Exception {
        BigDecimal debt = new BigDecimal("10000.00");
        BigDecimal rate =
                new BigDecimal("0.065").divide(BigDecimal.valueOf(12), MathContext.DECIMAL128);
        BigDecimal growth = BigDecimal.ONE.add(rate).pow(6, MathContext.DECIMAL64);
        BigDecimal payment = debt.multiply(rate).multiply(growth)
                .divide(growth.subtract(BigDecimal.ONE), 2, RoundingMode.HALF_EVEN);
        for (int month = 1; month <= 6; month++) {
            BigDecimal interest = debt.multiply(rate).setScale(2, RoundingMode.HALF_UP);
            debt = debt.add(interest).subtract(payment);
            System.out.println(month + " " + payment + " " + interest + " " + debt);
        }
    }
}
