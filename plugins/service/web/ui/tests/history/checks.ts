// SPDX-License-Identifier: Apache-2.0
// What each view must say about a transaction. Every function returns its complaints.
import { formatAddress, formatAmount, TOKEN } from '@vtchain/client';
import { canonical, type Chain, type Posting, type Tx } from './journal.js';
import type { Language, Row, View } from './reader.js';

const LISTED_IN_PAGES = 3;
const LISTED_BY_NODE = 16;
const STATEMENT_ROWS = 25;
/** What the commands call the ledger's own accounts, by the last byte of the address. */
const SYSTEM_NAMES =
  ['the burn address', 'the ledger', 'the custody of outside assets', 'the reserve of the EVM'];
/** These payloads have an amount but name no asset, so their pages label it as smallest units. */
const UNITLESS = [
  'report_batch', 'report_note', 'report_payout', 'report_spend', 'report_stray', 'stray_assign',
  'stray_claim',
];
/** Proper names, and names in a contract's files. */
const NAMES = ['Gas', 'Solidity', 'contract.ini', 'data_version', 'migrate', 'wasm'];
const UNITLESS_LABEL = /^(Amount|Cost|Highest fee) in smallest units$|^.+（最小单位）$/gm;

/** The test has its own words, so that a page cannot pass by mixing up two of them. */
const WORDS = {
  en: {
    supply: 'Supply of the asset', fees: 'Fee pool', escrow: 'Escrow', failedTo: ' failed to ',
    failed: 'Failed', refunded: 'Refunded', result: 'Result', fee: 'Fee', more: 'and # more',
    executed: 'Executed',
    done: [
      'Succeeded', 'Done', 'Under way', 'Unconfirmed', 'Refunded', 'Failed', 'Cancelled', 'Expired',
    ],
  },
  zh: {
    supply: '资产发行账户', fees: '手续费池', escrow: '托管账户', failedTo: '未能',
    failed: '失败', refunded: '已退款', result: '结果', fee: '手续费', more: '另有 # 笔',
    executed: '已执行',
    done: ['成功', '已完成', '进行中', '未确认', '已退款', '未成功', '已取消', '已过期'],
  },
};

const same = (what: string, shown: unknown, wanted: unknown) => {
  const [a, b] = [shown, wanted].map((one) => JSON.stringify(one));
  return a === b ? [] : [`${what} ${a} instead of ${b}`];
};
const has = (what: string, text: string, part: string) =>
  (text.includes(part) ? [] : [`the ${what} ${part} is not in ${JSON.stringify(text)}`]);
const about = ({ kind, id }: Tx, ...lists: string[][]) =>
  lists.flat().map((problem) => `${kind} ${id.slice(0, 8)}: ${problem}`);

/** Drops the grouping of digits, and the note on an asset whose chain has closed. */
const plain = (text: string) =>
  text.replace(/(?<=\d),(?=\d{3})| \(not redeemable\)|（不可赎回）/g, '');
const unquoted = (text: string) => text.replace(/“[^”]*”/g, '“”');
const sumOf = ({ amount, label }: Posting) => `${amount} ${label}`;
const partyOf = (name: string, language: Language) => WORDS[language][name as 'fees'] ?? name;

function total(postings: Posting[], signOf: (one: Posting) => number = () => 1): string {
  const units = postings.reduce((sum, one) => sum + BigInt(signOf(one)) * one.units, 0n);
  return `${formatAmount(units, postings[0]?.decimals ?? 0)} ${postings[0]?.label}`;
}

/** Undefined if it was free. */
function feeOf({ postings }: Tx) {
  const own = postings.filter(({ reason, to }) =>
    (reason === 'fee' && to === 'fees') || reason === 'fee_refund');
  return own[0] && { payer: own[0].from, sum: total(own, ({ to }) => (to === 'fees' ? 1 : -1)) };
}

