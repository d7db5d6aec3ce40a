// SPDX-License-Identifier: Apache-2.0
import {
  decodeRecord, fromHex, type ApiChainEpochsResult2ItemsItem as Epoch, type ApiChainStatusResult,
} from '@vtchain/client';
import { Reader } from '@vtchain/client/bytes';
import {
  Badge, Card, client, consensusName, Facts, formatNumber, Heading, href, Loaded, Notice, Table,
  Time, UserText,
} from '../common/index.js';
import { blockAt, paged, PAGE_SIZE, useLive, useStatus } from './data.js';
import {
  BlockLink, Pager, Sections, useNumericFrom, type ChainProps, type ViewProps,
} from './parts.js';
import { stateLabel, t } from './strings.js';

/** The name under which a switch changes the rules and keeps the consensus. */
const AMENDMENT = 'rules';

interface Entry {
  epoch: Epoch;
  before?: Epoch;
  timeMs?: number;
  /** What the switch that began the epoch has set. */
  change?: { isAmendment: boolean; options: string };
}

export function Timeline({ chain, id: tab }: ViewProps) {
  const { data: status } = useStatus(chain);
  return (
    <>
      <Heading title={t('timeline')} subtitle={t('timelineHelp')} />
      {status && <PendingSwitch chain={chain} status={status} />}
      <Sections path={[chain, 'timeline']} tab={tab} views={{
        changes: () => <Epochs chain={chain} />,
        parameters: () => <Parameters chain={chain} />,
      }} />
    </>
  );
}

export function PendingSwitch({ chain, status }: ChainProps & { status: ApiChainStatusResult }) {
  if (!status.switch) return null;
  const { to, at, phase, ready, of } = status.switch;
  const values = { height: formatNumber(at), to: consensusName(to), ready, of };
  return (
    <Notice title={t(to && to !== AMENDMENT ? 'pendingSwitch' : 'pendingChange', values)}>
      {stateLabel(phase)} · {t('readiness', values)} ·{' '}
      <a href={href([chain, 'timeline', 'parameters'])}>{t('parameters')}</a>
    </Notice>
  );
}

function changeOf(handoff: string): Entry['change'] {
  const { engine, options } = decodeRecord('tx_switch', new Reader(fromHex(handoff)).sized());
  return { isAmendment: engine === AMENDMENT, options: new TextDecoder().decode(options).trim() };
}

async function loadEpochs(chain: string, before: number | undefined, signal: AbortSignal) {
  // One more than the page shows tells what the oldest of them has changed.
  const params = { before, count: PAGE_SIZE + 1 };
  const { items } = paged(await client(chain).call('chain.epochs', params, { signal }));
  const shown = items.slice(-PAGE_SIZE);
  const oldest = Number(shown[0]?.epoch ?? 0);
  const range = { first: Math.max(oldest, 1), count: PAGE_SIZE };
  const borders = await client(chain).call('chain.borders', range, { signal });
  const entries = await Promise.all(shown.map(async (epoch): Promise<Entry> => {
    const border = borders.find((one) => one.epoch === epoch.epoch);
    const last = await blockAt(chain, Number(epoch.start_height) - 1, signal);
    const before = items[items.indexOf(epoch) - 1];
    return { epoch, before, timeMs: last?.time_ms, change: border && changeOf(border.handoff) };
  }));
  return { entries: entries.reverse(), next: oldest > 0 ? oldest : null };
}

function Epochs({ chain }: ChainProps) {
  const from = useNumericFrom();
  const query = useLive(chain, (signal) => loadEpochs(chain, from, signal), from);
  return (
    <Loaded query={query}>{({ entries, next }) => (
      <>
        <ol class="timeline">
          {entries.map((entry) =>
            <li key={entry.epoch.epoch}><Change chain={chain} {...entry} /></li>)}
        </ol>
        <Pager next={next} />
      </>
    )}</Loaded>
  );
}

function titleOf({ epoch, before, change }: Entry): string {
  const to = consensusName(epoch.engine);
  if (!before) return t('began', { to });
  if (epoch.recovered) return t('recovered');
  const from = consensusName(before.engine);
  if (from !== to) return t('switched', { from, to });
  if (before.rules !== epoch.rules) return t('upgraded', { from: before.rules, to: epoch.rules });
  if (change?.isAmendment) return t('amended');
  return t(String(before.members) === String(epoch.members) ? 'newEpoch' : 'newValidators');
}

function Change({ chain, ...entry }: ChainProps & Entry) {
  const { epoch, before, timeMs, change } = entry;
  const left = before?.members.filter((name) => !epoch.members.includes(name)) ?? [];
  const member = (name: string) =>
    <Badge tone={before?.members.includes(name) === false ? 'good' : 'neutral'}>{name}</Badge>;
  return (
    <Card title={titleOf(entry)} actions={<Badge tone="info">{t('epoch')} {epoch.epoch}</Badge>}>
      <Facts items={[
        [t('firstBlock'), <>
          <BlockLink chain={chain} height={epoch.start_height} />{' '}
          {timeMs !== undefined && <span class="muted">· <Time ms={timeMs} /></span>}
        </>],
        [t('consensus'), `${consensusName(epoch.engine)} · ${t('ruleVersion')} ${epoch.rules}`],
        [t('validators'), <div class="row">{epoch.members.map(member)}</div>],
        left.length > 0 && [t('leftValidators'), left.join(', ')],
        !!change?.options && [t('settings'), <pre><UserText text={change.options} /></pre>],
      ]} />
    </Card>
  );
}

function Parameters({ chain }: ChainProps) {
  const query = useLive(chain, (signal) => client(chain).call('chain.params', {}, { signal }));
  return (
    <Card flush>
      <Loaded query={query}>{({ parameters, pending }) => {
        const proposed = new Map(pending?.changes.map(({ name, value }) => [name, value]));
        const added = pending?.changes.filter(({ name }) =>
          !parameters.some((p) => p.name === name));
        const rows = [...(added ?? []).map((row) => ({ ...row, value: '' })), ...parameters];
        return (
          <Table label={t('parameters')} rows={rows} columns={[
            { title: t('name'), cell: ({ name }) => <code><UserText text={name} /></code> },
            { title: t('value'), cell: ({ name, value }) => <>
              <UserText text={value} />
              {(proposed.get(name) ?? value) !== value && (
                <> → <mark><UserText text={proposed.get(name) || t('none')} /></mark></>
              )}
            </> },
            { title: t('changeable'), cell: ({ governed }) =>
              t(governed ? 'byGovernors' : 'fixed') },
          ]} />
        );
      }}</Loaded>
    </Card>
  );
}
