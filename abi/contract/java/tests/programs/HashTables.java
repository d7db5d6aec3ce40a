// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** HashMap and HashSet keep the JVM's order, with collisions too. */
class HashTables {
    record Key(int id) implements Comparable<Key> {
        @Override
        public int hashCode() {
            return id % 2;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.id == id;
        }

        @Override
        public int compareTo(Key other) {
            return id - other.id;
        }
    }

    public static void main(String[] args) throws Exception {
        Map<String, List<Integer>> index = new HashMap<>();
        Map<Key, Integer> crowded = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            index.computeIfAbsent("k" + i * 7 % 17, key -> new ArrayList<>()).add(i);
            crowded.put(new Key(i * 13 % 41), i);
        }
        index.values().removeIf(list -> list.size() > 2);
        index.put(null, null);
        crowded.remove(new Key(13));
        System.out.println(index + "\n" + crowded.values() + crowded.getOrDefault(new Key(26), -1));
        Set<Integer> set = new HashSet<>(List.of(100, 17, 3, -5, 64));
        set.retainAll(Set.of(3, 64, 100, 8));
        System.out.println(set + " " + new Hashtable<>(Map.of("a", 1)));
    }
}
