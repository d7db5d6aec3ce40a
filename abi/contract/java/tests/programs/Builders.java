// SPDX-License-Identifier: Apache-2.0

import java.util.StringJoiner;
import java.util.StringTokenizer;

/** StringBuilder, StringBuffer, StringJoiner and StringTokenizer. */
class Builders {
    public static void main(String[] args) throws Exception {
        StringBuilder text = new StringBuilder("ledger");
        text.insert(0, 12)
                .append(3.5)
                .append('!')
                .deleteCharAt(1)
                .replace(2, 4, "ED")
                .setCharAt(0, '#');
        System.out.println(text + " " + text.indexOf("3") + " " + text.length());
        text.setLength(4);
        System.out.println(text.append("\u20ac").insert(1, new char[] {'a', 'b'}).delete(3, 4));
        System.out.println(new StringBuffer("ab").append(1).reverse());
        StringJoiner joiner = new StringJoiner(", ", "[", "]").setEmptyValue("none");
        System.out.println(joiner);
        for (var tokens = new StringTokenizer("a b;c", " ;"); tokens.hasMoreTokens();) {
            joiner.add(tokens.nextToken());
        }
        System.out.println(joiner);
    }
}
