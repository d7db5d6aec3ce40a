// SPDX-License-Identifier: Apache-2.0

import java.util.List;

/** Switch statements and expressions, and labelled loops. */
class Switches {
    static int fee(String plan) {
        return switch (plan) {
            case "Aa", "BB" -> 1;
            case "gold" -> {
                try {
                    yield Integer.parseInt(plan);
                } catch (NumberFormatException e) {
                    yield 50;
                }
            }
            default -> -1;
        };
    }

    public static void main(String[] args) throws Exception {
        for (String plan : List.of("Aa", "BB", "C#", "gold")) {
            System.out.println(100 + fee(plan));
        }
        outer:
        for (int i = -2; ; i++) {
            for (int j = 0; j < 3; j++) {
                switch (i * 1000 + j) {
                    case -2000, 1 -> System.out.print("x");
                    case 1001 -> {
                        continue outer;
                    }
                    case 2002 -> {
                        break outer;
                    }
                    default -> System.out.print(i > 0 ? j : -j);
                }
            }
        }
        System.out.println();
    }
}
