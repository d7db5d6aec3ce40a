// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;

/** ArrayList, LinkedList, views and iterators. */
class Lists {
    public static void main(String[] args) throws Exception {
        for (List<String> list : List.<List<String>>of(new ArrayList<>(), new LinkedList<>())) {
            Collections.addAll(list, "d", "a", "c", "b", "e");
            list.add(1, "z");
            list.subList(3, 5).clear();
            list.replaceAll(String::toUpperCase);
            for (ListIterator<String> at = list.listIterator(); at.hasNext();) {
                if (at.next().equals("Z")) {
                    at.add("Y");
                }
            }
            list.removeIf("A"::equals);
            System.out.println(list + " " + list.indexOf("E") + " " + list.hashCode());
            try {
                for (String item : list) {
                    list.add(item);
                }
            } catch (ConcurrentModificationException e) {
                System.out.println("modified");
            }
        }
    }
}
