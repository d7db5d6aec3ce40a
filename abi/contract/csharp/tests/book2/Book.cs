// SPDX-License-Identifier: Apache-2.0
using System.Linq;
using VTChain;

public class OldInvoice
{
    public string Customer;
    public long Due;
    [MaybeNull] public string Number;
}

public class Invoice : OldInvoice
{
    public string Currency;
}

[Contract]
public class Book
{
    [StorageIndex("byCustomer", nameof(Invoice.Customer), nameof(Invoice.Due))]
    [StorageIndex("byNumber", nameof(Invoice.Number), Unique = true)]
    [StorageIndex("byDue", nameof(Invoice.Due))]
    readonly StorageMap<int, Invoice> invoices;
    readonly StorageCell<long> total;

    [Internal, MaybeNull]
    public Invoice MigrateInvoicesV2(int id, OldInvoice old)
    {
        if (old.Due <= 0)
            return old.Due == 0 ? (Invoice)null : throw new ContractException("Negative", "The amount is below 0.");
        total.Value += old.Due * 100;
        return new Invoice { Customer = old.Customer, Due = old.Due * 100, Number = old.Number, Currency = "CNY" };
    }

    [View] public long Due(int id) => invoices[id].Due;
    [View] public int Largest() => invoices.By("byDue").Reverse().First().Key;
}
