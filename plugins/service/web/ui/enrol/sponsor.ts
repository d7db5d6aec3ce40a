// SPDX-License-Identifier: Apache-2.0
// Chooses who pays for a member's transactions, and explains what nobody pays.
import {
  formatAddress, formatAmount, GAS, parseAddress, parseAmount, RejectedError, type Action,
} from '@vtchain/client';
import type { Application } from '../apps/application.js';
import type { Wallet } from '../apps/signing.js';
import { assetInfo, client } from '../common/index.js';
import { certificateOf, termsOf } from './model.js';
import { t } from './strings.js';

const SPONSOR_CODES = [
  'no_sponsorship', 'not_sponsored', 'sponsor_limit', 'sponsor_budget', 'sponsor_not_permitted',
];

export interface Offer {
  role?: string;
  /** The only ones whose calls it pays; none for all actions. */
  contracts: string[];
  /** The most that it pays for one transaction, in smallest units. */
  feeMax: bigint;
}

/** A page gets `reason`. */
class PaymentError extends Error {
  constructor(readonly reason: 'NoDeposit' | 'UseFee' | 'NoSponsor', message: string) {
    super(message);
  }
}

const plain = (address: string) => formatAddress(parseAddress(address));

/** An offer only to named accounts counts as none, because only its sponsor can read them. */
export async function offerOf(chain: string, sponsor: string): Promise<Offer | undefined> {
  const [{ value }, { decimals }] =
    await Promise.all([client(chain).call('sponsor.get', { sponsor }), assetInfo(chain, GAS)]);
  if (!value?.role) return undefined;
  const budget = parseAmount(value.budget, decimals);
  const limit = parseAmount(value.fee_max, decimals);
  const feeMax = limit > 0n && limit < budget ? limit : budget;
  const role = value.role === '*' ? undefined : value.role;
  return { role, contracts: value.contracts.map(plain), feeMax };
}

function total(actions: readonly Action[], part: (action: Action) => bigint): bigint {
  return actions.reduce((sum, action) => sum + part(action), 0n);
}

function depositOf({ kind, payload }: Action): bigint {
  return kind === 'file_store' ? payload.deposit : kind === 'file_rent' ? payload.amount : 0n;
}

function useFeeOf({ kind, payload }: Action): bigint {
  return kind === 'app_pay' ? payload.fee_max : 0n;
}

/** A use fee goes with its call. No action stands for one that only the wallet can build. */
function covers({ contracts, feeMax }: Offer, actions: readonly Action[]): boolean {
  const isListed = ({ kind, payload }: Action) => kind === 'app_pay'
    || (kind === 'invoke' && payload.act === 'call' && contracts.includes(plain(payload.contract)));
  return total(actions, useFeeOf) <= feeMax
    && (contracts.length === 0 || (actions.length > 0 && actions.every(isListed)));
}

class Payer {
  /** The accounts whose fees the sponsor has refused. Only it can see what each has used. */
  readonly #refused = new Set<string>();

  constructor(private readonly chain: string, private readonly sponsor: () => string | undefined) {}

  /** Sends with the sponsor that the page has `chosen`, or with the application's if it pays. */
  async pay<T>(
    account: string,
    actions: readonly Action[],
    chosen: string | undefined,
    send: (sponsor?: string) => Promise<T>,
  ): Promise<T> {
    const sponsor = chosen ?? await this.#choose(account, actions);
    await this.#checkFunds(account, actions, sponsor);
    try {
      return await send(sponsor);
    } catch (error) {
      const isRefusal = error instanceof RejectedError && SPONSOR_CODES.includes(error.code);
      if (!isRefusal || chosen !== undefined) throw error;
      this.#refused.add(account);
      throw new PaymentError('NoSponsor', t('sponsorRefuses'));
    }
  }

  async #choose(account: string, actions: readonly Action[]): Promise<string | undefined> {
    const [chain, sponsor] = [this.chain, this.sponsor()];
    if (!sponsor || plain(sponsor) === plain(account) || this.#refused.has(account)) return;
    const [offer, { roles }] =
      await Promise.all([offerOf(chain, sponsor), certificateOf(chain, account)]);
    const pays = offer && (!offer.role || roles.includes(offer.role)) && covers(offer, actions);
    return pays ? sponsor : undefined;
  }

  async #checkFunds(account: string, actions: readonly Action[], sponsor?: string): Promise<void> {
    const deposit = total(actions, depositOf);
    const needed = deposit + (sponsor ? 0n : total(actions, useFeeOf));
    if (needed === 0n) return;
    const [balance, { decimals, symbol }] =
      await Promise.all([client(this.chain).balance(account, GAS), assetInfo(this.chain, GAS)]);
    if (parseAmount(balance, decimals) >= needed) return;
    const values = { amount: formatAmount(needed, decimals), balance, symbol };
    throw deposit > 0n ? new PaymentError('NoDeposit', t('noDeposit', values))
      : new PaymentError('UseFee', t('noUseFee', values));
  }
}

/** Makes a wallet use the sponsor of an application, from the time at which that is loaded. */
export function withSponsor(
  wallet: Wallet,
  chain: string,
  loaded: { application?: Application },
): Wallet {
  const payer =
    new Payer(chain, () => loaded.application && termsOf(loaded.application.index)?.sponsor);
  return {
    connect: (asker) => wallet.connect(asker),
    readFile: (request) => wallet.readFile(request),
    send: (node, request) => payer.pay(request.account!, [request.action].flat(), request.sponsor,
      (sponsor) => wallet.send(node, { ...request, sponsor })),
    sendWithKey: (node, request) => payer.pay(request.account!, [], request.sponsor,
      (sponsor) => wallet.sendWithKey(node, { ...request, sponsor })),
  };
}
