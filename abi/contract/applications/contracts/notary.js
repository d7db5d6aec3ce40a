import { cell, chain, ContractError, event, map } from 'vtchain';

export class NotFound extends ContractError {}
export class AlreadyNotarized extends ContractError {}
export class BadEntry extends ContractError {}

// Only a document's SHA-256 hash reaches the chain. The first entry for a hash stays for ever.
export default class Notary {
  static types = {
    Entry: { hash: 'bytes', note: 'string', submitter: 'address', time: 'int' },
  };

  static methods = {
    count: 'view () -> int32',
    get: 'view (id: int32) -> Entry',
    find: 'view (hash: bytes) -> Entry?',
    notarize: '(hash: bytes, note: string) -> int32',
  };

  lastId = cell('int32');
  entries = map('int32', 'Entry');
  idOfHash = map('bytes', 'int32');

  Notarized = event({ id: 'int32', submitter: 'address', hash: 'bytes' });

  count() {
    return this.lastId.get() ?? 0;
  }

  get(id) {
    const entry = this.entries.get(id);
    if (!entry) throw new NotFound(`there is no entry ${id}`);
    return entry;
  }

  find(hash) {
    const id = this.idOfHash.get(hash);
    return id === undefined ? undefined : this.get(id);
  }

  notarize(hash, note) {
    if (hash.length !== 32 || note.length > 200) {
      throw new BadEntry('a hash has 32 bytes, and a note at most 200 characters');
    }
    if (this.idOfHash.has(hash)) throw new AlreadyNotarized('this document has an entry already');
    const id = this.count() + 1;
    this.lastId.set(id);
    this.entries.set(id, { hash, note, submitter: chain.caller, time: chain.time });
    this.idOfHash.set(hash, id);
    this.Notarized.emit({ id, submitter: chain.caller, hash });
    return id;
  }
}
