// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;

/** The exceptions that the JVM itself throws. */
class Checks {
    static int[] none;
    static Checks nobody;
    int field;

    static void attempt(Supplier<Object> action) {
        try {
            System.out.println(action.get());
        } catch (NullPointerException e) {
            System.out.println("null pointer");
        } catch (RuntimeException e) {
            System.out.println(e);
        }
    }

    public static void main(String[] args) throws Exception {
        int[] three = new int[3];
        Object text = "text";
        Object[] strings = new String[1];
        attempt(() -> three[3]);
        attempt(() -> three[-1] = 1);
        attempt(() -> none[0]);
        attempt(() -> none.length);
        attempt(() -> nobody.field++);
        attempt(() -> nobody.toString());
        attempt(() -> 1 / three[0]);
        attempt(() -> 1L % three[0]);
        attempt(() -> (Integer) text);
        attempt(() -> (Checks) text);
        attempt(() -> strings[0] = 1);
        attempt(() -> new long[three[0] - 2]);
        attempt(() -> new int[0][three[0] - 1]);
        attempt(() -> "abc".charAt(5));
        attempt(() -> "abc".substring(2, 1));
        attempt(() -> new ArrayList<>(List.of(1)).get(1));
        attempt(() -> new HashMap<String, Integer>().get("absent") + 1);
        attempt(() -> Math.multiplyExact(1 << 20, 1 << 20));
        attempt(() -> Integer.parseInt("12x"));
        attempt(() -> {
            throw null;
        });
    }
}
