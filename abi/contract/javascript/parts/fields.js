// SPDX-License-Identifier: Apache-2.0
//
// Refuses to use a cell, a map, an event or a remote like a plain value, which would
// give a wrong answer without an error. fields.awk has found the conditions and the
// comparisons. The rest shows as a property that the field does not have.
import { loader } from 'vtchain';

const Storage = Object.getPrototypeOf(loader.StorageMap);
const Field = Object.getPrototypeOf(Storage);

// Rows of [class, name of a field, line].
const uses = [];
globalThis.vt$.plainUses = (type, rows) => uses.push(...rows.map((row) => [type, ...row]));

globalThis.vt$.deletable = (object) => {
  if (!(object instanceof Storage)) return object;
  throw new TypeError(`the operator delete does not change storage. Use ${object.name}.delete().`);
};

function adviceFor(field) {
  if (field instanceof loader.StorageMap) {
    return 'It is a map: use get(), has(), set(), delete() or entries(), and count its rows in a cell.';
  }
  if (field instanceof Storage) return 'It is a cell: use get(), has(), set() or delete().';
  return Object.hasOwn(field, 'emit') ? 'It is an event: use emit().' : 'It is a remote: use at(address).';
}

const misuse = (name, field, problem = 'is not a plain value or a function') =>
  new TypeError(`${name} ${problem}. ${adviceFor(field)}`);

// Only a property that is not found reaches the last prototype, so the others cost no more.
function watchMissing(contract) {
  Object.setPrototypeOf(Field.prototype, new Proxy({}, {
    get(target, key, field) {
      const isConversion = key === Symbol.toPrimitive || key === 'toJSON';
      if (isConversion || (typeof key === 'string' && key !== 'then' && !(key in target))) {
        const name = Object.keys(contract).find((each) => contract[each] === field) ?? 'this field';
        throw misuse(name, field, isConversion ? undefined : `has no property ${key}`);
      }
      return Reflect.get(target, key, field);
    },
  }));
}

loader.afterStart.push((contract) => {
  for (const [type, name, line] of uses) {
    if (contract instanceof type && contract[name] instanceof Field) {
      throw Object.assign(misuse(name, contract[name]), { declaredAt: loader.place(line) });
    }
  }
  watchMissing(contract);
});
