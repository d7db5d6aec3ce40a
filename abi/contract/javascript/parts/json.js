// SPDX-License-Identifier: Apache-2.0
//
// The SDK gives BigInts and bytes a toJSON method. A replacer must see them as
// they are all the same.
const { stringify } = JSON;
const ours = [BigInt.prototype.toJSON, Uint8Array.prototype.toJSON];

JSON.stringify = (value, replacer, space) => stringify(value, typeof replacer !== 'function'
  ? replacer
  : function (key, converted) {
    const original = typeof converted === 'string' ? this[key] : converted;
    const result = replacer.call(this, key, ours.includes(original?.toJSON) ? original : converted);
    return ours.includes(result?.toJSON) ? result.toJSON() : result;
  }, space);
