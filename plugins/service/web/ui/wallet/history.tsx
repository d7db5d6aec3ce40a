// SPDX-License-Identifier: Apache-2.0
// The statement has the money. The list below it also has what failed or moved none.
import { AccessError, type ApiTxListResultTxsItem as Entry } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Badge,
  BriefOutcome,
  Card,
  client,
  Heading,
  kindTitle,
  Loaded,
  receiptLabel,
  Result,
  Table,
  Time,
  useQuery,
  useStore,
  withoutRepeatedReports,
} from '../common/index.js';
import { PageButtons, Statement } from '../common/statement.js';
import { clock, type Chain } from './chains.js';
import { ChainField, ExplorerLink, namedParty, Party, useChain, type ViewProps } from './parts.js';
import { t } from './strings.js';

const PAGE = 25;

function What({ chain, entry: { tx, outcome } }: { chain: Chain; entry: Entry }) {
  return (
    <>
      <ExplorerLink chain={chain} id={tx.id}>
        {kindTitle(tx.kind, 'act' in tx ? tx.act : undefined)}
      </ExplorerLink>
      {outcome && <div><BriefOutcome outcome={outcome} party={namedParty} /></div>}
    </>
  );
}

function resultOf(chain: Chain, { receipt, tx, outcome }: Entry) {
  if (!receipt) return null;
  if (receipt.code === 'done') {
    const badge = <Badge tone="good">{t('succeeded')}</Badge>;
    return <Result chain={chain.name} id={tx.id} outcome={outcome}>{badge}</Result>;
  }
  return (
    <>
      <Badge tone="danger">{t('failed')}</Badge>
      <div class="muted small">{receiptLabel(receipt.code)}</div>
    </>
  );
}

function Transactions(props: { chain: Chain; address: string; hasNoStatement: boolean }) {
  const { chain, address, hasNoStatement } = props;
  const [cursors, setCursors] = useState<string[]>([]);
  const before = cursors.at(-1);
  const page = useQuery(
    () => client(chain.name).call('tx.list', { address, before, count: PAGE }),
    [before],
    useStore(clock),
  );
  // The statement's notice already names the role that the node lacks.
  if (hasNoStatement && page.error instanceof AccessError) return null;
  return (
    <>
      <Card title={t('transactions')} flush>
        <Loaded query={page}>
          {({ txs }) => (
            <Table
              label={t('transactions')}
              rows={withoutRepeatedReports(txs)}
              rowKey={({ tx }) => tx.id}
              empty={t('noHistory')}
              columns={[
                { title: t('time'), cell: ({ time_ms }) => <Time ms={time_ms} /> },
                { title: t('transaction'), cell: (entry) => <What chain={chain} entry={entry} /> },
                { title: t('result'), cell: (entry) => resultOf(chain, entry) },
              ]}
            />
          )}
        </Loaded>
      </Card>
      <PageButtons cursors={cursors} next={page.data?.next} onCursors={setCursors} />
    </>
  );
}

export function HistoryView({ account: { address }, chains }: ViewProps) {
  const chain = useChain(chains);
  return (
    <>
      <Heading title={t('history')}>
        <ChainField chains={chains} />
      </Heading>
      <Statement
        key={chain.id}
        chain={chain.name}
        address={address}
        refresh={useStore(clock)}
        party={(other, full) => <Party address={other} full={full} />}
        link={(id, label) => <ExplorerLink chain={chain} id={id}>{label}</ExplorerLink>}>
        {(isUnavailable) => (
          <Transactions chain={chain} address={address} hasNoStatement={isUnavailable} />
        )}
      </Statement>
    </>
  );
}
