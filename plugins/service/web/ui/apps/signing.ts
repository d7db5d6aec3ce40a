// SPDX-License-Identifier: Apache-2.0
import {
  formatAddress, fromHex, parseAddress, type Action, type Contract, type Payment,
} from '@vtchain/client';
import { decodeValue } from '@vtchain/client/interface';
import { signedIn } from '../common/access.js';
import { client } from '../common/node.js';
import { endSignIn } from '../common/sign-in.js';
import { Store, stored } from '../common/store.js';
import type { WalletLink } from '../common/wallet-link.js';
import type { Release } from './application.js';
import { checkCall } from './queries.js';

/** A period that ends sooner may be over before the user has signed. */
const SIGNING_MS = 60_000;

export type Wallet = Pick<WalletLink, 'connect' | 'send' | 'sendWithKey' | 'readFile'>;

export interface CallOptions {
  amount?: string;
  asset?: string;
  sponsor?: string;
  /** Whether to throw the contract's refusal instead of leaving it to the wallet to show. */
  check?: boolean;
}

const accounts = new Map<string, Store<string>>();
/** The accounts that were connected without a sign-in, as JSON, so that they outlast a reload. */
const connected = stored<string>('accounts', '{}', 'sessionStorage');
const remembered = () => JSON.parse(connected.value) as Record<string, string>;

// No account must come back when a sign-in has ended.
if (signedIn.value) connected.set('{}');
signedIn.subscribe(() => connected.set('{}'));

/**
 * The account that the user has connected to an application in this tab, or ''. The node runs a
 * customer's views as the account that has signed in, so that one is connected to all.
 */
export function accountFor(chain: string, name: string): Store<string> {
  const key = `${chain}/${name}`;
  if (!accounts.has(key)) {
    const account = new Store(signedIn.value || (remembered()[key] ?? ''));
    signedIn.subscribe((address) => account.set(address));
    accounts.set(key, account);
  }
  return accounts.get(key)!;
}

/** Signs for one application, or for a contract that belongs to none. */
export class Signing {
  readonly account: Store<string>;

  constructor(
    readonly wallet: Wallet,
    readonly chain: string,
    private readonly release?: Release,
  ) {
    this.account = accountFor(chain, release?.name ?? '');
  }

  /** The name is unique on its chain, whereas anybody can choose any title. */
  get #asker() {
    return { application: this.release && `${this.chain}/${this.release.name}` };
  }

  async connect(): Promise<string> {
    if (!this.account.value) {
      this.account.set(signedIn.value || (await this.wallet.connect(this.#asker)).address);
      if (!signedIn.value) this.#remember(this.account.value);
    }
    return this.account.value;
  }

  /** A sign-in connects all applications, so it has to end too. */
  async disconnect(): Promise<void> {
    if (signedIn.value) await endSignIn();
    this.account.set('');
    this.#remember(undefined);
  }

  #remember(address: string | undefined): void {
    const key = `${this.chain}/${this.release?.name ?? ''}`;
    connected.set(JSON.stringify({ ...remembered(), [key]: address }));
  }

  /** Connects if it has to, and returns what every request tells the wallet. */
  async request() {
    return { ...this.#asker, chain: this.chain, account: await this.connect() };
  }

  async call(contract: Contract, method: string, args: unknown[], options: CallOptions) {
    const call = await contract.action(method, args, options);
    const account = await this.connect();
    const declared = contract.description.methods!.find(({ name }) => name === method)!;
    const fee = declared.view ? undefined : await this.#useFee(account, method);
    const { chain } = this;
    if (options.check) await checkCall(client(chain), account, fee ? [fee, call] : [call]);
    const { id, height, run } = await this.wallet.send(client(chain), {
      ...this.#asker, chain, account, sponsor: options.sponsor, action: fee ? [fee, call] : call,
    });
    const output = () => JSON.parse(new TextDecoder().decode(fromHex(run!.output))) as unknown;
    const result = declared.returns
      ? decodeValue(contract.description, declared.returns, output()) : null;
    return { id, height, result, events: contract.eventsOf(run) };
  }

  /** No contract takes part, so it needs no use fee. */
  async transfer(payment: Payment, sponsor?: string) {
    const node = client(this.chain);
    const action = await node.payment(payment);
    const request = { ...(await this.request()), sponsor, action };
    const { id, height } = await this.wallet.send(node, request);
    return { id, height };
  }

  async #useFee(account: string, method: string): Promise<Action | undefined> {
    if (!this.release) return undefined;
    const { name, owner, version } = this.release;
    const isFree = version.use_fee === 0n || isSameAccount(account, owner)
      || String(version.exit_methods).split(',').includes(method);
    if (isFree) return undefined;
    const [{ value: pass }, { state }] = await Promise.all([
      client(this.chain).call('applications.pass', { account, name }),
      client(this.chain).call('app.status', { name }),
    ]);
    const isPaid = Number(pass?.calls) > 0 || Number(pass?.until_ms) > Date.now() + SIGNING_MS;
    if (isPaid || state === 'retired') return undefined;
    return { kind: 'app_pay', payload: { name, count: 1, fee_max: version.use_fee } };
  }
}

function isSameAccount(first: string, second: string): boolean {
  return formatAddress(parseAddress(first)) === formatAddress(parseAddress(second));
}
