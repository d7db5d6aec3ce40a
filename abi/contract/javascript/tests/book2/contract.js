// Version 2 of the contract that abi/contract/scenarios/book.test describes.
import { cell, ContractError, map } from 'vtchain';

export class Negative extends ContractError {}

const OldInvoice = { customer: 'string', due: 'int', number: 'string?' };

export default class Book {
  static types = { OldInvoice, Invoice: { ...OldInvoice, currency: 'string' } };

  static methods = {
    migrateInvoicesV2: 'internal (id: int32, old: OldInvoice) -> Invoice?',
    due: 'view (id: int32) -> int',
    largest: 'view () -> int32',
  };

  invoices = map('int32', 'Invoice')
    .index('byCustomer', 'customer', 'due').unique('byNumber', 'number').index('byDue', 'due');

  total = cell('int');

  migrateInvoicesV2(id, old) {
    if (old.due < 0n) throw new Negative(`invoice ${id} is negative`);
    if (old.due === 0n) return null;
    if (old.customer === 'forgotten') return;
    const due = old.due * 100n;
    this.total.set((this.total.get() ?? 0n) + due);
    return { ...old, due, currency: 'CNY' };
  }

  due(id) {
    return this.invoices.get(id).due;
  }

  largest() {
    const [[id]] = this.invoices.range({ index: 'byDue', reverse: true, limit: 1 });
    return id;
  }
}
