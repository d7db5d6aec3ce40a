// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Unmodifiable collections and the class Collections. */
class Immutables {
    public static void main(String[] args) throws Exception {
        Map<String, Integer> rates = Map.of("a", 1, "b", 2, "c", 3);
        System.out.println(
                new TreeMap<>(rates) + " " + rates.get("b") + Set.of(1, 2, 3).contains(2));
        List<Integer> list = new ArrayList<>(Collections.nCopies(2, 7));
        list.addAll(Arrays.asList(3, 9, 1));
        Collections.rotate(list, 2);
        Collections.swap(list, 0, 4);
        System.out.println(list + " " + Collections.max(list) + Collections.frequency(list, 7)
                + Collections.emptyMap());
        for (List<Integer> fixed : List.of(List.copyOf(list), Collections.unmodifiableList(list))) {
            try {
                fixed.add(1);
            } catch (UnsupportedOperationException e) {
                System.out.println(e + " " + fixed.equals(list));
            }
        }
    }
}
