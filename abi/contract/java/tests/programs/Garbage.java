// SPDX-License-Identifier: Apache-2.0

import java.util.HashMap;
import java.util.Map;

/** Each part allocates more than a contract has, and holds objects in another kind of place. */
public class Garbage {
    private static String latest;

    record Link(int[] load, Link next) {}

    static String nested(int depth) {
        return depth == 0 ? "" + new byte[1 << 20].length % 7
                : nested(depth - 1) + nested(depth - 1);
    }

    static int attempt(int round) {
        byte[] waste = new byte[1 << 20];
        throw new IllegalStateException("round " + (round + waste[0]));
    }

    public static void main(String[] args) {
        String report = "";
        for (int i = 0; i < 2500; i++) {
            report += "invoice " + (1_000_000 + i);
        }
        System.out.println(report.length() + " " + report.hashCode());

        Map<Integer, Link> recent = new HashMap<>();
        Link chain = null;
        for (int i = 0; i < 400; i++) {
            int[] load = new int[30_000];
            load[29_999] = i;
            chain = new Link(load, i % 5 == 0 ? null : chain);
            recent.put(i % 3, chain);
            latest = i % 100 == 0 ? "link " + i : latest;
        }
        System.out.println(latest + " " + recent.get(1).next().next().load()[29_999]);

        System.out.println(nested(6));

        StringBuilder errors = new StringBuilder();
        for (int round = 0; round < 40; round++) {
            try {
                attempt(round);
            } catch (IllegalStateException e) {
                errors.append(e.getMessage().substring(6));
            }
        }
        System.out.println(errors);
    }
}
