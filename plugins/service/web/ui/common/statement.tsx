// SPDX-License-Identifier: Apache-2.0
// An account's statement for one asset and period, as the wallet and the explorer show it.
import { GAS, TOKEN } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { labelOf, type NamedAsset } from './assets.js';
import { Button, Card, Field } from './controls.js';
import { heldOf, holdText } from './holds.js';
import {
  farEndOf, gapOf, loadPostedAssets, loadStatementPage, loadWholeStatement, referenceOf,
  statementCsv, type PostedAsset, type Selection, type StatementData, type StatementEntry,
} from './journal.js';
import { ErrorNotice, Loaded, Notice } from './notices.js';
import { Sentence, useOutcomes } from './outcome.js';
import { ProcessBadge } from './process.js';
import { useQuery, useTask } from './query.js';
import { href, navigate, useRoute } from './router.js';
import { saveFile } from './save.js';
import { partyLabel, reasonLabel, t } from './statement-strings.js';
import { Facts, Table } from './tables.js';
import { Amount, formatNumber, Time, UserText } from './values.js';

const CSV_ENTRIES_MAX = 100_000;
const PRINT_ENTRIES_MAX = 5000;

interface Renderers {
  /** Shows an address. `full` is for paper, where nothing can be looked up. */
  party: (address: string, full: boolean) => ComponentChildren;
  /** Links a label to a transaction. */
  link: (id: string, label: string) => ComponentChildren;
}

interface StatementProps extends Renderers {
  chain: string;
  address: string;
  /** The statement is loaded again when this changes. */
  refresh: unknown;
  /** What follows the statement, and is shown even if the node has none. */
  children: (isUnavailable: boolean) => ComponentChildren;
}

interface EntriesProps extends Renderers {
  selection: Selection;
  entries: readonly StatementEntry[];
  isPaper?: boolean;
}

function Entries({ selection: { chain }, entries, party, link, isPaper = false }: EntriesProps) {
  const outcomes = useOutcomes(chain, isPaper ? [] : entries.map(({ tx }) => tx));
  const reason = (entry: StatementEntry) => {
    const { tx } = entry;
    const far = farEndOf(entry);
    const label = reasonLabel(far?.reason ?? entry.reason);
    const reference = far ? far.number && t('moveNumber', far) : referenceOf(entry);
    // One transaction may have several rows, and only the first tells what it did.
    const outcome = tx && entries.find((one) => one.tx === tx) === entry && outcomes?.get(tx);
    return (
      <>
        {tx && !isPaper ? link(tx, label) : label}
        {outcome && <>
          {' '}{outcome.may_be_step && <ProcessBadge chain={chain} id={tx} />}
          <div class="small"><Sentence outcome={outcome} party={(one) => party(one, false)} /></div>
        </>}
        {reference && <div class="muted small"><UserText text={reference} /></div>}
      </>
    );
  };
  const other = (entry: StatementEntry) => {
    const { counterparty, reason } = entry;
    const far = farEndOf(entry);
    if (far) {
      const place = <div class="muted small"><UserText text={t('onChain', far)} /></div>;
      return <>{far.party && party(far.party, isPaper)}{place}</>;
    }
    if (reason === 'move') return t('otherChain');
    return /^v[ts]1/.test(counterparty) ? party(counterparty, isPaper) : partyLabel(counterparty);
  };
  const signed = ({ amount }: StatementEntry) => amount.startsWith('-')
    ? <Amount value={amount.replace('-', '−')} />
    : <span class="credit"><Amount value={`+${amount}`} /></span>;
  return (
    <Table label={t('statement')} rows={entries} empty={t('noEntries')}
      rowKey={({ height, number, units }) => `${height}/${number}/${units}`} columns={[
        { title: t('time'), cell: ({ time_ms }) => <Time ms={time_ms} /> },
        { title: t('reason'), cell: reason },
        { title: t('counterparty'), cell: other },
        { title: t('amount'), cell: signed, isNumeric: true },
        { title: t('balance'), cell: ({ balance }) => <Amount value={balance} />, isNumeric: true },
      ]} />
  );
}

function Balances({ data }: { data: StatementData }) {
  const { opening, closing } = data;
  const symbol = labelOf(data);
  const gap = gapOf(data);
  const held = heldOf(data.holds, data.asset);
  return (
    <>
      <dl class="statement-balances">
        <div><dt>{t('opening')}</dt><dd><Amount value={opening} symbol={symbol} /></dd></div>
        <div><dt>{t('closing')}</dt><dd><Amount value={closing} symbol={symbol} /></dd></div>
        {held && (
          <div>
            <dt>{holdText('heldNow')}</dt>
            <dd>{!data.holds?.isComplete && '≥ '}<Amount value={held} symbol={symbol} /></dd>
          </div>
        )}
      </dl>
      {gap && <Notice>{gap}</Notice>}
      {data.holdsNotice && <Notice>{data.holdsNotice}</Notice>}
    </>
  );
}

/** Anybody can register any symbol, so an issued asset is named with its id. */
function assetLabel(named: NamedAsset & { asset: string }, digits: number) {
  const [{ asset }, label] = [named, labelOf(named)];
  return asset === TOKEN || asset === GAS ? label : `${label} (${asset.slice(0, digits)})`;
}

