// SPDX-License-Identifier: Apache-2.0
// Shows and completes transfers between chains.
import { InputError } from '@vtchain/client';
import { useEffect, useState } from 'preact/hooks';
import {
  Amount,
  Badge,
  Button,
  Card,
  Dialog,
  labelOf,
  Loading,
  Notice,
  Table,
  useQuery,
  useStore,
  useTask,
} from '../common/index.js';
import { signsAlone } from './accounts.js';
import { clock, refresh, type Chain } from './chains.js';
import {
  attestationRequest, finishMove, isOver, loadMoves, type Move, type MoveState,
} from './moves.js';
import { Party, Problem } from './parts.js';
import { CloseButton, ReviewDialog } from './review.js';
import { maySign } from './signers.js';
import { t } from './strings.js';
import { useContents, type Account, type SoleAccount } from './vault.js';

const FREE_ATTEMPT_MS = 2000;
const TONES = {
  pending: 'info',
  overdue: 'warning',
  arrived: 'good',
  returned: 'warning',
} as const;

type Route = Pick<Move, 'from' | 'destination'>;

interface OutcomeProps extends Route {
  state: MoveState | undefined;
  error: unknown;
}

/** Runs once, when the component appears. */
function useFinish(finish: () => Promise<MoveState>) {
  const task = useTask(() => finish().finally(refresh));
  useEffect(() => void task.run(), []);
  return { state: task.outcome?.value, error: task.error };
}

function Outcome({ from, destination, state, error }: OutcomeProps) {
  if (state === 'arrived')
    return <Notice tone="good" title={t('arrivedOn', { chain: destination.name })} />;
  if (state === 'returned')
    return (
      <Notice tone="warning" title={t('notArrivedOn', { chain: destination.name })}>
        {t('returnedHelp', { chain: from.name })}
      </Notice>
    );
  if (!state && !error)
    return (
      <Notice>
        <span class="spinner" /> {t('delivering')}
      </Notice>
    );
  return (
    <>
      <Problem error={error} />
      <Notice tone="warning" title={t(state ? 'moveSlow' : 'moveUnknown')}>
        {t('moveUnfinished')}
      </Notice>
    </>
  );
}

/** Finishes a transfer that has just been sent, or that the validators were asked to attest. */
export function MoveSequel({ finish, ...route }: Route & { finish: () => Promise<MoveState> }) {
  return <Outcome {...route} {...useFinish(finish)} />;
}

/** The account pays for its own transfer. Another one steps in only if it cannot sign there. */
async function findPayer(chain: Chain, accounts: Account[], address: string): Promise<SoleAccount> {
  const signers = accounts.filter(signsAlone);
  for (const account of [...signers.filter((own) => own.address === address), ...signers]) {
    if (await maySign(chain, account)) return account;
  }
  throw new InputError(t('noPayer', { chain: chain.name }));
}

interface FinishProps {
  move: Move;
  address: string;
  onClose: () => void;
}

const verbOf = ({ state }: Move) => t(state === 'overdue' ? 'refund' : 'complete');

function AttestationDialog({ move, address, onClose }: FinishProps) {
  const { from, destination, state } = move;
  const { accounts } = useContents();
  const request = attestationRequest(move);
  const { data: payer, error } = useQuery(() => findPayer(request.chain, accounts, address), []);
  if (!payer) {
    return (
      <Dialog title={verbOf(move)} onClose={onClose}>
        {error ? <Problem error={error} /> : <Loading />}
      </Dialog>
    );
  }
  const note = t(state === 'overdue' ? 'refundNote' : 'moveNote');
  const names = { name: payer.name, chain: request.chain.name };
  return (
    <ReviewDialog
      {...request}
      chains={[from, destination]}
      account={payer}
      note={payer.address === address ? note : `${t('otherPayer', names)} ${note}`}
      sequel={<MoveSequel {...{ from, destination }} finish={() => finishMove(move, address)} />}
      onClose={onClose}
    />
  );
}

/** A new attestation needs a fee and a role, so the existing ones are tried first. */
function FinishDialog({ move, address, onClose }: FinishProps) {
  const { state, error } = useFinish(() => finishMove(move, address, FREE_ATTEMPT_MS));
  if (state && !isOver(state)) {
    return <AttestationDialog move={{ ...move, state }} {...{ address, onClose }} />;
  }
  return (
    <Dialog title={verbOf(move)} onClose={onClose}>
      <Outcome from={move.from} destination={move.destination} {...{ state, error }} />
      <CloseButton label={t(state ? 'done' : 'close')} onClick={onClose} />
    </Dialog>
  );
}

function MoveTable({ moves, onChoose }: { moves: Move[]; onChoose: (move: Move) => void }) {
  const state = (move: Move) => (
    <div class="row end">
      <Badge tone={TONES[move.state]}>{t(move.state)}</Badge>
      {!isOver(move.state) && <Button onClick={() => onChoose(move)}>{verbOf(move)}</Button>}
    </div>
  );
  return (
    <Card flush title={t('moves')}>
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

export function MoveList({ links, address }: { links: [Chain, Chain][]; address: string }) {
  const load = (signal: AbortSignal) => loadMoves(links, address, signal);
  const { data, error } = useQuery(load, [address, links.length], useStore(clock));
  const { moves = [], isComplete = true } = data ?? {};
  const [chosen, choose] = useState<Move>();
  return (
    <>
      <Problem error={error} />
      {moves.length > 0 && <MoveTable moves={moves} onChoose={choose} />}
      {!isComplete && <Notice>{t('moreMoves')}</Notice>}
      {chosen && <FinishDialog move={chosen} address={address} onClose={() => choose(undefined)} />}
    </>
  );
}
