// SPDX-License-Identifier: Apache-2.0
// The dialog in which the user reviews, signs and sends one of the wallet's own transactions.
import {
  OutcomeUnknownError,
  type Action,
  type Outcome,
  type SignedTransaction,
} from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import {
  Button,
  client,
  Dialog,
  formatNumber,
  href,
  Loading,
  navigate,
  Notice,
  useQuery,
  useTask,
} from '../common/index.js';
import { encodeAction, type LinkTransaction } from '../common/wallet-link.js';
import { refresh, type Chain } from './chains.js';
import { startCosigning } from './cosign-session.js';
import { prepare, sign, type Spender } from './draft.js';
import { loadEffects } from './effects.js';
import { ExplorerLink, Problem } from './parts.js';
import { t } from './strings.js';
import { Summary } from './summary.js';

export async function loadReview(chain: Chain, account: Spender, list: readonly LinkTransaction[]) {
  const drafts = await prepare(chain, account, list);
  return { drafts, effects: await loadEffects(chain, drafts) };
}

/** After an unknown outcome it settles the same bytes, so that trying again never pays twice. */
export function useSending(chain: Chain) {
  const unsettled = useRef<SignedTransaction>();
  return useTask(async (make: () => SignedTransaction | Promise<SignedTransaction>) => {
    try {
      const transaction = unsettled.current ?? (await make());
      if (!unsettled.current) await client(chain.name).submit(transaction);
      return await client(chain.name).wait(transaction);
    } catch (error) {
      unsettled.current = error instanceof OutcomeUnknownError ? error.transaction : undefined;
      throw error;
    } finally {
      refresh();
    }
  });
}

export function Sent({ chain, outcome }: { chain: Chain; outcome: Outcome }) {
  return (
    <Notice tone="good" title={t('final', { height: formatNumber(outcome.height) })}>
      <ExplorerLink chain={chain} id={outcome.id}>
        {t('inExplorer')}
      </ExplorerLink>
    </Notice>
  );
}

/** It takes the focus from the button that the result has replaced. */
function DoneButton({ onClick }: { onClick: () => void }) {
  const row = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => row.current!.querySelector('button')!.focus(), []);
  return (
    <div class="row end" ref={row}>
      <Button variant="primary" onClick={onClick}>
        {t('done')}
      </Button>
    </div>
  );
}

interface ReviewProps {
  chain: Chain;
  chains: Chain[];
  account: Spender;
  action: Action;
  note?: string;
  /** What follows once the transaction is final. */
  sequel?: ComponentChildren;
  onClose: (wasSent: boolean) => void;
}

export function ReviewDialog({
  chain,
  chains,
  account,
  action,
  note,
  sequel,
  onClose,
}: ReviewProps) {
  const review = useQuery(() => loadReview(chain, account, [encodeAction(action)]), []);
  const { data } = review;
  const sending = useSending(chain);
  const isUnsettled = sending.error instanceof OutcomeUnknownError;
  const close = () => onClose(sending.outcome !== undefined || sending.isBusy || isUnsettled);
  if (sending.outcome) {
    return (
      <Dialog title={t('sent')} onClose={close}>
        <Sent chain={chain} outcome={sending.outcome.value} />
        {sequel}
        <DoneButton onClick={close} />
      </Dialog>
    );
  }
  const proceed = () => {
    if (account.kind === 'key') return sending.run(() => sign(data!.drafts[0]!, account));
    startCosigning(account.policy, data!.drafts[0]!.bytes);
    navigate(href(['cosign']));
  };
  const label =
    account.kind === 'multisig' ? 'collect' : isUnsettled ? 'checkAgain' : 'signAndSend';
  const canProceed = isUnsettled || (data && !data.effects.willFail && !sending.error);
  return (
    <Dialog title={t('review')} onClose={close}>
      {data ? <Summary chain={chain} chains={chains} {...data} /> : !review.error && <Loading />}
      {data && note && <p class="muted small">{note}</p>}
      <Problem error={review.error ?? sending.error} />
      <div class="row end">
        <Button onClick={close}>{t(sending.isBusy || sending.error ? 'close' : 'cancel')}</Button>
        <Button variant="primary" disabled={!canProceed} isBusy={sending.isBusy} onClick={proceed}>
          {t(label)}
        </Button>
      </div>
    </Dialog>
  );
}
