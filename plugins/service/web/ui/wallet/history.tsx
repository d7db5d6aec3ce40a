// SPDX-License-Identifier: Apache-2.0
import { type ApiTxListResultTxsItem as Entry } from '@vtchain/client';
import { useState } from 'preact/hooks';
import {
  Amount,
  Badge,
  Button,
  Card,
  client,
  Heading,
  kindTitle,
  Loaded,
  Table,
  Time,
  useAsset,
  useQuery,
  UserText,
  useStore,
} from '../common/index.js';
import { canonical } from './accounts.js';
import { clock, type Chain } from './chains.js';
import { AssetId, ChainField, ExplorerLink, Party, useChain, type ViewProps } from './parts.js';
import { t } from './strings.js';

const PAGE = 25;
/** Kinds whose amount does not leave their sender. */
const NOT_DEBITS = ['asset_issue', 'unstake', 'invoice_create', 'report_deposit'];

interface RowProps {
  chain: Chain;
  address: string;
  entry: Entry;
}

function counterpart({ address, entry: { tx } }: RowProps): string | undefined {
  if (canonical(tx.sender) !== address) return tx.sender;
  const { to, candidate, contract } = tx as { to?: string; candidate?: string; contract?: string };
  // The field `to` of a switch names a consensus plugin.
  return tx.kind === 'switch' ? undefined : (to ?? candidate ?? contract ?? undefined);
}

/** Whether the amount came in, went out, or did neither. */
function signOf({ address, entry: { tx, receipt } }: RowProps): '+' | '−' | '' {
  const isSender = canonical(tx.sender) === address;
  const isRecipient = tx.kind !== 'move' && 'to' in tx && canonical(tx.to!) === address;
  const isDebited = isSender && !NOT_DEBITS.includes(String(tx.kind));
  if (receipt?.code !== 'done' || isRecipient === isDebited) return '';
  return isRecipient ? '+' : '−';
}

function Sum(props: RowProps & { asset: string; amount: string }) {
  const {
    chain,
    asset,
    amount,
    entry: { receipt },
  } = props;
  const symbol = useAsset(chain.name, asset)?.symbol;
  const sign = signOf(props);
  return (
    <>
      <b class={sign === '+' ? 'credit' : undefined}>
        {sign}
        <Amount value={amount} symbol={symbol} />
      </b>
      <AssetId chain={chain} asset={asset} />
      {Number(receipt?.burned) > 0 && (
        <div class="muted small">{t('ofWhichBurnt', { amount: receipt!.burned })}</div>
      )}
    </>
  );
}

function What({ chain, entry: { tx, receipt } }: RowProps) {
  return (
    <>
      <ExplorerLink chain={chain} id={tx.id}>
        {kindTitle(tx.kind, 'act' in tx ? tx.act : undefined)}
      </ExplorerLink>
      {receipt && receipt.code !== 'done' && (
        <>
          {' '}
          <Badge tone="danger">{t('failed')}</Badge>
        </>
      )}
      {'memo' in tx && tx.memo && (
        <div class="muted small">
          <UserText text={tx.memo} />
        </div>
      )}
    </>
  );
}

function History({ chain, address }: Omit<RowProps, 'entry'>) {
  const [cursors, setCursors] = useState<string[]>([]);
  const before = cursors.at(-1);
  const page = useQuery(
    () => client(chain.name).call('tx.list', { address, before, count: PAGE }),
    [before],
    useStore(clock),
  );
  const party = (entry: Entry) => {
    const other = counterpart({ chain, address, entry });
    return other && <Party address={other} />;
  };
  const sum = (entry: Entry) => {
    const { asset, amount } = entry.tx as { asset?: string; amount?: string };
    return (
      asset &&
      Number(amount) > 0 && (
        <Sum chain={chain} address={address} entry={entry} asset={asset} amount={amount!} />
      )
    );
  };
  const next = page.data?.next;
  return (
    <>
      <Card flush>
        <Loaded query={page}>
          {({ txs }) => (
            <Table
              label={t('history')}
              rows={txs}
              rowKey={({ tx }) => tx.id}
              empty={t('noHistory')}
              columns={[
                { title: t('time'), cell: ({ time_ms }) => <Time ms={time_ms} /> },
                {
                  title: t('transaction'),
                  cell: (entry) => <What chain={chain} address={address} entry={entry} />,
                },
                { title: t('counterpart'), cell: party },
                { title: t('amount'), cell: sum, isNumeric: true },
              ]}
            />
          )}
        </Loaded>
      </Card>
      {(next || before) && (
        <div class="row end">
          <Button disabled={!before} onClick={() => setCursors(cursors.slice(0, -1))}>
            {t('newer')}
          </Button>
          <Button disabled={!next} onClick={() => setCursors([...cursors, next!])}>
            {t('older')}
          </Button>
        </div>
      )}
    </>
  );
}

export function HistoryView({ account, chains }: ViewProps) {
  const chain = useChain(chains);
  return (
    <>
      <Heading title={t('history')}>
        <ChainField chains={chains} />
      </Heading>
      <History key={chain.id} chain={chain} address={account.address} />
    </>
  );
}
