// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using VTChain;

public class Invoice
{
    public string Customer;
    public long Due;
    [MaybeNull] public string Number;
}

[Contract]
public class Book
{
    [StorageIndex("byCustomer", nameof(Invoice.Customer), nameof(Invoice.Due))]
    [StorageIndex("byNumber", nameof(Invoice.Number), Unique = true)]
    readonly StorageMap<int, Invoice> invoices;

    public void Add(int id, string customer, long due, [MaybeNull] string number) =>
        invoices[id] = new Invoice { Customer = customer, Due = due, Number = number };

    public void Remove(int id) => invoices.Remove(id);

    public void Fill(int first, int count)
    {
        for (int id = first; id < first + count; id++)
            Add(id, "bulk", id, null);
    }

    public IEnumerable<int> Drain()
    {
        foreach (var entry in invoices.ByKey().Reverse())
        {
            yield return entry.Key;
            invoices.Remove(entry.Key - 1);
        }
    }

    public IEnumerable<int> Charge(string customer, long fee)
    {
        var ids = new List<int>();
        foreach (var entry in invoices.By("byCustomer").Prefix(customer))
        {
            ids.Add(entry.Key);
            Add(entry.Key, customer, entry.Value.Due + fee, entry.Value.Number);
        }
        return ids.Concat(OfCustomer(customer, null, null, false));
    }

    [View] public long Due(int id) => invoices[id].Due;
    [View] public IEnumerable<int> Between(int? low, int? high, bool reverse) =>
        Keys(invoices.ByKey().From(low).Below(high), reverse);
    [View] public IEnumerable<int> OfCustomer(string customer, long? low, long? high, bool reverse) =>
        Keys(invoices.By("byCustomer").Prefix(customer).From(low).Below(high), reverse);
    [View] public int? Numbered(string number) =>
        invoices.By("byNumber").Prefix(number).Select(entry => (int?)entry.Key).FirstOrDefault();
    [View] public StoragePage<int> Page(int size, string after = null) =>
        invoices.ByKey().Reverse().Page(size, after, (id, invoice) => id);

    static IEnumerable<int> Keys(StorageQuery<int, Invoice> query, bool reverse) =>
        (reverse ? query.Reverse() : query).Select(entry => entry.Key);
}
