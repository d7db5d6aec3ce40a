// SPDX-License-Identifier: Apache-2.0
//
// A comparison such as `a > b ? 1 : -1` never reports a tie, so the order of equal
// items depends on how the engine asks. Node.js asks whether the later item is
// less than the earlier one, and so does this merge sort.
const { sort } = Array.prototype;

function merged(items, compare) {
  if (items.length < 2) return items;
  const left = merged(items.slice(0, items.length >> 1), compare);
  const right = merged(items.slice(left.length), compare);
  let [i, j] = [0, 0];
  while (i < left.length) {
    items[i + j] = j < right.length && +compare(right[j], left[i]) < 0 ? right[j++] : left[i++];
  }
  while (j < right.length) items[i + j] = right[j++];
  return items;
}

// The interpreter's sort takes far less gas, and agrees if ties are reported.
function reportsTies(compare, item) {
  try {
    return compare(item, item) === 0;
  } catch {
    return false;
  }
}

const methods = {
  sort(compare) {
    if (typeof compare !== 'function' || !Array.isArray(this) || this.length < 2 ||
        this.includes(undefined) || reportsTies(compare, this[0])) {
      return sort.call(this, compare);
    }
    const items = merged(Array.from(this), compare);
    for (let i = 0; i < items.length; i++) this[i] = items[i];
    return this;
  },

  toSorted(compare) {
    return Array.from(this).sort(compare);
  },
};
Object.assign(Array.prototype, methods);
