// SPDX-License-Identifier: Apache-2.0
// The wallet's end of the SDK's WalletLink.
import { parseAddress } from '@vtchain/client';
import { language, route, Store, stored, type Language } from '../common/index.js';
import {
  LINK_BYTES_MAX,
  LINK_PROTOCOL,
  LINK_TRANSACTIONS_MAX,
  type FromWallet,
  type LinkRequest,
  type LinkResult,
  type LinkTransaction,
  type ToWallet,
  type WalletErrorCode,
} from '../common/wallet-link.js';

const NAME_MAX = 128;

export interface Asked {
  /** The page's number of the request, and the wallet's own, which never repeats. */
  id: number;
  serial: number;
  /** As the browser reports it; the page cannot choose it. */
  origin: string;
  request: LinkRequest;
}

/** Whether another page has opened this window to ask it. */
export const isLinked = route.value.path[0] === 'link' && opener !== null;
/** The request that waits for the user. */
export const asked = new Store<Asked | null>(null);
/** The origin of the latest request. */
export const lastAsker = new Store('');
let lastSerial = 0;

// The wallet follows a page that changes its language, and otherwise keeps the user's choice.
const pageLanguage = stored<Language>('pageLanguage', /^zh/.test(navigator.language) ? 'zh' : 'en');
pageLanguage.subscribe((wanted) => language.set(wanted));

const isName = (value: unknown) => typeof value === 'string' && value.length <= NAME_MAX;
const isId = (value: unknown) => typeof value === 'string' && /^[0-9a-f]{64}$/.test(value);
const isCount = (value: unknown, max: number) =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max;

function isTransaction({ kind, payload, gasLimit = 0 }: LinkTransaction): boolean {
  return (
    isCount(kind, 0xffff) &&
    isCount(gasLimit, Number.MAX_SAFE_INTEGER) &&
    typeof payload === 'string' &&
    payload.length % 2 === 0 &&
    !/[^0-9a-f]/i.test(payload)
  );
}

function isList(list: LinkTransaction[]): boolean {
  return (
    Array.isArray(list) &&
    list.length > 0 &&
    list.length <= LINK_TRANSACTIONS_MAX &&
    [...list].every(isTransaction) &&
    list.reduce((sum, { payload }) => sum + payload.length / 2, 0) <= LINK_BYTES_MAX
  );
}

function isValid(request: LinkRequest): boolean {
  const isAddress = (value: string) => parseAddress(value).length > 0;
  const isOptional = (value?: string) => value === undefined || isAddress(value);
  try {
    if (!isName(request.application ?? '')) return false;
    if (request.method === 'account' || request.method === 'signIn') return true;
    if (!isName(request.chain) || !isOptional(request.account)) return false;
    switch (request.method) {
      case 'sign':
        return isList(request.transactions);
      case 'read':
        return isId(request.file);
      case 'grant':
        return isId(request.file) && isAddress(request.reader) && isOptional(request.sponsor);
      case 'readerKey':
        return isOptional(request.sponsor);
      default:
        return false;
    }
  } catch {
    return false;
  }
}

/** The answer reaches the opener only while it still shows the origin that asked. */
function post(origin: string, message: FromWallet): void {
  (opener as Window | null)?.postMessage(message, origin);
}

function refuse({ id, origin }: Asked, error: WalletErrorCode): void {
  post(origin, { protocol: LINK_PROTOCOL, id, error });
}

/** Ends the waiting request; without a result, it is declined. */
export function answer(which: Asked, result?: LinkResult): void {
  if (asked.value !== which) return;
  asked.set(null);
  if (result) post(which.origin, { protocol: LINK_PROTOCOL, id: which.id, result });
  else refuse(which, 'declined');
}

function receive({ source, origin, data }: MessageEvent<ToWallet | null>): void {
  // A sandboxed page has the origin 'null', which would tell the user nothing.
  if (source !== opener || !/^https?:\/\//.test(origin)) return;
  if (data?.protocol !== LINK_PROTOCOL) return;
  const [spoken] = /^(en|zh)\b/.exec(String(data.language)) ?? [];
  if (spoken) pageLanguage.set(spoken as Language);
  lastAsker.set(origin);
  const incoming = { id: data.id, serial: ++lastSerial, origin, request: data.request };
  if (!isValid(data.request)) refuse(incoming, 'invalid');
  else if (asked.value) refuse(incoming, 'busy');
  else asked.set(incoming);
}

if (isLinked) {
  addEventListener('message', receive);
  // The opener's origin is unknown yet, and this message tells it nothing.
  post('*', { protocol: LINK_PROTOCOL, ready: true });
}
