// SPDX-License-Identifier: Apache-2.0
// The dialog in which the user reviews, signs and sends one of the wallet's own transactions.
import { compound, MultisigAccount, type Action } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Button, Dialog, href, Loading, navigate } from '../common/index.js';
import { encodeAction, type LinkTransaction } from '../common/wallet-link.js';
import { signsAlone } from './accounts.js';
import type { Chain } from './chains.js';
import { checkSwitch } from './changes.js';
import { startCosigning } from './cosign-session.js';
import { checkPending, send } from './delivery.js';
import { prepare, sign, type Spender } from './draft.js';
import { loadEffects } from './effects.js';
import { useLiveReview, useRepeated, type Review } from './live-review.js';
import { Problem } from './parts.js';
import { Progress, useSending } from './pending.js';
import type { Doubt } from './recipients.js';
import { findSponsors } from './sponsors.js';
import { t } from './strings.js';
import { Summary } from './summary.js';

export async function loadReview(
  chain: Chain,
  account: Spender,
  list: readonly LinkTransaction[],
): Promise<Review> {
  // The node's next nonce counts only the pending transactions that it has.
  await checkPending();
  const drafts = await prepare(chain, account, list);
  const recheck = async () => {
    await Promise.all(drafts.map(({ decoded }) => checkSwitch(chain, decoded)));
    return loadEffects(chain, drafts);
  };
  return { drafts, effects: await recheck(), recheck };
}

/** A payment whose sender cannot pay the fee gets a sponsor, if one covers it. */
async function loadOwnReview(chain: Chain, account: Spender, action: Action) {
  const load = (what: Action) => loadReview(chain, account, [encodeAction(what)]);
  const plain = await load(action);
  if (action.kind !== 'transfer' && action.kind !== 'pay') return plain;
  if (!plain.effects.lacksFee) return plain;
  for (const { address, feeMax } of await findSponsors(chain, account.address)) {
    const sponsored = await load(compound([action], address));
    if (sponsored.effects.fee <= feeMax) return sponsored;
  }
  return plain;
}

/** It takes the focus from the button that the result has replaced. */
export function CloseButton({ label, onClick }: { label: string; onClick: () => void }) {
  const row = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => row.current!.querySelector('button')!.focus(), []);
  return (
    <div class="row end" ref={row}>
      <Button variant="primary" onClick={onClick}>
        {label}
      </Button>
    </div>
  );
}

/**
 * The state of what is under review. It was prepared for these chains, so it is dropped when they
 * change, also if its preparation ends only afterwards. An open review is never replaced by one
 * whose preparation ends later.
 */
export function useReview<T>(...chains: string[]) {
  const route = useMemo(() => ({}), chains);
  const latest = useRef(route);
  const [state, setState] = useState<{ route: object; value?: T }>();
  latest.current = route;
  const set = (value?: T) => {
    if (route !== latest.current) return;
    setState((open) => (value && open?.value && open.route === route ? open : { route, value }));
  };
  return [state?.route === route ? state.value : undefined, set] as const;
}

interface ReviewProps {
  chain: Chain;
  chains: Chain[];
  account: Spender;
  action: Action;
  note?: string;
  /** What only the form knows about the recipient. */
  doubt?: Doubt;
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
  doubt,
  sequel,
  onClose,
}: ReviewProps) {
  // The review goes on changing, but what was signed must stay.
  const signed = useRef<Review>(undefined);
  const review = useLiveReview(() => loadOwnReview(chain, account, action), '', !!signed.current);
  const data = signed.current ?? review.data;
  const sending = useSending(data?.drafts[0]!.decoded.id);
  const repeated = useRepeated(chain, data?.drafts);
  const { entry } = sending;
  const wasSent = entry ? ['pending', 'final'].includes(entry.state) : sending.isBusy;
  // A dialog that is dropped after sending closes too, as a full form invites a second payment.
  const onDrop = useRef<() => void>(undefined);
  const close = () => {
    onDrop.current = undefined;
    onClose(wasSent);
  };
  onDrop.current = wasSent ? close : undefined;
  useLayoutEffect(() => () => onDrop.current?.(), []);
  if (entry) {
    const isFinal = entry.state === 'final';
    // The amount of a transfer between chains may still come back.
    const isStep = action.kind === 'move';
    return (
      <Dialog title={t(isFinal && !isStep ? 'sent' : 'transaction')} onClose={close}>
        <Progress entry={entry} isStep={isStep} />
        {isFinal && sequel}
        <CloseButton label={t(isFinal ? 'done' : 'close')} onClick={close} />
      </Dialog>
    );
  }
  const proceed = () => {
    const draft = data!.drafts[0]!;
    if (signsAlone(account)) {
      const earlier = signed.current;
      signed.current = data;
      return sending.run(async () => {
        const transaction = await sign(draft, account).catch((error) => {
          // The user may decline a passkey's prompt, and the review must then renew itself again.
          signed.current = earlier;
          throw error;
        });
        return send(chain, transaction, data!.effects, draft.height);
      });
    }
    startCosigning(new MultisigAccount(account.policy), draft.bytes);
    navigate(href(['cosign']));
  };
  const label = account.kind === 'multisig' ? 'collect' : repeated ? 'sendSecond' : 'signAndSend';
  const canProceed = data && !data.effects.willFail;
  return (
    <Dialog title={t('review')} onClose={close}>
      {data ? <Summary {...{ chain, chains, doubt, repeated }} {...data} />
        : !review.error && <Loading />}
      {data && note && <p class="muted small">{note}</p>}
      <div class="row end actions">
        <Problem error={sending.error ?? review.error} />
        <Button onClick={close}>{t(sending.isBusy || sending.error ? 'close' : 'cancel')}</Button>
        <Button variant="primary" disabled={!canProceed} isBusy={sending.isBusy} onClick={proceed}>
          {t(label)}
        </Button>
      </div>
    </Dialog>
  );
}
