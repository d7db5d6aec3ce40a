// SPDX-License-Identifier: Apache-2.0
import type { ComponentChildren } from 'preact';
import { t } from './strings.js';

export interface Column<T> {
  title: string;
  cell: (row: T) => ComponentChildren;
  /** Aligns numbers on the right. */
  isNumeric?: boolean;
}

interface TableProps<T> {
  /** The name for screen readers. */
  label: string;
  columns: readonly Column<T>[];
  rows: readonly T[];
  /** Keeps the focus on its row when rows are added. */
  rowKey?: (row: T) => string | number;
  empty?: string;
}

/** At phone width each row becomes a block of labelled lines. */
export function Table<T>({ label, columns, rows, rowKey, empty }: TableProps<T>) {
  if (rows.length === 0) return <p class="empty">{empty ?? t('empty')}</p>;
  const align = (column: Column<T>) => column.isNumeric ? 'numeric' : undefined;
  return (
    <table aria-label={label}>
      <thead>
        <tr>
          {columns.map((column) => <th scope="col" class={align(column)}>{column.title}</th>)}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={rowKey?.(row) ?? index}>
            {columns.map((column) => (
              <td class={align(column)} data-title={column.title}><div>{column.cell(row)}</div></td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export type Fact = readonly [label: ComponentChildren, value: ComponentChildren];

/** Labelled values. It skips false items and undefined values, so that they can be conditional. */
export function Facts({ items }: { items: readonly (Fact | false | null | undefined)[] }) {
  return (
    <dl class="facts">
      {items.map((item) => item && item[1] !== undefined
        && <div><dt>{item[0]}</dt><dd>{item[1]}</dd></div>)}
    </dl>
  );
}
