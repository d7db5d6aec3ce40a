// SPDX-License-Identifier: Apache-2.0
// Writes CSV with the protection of cells that the command line has; see docs/csv.md.

/** Spreadsheets round a longer number. */
const DIGITS_MAX = 15;
/** East Asian spreadsheets accept the full-width signs too. */
const FORMULA = '[\\s"]*[-=+@＝＋－＠]';
const INNER_FORMULA = new RegExp(`[;\\t\\r\\n](?=${FORMULA})`, 'g');
const MONTH = 'jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec';
const NO_WORD = new RegExp(`^(true$|false$|(${MONTH}).*\\d|[^[\\p{L}])`, 'isu');

/** An apostrophe keeps a spreadsheet from reading text as a formula, a number or a date. */
export function textCell(text = ''): string {
  const guarded = (NO_WORD.test(text) ? "'" : '') + text.replace(INNER_FORMULA, "$&'");
  return text && `"${guarded.replaceAll('"', '""')}"`;
}

/** For the names, ids and numbers that the node writes. Anything else is treated as text. */
export function plainCell(value: string | number = ''): string {
  const text = String(value);
  if (!/^\d+(\.\d+)?$/.test(text)) return /^\w[\w:. -]*$/.test(text) ? text : textCell(text);
  return text.replace(/^[0.]+|\./g, '').length > DIGITS_MAX ? `'${text}` : text;
}

export function utcCell(ms: number): string {
  return new Date(ms).toISOString().slice(0, 19).replace('T', ' ');
}

export function csv(rows: readonly (readonly string[])[]): string {
  return `\ufeff${rows.map((cells) => `${cells.join(',')}\r\n`).join('')}`;
}
