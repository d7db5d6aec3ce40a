// SPDX-License-Identifier: Apache-2.0
// An account's statement: its last lines, a chart, and all of it as CSV.
/** @import { Entry, Parts } from './model.js' */
import { columnChart } from './charts.js';
import { amountCell, csv, textCell } from './csv.js';
import { button, faint, t, table, time } from './kit.js';
import { empty, section } from './parts.js';
import { kinds } from './texts.js';
import { digits, market, money, PAGE, termsOf, whole, world } from './world.js';

const SHOWN = 8;
const CHARTED = 5 * PAGE;

/** @param {Parts} parts */
export const values = ({ principal, interest, fees }) => [principal, interest, fees];
/** @param {Parts} parts */
export const total = ({ principal, interest, fees }) => principal + interest + fees;
export const partNames = () => [t('Principal', '本金'), t('Interest', '利息'), t('Fees', '费用')];

/** @param {string} account @param {number} from @param {number} to */
async function load(account, from, to) {
  /** @type {Entry[]} */
  const entries = [];
  for (let skipped = Math.max(0, from); skipped < to; skipped += PAGE) {
    entries.push(...await market.ask('statement', account, BigInt(skipped)));
  }
  return entries;
}

/** What the borrower did not get of a payout. @param {Entry} entry */
const burnedOf = async ({ kind, loan }) => (kind === 'PAYOUT' ? market.ask('burnedOf', loan) : 0n);

/** @param {Entry} entry */
async function row(entry) {
  const { time: ms, loan, kind, parts } = entry;
  const burned = await burnedOf(entry);
  const [arrived, lost] = [money(parts.principal - burned), money(burned)];
  const note = burned > 0n
    && faint(t(`${arrived} arrived, and the chain burned ${lost}.`,
      `实际到账 ${arrived}，链上销毁 ${lost}。`));
  const sums = values(parts).map((value) => digits(value));
  return [time(ms), `#${loan}`, [kinds()[kind], note], ...sums];
}

/** @param {string} account @param {number} count */
async function download(account, count) {
  const header = ['time_utc', 'loan', 'kind', 'borrower', 'lender', 'lender_name', 'principal',
    'interest', 'fees', 'total', 'currency', 'payout_burned'];
  const entries = await load(account, 0, count);
  /** @type {bigint[]} */
  const burned = [];
  for (const entry of entries) burned.push(await burnedOf(entry));
  const rows = entries.map((entry, i) => [
    new Date(Number(entry.time)).toISOString(), String(entry.loan), entry.kind.toLowerCase(),
    entry.borrower, entry.lender, textCell(termsOf(entry.lender)?.name ?? ''),
    ...[...values(entry.parts), total(entry.parts)].map((value) => amountCell(whole(value))),
    textCell(world.currency.symbol), amountCell(whole(burned[i] ?? 0n)),
  ]);
  await vtchain.save('statement.csv', csv([header, ...rows]));
}

/** @param {Entry[]} entries */
function paymentChart(entries) {
  /** @type {Map<string, bigint[]>} */
  const days = new Map();
  for (const { kind, time: ms, parts } of entries) {
    if (kind !== 'PAYMENT' && kind !== 'COLLATERAL') continue;
    const day = new Date(Number(ms))
      .toLocaleDateString(t('en-GB', 'zh-CN'), { month: 'short', day: 'numeric' });
    days.set(day, values(parts).map((value, i) => value + (days.get(day)?.[i] ?? 0n)));
  }
  const points = [...days].slice(-31).map(([label, sums]) => ({ label, values: sums }));
  // The lines may begin in the middle of the first day.
  if (entries.length >= CHARTED && points.length > 1) points.shift();
  return points.length > 0
    && columnChart(t('Recent payments by day', '近期每日还款'), partNames(), points, money);
}

/** @param {string} account @param {bigint} lines */
export async function statement(account, lines) {
  const title = t('Statement', '对账单');
  const count = Number(lines);
  if (count === 0) return section(title, null, empty(t('Nothing is booked yet.', '暂无记录。')));
  const entries = await load(account, count - CHARTED, count);
  return section(title, button(t('Save as CSV', '导出 CSV'), () => download(account, count)),
    paymentChart(entries),
    table([t('Time', '时间'), t('Loan', '贷款'), t('Entry', '事项'), ...partNames()],
      await Promise.all(entries.slice(-SHOWN).reverse().map(row))));
}
