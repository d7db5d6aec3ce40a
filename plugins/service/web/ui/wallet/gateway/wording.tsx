// SPDX-License-Identifier: Apache-2.0
// The review's sentence and facts for the actions of the gateway.
import { formatAmount, type records } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import {
  Amount,
  AssetName,
  Hash,
  Time,
  useAsset,
  useQuery,
  UserText,
  type AnyAction,
  type Fact,
} from '../../common/index.js';
import { canonical } from '../accounts.js';
import type { Chain } from '../chains.js';
import type { Effects } from '../effects.js';
import { AssetId, fill, Money, Party } from '../parts.js';
import { loadStray } from './data.js';
import { PRICE_DECIMALS } from './flows.js';
import { outcomeFacts } from './outcome.js';
import { t } from './strings.js';
import { TokenUnits } from './waits.js';

export interface Wording {
  sentence: ComponentChildren;
  facts: (Fact | false)[];
}

function bold(chain: Chain, asset: string, units: bigint) {
  return (
    <b>
      <Money chain={chain} asset={asset} units={units} />
    </b>
  );
}

function quoted(text: string | Uint8Array) {
  return (
    <b>
      <UserText text={text} />
    </b>
  );
}

function Price({ chain, order }: { chain: Chain; order: records.TxOrder }) {
  const symbol = useAsset(chain.name, order.quote)?.symbol;
  if (symbol === undefined) return <AssetName chain={chain.name} asset={order.quote} />;
  return (
    <b>
      <Amount value={formatAmount(order.price, PRICE_DECIMALS)} symbol={symbol} />
      <AssetId chain={chain} asset={order.quote} />
    </b>
  );
}

function payment(chain: Chain, pay: records.TxPay | records.TxInvoicePay, effects?: Effects) {
  const { to, asset, amount, limit } = pay;
  const isOwn = effects !== undefined && canonical(to) === canonical(effects.sender);
  const isInvoice = 'reference' in pay;
  const converts = limit.asset !== asset;
  const cost = converts ? effects?.result : undefined;
  const burnt = isOwn && converts ? 0n : (effects?.burnOf({ asset, units: amount }) ?? 0n);
  const money = (id: string, units: bigint) => <Money chain={chain} asset={id} units={units} />;
  const words =
    t(isInvoice ? 'sayInvoice' : isOwn ? 'sayConvert' : 'sayPay') + (converts ? t('sayLimit') : '');
  return {
    sentence: fill(words, {
      amount: bold(chain, asset, amount),
      limit: bold(chain, limit.asset, limit.amount),
      to: <Party address={to} />,
      reference: isInvoice && quoted(pay.reference),
    }),
    facts: [
      !isOwn && [t('to'), <Party address={to} full />],
      cost !== undefined && [t('costNow'), money(limit.asset, cost)],
      burnt > 0n && [t('receives'), money(asset, amount - burnt)],
      !isInvoice && pay.memo.length > 0 && [t('memo'), <UserText text={pay.memo} />],
    ],
  } satisfies Wording;
}

function order(chain: Chain, payload: records.TxOrder, effects?: Effects): Wording {
  const { side, type, base, quantity, expires_ms } = payload;
  const usual: Wording['facts'] = [
    effects?.result !== undefined && [
      t('tradesNow'),
      <Money chain={chain} asset={base} units={effects.result} />,
    ],
    [t('theRest'), t(type === 'limit' ? 'restWaits' : 'restDropped')],
  ];
  return {
    sentence: fill(t(side === 'buy' ? 'sayBuy' : 'saySell'), {
      quantity: bold(chain, base, quantity),
      price: <Price chain={chain} order={payload} />,
    }),
    facts: [
      ...(effects?.order ? outcomeFacts(chain, payload, effects.order) : usual),
      expires_ms > 0n && [t('expires'), <Time ms={expires_ms} />],
    ],
  };
}

