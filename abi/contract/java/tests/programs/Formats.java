// SPDX-License-Identifier: Apache-2.0

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Locale;

/** String.format with flags, widths and precisions. */
class Formats {
    public static void main(String[] args) throws Exception {
        System.out.printf(
                "%5d|%-5d|%05d|%+d|%,d|%(d|%x|%#X|%o%n", 1, 2, -3, 4, 1234567L, -6, -1, 255, 8);
        System.out.printf(
                "%s|%10s|%-6S|%.2s|%c|%b|%%|%h%n", null, "ab", "cd", "xyz", 'q', true, "a");
        System.out.printf(
                "%f|%.2f|%,12.3f|%e|%g|%.0f%n", 1.5, 2.675, 1234567.891, 12345.678, 0.00012, 2.5);
        System.out.println(String.format("%2$s %1$s %<s %s", "a", "b"));
        System.out.println(String.format(
                Locale.ROOT, "%,.2f %,d", new BigDecimal("9876543.215"), BigInteger.TEN.pow(21)));
        System.out.printf("%,010d|%(,012.1f|%+08.2e|%,d%n", 12345, -1234.56, 0.5, -123);
        for (String format : List.of("%d", "%q", "%", "%s %s", "%-s", "%.f", "%5")) {
            try {
                System.out.println(String.format(format, "text"));
            } catch (IllegalFormatException e) {
                System.out.println(e);
            }
        }
    }
}