/** It is invisible on the screen. Until it is printed, the browser prints nothing else. */
function Printout(props: Renderers & { selection: Selection; data: StatementData }) {
  const { selection: { chain, firstDay, lastDay }, data, party } = props;
  const [printed, setPrinted] = useState<StatementData>();
  useEffect(() => {
    const end = () => setPrinted(data);
    addEventListener('afterprint', end);
    print();
    return () => removeEventListener('afterprint', end);
  }, [data]);
  return printed === data ? null : (
    <article class="printout">
      <h1>{t('statement')}</h1>
      <Facts items={[
        [t('account'), party(data.address, true)],
        [t('chain'), chain],
        [t('asset'), <UserText text={assetLabel(data, 64)} />],
        [t('firstDay'), firstDay || t('noLimit')],
        [t('lastDay'), lastDay || t('noLimit')],
        [t('zone'), Intl.DateTimeFormat().resolvedOptions().timeZone],
        [t('asOf'), formatNumber(data.height)],
      ]} />
      <Balances data={data} />
      <Entries {...props} entries={data.entries} isPaper />
    </article>
  );
}

/** Give it a key that changes with the selection. That also cancels a download. */
function Period(props: Renderers & { selection: Selection; refresh: unknown }) {
  const { selection, refresh } = props;
  const [pages, setPages] = useState<string[]>([]);
  const [controller] = useState(() => new AbortController());
  useEffect(() => () => controller.abort(), []);
  const page = pages.at(-1);
  const query = useQuery((signal) => loadStatementPage(selection, page, signal), [page], refresh);
  const printing =
    useTask(() => loadWholeStatement(selection, PRINT_ENTRIES_MAX, controller.signal));
  const saving = useTask(async () => {
    const data = await loadWholeStatement(selection, CSV_ENTRIES_MAX, controller.signal);
    const { chain, address, firstDay, lastDay } = selection;
    const name = [chain, address, labelOf(data), firstDay, lastDay].filter(Boolean).join('-');
    saveFile(`${name}.csv`, statementCsv(selection, data), 'text/csv');
  });
  return (
    <>
      <Loaded query={query}>{(data) => (
        <>
          <Balances data={data} />
          <Entries {...props} entries={data.entries} />
          <ErrorNotice error={saving.error ?? printing.error} />
          <div class="row between statement-actions">
            <div class="row">
              <Button icon="download" isBusy={saving.isBusy} onClick={() => saving.run()}>
                {t('download')}
              </Button>
              <Button isBusy={printing.isBusy} onClick={() => printing.run()}>{t('print')}</Button>
            </div>
            <PageButtons cursors={pages} next={data.next} onCursors={setPages} />
          </div>
        </>
      )}</Loaded>
      {printing.outcome && <Printout {...props} data={printing.outcome.value} />}
    </>
  );
}

/** Pages through a list that begins with the newest. `cursors` lead to the page on display. */
export function PageButtons(
  props: { cursors: string[]; next?: string | null; onCursors: (cursors: string[]) => void },
) {
  const { cursors, next, onCursors } = props;
  return !next && cursors.length === 0 ? null : (
    <div class="row end">
      <Button disabled={cursors.length === 0} onClick={() => onCursors(cursors.slice(0, -1))}>
        {t('newer')}
      </Button>
      <Button disabled={!next} onClick={() => onCursors([...cursors, next!])}>{t('older')}</Button>
    </div>
  );
}

/** The asset and the period are part of the URL. */
function Chooser(props: StatementProps & { assets: PostedAsset[] }) {
  const { chain, address, assets } = props;
  const { path, query } = useRoute();
  const bind = (name: string, initial = '') => ({
    value: query.get(name) || initial,
    onValue: (value: string) => navigate(
      href(path, { ...Object.fromEntries(query), [name]: value || undefined }), { replace: true }),
  });
  const [asset, first, last] = [bind('asset', TOKEN), bind('first'), bind('last')];
  const selection =
    { chain, address, asset: asset.value, firstDay: first.value, lastDay: last.value };
  const options = assets.map((one) => [one.asset, assetLabel(one, 8)] as const);
  if (!options.some(([id]) => id === asset.value)) options.push([asset.value, asset.value]);
  return (
    <>
      <div class="grid statement-choice">
        <Field label={t('asset')} options={options} {...asset} />
        <Field label={t('firstDay')} type="date" max="9999-12-31" {...first} />
        <Field label={t('lastDay')} type="date" max="9999-12-31" {...last} />
      </div>
      <Period key={JSON.stringify(selection)} {...props} selection={selection} />
    </>
  );
}

export function Statement(props: StatementProps) {
  const { chain, address, refresh, children } = props;
  const query =
    useQuery((signal) => loadPostedAssets(chain, address, signal), [chain, address], refresh);
  return (
    <>
      <Card title={t('statement')} flush>
        <Loaded query={query}>{(assets) => typeof assets === 'string'
          ? <Notice title={t('unavailable')}>{t(assets)}</Notice>
          : <Chooser {...props} assets={assets} />}
        </Loaded>
      </Card>
      {children(typeof query.data === 'string')}
    </>
  );
}
