// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import vtchain.Contract;
import vtchain.StorageIndex;
import vtchain.StorageMap;
import vtchain.StoragePage;
import vtchain.StorageRange;
import vtchain.View;

/** Version 1 of the contract in scenarios/book.test. */
@Contract
public class Book {
    record Invoice(String customer, long due, Optional<String> number) {}

    @StorageIndex(name = "byCustomer", fields = {"customer", "due"})
    @StorageIndex(name = "byNumber", fields = "number", unique = true)
    private final StorageMap<Integer, Invoice> invoices = new StorageMap<>();

    public void add(int id, String customer, long due, Optional<String> number) {
        invoices.put(id, new Invoice(customer, due, number));
    }

    public void remove(int id) {
        invoices.remove(id);
    }

    public void fill(int first, int count) {
        for (int id = first; id < first + count; id++) {
            add(id, "bulk", id, Optional.empty());
        }
    }

    public List<Integer> drain() {
        List<Integer> ids = new ArrayList<>();
        for (var row : invoices.range().reversed()) {
            ids.add(row.getKey());
            invoices.remove(row.getKey() - 1);
        }
        return ids;
    }

    public List<Integer> charge(String customer, long fee) {
        List<Integer> ids = new ArrayList<>();
        for (var row : invoices.index("byCustomer").prefix(customer)) {
            ids.add(row.getKey());
            add(row.getKey(), customer, row.getValue().due() + fee, row.getValue().number());
        }
        ids.addAll(ofCustomer(customer, Optional.empty(), Optional.empty(), false));
        return ids;
    }

    @View
    public long due(int id) {
        return invoices.get(id).due();
    }

    @View
    public List<Integer> between(Optional<Integer> low, Optional<Integer> high, boolean reverse) {
        return ids(invoices.range().from(low).to(high), reverse);
    }

    @View
    public List<Integer> ofCustomer(
            String customer, Optional<Long> low, Optional<Long> high, boolean reverse) {
        return ids(invoices.index("byCustomer").prefix(customer).from(low).to(high), reverse);
    }

    @View
    public Optional<Integer> numbered(String number) {
        return invoices.index("byNumber").prefix(number).first().map(Map.Entry::getKey);
    }

    @View
    public StoragePage<Integer> page(int size, Optional<String> after) {
        return invoices.range().reversed().page(size, after).map(Map.Entry::getKey);
    }

    private static List<Integer> ids(StorageRange<Integer, Invoice> range, boolean reverse) {
        return (reverse ? range.reversed() : range).stream().map(Map.Entry::getKey).toList();
    }
}
