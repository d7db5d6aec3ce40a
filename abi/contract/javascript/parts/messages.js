// SPDX-License-Identifier: Apache-2.0
//
// Gives the interpreter's errors the wording of Node.js when the source catches them.
const TRANSLATIONS = new Map([
  ['BigInt division by zero', 'Division by zero'],
  ['BigInt negative exponent', 'Exponent must be non-negative'],
  ['cannot convert BigInt to number', 'Cannot mix BigInt and other types, use explicit conversions'],
  ['Date value is NaN', 'Invalid time value'],
  ['invalid array length', 'Invalid array length'],
  ['empty array', 'Reduce of empty array with no initial value'],
  ['expecting hex digit', 'URI malformed'],
  ['malformed UTF-8', 'URI malformed'],
  ['The string to be decoded is not correctly encoded', 'Invalid character'],
]);

function translate(message) {
  const [, verb, name, value] = /^cannot (read|set) property '(.*)' of (undefined|null)$/.exec(message) ?? [];
  if (verb) return `Cannot ${verb} properties of ${value} (${verb === 'read' ? 'reading' : 'setting'} '${name}')`;
  return TRANSLATIONS.get(message) ??
    message.replace(/^('.*') is read-only$/, "Cannot assign to read only property $1 of object '#<Object>'");
}

globalThis.vt$.caught = (error) => {
  // The interpreter throws only the standard classes, and never a plain Error.
  const type = error?.constructor;
  if (type === TypeError || type === RangeError || type === URIError) {
    Reflect.set(error, 'message', translate(error.message));
  }
};

// These messages name a value that only the function knows.
function explain(home, name, wording) {
  home[name] = new Proxy(home[name], {
    apply(original, self, args) {
      try {
        return original.apply(self, args);
      } catch (error) {
        if (!(error instanceof TypeError)) error.message = wording(...args);
        throw error;
      }
    },
  });
}

explain(globalThis, 'BigInt', (value) => (typeof value === 'number'
  ? `The number ${value} cannot be converted to a BigInt because it is not an integer`
  : `Cannot convert ${value} to a BigInt`));
BigInt.prototype.constructor = BigInt;
explain(String.prototype, 'repeat', (count) => `Invalid count value: ${count}`);
explain(Number.prototype, 'toFixed', () => 'toFixed() digits argument must be between 0 and 100');
