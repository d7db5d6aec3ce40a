// SPDX-License-Identifier: Apache-2.0
// The provider's staff attests the figures of those who have consented, and erases old records.
// It writes the same files as provider/provider.py.
/** @import { Figures, Status } from './model.js' */
import { button, faint, form, h, paged, t, table } from './kit.js';
import { empty, section } from './parts.js';
import { fileId, hex, readButton, readerKeyButton } from './record.js';
import { columns } from './texts.js';
import { date, PAGE, records, toCents, world } from './world.js';

/** A stored file's size is public, so each is padded to a multiple of this. */
const PADDING = 4096;
const RENT_DAYS = 365;

/** @param {bigint} value @param {bigint[]} bounds The least values of the bands 1, 2 and 3. */
const band = (value, bounds) => bounds.filter((least) => value >= least).length;

/**
 * The bounds are those of provider/people.py. Money is in hundredths.
 * @param {bigint} income @param {bigint} months @param {bigint} debt @param {bigint} missed
 * @returns {Figures}
 */
function bandsOf(income, months, debt, missed) {
  if (months < 0n || missed < 0n) throw new Error(t('No figure is negative.', '数值不能为负。'));
  const share = income > 0n ? 100n * debt / income : 100n * debt;
  return {
    income: band(income, [400_000n, 800_000n, 2_000_000n]),
    employment: band(months, [6n, 24n, 60n]),
    debt: band(share, [10n, 30n, 50n]),
    missed: band(missed, [1n, 2n, 4n]),
  };
}

/** @param {object} content */
function padded(content) {
  const data = new TextEncoder().encode(JSON.stringify(content));
  const bytes = new Uint8Array(Math.ceil(data.length / PADDING) * PADDING).fill(' '.charCodeAt(0));
  bytes.set(data);
  return bytes;
}

/** The person, or an earlier attempt, may have erased it already. @param {Uint8Array} file */
async function erase(file) {
  if (!(await vtchain.fileInfo(hex(file))).isErased) await vtchain.erase(hex(file));
}

/** The record is encrypted for the provider and for the borrower. @param {string} borrower */
async function requireReaders(borrower) {
  if (!(await vtchain.readerKey(await vtchain.connect()))) {
    throw new Error(t('First close this form and press “Turn on reading of records” yourself.',
      '请先关闭此表单，并点击“开通记录查阅”为您自己的账户开通。'));
  }
  if (!(await vtchain.readerKey(borrower))) {
    throw new Error(t('The borrower must first turn on reading of records.', '借款人须先开通记录查阅。'));
  }
}

/** @param {string} account @param {bigint} since @param {Uint8Array | null} old */
function attestForm(account, since, old) {
  const labels = columns();
  return form(t('Attest the figures', '出具信用记录'), [
    {
      label: labels.name,
      hint: old ? t('This erases the present record, and ends all grants to read it.',
        '这将删除现有记录，并终止其全部查阅授权。') : undefined,
    },
    { label: labels.id_number, hint: t('Compare both with the person’s papers.', '请核对本人证件。') },
    { label: labels.monthly_income, type: 'decimal' },
    { label: labels.months_employed, type: 'integer' },
    { label: labels.monthly_debt, type: 'decimal' },
    { label: labels.missed_payments, type: 'integer' },
  ], async (name, number, income, months, debt, missed) => {
    const figures = bandsOf(toCents(income), months, toCents(debt), missed);
    await requireReaders(account);
    const record = {
      account, name, id_number: number, monthly_income: income, months_employed: String(months),
      monthly_debt: debt, missed_payments: String(missed),
    };
    const content = padded({ record, consent: Number(since), replaces: old && hex(old) });
    const id = await vtchain.upload(content, { private: true, subject: account, days: RENT_DAYS });
    // The contract remembers one file, so the old one must be gone before it is replaced.
    if (old) await erase(old);
    return records.call('attest', account, fileId(id), figures);
  }, old ? '' : 'main');
}

/** @param {string} account @param {Status} status */
function row(account, { consent, file }) {
  const name = h('code', {}, account);
  if (!consent) {
    const forget = async () => {
      if (file) await erase(file);
      return records.call('forget', account);
    };
    return [name, t('Consent withdrawn', '已撤回同意'), button(t('Erase the record', '删除记录'), forget)];
  }
  const { attestation, since } = consent;
  const until = attestation && date(attestation.expires);
  return [
    name,
    until ? t(`Valid until ${until}`, `有效期至 ${until}`) : t('Waits for a record', '等待出具记录'),
    h('footer', {}, attestForm(account, since, file), file && readButton(async () => file)),
  ];
}

/** @param {string} me */
export async function providerView(me) {
  const [providers, turnOn, { rows: people, more }] = await Promise.all([
    records.ask('providers'), readerKeyButton(),
    paged('subjects', PAGE, (/** @type {string[]} */ known) =>
      records.ask('subjectsOf', me, known.at(-1) ?? null)),
  ]);
  const rows = await Promise.all(people.map(async (account) =>
    row(account, await records.ask('status', me, account))));
  return section(t('People who have consented', '已授权的借款人'), turnOn,
    world.roles.includes('provider') && !providers.some(({ address }) => address === me)
      && faint(t('The operator has not listed you as a provider yet.', '运营方尚未将您登记为征信机构。')),
    rows.length === 0 ? empty(t('Nobody has given you consent yet.', '尚无人向您授权。'))
      : table([t('Account', '账户'), t('Record', '信用记录'), t('Actions', '操作')], rows),
    more);
}
