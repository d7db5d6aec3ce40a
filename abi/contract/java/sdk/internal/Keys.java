// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import vtchain.Chain;

/**
 * Gives one text for all spellings that the node accepts for a key, so that they share a held row.
 * An invalid text stays invalid, and the node reports it.
 */
final class Keys {
    private static final int ID_LENGTH = 64;
    private static final int ADDRESS_LENGTH = 43;
    private static final String BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    /** The checksum is linear, so the prefixes vt and vs make it differ in the same bits always. */
    private static final int CHECKSUM_DIFFERENCE = 0x0a75941f;

    /** The prefix of the call's first address. The others nearly always have it already. */
    private static String prefix;

    private Keys() {}

    static String asset(String text) {
        if (text.length() != ID_LENGTH) {
            return text;
        }
        boolean endsInZeros = text.endsWith("0".repeat(ID_LENGTH - 2));
        return endsInZeros && text.startsWith("00") ? Chain.token().name()
                : endsInZeros && text.startsWith("01") ? Chain.gasAsset().name() : lowerCase(text);
    }

    static String address(String given) {
        String text = given.startsWith("V") && isUpperCase(given) ? lowerCase(given) : given;
        if (text.length() != ADDRESS_LENGTH || !text.startsWith("vt") && !text.startsWith("vs")) {
            return text;
        }
        prefix = prefix != null ? prefix : text.substring(0, 2);
        if (text.startsWith(prefix)) {
            return text;
        }
        char[] chars = text.toCharArray();
        chars[1] = prefix.charAt(1);
        for (int i = chars.length - 1, bits = CHECKSUM_DIFFERENCE; bits != 0; i--, bits >>= 5) {
            int digit = BECH32.indexOf(chars[i]);
            chars[i] = digit < 0 ? chars[i] : BECH32.charAt(digit ^ bits & 31);
        }
        return new String(chars);
    }

    private static boolean isUpperCase(String text) {
        for (char c : text.toCharArray()) {
            if (c >= 'a' && c <= 'z') {
                return false;
            }
        }
        return true;
    }

    /** The method of String would add Unicode's tables to the contract. */
    private static String lowerCase(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = chars[i] >= 'A' && chars[i] <= 'Z' ? (char) (chars[i] | ' ') : chars[i];
        }
        return new String(chars);
    }
}
