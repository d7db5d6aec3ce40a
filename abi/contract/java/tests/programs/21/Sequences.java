// SPDX-License-Identifier: Apache-2.0

import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;

public class Sequences {
    public static void main(String[] args) {
        List<String> stops = new ArrayList<>(List.of("Oslo", "Bern"));
        stops.addFirst("Riga");
        stops.reversed().add("Rome");
        System.out.println(stops + " " + stops.getLast() + " " + stops.reversed().subList(1, 3));
        SequencedSet<Integer> seen = new LinkedHashSet<>(List.of(3, 1, 2));
        seen.addFirst(2);
        System.out.println(seen.removeLast() + " " + seen.reversed());
        SequencedMap<String, Integer> stock = LinkedHashMap.newLinkedHashMap(4);
        stock.put("tea", 1);
        stock.putFirst("rice", 2);
        System.out.println(stock.lastEntry() + " " + stock.sequencedValues().reversed() + " "
                + Collections.unmodifiableSequencedMap(new TreeMap<>(stock)).reversed());
        System.out.println(new ArrayDeque<>(stops).reversed());
        var days = HashMap.<DayOfWeek, Integer>newHashMap(2);
        days.put(DayOfWeek.MONDAY, 1);
        System.out.println(days.get(DayOfWeek.of(1)) + " " + Locale.of("en", "US"));
        System.out.println(Math.clamp(500L, 0, 99) + " " + Math.ceilDiv(7, 2) + " " + 2e23 + " "
                + StrictMath.log(10) + " " + new StringBuilder().repeat("ab", 2) + " "
                + List.of("a,b".splitWithDelimiters(",", 0)) + " " + Character.isEmoji(0x1f600));
        try {
            "abc".substring(2, 9);
        } catch (StringIndexOutOfBoundsException e) {
            System.out.println(e.getMessage());
        }
    }
}
