// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** clone, equals and identity. */
class Cloning {
    static class Basket implements Cloneable {
        byte size = 2;
        long total = 1L << 40;
        List<String> items = new ArrayList<>();

        @Override
        public Basket clone() throws CloneNotSupportedException {
            return (Basket) super.clone();
        }
    }

    public static void main(String[] args) throws Exception {
        Basket basket = new Basket();
        Basket copy = basket.clone();
        copy.total++;
        copy.items.add("shared");
        System.out.println(basket.total + " " + copy.total + " " + copy.size + basket.items
                + basket.equals(copy));
        Map<Object, String> labels = new IdentityHashMap<>();
        labels.put(basket, "original");
        System.out.println(labels.get(basket) + labels.get(copy)
                + (basket.hashCode() == System.identityHashCode(basket)));
        try {
            new Cloning().clone();
        } catch (CloneNotSupportedException e) {
            System.out.println(e);
        }
    }
}
