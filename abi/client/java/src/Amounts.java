// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Conversions between whole units, a BigDecimal, and smallest units, a BigInteger. */
public final class Amounts {
    /** The asset id of every chain's token. */
    public static final String TOKEN = "00".repeat(32);
    /** The id of the asset that pays fees. */
    public static final String GAS = "01" + "00".repeat(31);

    /** An amount of 128 bits has at most this many digits. */
    private static final int DIGITS_MAX = 39;
    private static final Pattern PLAIN = Pattern.compile("[0-9]{1,39}(\\.[0-9]{1,39})?");

    private Amounts() {}

    /** Reads digits with an optional decimal point, and refuses signs and exponents. */
    public static BigDecimal parse(String text) {
        if (!PLAIN.matcher(text).matches()) {
            throw new InputException("'" + text + "' is not an amount such as 12.5");
        }
        return new BigDecimal(text);
    }

    /** Returns smallest units. It never rounds. */
    public static BigInteger toUnits(BigDecimal amount, int decimals) {
        BigDecimal exact = amount.stripTrailingZeros();
        if (exact.signum() < 0 || (long) exact.precision() - exact.scale() > DIGITS_MAX) {
            throw new InputException("the amount " + amount + " is negative or too large");
        }
        if (exact.scale() > decimals) {
            throw new InputException(
                    amount + " has more than the asset's " + decimals + " decimal places");
        }
        return exact.movePointRight(decimals).toBigIntegerExact();
    }

    /** Returns whole units, without zeros at the end of the fraction. */
    public static BigDecimal fromUnits(BigInteger units, int decimals) {
        BigDecimal amount = new BigDecimal(units, decimals).stripTrailingZeros();
        return amount.setScale(Math.max(amount.scale(), 0));
    }

    /** Turns ISSUER/SYMBOL into the id, because a node knows only native symbols. */
    static String assetParameter(String asset) {
        int slash = asset == null ? -1 : asset.indexOf('/');
        if (slash < 0) {
            return asset;
        }
        if (slash == asset.length() - 1) {
            throw new InputException("'" + asset + "' lacks a symbol; give ISSUER/SYMBOL");
        }
        return Hashes.tagged("VTC/asset/1", Addresses.parse(asset.substring(0, slash)),
                Bytes.fromText(asset.substring(slash + 1))).toString();
    }
}
