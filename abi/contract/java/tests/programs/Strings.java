// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;

/** The common methods of String. */
class Strings {
    public static void main(String[] args) throws Exception {
        String text = "  Invoice 42: Paid in FULL  ";
        System.out.println(text.trim().toLowerCase() + "|" + text.strip().toUpperCase() + "|"
                + text.isBlank());
        System.out.println(text.indexOf("in") + " " + text.lastIndexOf('i') + " "
                + text.contains("42") + text.hashCode());
        System.out.println(
                text.replace("Paid", "Due").replace(' ', '_').substring(2, 20) + "-".repeat(3));
        System.out.println(Arrays.toString("a,b,,c,,".split(",")) + String.join("/", "x", "y")
                + "b".compareTo("abc"));
        System.out.println("Tea".equalsIgnoreCase("tEA") + " "
                + "Tea".compareToIgnoreCase("ted") + "abc".endsWith("bc"));
        char[] letters = "listen".toCharArray();
        Arrays.sort(letters);
        System.out.println(new String(letters) + String.valueOf(letters, 1, 2) + null + 'c' + 1 + 2L
                + 1.5f + true);
        System.out.println((new String("x") == "x") + " " + (new String("x").intern() == "x"));
        System.out.println("""
                Dear %s,
                  thanks.
                """.formatted("Ann").lines().map(String::strip).toList());
    }
}
