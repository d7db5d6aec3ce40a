// SPDX-License-Identifier: Apache-2.0
// Shows and completes transfers between chains.
import { InputError } from '@vtchain/client';
import { useEffect, useState } from 'preact/hooks';
import {
  Amount,
  Badge,
  Button,
  Card,
  labelOf,
  Notice,
  Table,
  useQuery,
  useStore,
  useTask,
} from '../common/index.js';
import { canonical, keyAccounts, signerOf } from './accounts.js';
import { clock, refresh, type Chain } from './chains.js';
import { attestationRequest, finishMove, loadMoves, type Move } from './moves.js';
import { Party, Problem } from './parts.js';
import { ReviewDialog } from './review.js';
import { t } from './strings.js';
import { useContents, type KeyAccount } from './vault.js';

const TONES = {
  pending: 'info',
  overdue: 'warning',
  arrived: 'good',
  returned: 'warning',
} as const;

interface SequelProps {
  from: Chain;
  destination: Chain;
  account: KeyAccount;
  /** The sender and the deadline tell this transfer from others. */
  sender: string;
  deadline: number;
}

/** Finishes a transfer once the validators have been asked to attest it. */
export function MoveSequel({ from, destination, account, sender, deadline }: SequelProps) {
  const task = useTask(async () => {
    const moves = await loadMoves(from, destination, sender);
    const move = moves.find(({ until_ms }) => Number(until_ms) === deadline);
    if (!move) throw new InputError(t('moveSlow'));
    return finishMove(move, signerOf(account)).finally(refresh);
  });
  useEffect(() => void task.run(), []);
  if (task.error) return <Problem error={task.error} />;
  if (!task.outcome)
    return (
      <Notice>
        <span class="spinner" /> {t('delivering')}
      </Notice>
    );
  return task.outcome.value === 'returned' ? (
    <Notice tone="warning" title={t('notArrivedOn', { chain: destination.name })}>
      {t('returnedHelp', { chain: from.name })}
    </Notice>
  ) : (
    <Notice tone="good" title={t('arrivedOn', { chain: destination.name })} />
  );
}

function FinishDialog(props: { move: Move; account: KeyAccount; onClose: () => void }) {
  const { move, account, onClose } = props;
  const { from, destination, sender, until_ms } = move;
  const sequel = (
    <MoveSequel
      from={from}
      destination={destination}
      account={account}
      sender={canonical(sender)}
      deadline={Number(until_ms)}
    />
  );
  return (
    <ReviewDialog
      {...attestationRequest(move)}
      chains={[from, destination]}
      account={account}
      note={t(move.state === 'overdue' ? 'refundNote' : 'moveNote')}
      sequel={sequel}
      onClose={onClose}
    />
  );
}

export function MoveList({ links, address }: { links: [Chain, Chain][]; address: string }) {
  const own = keyAccounts(useContents());
  // Any key can complete a transfer, also that of a watched or a multi-signature account.
  const helper = own.find((account) => account.address === address) ?? own[0];
  const moves =
    useQuery(
      async () => {
        const lists = await Promise.all(links.map(([from, to]) => loadMoves(from, to, address)));
        return lists.flat().sort((a, b) => Number(b.until_ms) - Number(a.until_ms));
      },
      [address, links.length],
      useStore(clock),
    ).data ?? [];
  const [chosen, choose] = useState<Move>();
  const state = (move: Move) => (
    <div class="row end">
      <Badge tone={TONES[move.state]}>{t(move.state)}</Badge>
      {helper && (move.state === 'pending' || move.state === 'overdue') && (
        <Button onClick={() => choose(move)}>
          {t(move.state === 'pending' ? 'complete' : 'refund')}
        </Button>
      )}
    </div>
  );
  if (moves.length === 0) return null;
  return (
    <Card flush title={t('moves')}>
      {chosen && <FinishDialog move={chosen} account={helper!} onClose={() => choose(undefined)} />}
      <Table
        label={t('moves')}
        rows={moves}
        rowKey={({ from, destination, number }) => `${from.id} ${destination.id} ${number}`}
        columns={[
          {
            title: t('route'),
            cell: ({ from, destination }) => `${from.name} → ${destination.name}`,
          },
          { title: t('to'), cell: ({ to }) => <Party address={to} /> },
          {
            title: t('amount'),
            cell: (move) => <Amount value={move.amount} symbol={labelOf(move)} />,
            isNumeric: true,
          },
          { title: t('status'), cell: state, isNumeric: true },
        ]}
      />
    </Card>
  );
}
