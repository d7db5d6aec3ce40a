// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Comparator chains and stable sorts of long lists. */
class Sorting {
    record Employee(String name, String team, int pay) {}

    public static void main(String[] args) throws Exception {
        List<Employee> staff = new ArrayList<>();
        for (int i = 0; i < 70; i++) {
            staff.add(new Employee("e" + i, i % 9 == 0 ? null : "t" + i % 4, i * 37 % 11));
        }
        staff.sort(
                Comparator
                        .comparing(Employee::team, Comparator.nullsLast(Comparator.reverseOrder()))
                        .thenComparingInt(Employee::pay));
        staff.forEach(employee -> System.out.print(employee.name() + " "));
        long[] keys = new long[300];
        Arrays.setAll(keys, i -> i * 7919L % 1009);
        Arrays.sort(keys);
        System.out.println(Arrays.hashCode(keys));
    }
}
