// SPDX-License-Identifier: Apache-2.0
// Reads an account's statement from the node's journal, and writes it as CSV.
import {
  AccessError, InputError, parseAmount, rpcCodes, RpcError,
  type ApiAccountAssetsResult, type ApiAccountStatementResult,
} from '@vtchain/client';
import { csv, plainCell, textCell, utcCell } from './csv.js';
import { loadHolds, type Holds } from './holds.js';
import { client } from './node.js';
import { t } from './statement-strings.js';
import { formatNumber } from './values.js';

const PAGE_SIZE = 25;
const BULK_PAGE_SIZE = 1000;
const ASSETS_MAX = 1000;
const HOLD_PAGES_MAX = 20;
const COLUMNS = [
  'time_utc', 'height', 'reason', 'counterparty', 'reference', 'debit', 'credit', 'balance',
  'transaction', 'account', 'asset', 'symbol',
];

/** A period that has not ended also has the present holds, in all assets. */
interface PresentHolds {
  holds?: Holds | null;
  holdsNotice?: string;
}

export type StatementData = ApiAccountStatementResult & PresentHolds;
export type StatementEntry = StatementData['entries'][number];
export type PostedAsset = ApiAccountAssetsResult['assets'][number];

/** The first and the last day are YYYY-MM-DD in the browser's time zone, or '' for no limit. */
export interface Selection {
  chain: string;
  address: string;
  asset: string;
  firstDay: string;
  lastDay: string;
}

/** The account's assets, or why this node has no statements. */
export async function loadPostedAssets(
  chain: string,
  address: string,
  signal: AbortSignal,
): Promise<PostedAsset[] | 'notKept'> {
  const assets: PostedAsset[] = [];
  let after: string | undefined;
  try {
    do {
      const page = await client(chain).call('account.assets', { address, after }, { signal });
      assets.push(...page.assets);
      after = page.next ?? undefined;
    } while (after && assets.length < ASSETS_MAX);
    return assets;
  } catch (error) {
    const answer = error instanceof AccessError ? error.cause : error;
    if (!(answer instanceof RpcError)) throw error;
    if (answer.code === rpcCodes.denied || answer.code === rpcCodes.elsewhere) return 'notKept';
    throw error;
  }
}

/** The beginning of a day, or of a later one. Days differ in length where clocks are changed. */
function startOf(day: string, daysLater = 0): number | undefined {
  if (day === '') return undefined;
  const date = new Date(`${day}T00:00`);
  if (!/^\d{4}-\d\d-\d\d$/.test(day) || date.getDate() !== Number(day.slice(8))) {
    throw new InputError(t('badDay', { day }));
  }
  date.setDate(date.getDate() + daysLater);
  return Math.max(0, date.setHours(0));
}

function periodOf({ firstDay, lastDay }: Selection) {
  const period = { from_ms: startOf(firstDay), to_ms: startOf(lastDay, 1) };
  if (lastDay !== '' && firstDay > lastDay) throw new InputError(t('badPeriod'));
  return period;
}

function ask(
  selection: Selection,
  paging: { count: number; page?: string; newest_first?: boolean },
  signal: AbortSignal,
): Promise<StatementData> {
  const { chain, address, asset } = selection;
  const params = { address, asset, ...periodOf(selection), ...paging };
  return client(chain).call('account.statement', params, { signal });
}

/**
 * The holds come from newer states than a closing balance of this height, so funds that have moved
 * in between are in both or in neither. The entries are right without them, so no error escapes.
 */
async function askHolds(
  selection: Selection,
  { height }: StatementData,
  signal: AbortSignal,
  pagesMax?: number,
): Promise<PresentHolds> {
  const { to_ms: end = Infinity } = periodOf(selection);
  if (end <= Date.now()) return {};
  try {
    const holds = await loadHolds(selection.chain, selection.address, signal, pagesMax);
    if (!holds?.isComplete) return { holds, holdsNotice: t('noHolds') };
    const { entries } = await ask(selection, { count: 1, newest_first: true }, signal);
    const hasChanged = entries.some((entry) => Number(entry.height) > Number(height));
    return hasChanged ? { holds, holdsNotice: t('newerHolds') } : { holds };
  } catch (error) {
    if (signal.aborted) throw error;
    return { holdsNotice: t('noHolds') };
  }
}

