// SPDX-License-Identifier: Apache-2.0
//
// For a comparison such as `a > b ? 1 : -1` or `a > b ? -1 : 0`, the result depends
// on how the engine asks. Node.js asks only whether the later item is less than the
// earlier one, and so does this merge sort.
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

// The interpreter's sort takes far less gas. It agrees if the comparison gives the
// opposite answer for swapped items, which the neighbors in its result reveal.
function sorted(items, compare) {
  const result = sort.call(items.slice(), compare);
  for (let i = 1; i < result.length; i++) {
    const forward = compare(result[i - 1], result[i]);
    const back = compare(result[i], result[i - 1]);
    if (!(forward < 0 ? back > 0 : forward === 0 && back === 0)) return merged(items, compare);
  }
  return result;
}

const methods = {
  sort(compare) {
    if (typeof compare !== 'function' || !Array.isArray(this) || this.length < 2) return sort.call(this, compare);
    const hasGaps = this.includes(undefined);
    const items = sorted(hasGaps ? [...this].filter((item) => item !== undefined) : [...this], compare);
    // This moves undefined items and holes to the end.
    if (hasGaps) sort.call(this, () => 0);
    for (let i = 0; i < items.length; i++) this[i] = items[i];
    return this;
  },

  toSorted(compare) {
    return Array.from(this).sort(compare);
  },
};
Object.assign(Array.prototype, methods);
