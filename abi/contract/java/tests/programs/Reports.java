// SPDX-License-Identifier: Apache-2.0

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collectors for grouping and summing. */
class Reports {
    record Sale(String region, String item, int units) {}

    public static void main(String[] args) throws Exception {
        List<Sale> sales = List.of(new Sale("north", "tea", 4), new Sale("south", "tea", 9),
                new Sale("north", "rice", 1), new Sale("east", "salt", 6));
        System.out.println(sales.stream().collect(
                Collectors.groupingBy(Sale::region, Collectors.summingInt(Sale::units))));
        System.out.println(sales.stream().collect(Collectors.partitioningBy(sale
                -> sale.units() > 4,
                Collectors.mapping(Sale::item, Collectors.joining("+", "<", ">")))));
        System.out.println(
                sales.stream()
                        .collect(Collectors.toMap(Sale::item, Sale::units, Math::max, TreeMap::new))
                        .toString());
        System.out.println(sales.stream().collect(Collectors.averagingInt(Sale::units)));
        System.out.println(sales.stream().map(Sale::item).collect(Collectors.toSet()));
        try {
            sales.stream().collect(Collectors.toMap(Sale::item, Sale::units));
        } catch (IllegalStateException e) {
            System.out.println(e.getMessage());
        }
    }
}
