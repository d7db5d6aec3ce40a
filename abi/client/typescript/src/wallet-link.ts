// SPDX-License-Identifier: Apache-2.0

/**
 * How a page asks the wallet for an account, a sign-in, signed transactions and private files.
 *
 * The page opens the wallet in a window of its own and exchanges messages with it. Each side
 * accepts messages only from that window and that origin. A request carries the bytes of the
 * payloads and nothing that describes them: the wallet decodes them, chooses nonces and fees,
 * and shows the user who asks. Neither page may be served with a Cross-Origin-Opener-Policy,
 * which would cut the connection.
 *
 *     const wallet = new WalletLink(walletOrigin);
 *     const { address } = await wallet.connect();
 *     const outcome = await wallet.pay(client, { to, amount: '5' });
 *
 * Browsers open a window only in answer to a click or a key, so make the first request from
 * such a handler, within a few seconds. The window then stays open for later requests.
 */
import { toHex } from './bytes.js';
import type { Client, Outcome, Payment } from './client.js';
import { compound } from './compound.js';
import type { Contract, Funds } from './contract.js';
import { InputError, VTChainError } from './errors.js';
import { kinds } from './generated/records.js';
import type { Arguments, ContractEvent, Interface, MethodName, Result } from './interface.js';
import { findRequestId } from './requests.js';
import { encodePayload, type Action, type SignedTransaction } from './transaction.js';

export const LINK_PROTOCOL = 'vtchain-wallet/1';
/** The most transactions in one request, and the most payload bytes of them all. */
export const LINK_TRANSACTIONS_MAX = 128;
export const LINK_BYTES_MAX = 8 << 20;

export interface Asker {
  /** The application for which the page asks. The wallet shows it as the page's claim. */
  application?: string;
}

/** An action, or the code of its kind and its payload in hexadecimal. */
export type Unsigned = ({ action: Action } | { kind: number; payload: string }) & {
  /** The wallet simulates a contract call or a compound transaction to find the default. */
  gasLimit?: number;
};

export interface SignOptions extends Asker {
  /** The chain's name. */
  chain: string;
  /** The address that must sign; by default the connected one, or else the user chooses. */
  account?: string;
}

export interface SendRequest extends SignOptions {
  /** Several actions become one transaction, in which all succeed or none does. */
  action: Action | readonly Action[];
  gasLimit?: number;
  /** The address of an account that has offered to pay the fee. */
  sponsor?: string;
}

export type WalletOptions = Omit<SendRequest, 'chain' | 'action'>;

export interface LinkTransaction {
  kind: number;
  payload: string;
  gasLimit?: number;
}

/** An action that only the wallet can build, because it needs the account's reader identity. */
export type KeyedAction =
  | { method: 'readerKey' }
  | { method: 'grant'; file: string; reader: string };

export type KeyedRequest = KeyedAction & SignOptions & { sponsor?: string };

export interface ReadRequest extends SignOptions {
  /** The id of a private file. */
  file: string;
}

export type LinkRequest =
  | KeyedRequest
  | ({ method: 'read' } & ReadRequest)
  | ({ method: 'account' } & Asker)
  | ({ method: 'signIn' } & Asker)
  | ({ method: 'sign'; transactions: LinkTransaction[] } & SignOptions);

export interface LinkAccount {
  /** The `vt1...` form, which subchains accept too. */
  address: string;
}

export interface LinkSession extends LinkAccount {
  /** A sign-in token whose audience is the origin of the page that asked. */
  token: string;
  expiresMs: number;
}

/**
 * - `blocked`: the browser did not open the window.
 * - `closed`: the user closed it.
 * - `declined`: the user said no.
 * - `busy`: another request is waiting for the user.
 * - `invalid`: the request is malformed or too large.
 */
export type WalletErrorCode = 'blocked' | 'closed' | 'declined' | 'busy' | 'invalid';

export type LinkResult = LinkAccount | LinkSession | SignedTransaction[] | Uint8Array;

export interface ToWallet {
  protocol: typeof LINK_PROTOCOL;
  id: number;
  request: LinkRequest;
  /** The page's language tag. */
  language?: string;
}

export type FromWallet = { protocol: typeof LINK_PROTOCOL } & (
  | { ready: true }
  | { id: number; result: LinkResult }
  | { id: number; error: WalletErrorCode }
);

const MESSAGES: Record<WalletErrorCode, [english: string, chinese: string]> = {
  blocked: [
    'The browser did not open the wallet. Allow pop-up windows for this page and try again.',
    '浏览器未能打开钱包。请允许此页面弹出窗口，然后重试。',
  ],
  closed: ['The wallet was closed, so nothing was signed.', '钱包已关闭，未签署任何内容。'],
  declined: ['The request was declined in the wallet.', '该请求已在钱包中被拒绝。'],
  busy: ['Answer the request that is waiting in the wallet first.', '请先处理钱包中等待的请求。'],
  invalid: [
    'The wallet cannot read the request: it is malformed or too large.',
    '钱包无法读取该请求：格式有误或内容过大。',
  ],
};

/** Nothing was signed. The message is in the language of the page. */
export class WalletError extends VTChainError {
  override name = 'WalletError';

  constructor(readonly code: WalletErrorCode) {
    super(MESSAGES[code][document.documentElement.lang.startsWith('zh') ? 1 : 0]);
  }
}

export function encodeAction(action: Action): LinkTransaction {
  return { kind: kinds[action.kind].code, payload: toHex(encodePayload(action)) };
}

async function deliver(client: Client, [signed]: SignedTransaction[]): Promise<Outcome> {
  await client.submit(signed!);
  return client.wait(signed!);
}