/** One page, newest first, but with the opening and closing balances of the whole period. */
export async function loadStatementPage(
  selection: Selection,
  page: string | undefined,
  signal: AbortSignal,
): Promise<StatementData> {
  const shown = await ask(selection, { count: PAGE_SIZE, page, newest_first: true }, signal);
  const [oldest, newest] = await Promise.all([
    shown.next ? ask(selection, { count: 1 }, signal) : shown,
    page ? ask(selection, { count: 1, newest_first: true }, signal) : shown,
  ]);
  const holds = await askHolds(selection, newest, signal);
  return { ...shown, opening: oldest.opening, closing: newest.closing, ...holds };
}

/** The whole period, oldest first. It throws rather than return a part, or a wrong sum. */
export async function loadWholeStatement(
  selection: Selection,
  entriesMax: number,
  signal: AbortSignal,
): Promise<StatementData> {
  const first = await ask(selection, { count: BULK_PAGE_SIZE }, signal);
  const entries = [...first.entries];
  let last = first;
  while (last.next) {
    if (entries.length >= entriesMax) {
      throw new InputError(t('tooLong', { max: formatNumber(entriesMax) }));
    }
    last = await ask(selection, { count: BULK_PAGE_SIZE, page: last.next }, signal);
    entries.push(...last.entries);
  }
  const unitsOf = (amount: string) => parseAmount(amount, first.decimals);
  const sum = entries.reduce((total, { units }) => total + BigInt(units), unitsOf(first.opening));
  if (sum !== unitsOf(last.closing)) throw new Error(t('badSum'));
  const holds = await askHolds(selection, last, signal, HOLD_PAGES_MAX);
  return { ...last, opening: first.opening, entries, ...holds };
}

/** Says what the node lacks, if its journal does not begin with the first block. */
export function gapOf({ complete_from: height }: StatementData): string | undefined {
  return Number(height) > 1 ? t('incomplete', { height: formatNumber(height) }) : undefined;
}

/** A reference that is not plain text comes in hexadecimal. */
export function referenceOf(entry: StatementEntry): string | undefined {
  const { reference, reference_hex: hex } = entry as StatementEntry & { reference_hex?: string };
  return hex ? `0x${hex}` : reference;
}

/** The references of core/modules/moves/references.c. */
const MOVE =
  /^(refund of )?(?:transfer (\d+) (?:to|from)|(exit of|release from)) (?:(\w+) on )?(.+)$/;

/**
 * Who is at the other end of a transfer between chains. Its posting goes to an escrow or to the
 * supply, so only its reference tells, from rule version 4 on.
 */
export function farEndOf({ reason, reference = '' }: { reason: string; reference?: string }) {
  const found = reason === 'move' ? MOVE.exec(reference) : null;
  if (!found) return undefined;
  const [, refund, number = '', exit, party = '', chain = ''] = found;
  return { reason: refund ? 'move_refund' : exit ? 'move_exit' : reason, number, party, chain };
}

/** The file of `vtchain account statement --format csv`. */
export function statementCsv(selection: Selection, data: StatementData): string {
  const { from_ms, to_ms } = periodOf(selection);
  const label = data.label ?? data.symbol;
  const common = [plainCell(data.address), plainCell(data.asset), textCell(label)];
  const balanceRow = (which: 'opening' | 'closing', ms?: number, note = '') => [
    ms === undefined ? '' : utcCell(ms), '', which, '', textCell(note),
    '', '', plainCell(data[which]), '', ...common,
  ];
  const entryRow = (entry: StatementEntry) => [
    utcCell(Number(entry.time_ms)),
    ...[entry.height, entry.reason, entry.counterparty].map(plainCell),
    textCell(referenceOf(entry)),
    ...(entry.amount.startsWith('-') ? [entry.amount.slice(1), ''] : ['', entry.amount])
      .map(plainCell),
    ...[entry.balance, entry.tx ?? ''].map(plainCell),
    ...common,
  ];
  const holdRows = data.holds?.items.filter(({ asset }) => asset === data.asset).map((hold) => [
    '', plainCell(data.holds!.height), 'held', '',
    textCell(hold.id === null ? hold.kind : `${hold.kind} ${hold.id}`),
    '', '', plainCell(hold.amount), '', ...common,
  ]);
  return csv([
    COLUMNS,
    balanceRow('opening', from_ms, gapOf(data)),
    ...data.entries.map(entryRow),
    balanceRow('closing', to_ms, data.holdsNotice),
    ...holdRows ?? [],
  ]);
}
