// SPDX-License-Identifier: Apache-2.0

import java.util.HashMap;
import java.util.Map;

/** Each part allocates more than a contract has, and holds objects in another kind of place. */
public class Garbage {
    /** Each four of these characters look like an address in another MiB of the heap. */
    private static final String DECOYS =
            "\0\0\20\0\0\0\40\0\0\0\60\0\0\0\100\0\0\0\120\0\0\0\140\0\0\0\160\0\0\0\200\0"
            + "\0\0\220\0\0\0\240\0\0\0\260\0\0\0\300\0\0\0\320\0\0\0\340\0\0\0\360\0\0\0\0\1"
            + "\0\0\20\1\0\0\40\1\0\0\60\1\0\0\100\1\0\0\120\1\0\0\140\1\0\0\160\1\0\0\200\1"
            + "\0\0\220\1\0\0\240\1\0\0\260\1\0\0\300\1\0\0\320\1\0\0\340\1\0\0\360\1";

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

        System.out.println(nested(6) + DECOYS.chars().sum());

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
