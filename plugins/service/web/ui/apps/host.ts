// SPDX-License-Identifier: Apache-2.0
// Answers the messages of an application. Each one is untrusted input.
import {
  Contract, FILE_BYTES_MAX, formatAddress, formatAmount, InputError, parseAddress, TOKEN,
  type ApiRun,
} from '@vtchain/client';
import { encodeInput } from '@vtchain/client/interface';
import { findRequestId } from '@vtchain/client/requests';
import { signedIn } from '../common/access.js';
import { assetInfo } from '../common/assets.js';
import { isSameAddress, type Emission } from '../common/emissions.js';
import { theme } from '../common/frame.js';
import { language } from '../common/language.js';
import { calmClock, refresh } from '../common/liveness.js';
import { client } from '../common/node.js';
import { detailOf } from '../common/notices.js';
import { Store } from '../common/store.js';
import { formatNumber } from '../common/values.js';
import { membershipOf } from '../enrol/membership.js';
import type { Application } from './application.js';
import { fileMethods, PageFiles } from './files.js';
import { hash, optional, text, typedAmount } from './input.js';
import {
  METHODS, type Answer, type Failure, type MethodName, type Moved, type Notification,
  type Request, type Settings,
} from './protocol.js';
import { describeAsset, proveStorage, proveTransaction, quote } from './queries.js';
import type { Signing } from './signing.js';
import { Watch } from './watch.js';

