// SPDX-License-Identifier: Apache-2.0

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The generated methods of records, and compact constructors. */
class Records {
    record Line(String item, int count, long price, double tax, boolean paid, char grade, byte b) {
        Line {
            if (count <= 0) {
                throw new IllegalArgumentException("count " + count);
            }
        }
    }

    record Pair<A, B>(A first, B second) {}

    record Nothing() {}

    public static void main(String[] args) throws Exception {
        Line line = new Line("tea", 2, 1L << 40, Double.NaN, true, 'A', (byte) -3);
        System.out.println(
                line + " " + line.hashCode() + " " + new Nothing() + new Nothing().hashCode());
        System.out.println(
                line.equals(new Line("tea", 2, 1L << 40, Double.NaN, true, 'A', (byte) -3)));
        Set<Pair<String, List<Integer>>> pairs = new HashSet<>();
        for (int i = 0; i < 9; i++) {
            pairs.add(new Pair<>(i % 2 == 0 ? null : "odd", List.of(i % 3)));
        }
        System.out.println(pairs + " " + line.equals(null) + line.equals("tea"));
        try {
            new Line("", 0, 0, 0, false, ' ', (byte) 0);
        } catch (IllegalArgumentException e) {
            System.out.println(e);
        }
    }
}
