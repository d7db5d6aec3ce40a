// SPDX-License-Identifier: Apache-2.0
import { chain, event, map } from 'vtchain';

// It keeps a note for each customer, and has one careless view.
export default class Desk {
  static methods = {
    write: '(text: string)',
    remind: 'internal (author: address) -> string',
    myNote: 'view () -> string?',
    noteOf: 'view (author: address) -> string?',
    payOut: 'payable (first: address, second: address, share: amount)',
  };

  notes = map('address', 'string');
  Written = event({ author: 'address', text: 'string' });
  Counted = event({ length: 'int' });

  write(text) {
    this.notes.set(chain.caller, text);
    this.Written.emit({ author: chain.caller, text });
    this.Counted.emit({ length: BigInt(text.length) });
    chain.schedule(chain.time + 1n, 'remind', [chain.caller], 20_000_000n);
  }

  remind(author) {
    const text = this.notes.get(author);
    this.Written.emit({ author, text });
    return text;
  }

  myNote() {
    return this.notes.get(chain.caller);
  }

  noteOf(author) {
    return this.notes.get(author);
  }

  payOut(first, second, share) {
    chain.transfer(first, share);
    chain.transfer(second, chain.amount - share);
    this.Written.emit({ author: first, text: this.notes.get(first) });
  }
}
