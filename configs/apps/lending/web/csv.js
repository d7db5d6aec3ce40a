// SPDX-License-Identifier: Apache-2.0
// Writes CSV that a spreadsheet neither runs nor rounds, by the rules of `vtchain tx export`.

const DIGITS_MAX = 15;

/**
 * A text that others have chosen. An apostrophe keeps it from passing for a formula, a number or
 * a date, also after a character that another locale takes for a separator.
 * @param {string} text
 */
export function textCell(text) {
  const safe = text.replace(/([,;\t\r\n][\s"]*)(?=[-+=@＝＋－＠])/gu, '$1\'')
    .replace(/^(?=\s*[-+=@＝＋－＠'.\d])/u, '\'');
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** @param {string} decimal An amount in whole units. */
export function amountCell(decimal) {
  return decimal.replace(/\D/g, '').replace(/^0+|0+$/g, '').length > DIGITS_MAX
    ? `'${decimal}` : decimal;
}

/** @param {string[][]} rows Of cells that are safe already. */
export function csv(rows) {
  return `\ufeff${rows.map((cells) => `${cells.join(',')}\r\n`).join('')}`;
}
