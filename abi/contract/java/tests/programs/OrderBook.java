// SPDX-License-Identifier: Apache-2.0

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Price levels in TreeMap and TreeSet. */
class OrderBook {
    public static void main(String[] args) throws Exception {
        NavigableMap<Integer, Long> asks = new TreeMap<>();
        for (int i = 1; i <= 12; i++) {
            asks.merge(100 + i * i % 11, 10L * i, Long::sum);
        }
        for (long wanted = 300; wanted > 0;) {
            Map.Entry<Integer, Long> best = asks.pollFirstEntry();
            long filled = Math.min(wanted, best.getValue());
            wanted -= filled;
            if (filled < best.getValue()) {
                asks.put(best.getKey(), best.getValue() - filled);
            }
            System.out.println(filled + " at " + best.getKey());
        }
        System.out.println(
                asks.descendingMap() + " " + asks.floorKey(106) + asks.headMap(105, true));
        TreeSet<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(List.of("bob", "Ann", "BOB", "cy"));
        System.out.println(names + names.higher("b") + names.tailSet("B"));
    }
}
