// SPDX-License-Identifier: Apache-2.0
import { useState } from 'preact/hooks';
import {
  anchorOf, Badge, Button, Card, Facts, Field, Form, Hash, Heading, href, Loaded, Notice, pinnedId,
  Table, useQuery, useStore,
} from '../common/index.js';
import { useChain } from './live.js';
import { ProofMark, type ChainProps } from './parts.js';
import type { Verdict } from './proofs.js';
import { t } from './strings.js';

/** Appears on every view of a chain that is not the pinned one. */
export function WrongChain({ chain }: ChainProps) {
  const [pinned, claimed] = [useStore(pinnedId(chain)), useChain(chain)?.id];
  if (!pinned || pinned === claimed) return null;
  return (
    <Notice tone="danger" title={t('wrongChain')}>
      <p>{t('wrongChainHelp')} <a href={href([chain, 'trust'])}>{t('trust')}</a></p>
    </Notice>
  );
}

export function Trust({ chain }: ChainProps) {
  const marks: [Verdict | undefined, string][] = [
    [{ state: 'proven', height: 0, isPinned: true }, t('provenMeaning')],
    [{ state: 'unproven', reason: '' }, t('unprovenMeaning')],
    [{ state: 'false', reason: '' }, t('disprovenMeaning')],
    [undefined, t('reportedMeaning')],
  ];
  return (
    <>
      <Heading title={t('trust')} subtitle={t('trustHelp')} />
      <Anchor chain={chain} />
      <Card title={t('marks')}>
        <Facts items={marks.map(([verdict, meaning]) =>
          [<ProofMark chain={chain} verdict={verdict} />, meaning])} />
        <p class="proof-note muted small">{t('trustLimits')}</p>
      </Card>
      <FirstValidators chain={chain} />
    </>
  );
}

function Anchor({ chain }: ChainProps) {
  const pinned = useStore(pinnedId(chain));
  const [text, setText] = useState('');
  const [error, setError] = useState<string>();
  const pin = () => {
    const id = text.trim().toLowerCase();
    const isValid = /^[0-9a-f]{64}$/.test(id);
    setError(isValid ? undefined : t('badChainId'));
    if (!isValid) return;
    pinnedId(chain).set(id);
    setText('');
  };
  const state =
    <Badge tone={pinned ? 'good' : 'warning'}>{t(pinned ? 'pinned' : 'unpinned')}</Badge>;
  return (
    <Card title={t('anchor')} actions={state}>
      <Form onSubmit={pin}>
        <p>{t(pinned ? 'pinnedHelp' : 'unpinnedHelp')}</p>
        <Facts items={[
          [t('claimedId'), <Hash value={useChain(chain)?.id ?? ''} full />],
          !!pinned && [t('pinnedId'), <Hash value={pinned} full />],
        ]} />
        <Field label={t('chainId')} value={text} onValue={setText} error={error}
          help={t('chainIdHelp')} />
        <div class="row">
          <Button type="submit" variant="primary" icon="lock">{t('pin')}</Button>
          {pinned && <Button onClick={() => pinnedId(chain).set('')}>{t('unpin')}</Button>}
        </div>
      </Form>
    </Card>
  );
}

function FirstValidators({ chain }: ChainProps) {
  const query = useQuery(() => anchorOf(chain), [chain]);
  return (
    <Card title={t('firstValidators')} flush>
      <Loaded query={query}>{({ light }) => (
        <Table label={t('firstValidators')} rows={light.checkpoint.epochs[0]!.validators} columns={[
          { title: t('name'), cell: (row) => row.name },
          { title: t('publicKey'), cell: (row) => <Hash value={row.publicKey} full /> },
          { title: t('weight'), cell: (row) => row.weight, isNumeric: true },
        ]} />
      )}</Loaded>
    </Card>
  );
}
