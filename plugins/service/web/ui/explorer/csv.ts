// SPDX-License-Identifier: Apache-2.0
// The columns and the protection of cells are those of `vtchain tx export`; see docs/csv.md.
import { GAS, TOKEN } from '@vtchain/client';
import type { TransactionRow } from './data.js';

/** Spreadsheets round a longer number. */
const DIGITS_MAX = 15;
/** East Asian spreadsheets accept the full-width signs too. */
const FORMULA = '[\\s"]*[-=+@＝＋－＠]';
const INNER_FORMULA = new RegExp(`[;\\t\\r\\n](?=${FORMULA})`, 'g');
const MONTH = 'jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec';
const NO_WORD = new RegExp(`^(true$|false$|(${MONTH}).*\\d|[^[\\p{L}])`, 'isu');

const COLUMNS = [
  'time_utc', 'height', 'index', 'transaction', 'kind', 'result', 'from', 'to', 'amount', 'asset',
  'symbol', 'fee', 'burned', 'memo', 'method', 'args', 'sponsor',
];

type Fields = Partial<Record<string, string>>;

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

function actionCells(action: Fields, costs: { fee?: string; burned?: string }): string[] {
  const { to, contract, amount, asset, symbol, memo, memo_hex, input = '' } = action;
  const [, method, args] = /^\s*\[\s*"(\w+)"\s*,?\s*(.*)$/s.exec(input) ?? [];
  return [
    ...[to ?? contract, amount].map(plainCell),
    asset === TOKEN || asset === GAS ? textCell(symbol) : plainCell(asset),
    textCell(symbol),
    ...[costs.fee, costs.burned].map(plainCell),
    ...[memo_hex ? `0x${memo_hex}` : memo, method, method ? `[${args}` : input].map(textCell),
  ];
}

/** A compound transaction has a row for each action, and its fee is in the first. */
export function historyCsv(rows: readonly TransactionRow[]): string {
  return csv([COLUMNS, ...rows.flatMap((row) => {
    const tx = row.tx as unknown as Fields;
    const actions = !('actions' in row.tx) ? [tx]
      : row.tx.actions.map((entry) => (entry?.action ?? {}) as Fields);
    return actions.map((action, i) => [
      utcCell(row.time_ms),
      ...[row.height, row.index, tx.id, action.kind, row.code, tx.sender].map(plainCell),
      ...actionCells(action, i === 0 ? row : {}),
      plainCell(tx.sponsor ?? ''),
    ]);
  })]);
}

export function download(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'text/csv' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  // The browser reads the data after the click has returned.
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