/** `written` has what people wrote outside of quotation marks, which no page translates. */
export function checkWords(
  chain: Chain, shown: string, language: Language, written: string[] = [],
): string[] {
  const text = unquoted(written.reduce((rest, one) => rest.replaceAll(one, ' '), shown));
  const found = (what: string, pattern: RegExp, within = text) => {
    const at = within.search(pattern);
    const place = within.slice(Math.max(0, at - 30), at + 50);
    return at < 0 ? [] : [`${what} in ${JSON.stringify(place)}`];
  };
  // Names, labels and ids are the same in both languages.
  const names = `\\b(${[...chain.known.keys(), ...chain.outside, ...NAMES, 'gas'].join('|')})\\b`;
  const neutral = new RegExp(`${names}|[@#][\\w.…-]+|\\w*\\d\\w*|\\b[a-f]{6,}\\b`, 'g');
  const foreign = language === 'zh' ? /[a-z]{2}/ : /\p{sc=Han}|[a-z]_[a-z]/u;
  return [
    ...found('smallest units', /smallest units|最小单位/),
    ...[...chain.known.values()].flatMap((id) => found('a chain id', new RegExp(id.slice(0, 8)))),
    ...found('a placeholder', /\{\w+\}|undefined|\bnull\b|NaN|\[object/),
    ...found('untranslated text', foreign, text.replace(neutral, '')),
  ];
}

function writtenIn({ payments }: Tx): string[] {
  // The node words the reference of a transfer between chains.
  return payments.flatMap(({ reason, reference }) =>
    (reference && reason !== 'move' ? [canonical(reference)] : []));
}

function checkSentence(tx: Tx, shown: string, language: Language): string[] {
  const [sentence, sender] = [unquoted(plain(shown)), canonical(tx.sender)];
  const moved = tx.payments.filter(({ reason }) => !['order', 'order_refund'].includes(reason));
  const flows = [...sentence.matchAll(/, (spending|receiving) ([^,]*[^,.])/g)]
    .flatMap(([, word, sums]) => sums!.split(' and ').flatMap((sum) => {
      const sign = word === 'receiving' ? 1 : -1;
      const net = total(moved.filter(({ label }) => label === sum.split(' ')[1]),
        ({ from, to }) => sign * (Number(to === sender) - Number(from === sender)));
      return same('the amount', sum, net);
    }));
  return [
    ...same('the party', sentence.split(' ')[0], sender),
    ...same('a failure is', sentence.includes(WORDS[language].failedTo), tx.code !== 'done'),
    ...flows,
  ];
}

/** A list may leave a lone transfer to the sentence, whose amount includes the burnt part. */
function checkSaid({ payments }: Tx, sentence: string): string[] {
  const { from, to } = payments.find(({ reason }) => reason !== 'burn') ?? payments[0]!;
  return [
    ...has('party', sentence, from), ...has('party', sentence, to),
    ...has('amount', plain(sentence), ` ${total(payments)}`),
  ];
}

/** A step of longer work shows that work's state. Only the Chinese tells the two failures apart. */
function checkBadge({ code, isRefunded }: Tx, badge: string, language: Language): string[] {
  const { failed, refunded, done } = WORDS[language];
  const allowed = code !== 'done' ? [failed] : isRefunded ? [refunded] : done;
  return allowed.includes(badge) ? [] : [`the result "${badge}" for the code ${code}`];
}

/** A row of the explorer's or the wallet's list. */
export function checkBrief(chain: Chain, tx: Tx, row: Row, language: Language): string[] {
  const lines = plain(row.cells.at(-2)!).split('\n');
  const sentence = lines.find((line) => /^(vt1|0x)\w{40} [^→]/.test(line)) ?? '';
  const shown = lines.flatMap((line) => /^[^→]+ → .+? [\d.]+ \S+/.exec(line) ?? []);
  const payments = tx.payments.filter(({ reason }) => reason !== 'burn');
  const wanted = payments.slice(0, LISTED_IN_PAGES).map((one) =>
    `${partyOf(one.from, language)} → ${partyOf(one.to, language)} ${sumOf(one)}`);
  const isSaid = shown.length === 0 && wanted.length === 1;
  const more = WORDS[language].more.replace('#', String(payments.length - LISTED_IN_PAGES));
  // A list cuts long references and joins their lines.
  const written = writtenIn(tx)
    .map((one) => [...one].slice(0, 80).join('').replace(/\s+/g, ' ').trim());
  return about(tx,
    same('the row', row.id, tx.id),
    checkSentence(tx, sentence, language),
    isSaid ? checkSaid(tx, sentence) : same('the payments', shown, wanted),
    payments.length > LISTED_IN_PAGES ? has('count', lines.at(-1)!, more) : [],
    checkBadge(tx, row.badge, language),
    checkWords(chain, row.cells.join('\n'), language, written));
}

export function checkDetails(chain: Chain, tx: Tx, view: View): string[] {
  const { language, facts } = view;
  const shown = view.payments.map(({ cells: [from, to, , sum] }) => [from, to, plain(sum!)]);
  const wanted = tx.payments.slice(0, 256).map((one) =>
    [partyOf(one.from, language), partyOf(one.to, language), sumOf(one)]);
  const words = UNITLESS.includes(tx.kind) ? view.words.replace(UNITLESS_LABEL, '') : view.words;
  const fee = plain(facts[WORDS[language].fee] ?? '');
  // The state of longer work stands above the proven facts.
  const result = facts[WORDS[language].result] ?? '';
  const isStep = result === WORDS[language].executed && tx.code === 'done';
  return about(tx,
    same('the page', view.heading, tx.id),
    checkSentence(tx, view.sentence, language),
    same('the payments', shown, wanted),
    same('the fee', fee, feeOf(tx)?.sum ?? `0 ${fee.split(' ')[1]}`),
    isStep && !view.state && !tx.isRefunded ? []
      : checkBadge(tx, isStep ? view.state : result, language),
    checkWords(chain, words, language, [...writtenIn(tx), ...tx.refusal ? [tx.refusal] : []]));
}

/** The newest page of an account's statement in the token. */
export function checkStatement(chain: Chain, account: string, view: View): string[] {
  const { statement, language } = view;
  const wanted = chain.postings.filter(({ asset }) => asset === TOKEN).flatMap((one) => [
    ...one.from === account ? [{ ...one, amount: `−${one.amount}`, other: one.to }] : [],
    ...one.to === account ? [{ ...one, amount: `+${one.amount}`, other: one.from }] : [],
  ]).reverse().slice(0, STATEMENT_ROWS);
  const wrong = same(`the statement of ${account} has`,
    statement.map(({ id, cells }) => [id, plain(cells[3]!)]),
    wanted.map(({ tx, amount }) => [tx ?? '', amount]));
  return wrong.length > 0 ? wrong : statement.flatMap(({ id, cells }, i) => {
    const { other, reason } = wanted[i]!;
    const tx = chain.txs.get(id);
    if (!tx) return [];
    const isFirst = statement.findIndex((row) => row.id === id) === i;
    return about(tx,
      isFirst ? checkSentence(tx, cells[1]!.split('\n')[1] ?? '', language) : [],
      // The other side of a transfer between chains is on another chain than its posting's.
      reason === 'move' ? [] : same('the party', cells[2], partyOf(other, language)),
      checkWords(chain, cells.join('\n'), language, writtenIn(tx)));
  });
}

function commandLines(text: string) {
  const unnamed = SYSTEM_NAMES.reduce((rest, name, i) =>
    rest.replaceAll(new RegExp(`(?<= (from|to) )${name}(?= (to |\\())`, 'g'),
      formatAddress(new Uint8Array(21).with(-1, i))), text);
  const lines = canonical(plain(unnamed)).split('\n').map((line) => line.trim());
  const payments = lines.flatMap((line) => /^[\d.]+ \S+ from \w+ to \w+ \(\w+/.exec(line) ?? []);
  return { first: lines[0]!, lines, payments };
}

const commandLine = (one: Posting) => `${sumOf(one)} from ${one.from} to ${one.to} (${one.reason}`;

export function checkCommandShow(chain: Chain, tx: Tx, output: string): string[] {
  const account = output.split('\n\ntransaction ')[0]!;
  const { first, lines, payments } = commandLines(account);
  const fee = feeOf(tx);
  return about(tx,
    checkSentence(tx, first, 'en'),
    same('the payments', payments, tx.payments.slice(0, 256).map(commandLine)),
    fee ? has('fee', lines.join('\n'), `\n${fee.sum} from ${fee.payer} (fee)`) : [],
    same('the result', /^receipt +(\w+)/m.exec(output)?.[1], tx.code),
    checkWords(chain, [first, ...payments.map((one) => one.split('(')[0])].join('\n'), 'en'),
  ).map((problem) => `tx show: ${problem}`);
}

export function checkCommandList(chain: Chain, tx: Tx, row: string): string[] {
  const { first, payments } = commandLines(row);
  const [, , kind, result = '', ...rest] = first.split(/  +/);
  const sentence = rest.join('  ');
  const states = tx.isRefunded ? ['Refunded'] : WORDS.en.done;
  const results = tx.code === 'done' ? states.map((one) => one.toLowerCase()) : [tx.code];
  const isSaid = payments.length === 0 && tx.payments.length > 0;
  return about(tx,
    same('the kind', kind, tx.kind),
    results.includes(result) ? [] : [`the result "${result}" for the code ${tx.code}`],
    checkSentence(tx, sentence, 'en'),
    isSaid ? checkSaid(tx, sentence) : same('the payments', payments.slice(0, LISTED_BY_NODE),
      tx.payments.slice(0, LISTED_BY_NODE).map(commandLine)),
    checkWords(chain, sentence, 'en'),
  ).map((problem) => `tx list: ${problem}`);
}
