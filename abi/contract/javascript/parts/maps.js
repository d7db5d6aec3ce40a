// SPDX-License-Identifier: Apache-2.0
//
// What a Map has beyond the methods in vtchain.js. The results of set() and delete()
// cost gas, so they exist only if fields.awk has found a use of one.
import { loader } from 'vtchain';

const { prototype } = loader.StorageMap;
const Storage = Object.getPrototypeOf(loader.StorageMap);

const keyOf = (row) => (row.length > 2 ? row.slice(0, -1) : row[0]);

Object.assign(prototype, {
  * keys(options) {
    for (const row of this.entries(options)) yield keyOf(row);
  },

  * values(options) {
    for (const row of this.entries(options)) yield row.at(-1);
  },

  forEach(action, self) {
    for (const row of this) action.call(self, row.at(-1), keyOf(row), this);
  },
});
// Like the iterator of a Map, these can go on after a loop has left them.
for (const name of ['scan', 'keys', 'values']) prototype[name].prototype.return = undefined;

// `owner` is a storage or their prototype.
function addDeleteResult(owner) {
  const remove = owner.delete;
  owner.delete = function (...key) {
    const had = this.has(...key);
    remove.apply(this, key);
    return had;
  };
}

loader.afterStart.push((contract) => {
  if (!globalThis.vt$.usesResults) return;
  addDeleteResult(Storage.prototype);
  for (const storage of Object.values(contract).filter((field) => field instanceof Storage)) {
    if (Object.hasOwn(storage, 'delete')) addDeleteResult(storage);
    // A scan would otherwise replace `set` later.
    if (storage instanceof loader.StorageMap) storage.noteWrites();
    const { set } = storage;
    storage.set = (...entry) => {
      set(...entry);
      return storage;
    };
  }
  prototype.noteWrites = () => {};
});