const RUNNING_MAX = 6;
const WAITING_MAX = 1000;
const INPUT_MAX = 64 << 10;
const ROUTE = /^(#.{0,2000})?$/;

function amountOf(value: unknown): bigint {
  if (typeof value === 'bigint' && value >= 0n && value >> 128n === 0n) return value;
  throw new InputError('an amount must be a bigint from 0 to 2^128 - 1');
}

function argumentsOf(value: unknown = []): unknown[] {
  if (Array.isArray(value) && value.length <= 64 && encodeInput('', value).length <= INPUT_MAX) {
    return value;
  }
  throw new InputError('the arguments must be an array of up to 64 values and 64 KiB');
}

function refuseRequestId(options: unknown, ending: string): void {
  const stray = findRequestId(options);
  if (!stray) return;
  throw new InputError(`a page cannot give '${stray}', so it would not prevent a second ${ending}`);
}

function failureOf(error: unknown): Failure {
  const { reason, code, name } = Object(error) as Record<string, unknown>;
  const found = [reason, code, name].find((one) => typeof one === 'string');
  return { reason: found ?? 'Error', message: detailOf(error) };
}

export class Host {
  readonly isLive = new Store(true);
  /** Called when the page has another route. */
  onMoved?: (moved: Moved) => void;
  /** Whether the page misses transactions of its contracts, as with the right `own`. */
  isCustomer = signedIn.value !== '';
  /** Everything up to this block has been announced. */
  height: number;
  readonly #watch = new Watch();
  readonly #contracts = new Map<string, Promise<Contract>>();
  readonly #waiting: Request[] = [];
  #running = 0;

  constructor(
    private readonly application: Application,
    private readonly signing: Signing,
    private readonly offerDownload: (file: File) => void,
    private readonly port: MessagePort,
    private readonly signal: AbortSignal,
  ) {
    this.height = application.height;
    const changed = () => this.#post({ type: 'change', data: this.settings });
    for (const store of [language, theme, signing.account, this.isLive]) {
      signal.addEventListener('abort', store.subscribe(changed));
    }
    signal.addEventListener('abort', membershipOf(application).standing
      .subscribe((data) => this.#post({ type: 'enrolment', data })));
    signal.addEventListener('abort', calmClock.subscribe(() => void this.#look()));
    signal.addEventListener('abort', () => port.close());
    port.onmessage = ({ data }) => this.#receive(Object(data) as Request & Moved);
  }

  get settings(): Settings {
    const live = this.isLive.value;
    return { account: this.#account, language: language.value, theme: theme.value, live };
  }

  /** Moves the page to a route. */
  show(route: string): void {
    this.#post({ type: 'route', data: route });
  }

  /** An event carries its fields, so that a page need not ask the node what has changed. */
  async announce({ events, height, id, time_ms: time }: Emission): Promise<void> {
    const emitters = Object.entries(this.application.index.contracts)
      .filter(([, { address }]) => events.some(({ contract }) => isSameAddress(contract, address)));
    // All are loaded first, because after a failure the whole emission comes again.
    const loaded = await Promise.all(emitters.map(async ([name]) =>
      [name, await this.#contract(name)] as const));
    for (const [contract, emitter] of loaded) {
      try {
        for (const event of emitter.eventsOf({ events } as ApiRun)) {
          const data = { contract, ...event, transaction: id, height, time };
          this.#post({ type: 'event', data });
        }
      } catch (error) {
        console.warn(error);
      }
    }
    this.#post({ type: 'transaction', data: { id, height } });
  }

  async #look(): Promise<void> {
    if (!(await this.#watch.hasChanged(this.signal))) return;
    this.#post({ type: 'transaction', data: { id: null, height: this.height } });
  }

  /** Makes the page and the client show what the user's own transaction has done. */
  async #follow<T extends { id: string; height: number }>(sent: Promise<T>): Promise<T> {
    const { id, height } = await sent.finally(refresh);
    if (this.isCustomer) this.#post({ type: 'transaction', data: { id, height } });
    return sent;
  }

  /** In the form in which this chain's contracts return addresses. */
  get #account(): string | null {
    const { value } = this.signing.account;
    const prefix = this.application.owner.startsWith('vs') ? 'vs' : 'vt';
    return value ? formatAddress(parseAddress(value), prefix) : null;
  }

  get #client() {
    return client(this.application.chain);
  }

  readonly #methods: Record<MethodName, (...params: unknown[]) => Promise<unknown>> = {
    connect: async () => {
      await this.signing.connect();
      return this.#account;
    },
    enrol: (roles) => membershipOf(this.application).enrol(roles),
    enrolment: () => membershipOf(this.application).refresh(),
    ask: async (name, method, args) => {
      const ask = async () => (await this.#contract(name)).view(text(method, 'method'),
        argumentsOf(args), { caller: this.#account ?? undefined, signal: this.signal });
      return this.isCustomer ? this.#watch.ask([name, method, args], ask) : ask();
    },
    call: async (name, method, args, options) => {
      refuseRequestId(options, 'call; leave it out, and let the contract refuse a repeat');
      const { amount, asset, sponsor, check } = Object(options) as Record<string, unknown>;
      const contract = await this.#contract(name);
      return this.#follow(this.signing.call(contract, text(method, 'method'), argumentsOf(args), {
        amount: amount === undefined || amount === null ? undefined
          : await this.#amount(amount, asset),
        asset: optional(asset, 'asset'),
        sponsor: optional(sponsor, 'sponsor'),
        check: check === true,
      }));
    },
    transfer: async (to, amount, options) => {
      refuseRequestId(options, 'payment; leave it out');
      const { asset, memo, sponsor } = Object(options) as Record<string, unknown>;
      return this.#follow(this.signing.transfer({
        to: text(to, 'to'),
        amount: await this.#amount(amount, asset),
        asset: optional(asset, 'asset'),
        memo: optional(memo, 'memo'),
      }, optional(sponsor, 'sponsor')));
    },
    balance: (address, asset) => this.#watch.ask([address, asset], async () => {
      const id = optional(asset, 'asset');
      const whole = await this.#client.balance(text(address, 'address'), id);
      return (await this.#client.units(whole, id)).amount;
    }),
    asset: (asset) => describeAsset(this.#client, optional(asset, 'asset') ?? TOKEN),
    quote: (units, asset, payWith) =>
      quote(this.#client, amountOf(units), text(asset, 'asset'), text(payWith, 'payWith')),
    proveStorage: async (name, storage, key) => proveStorage(this.application,
      await this.#contract(name), text(storage, 'storage'), argumentsOf(key), this.signal),
    format: async (units, asset) => {
      const info = await assetInfo(this.application.chain, optional(asset, 'asset') ?? TOKEN);
      return `${formatNumber(formatAmount(amountOf(units), info.decimals))} ${info.symbol}`;
    },
    ...fileMethods(() => new PageFiles(this.signing, this.signal)),
    proof: (id) => proveTransaction(this.#client, this.application, hash(id), this.signal),
    save: async (name, data) => {
      const isData = typeof data === 'string' || data instanceof Uint8Array;
      if (!isData || data.length > FILE_BYTES_MAX) {
        throw new InputError('a download must be a string or a Uint8Array of up to 64 MiB');
      }
      // With any other type, the browser could show it as a page of the client's origin.
      const type = 'application/octet-stream';
      this.offerDownload(new File([data as BlobPart], text(name, 'name'), { type }));
    },
  };

  #post(message: Answer | Notification): void {
    this.port.postMessage(message);
  }

  #receive(request: Request & Moved): void {
    const { id, method, params, route, isNew } = request;
    if (typeof route === 'string' && ROUTE.test(route)) this.onMoved?.({ route, isNew: !!isNew });
    if (typeof id !== 'number') return;
    const refuse = (message: string) =>
      this.#post({ id, error: { reason: 'InputError', message } });
    if (!METHODS.includes(method) || !Array.isArray(params)) {
      refuse(`the methods are ${METHODS.join(', ')}`);
    } else if (this.#waiting.length >= WAITING_MAX) {
      refuse(`${WAITING_MAX} requests are waiting already`);
    } else {
      this.#waiting.push(request);
      if (this.#running < RUNNING_MAX) void this.#work();
    }
  }

  async #work(): Promise<void> {
    this.#running++;
    while (this.#waiting.length > 0 && !this.signal.aborted) {
      const { id, method, params } = this.#waiting.shift()!;
      try {
        this.#post({ id, result: await this.#methods[method](...params.slice(0, 4)) });
      } catch (error) {
        this.#post({ id, error: failureOf(error) });
      }
    }
    this.#running--;
  }

  /** The asset's decimals decide whether 1.250 is ambiguous. */
  async #amount(typed: unknown, asset: unknown): Promise<string> {
    const { decimals } = await describeAsset(this.#client, optional(asset, 'asset') ?? TOKEN);
    return typedAmount(typed, decimals);
  }

  #contract(given: unknown): Promise<Contract> {
    const name = text(given, 'contract');
    const { contracts } = this.application.index;
    if (!Object.hasOwn(contracts, name)) {
      const names = Object.keys(contracts).join(', ');
      throw new InputError(`the application has no contract '${name}'; it has ${names}`);
    }
    if (!this.#contracts.has(name)) {
      const contract = Contract.at(this.#client, contracts[name]!.address);
      this.#contracts.set(name, contract);
      contract.catch(() => this.#contracts.delete(name));
    }
    return this.#contracts.get(name)!;
  }
}
