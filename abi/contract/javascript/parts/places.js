// SPDX-License-Identifier: Apache-2.0
//
// Gives the lines of a bundle their original files and lines.
import { loader } from 'vtchain';
// Rows of [first line in the bundle, source file, line in it].
import rows from './lines.js';

const unmapped = loader.place;

loader.place = (line) => {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows[middle][0] <= line) low = middle + 1;
    else high = middle;
  }
  const row = rows[low - 1];
  return row ? `${row[1]}:${row[2] + (line - row[0])}` : unmapped(line);
};
