// SPDX-License-Identifier: Apache-2.0

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** Text outside ASCII, and its encodings. */
class Unicode {
    public static void main(String[] args) throws Exception {
        String text = "Gr\u00fc\u00dfe \u4e16\u754c \ud83d\ude00 \u03a9\"\\\t";
        System.out.println(text + text.length() + " " + text.codePointCount(0, text.length()));
        System.out.println(text.toUpperCase() + new StringBuilder(text).reverse());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        System.out.println(
                HexFormat.of().formatHex(bytes) + new String(bytes, "UTF-8").equals(text));
        System.out.println(Arrays.toString("\u00e9".getBytes(StandardCharsets.ISO_8859_1)));
        text.codePoints().forEach(
                c -> System.out.print(Character.isLetter(c) ? "L" : Character.getType(c)));
        System.out.println(Character.toUpperCase('\u00e9') + " " + Character.getNumericValue('7')
                + "\u0130 \u03a3\u03a9\u03a3".toLowerCase());
    }
}
