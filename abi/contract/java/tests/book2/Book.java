// SPDX-License-Identifier: Apache-2.0

import java.util.Optional;
import vtchain.Cell;
import vtchain.ChainException;
import vtchain.Contract;
import vtchain.Internal;
import vtchain.StorageIndex;
import vtchain.StorageMap;
import vtchain.View;

/** Version 2 of the contract in scenarios/book.test. */
@Contract
public class Book {
    record OldInvoice(String customer, long due, Optional<String> number) {}

    record Invoice(String customer, long due, Optional<String> number, String currency) {}

    @StorageIndex(name = "byCustomer", fields = {"customer", "due"})
    @StorageIndex(name = "byNumber", fields = "number", unique = true)
    @StorageIndex(name = "byDue", fields = "due")
    private final StorageMap<Integer, Invoice> invoices = new StorageMap<>();
    private final Cell<Long> total = new Cell<>(0L);

    @Internal
    public Optional<Invoice> migrateInvoicesV2(int id, OldInvoice old) {
        if (old.due() < 0) {
            throw new ChainException("Negative", "invoice " + id + " is negative");
        }
        if (old.due() == 0) {
            return Optional.empty();
        }
        total.set(total.get() + 100 * old.due());
        return Optional.of(new Invoice(old.customer(), 100 * old.due(), old.number(), "CNY"));
    }

    @View
    public long due(int id) {
        return invoices.get(id).due();
    }

    @View
    public int largest() {
        return invoices.index("byDue").reversed().first().orElseThrow().getKey();
    }
}
