// SPDX-License-Identifier: Apache-2.0
// Warns of subchains that are closing, and pays out the funds on a closed one.
import { useState } from 'preact/hooks';
import {
  Amount,
  AssetName,
  Badge,
  Button,
  Dialog,
  holdKindLabel,
  Loading,
  Notice,
  receiptLabel,
  Table,
  Time,
  useQuery,
  UserText,
  useTask,
} from '../common/index.js';
import { refresh } from './chains.js';
import { hasEscrow, loadClaims, settle, type Claim, type Exit } from './exits.js';
import type { Ask } from './overview.js';
import { FileField, fill, Party, Problem } from './parts.js';
import { t } from './strings.js';

const TONES = {
  unclaimed: 'info',
  paidNow: 'good',
  paidBefore: 'neutral',
  notPaid: 'danger',
} as const;

const isOpen = ({ state }: Claim) => state === 'unclaimed' || state === 'notPaid';

function kindOf({ kind, action }: Claim): string {
  if (action.kind === 'move') return t(kind === 'deposit' ? 'claimDeposit' : 'claimWithdrawal');
  return kind === 'balance' ? t('balance') : holdKindLabel(kind);
}

function ClaimTable({ exit, claims }: { exit: Exit; claims: Claim[] }) {
  const sum = ({ amount, asset, label }: Claim) => (
    <>
      <Amount value={amount} />{' '}
      {asset ? <AssetName chain={exit.parent.name} asset={asset} /> : <UserText text={label} />}
    </>
  );
  const status = ({ state, code }: Claim) => (
    <>
      <Badge tone={TONES[state]}>{t(state)}</Badge>
      {state === 'notPaid' && <p class="small">{receiptLabel(code!)}</p>}
    </>
  );
  return (
    <Table
      label={t('claims')}
      rows={claims}
      empty={t('nothingToClaim')}
      columns={[
        { title: t('claims'), cell: kindOf },
        { title: t('amount'), cell: sum },
        { title: t('status'), cell: status },
      ]}
    />
  );
}

function ClaimDialog(props: { exit: Exit; address: string; onClose: () => void }) {
  const { exit, address, onClose } = props;
  const [{ file, round }, setSource] = useState<{ file?: File; round: number }>({ round: 0 });
  const found = useQuery(() => loadClaims(exit, address, file), [round]);
  const [settled, setSettled] = useState<Claim[]>();
  const claims = settled ?? found.data?.claims ?? [];
  const task = useTask(async () => {
    const results = [...claims];
    for (const [index, claim] of claims.entries()) {
      if (!isOpen(claim)) continue;
      results[index] = await settle(exit, claim, address);
      setSettled([...results]);
    }
    refresh();
  });
  const choose = ([chosen]: File[]) => {
    setSettled(undefined);
    setSource({ file: chosen, round: round + 1 });
  };
  const names = { chain: exit.name, parent: exit.parent.name };
  const isPaid = claims.some(({ state }) => state === 'paidNow') && !claims.some(isOpen);
  const lacksProofs = found.data?.hasProofs === false;
  return (
    <Dialog title={t('claimFrom', names)} onClose={onClose}>
      <p>{fill(t('claimHelp', names), { account: <Party address={address} /> })}</p>
      {lacksProofs && <Notice tone="warning">{t('needsProofFile', names)}</Notice>}
      {!found.data && !found.error && <Loading />}
      {found.data && (claims.length > 0 || !lacksProofs) && (
        <ClaimTable exit={exit} claims={claims} />
      )}
      {isPaid && <Notice tone="good" title={t('claimsPaid', names)} />}
      <Problem error={task.error ?? found.error} />
      {!task.isBusy && <FileField label={t('openProofs')} chosen={file?.name} onFiles={choose} />}
      <div class="row end">
        <Button onClick={onClose}>{t('close')}</Button>
        <Button
          variant="primary"
          disabled={!claims.some(isOpen)}
          isBusy={task.isBusy}
          onClick={task.run}>
          {t('claim')}
        </Button>
      </div>
    </Dialog>
  );
}

function ExitNotice({ exit, onClaim, ask }: { exit: Exit; onClaim: () => void; ask: Ask }) {
  const { phase } = exit;
  if (phase === 'open') return null;
  const names = { chain: exit.name, parent: exit.parent.name };
  const request = { kind: 'exit', payload: { act: 'request', chain: exit.id } } as const;
  const time = <Time ms={phase === 'closing' ? exit.due_ms : exit.until_ms} />;
  return (
    <Notice tone="warning" title={t(`${phase}Title`, names)}>
      <p>{fill(t(exit.keeps_running ? 'cutOffHelp' : `${phase}Help`, names), { time })}</p>
      {phase === 'archived' && ask && hasEscrow(exit) && (
        <Button onClick={() => ask(exit.parent, request)}>{t('requestExit')}</Button>
      )}
      {phase === 'closed' && (
        <div class="row between">
          <p>{fill(t('claimUntil'), { time: <Time ms={exit.release_ms} /> })}</p>
          <Button onClick={onClaim}>{t('claimFrom', names)}</Button>
        </div>
      )}
    </Notice>
  );
}

export function ExitList(
  { exits, address, ask }: { exits: (Exit & { hasFunds: boolean })[]; address: string; ask: Ask },
) {
  const [chosen, choose] = useState<Exit>();
  // The account may have been paid on these, or from them, which only the proofs can show.
  const others = exits.filter((one) => !one.hasFunds && one.phase === 'closed' && hasEscrow(one));
  return (
    <>
      {exits.map((exit) => exit.hasFunds
        && <ExitNotice key={exit.id} exit={exit} onClaim={() => choose(exit)} ask={ask} />)}
      {others.length > 0 && (
        <Notice title={t('otherExits')}>
          <p>{t('otherExitsHelp')}</p>
          <div class="row">
            {others.map((exit) => (
              <Button onClick={() => choose(exit)}>{t('claimFrom', { chain: exit.name })}</Button>
            ))}
          </div>
        </Notice>
      )}
      {chosen && <ClaimDialog exit={chosen} address={address} onClose={() => choose(undefined)} />}
    </>
  );
}
