// SPDX-License-Identifier: Apache-2.0
//
// Indexes, ranges and pages.
import { loader } from 'vtchain';

const RANGE = 19;

function addIndex(storage, name, fields, unique) {
  (storage.indexes ??= []).push({ name, fields: fields.length > 0 ? fields : undefined, unique });
  return storage;
}

const listOf = (parts) => ((parts ?? null) === null ? null : [parts].flat());

// `onRow` hears of the last row that was read, which ends with its cursor.
function read(storage, options, onRow) {
  const { index = null, prefix, from, to, after = null, reverse = false, limit = Infinity, ...other } = options;
  for (const key in other) throw new TypeError(`a range has no option ${key}`);
  return storage.scan(limit, index === null, (last, count) => {
    const rows = loader.request(
      RANGE, storage.name, index, listOf(prefix), listOf(from), listOf(to), last?.at(-1) ?? after, reverse, count,
    );
    if (rows.length > 0) onRow?.(rows.at(-1));
    return rows;
  });
}

Object.assign(loader.StorageMap.prototype, {
  index(name, ...fields) {
    return addIndex(this, name, fields, undefined);
  },

  unique(name, ...fields) {
    return addIndex(this, name, fields, true);
  },

  range(options = {}) {
    return read(this, options);
  },

  page(options) {
    if (!(options?.limit >= 1)) throw new RangeError('a page needs a limit of at least 1');
    let cursor;
    const items = [...read(this, options, (row) => { cursor = row.at(-1); })];
    return { items, next: items.length < options.limit ? undefined : cursor };
  },
});