/** The wallet signs with a nonce, so a request id would be ignored. */
function refuseRequestId(given: object): void {
  const name = findRequestId(given);
  if (name === undefined) return;
  throw new InputError(`a page cannot give the wallet '${name}', so it would not prevent a ` +
    'second payment; leave it out, and use an invoice for what must be paid only once');
}

interface Pending {
  message: ToWallet;
  settle(result: unknown, error?: WalletErrorCode): void;
}

/** A page's connection to the wallet. Make one for the whole page. */
export class WalletLink {
  readonly #origin: string;
  #window: Window | null = null;
  #isReady = false;
  #pending?: Pending;
  #lastId = 0;
  #connected?: string;

  /** `origin` is the wallet's, as `/config.json` names it. */
  constructor(origin: string) {
    this.#origin = new URL(origin).origin;
    addEventListener('message', (event) => this.#receive(event));
  }

  /** Opens the window early, for a click handler that has slow work to do before it asks. */
  open(): void {
    if (!this.#window || this.#window.closed) {
      this.#isReady = false;
      this.#window = open(`${this.#origin}/wallet/#/link`, '_blank', 'popup,width=480,height=760');
    }
    if (!this.#window) throw new WalletError('blocked');
    this.#window.focus();
  }

  /** Asks the user which account this page may know. Later requests are for that account. */
  connect({ application }: Asker = {}): Promise<LinkAccount> {
    return this.#identify({ method: 'account', application });
  }

  /** Like `connect`, but later requests that name no account let the user choose again. */
  account({ application }: Asker = {}): Promise<LinkAccount> {
    return this.#ask({ method: 'account', application });
  }

  /** Like `connect`, and also returns a token that proves the account to this page's origin. */
  signIn({ application }: Asker = {}): Promise<LinkSession> {
    return this.#identify({ method: 'signIn', application });
  }

  /** Like `Client.transfer`, with the wallet as the signer. */
  async pay(client: Client, payment: Payment, options: WalletOptions = {}): Promise<Outcome> {
    refuseRequestId(payment);
    this.open();
    const action = await client.payment(payment);
    return this.send(client, { ...options, chain: client.chain, action });
  }

  /** Like `Contract.call`, with the wallet as the signer. */
  async call<I extends Interface, N extends MethodName<I>>(
    contract: Contract<I>,
    method: N,
    args: Arguments<I, N>,
    options: WalletOptions & Funds = {},
  ): Promise<Outcome & { result: Result<I, N>; events: ContractEvent<I>[] }> {
    refuseRequestId(options);
    this.open();
    const { client } = contract;
    const action = await contract.action(method, args, options);
    const outcome = await this.send(client, { ...options, chain: client.chain, action });
    return contract.decodeOutcome(method, outcome);
  }

  /**
   * Has transactions reviewed together and signed with consecutive nonces. The wallet does not
   * send them: pass each to `Client.wait`, in order.
   */
  async sign(list: readonly Unsigned[], options: SignOptions): Promise<SignedTransaction[]> {
    refuseRequestId(options);
    const { chain, account = this.#connected, application } = options;
    const transactions = list.map(({ gasLimit, ...what }) =>
      ({ ...('action' in what ? encodeAction(what.action) : what), gasLimit }));
    return this.#ask({ method: 'sign', chain, account, application, transactions });
  }

  /** Like `Client.send`, with the wallet as the signer. `client` is one of `request.chain`. */
  async send(client: Client, request: SendRequest): Promise<Outcome> {
    const { action: what, sponsor, gasLimit } = request;
    const isPlain = 'kind' in what && sponsor === undefined;
    const action = isPlain ? what : compound([what].flat(), sponsor);
    return deliver(client, await this.sign([{ action, gasLimit }], request));
  }

  /** Like `send`, to publish the account's reader key or to grant a private file. */
  async sendWithKey(client: Client, request: KeyedRequest): Promise<Outcome> {
    return deliver(client, await this.#ask(request));
  }

  /** Asks the user to show this page a private file. The wallet downloads and decrypts it. */
  readFile(request: ReadRequest): Promise<Uint8Array> {
    return this.#ask({ ...request, method: 'read' });
  }

  async #identify<T extends LinkAccount>(request: LinkRequest): Promise<T> {
    const answer = await this.#ask<T>(request);
    this.#connected = answer.address;
    return answer;
  }

  #ask<T>(request: LinkRequest): Promise<T> {
    return new Promise((resolve, reject) => {
      this.open();
      if (this.#pending) throw new WalletError('busy');
      // No event tells that a window of another origin was closed.
      const watch = setInterval(() => this.#window?.closed && settle(null, 'closed'), 300);
      const settle = (result: unknown, error?: WalletErrorCode) => {
        clearInterval(watch);
        this.#pending = undefined;
        if (error) reject(new WalletError(error));
        else resolve(result as T);
      };
      const language = document.documentElement.lang;
      const message = { protocol: LINK_PROTOCOL, id: ++this.#lastId, request, language } as const;
      this.#pending = { message, settle };
      this.#post();
    });
  }

  #post(): void {
    if (this.#isReady && this.#pending) {
      this.#window?.postMessage(this.#pending.message, this.#origin);
    }
  }

  #receive({ source, origin, data }: MessageEvent<FromWallet | null>): void {
    if (source !== this.#window || origin !== this.#origin) return;
    if (data?.protocol !== LINK_PROTOCOL) return;
    if ('ready' in data) {
      // The wallet says so again after a reload, and has then forgotten the request.
      this.#isReady = true;
      this.#post();
    } else if (data.id === this.#pending?.message.id) {
      if ('error' in data) this.#pending.settle(null, data.error);
      else this.#pending.settle(data.result);
    }
  }
}