function withdrawal(chain: Chain, payload: records.TxWithdraw): Wording {
  const { asset, amount, fee_max, destination } = payload;
  return {
    sentence: fill(t('sayWithdraw'), { amount: bold(chain, asset, amount) }),
    facts: [
      [t('to'), <Hash value={String(destination)} full />],
      [t('outsideFeeAtMost'), <Money chain={chain} asset={asset} units={fee_max} />],
    ],
  };
}

interface ClaimProps {
  chain: Chain;
  claim: records.TxStrayClaim;
  part: 'whole' | 'returned' | 'fee';
}

/** A claim names no asset, so its amounts are smallest units until the deposit is found. */
function ClaimAmount({ chain, claim, part }: ClaimProps) {
  const { network, account, number } = claim;
  const keys = [chain.name, network, account, String(number)];
  const stray = useQuery(() => loadStray(chain, claim), keys).data;
  const isWhole = part === 'whole' || (stray && !stray.listed);
  const units = part === 'fee' ? claim.fee_max : isWhole ? stray?.units : claim.units;
  const outside = part === 'fee' ? stray?.paying : stray?.listed;
  if (units === undefined) return <>–</>;
  if (outside) return <Money chain={chain} asset={outside.asset} units={units} />;
  return <TokenUnits units={units} />;
}

function strayClaim(chain: Chain, claim: records.TxStrayClaim): Wording {
  const { number, account, destination } = claim;
  const amount = (part: ClaimProps['part']) => <ClaimAmount {...{ chain, claim, part }} />;
  const isReturn = destination.length > 0;
  const words = t(isReturn ? 'sayReturn' : 'sayCredit', { number });
  return {
    sentence: fill(words, { account: <Party address={account} /> }),
    facts: [
      [t('amount'), amount('whole')],
      isReturn && [t('to'), <Hash value={String(destination)} full />],
      isReturn && [t('receives'), amount('returned')],
      isReturn && [t('outsideFeeAtMost'), amount('fee')],
    ],
  };
}

/** Undefined for other actions. */
export function wordingOf(chain: Chain, action: AnyAction, effects?: Effects): Wording | undefined {
  const plain = (sentence: ComponentChildren, ...facts: Fact[]) => ({ sentence, facts });
  switch (action.kind) {
    case 'pay':
    case 'invoice_pay':
      return payment(chain, action.payload, effects);
    case 'order':
      return action.payload.type === 'pegged' ? undefined : order(chain, action.payload, effects);
    case 'order_cancel':
      return plain(t('sayCancelOrder', { id: action.payload.id }));
    case 'deposit_open':
      return plain(fill(t('sayDeposit'), { account: <Party address={action.payload.account} /> }));
    case 'withdraw':
      return withdrawal(chain, action.payload);
    case 'withdraw_cancel': {
      const { number, owner } = action.payload;
      const words = t('sayCancelWithdrawal', { number });
      return plain(fill(words, { owner: <Party address={owner} /> }));
    }
    case 'withdraw_raise': {
      const { number, asset, fee_max } = action.payload;
      return plain(fill(t('sayRaise', { number }), { fee: bold(chain, asset, fee_max) }));
    }
    case 'payout_boost': {
      const { number, owner, asset, amount } = action.payload;
      const parts = { owner: <Party address={owner} />, amount: bold(chain, asset, amount) };
      return plain(fill(t('sayBoost', { number }), parts));
    }
    case 'stray_claim':
      return strayClaim(chain, action.payload);
    case 'deposit_release': {
      const { number, account } = action.payload;
      return plain(fill(t('sayCredit', { number }), { account: <Party address={account} /> }));
    }
    case 'invoice_create': {
      const { reference, asset, amount, expires_ms } = action.payload;
      const parts = { reference: quoted(reference), amount: bold(chain, asset, amount) };
      return plain(fill(t('sayCreateInvoice'), parts), [t('expires'), <Time ms={expires_ms} />]);
    }
    case 'invoice_cancel':
      return plain(fill(t('sayCancelInvoice'), { reference: quoted(action.payload.reference) }));
    default:
      return undefined;
  }
}
