// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Regular expressions. */
class Patterns {
    public static void main(String[] args) throws Exception {
        Matcher matcher =
                Pattern.compile("(?<code>[A-Z]{3})-(\\d+)").matcher("INV-12, ord-3, PAY-456");
        while (matcher.find()) {
            System.out.println(
                    matcher.group("code") + " " + matcher.group(2) + " " + matcher.start());
        }
        System.out.println("ann@example.org".matches("[\\w.]+@\\w+\\.(com|org)") + " "
                + "a  b\tc".replaceAll("\\s+", "_"));
        System.out.println(Arrays.toString("1, 2;3".split("[,;]\\s*"))
                + "camelCase".replaceAll("(\\p{Upper})", "_$1"));
        try {
            Pattern.compile("(a");
        } catch (PatternSyntaxException e) {
            System.out.println(e.getDescription());
        }
    }
}
