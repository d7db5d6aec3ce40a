// SPDX-License-Identifier: Apache-2.0

import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.NumberFormat;
import java.util.Locale;

/** DecimalFormat and NumberFormat. */
class Prices {
    public static void main(String[] args) throws Exception {
        System.out.println(new DecimalFormat("#,##0.00;(#,##0.00)").format(-1234567.895));
        System.out.println(new DecimalFormat("000.#").format(new BigDecimal("7.25")));
        System.out.println(NumberFormat.getCurrencyInstance(Locale.US).format(1999.5));
        System.out.println(NumberFormat.getPercentInstance().format(0.256) + " "
                + NumberFormat.getInstance().format(1e7));
    }
}
