// SPDX-License-Identifier: Apache-2.0
// A list of transactions with the columns of `vtchain tx export`; see docs/csv.md.
import { GAS, TOKEN } from '@vtchain/client';
import { csv, plainCell, textCell, utcCell } from '../common/csv.js';
import type { TransactionRow } from './data.js';

const COLUMNS = [
  'time_utc', 'height', 'index', 'transaction', 'kind', 'result', 'from', 'to', 'amount', 'asset',
  'symbol', 'fee', 'burned', 'memo', 'method', 'args', 'sponsor',
];

type Fields = Partial<Record<string, string>>;

function actionCells(action: Fields, costs: { fee?: string; burned?: string }): string[] {
  const { to, contract, amount, asset, memo, memo_hex, input = '' } = action;
  const symbol = action.label ?? action.symbol;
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
