// SPDX-License-Identifier: Apache-2.0
// Small pieces that several views of the gateway share.
import { InputError, type Action } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import {
  Field,
  formatNumber,
  href,
  language,
  Loaded,
  navigate,
  Notice,
  receiptLabel,
  recipientIn,
  useRoute,
} from '../../common/index.js';
import type { Chain } from '../chains.js';
import { fold } from '../input.js';
import { useChain, type ViewProps } from '../parts.js';
import { ReviewDialog, useReview } from '../review.js';
import type { Account } from '../vault.js';
import { VaultChecks } from './checks.js';
import { loadOutside, useLive, type Choice, type Ledger, type Outside } from './data.js';
import { t } from './strings.js';

/** Opens the review of an action. `onSent` runs when it closes after sending. */
export type Ask = (action: Action, onSent?: () => void) => void;

export interface PageProps {
  chain: Chain;
  account: Account;
  /** Undefined for an account that cannot sign. */
  ask?: Ask;
}

/** Gives a page its props, and shows the reviews that it asks for. */
export function Signing(props: ViewProps & { children: (page: PageProps) => ComponentChildren }) {
  const { account, chains, children } = props;
  const chain = useChain(chains);
  const [asked, setAsked] = useReview<Parameters<Ask>>(chain.id);
  const close = (wasSent: boolean) => {
    setAsked(undefined);
    if (wasSent) asked?.[1]?.();
  };
  const ask: Ask = (...request) => setAsked(request);
  return (
    <>
      {children({ chain, account, ask: account.kind === 'watch' ? undefined : ask })}
      {asked && account.kind !== 'watch' && (
        <ReviewDialog
          chain={chain}
          chains={chains}
          account={account}
          action={asked[0]}
          onClose={close}
        />
      )}
    </>
  );
}

/** A value in the URL's query, so that a view can be bookmarked. */
export function useParameter(name: string) {
  const { path, query } = useRoute();
  const onValue = (value: string) =>
    navigate(href(path, { ...Object.fromEntries(query), [name]: value }), { replace: true });
  return { value: query.get(name) ?? '', onValue };
}

interface AmountFieldProps {
  label: string;
  value: string;
  onValue: (value: string) => void;
  help?: string;
}

export function AmountField(props: AmountFieldProps) {
  return <Field inputMode="decimal" required maxLength={80} {...props} />;
}

export function DestinationField(props: Omit<AmountFieldProps, 'label'> & { network: string }) {
  const { network, ...rest } = props;
  const label = t('destination', { network });
  return <Field label={label} required maxLength={400} autocapitalize="off" {...rest} />;
}

/** Takes the address out of a payment link, such as `litecoin:ltc1...?amount=1`. */
export function readDestination(text: string, { network }: Outside): string {
  const address = recipientIn(fold(text), network.ledger.identity ?? '', language.value);
  if (!/^[!-~]{1,127}$/.test(address)) throw new InputError(receiptLabel('bad_destination'));
  return address;
}

export function availableOf({ balance, symbol }: Pick<Choice, 'balance' | 'symbol'>): string {
  return t('available', { amount: formatNumber(balance), symbol });
}

/** Shows the outside assets of a chain, or that it has none. */
export function WithOutside(props: {
  chain: Chain;
  children: (assets: Outside[], ledgers: Ledger[]) => ComponentChildren;
}) {
  const outside = useLive(() => loadOutside(props.chain), [props.chain.name]);
  return (
    <Loaded query={outside}>
      {({ assets, ledgers }) =>
        assets.length > 0 ? (
          props.children(assets, ledgers)
        ) : ledgers.some(({ proposedVault }) => proposedVault) ? (
          ledgers.map((ledger) => <VaultChecks key={ledger.network.number} {...ledger} />)
        ) : (
          <Notice title={t('noOutside')}>{t('noOutsideHelp')}</Notice>
        )
      }
    </Loaded>
  );
}

/** The outside asset that the URL names, and the field that chooses another. */
export function useOutsideChoice(assets: Outside[]) {
  const { value, onValue } = useParameter('asset');
  const usual = assets.find(({ proposal }) => !proposal) ?? assets[0]!;
  const chosen = assets.find(({ asset }) => asset === value) ?? usual;
  const options = assets.map(
    ({ asset, symbol, network }) => [asset, `${symbol} · ${network.ledger.name}`] as const,
  );
  const field = (
    <Field label={t('asset')} value={chosen.asset} onValue={onValue} options={options} />
  );
  return [chosen, field] as const;
}
