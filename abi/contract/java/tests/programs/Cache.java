// SPDX-License-Identifier: Apache-2.0

import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.Map;

/** A cache that extends LinkedHashMap, and a list that extends AbstractList. */
class Cache {
    static class Recent extends LinkedHashMap<String, Integer> {
        private static final long serialVersionUID = 1;

        Recent() {
            super(4, 0.75f, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
            return size() > 3;
        }

        /** LinkedHashMap has a package-private method like this, which it must not override. */
        void reinitialize() {
            System.out.println("wrongly called");
        }
    }

    public static void main(String[] args) throws Exception {
        Recent cache = new Recent();
        for (String key : "a b c a d b e".split(" ")) {
            cache.compute(key, (k, hits) -> hits == null ? 1 : hits + 1);
        }
        System.out.println(cache + " " + cache.clone());
        System.out.println(new AbstractList<Integer>() {
            @Override
            public Integer get(int index) {
                return index * index;
            }

            @Override
            public int size() {
                return 5;
            }
        });
    }
}
