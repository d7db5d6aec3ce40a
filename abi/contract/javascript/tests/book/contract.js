// Version 1 of the contract that abi/contract/scenarios/book.test describes.
import { map } from 'vtchain';

const idsOf = (rows) => Array.from(rows, ([id]) => id);

export default class Book {
  static types = {
    Invoice: { customer: 'string', due: 'int', number: 'string?' },
    Page: { items: 'int32[]', next: 'string?' },
  };

  static methods = {
    add: '(id: int32, customer: string, due: int, number: string?)',
    remove: '(id: int32)',
    fill: '(first: int32, count: int32)',
    drain: '() -> int32[]',
    charge: '(customer: string, fee: int) -> int32[]',
    due: 'view (id: int32) -> int',
    between: 'view (low: int32?, high: int32?, reverse: bool) -> int32[]',
    ofCustomer: 'view (customer: string, low: int?, high: int?, reverse: bool) -> int32[]',
    numbered: 'view (number: string) -> int32?',
    page: 'view (size: int32, after: string?) -> Page',
  };

  invoices = map('int32', 'Invoice').index('byCustomer', 'customer', 'due').unique('byNumber', 'number');

  add(id, customer, due, number) {
    this.invoices.set(id, { customer, due, number });
  }

  remove(id) {
    this.invoices.delete(id);
  }

  fill(first, count) {
    for (let id = first; id < first + count; id++) this.add(id, 'bulk', BigInt(id));
  }

  drain() {
    return Array.from(this.invoices.range({ reverse: true }), ([id]) => {
      this.remove(id - 1);
      return id;
    });
  }

  charge(prefix, fee) {
    const ids = [];
    for (const [id, invoice] of this.invoices.range({ index: 'byCustomer', prefix })) {
      ids.push(id);
      invoice.due += fee;
      this.invoices.set(id, invoice);
    }
    return [...ids, ...this.ofCustomer(prefix)];
  }

  due(id) {
    return this.invoices.get(id).due;
  }

  between(from, to, reverse) {
    return idsOf(this.invoices.range({ from, to, reverse }));
  }

  ofCustomer(prefix, from, to, reverse) {
    return idsOf(this.invoices.range({ index: 'byCustomer', prefix, from, to, reverse }));
  }

  numbered(prefix) {
    return idsOf(this.invoices.range({ index: 'byNumber', prefix }))[0];
  }

  page(limit, after) {
    const { items, next } = this.invoices.page({ limit, after, reverse: true });
    return { items: idsOf(items), next };
  }
}
