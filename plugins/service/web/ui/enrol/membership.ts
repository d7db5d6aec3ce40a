// SPDX-License-Identifier: Apache-2.0
// The user's standing in one application, for the application client.
import { InputError, parseAddress } from '@vtchain/client';
import type { Application } from '../apps/application.js';
import type { Index } from '../apps/protocol.js';
import { accountFor } from '../apps/signing.js';
import { client, config, loadAccess, signedIn, Store } from '../common/index.js';
import {
  ask, certificateOf, isMember, memberOf, standingOf, termsOf,
  type FullStanding as Standing, type Request, type Terms,
} from './model.js';
import type { Sent } from './revocation.js';
import { t } from './strings.js';

const STRANGER: Standing =
  { state: 'none', roles: [], requested: [], reason: null, isSuspended: false };

export class Membership {
  readonly standing = new Store(STRANGER);
  /** It has her personal data, so the application's page never gets it. */
  readonly request = new Store<Request | null>(null);
  /** The roles with which the form is open. */
  readonly form = new Store<string[] | undefined>(undefined);
  /** The page has asked a registrar to revoke this account, and waits for the end. */
  readonly revocation = new Store<{ account: string; end(sent: Sent | null): void } | null>(null);
  readonly account: Store<string>;
  readonly terms?: Terms;
  readonly contracts: Index['contracts'];
  #started = 0;
  #shown = 0;
  #hasReopened = false;

  constructor(readonly chain: string, readonly application: string, index: Index) {
    this.terms = termsOf(index);
    this.contracts = index.contracts;
    this.account = accountFor(chain, application);
    this.account.subscribe(() => this.#show(++this.#started, null, STRANGER));
  }

  /** Opens the form, and returns the standing when it closes; or opens a revocation. */
  async enrol(roles: unknown): Promise<Standing | Sent | null> {
    const offered: unknown[] | undefined = this.terms?.roles;
    if (!offered) throw new InputError(t('noTerms'));
    const { revoke } = Object(roles) as { revoke?: unknown };
    if (typeof revoke === 'string') return this.#revoke(revoke);
    const chosen = [roles ?? offered[0]].flat();
    if (!chosen.every((role) => offered.includes(role))) {
      throw new InputError(`the roles for which one can apply are ${offered.join(', ')}`);
    }
    if (!this.form.value) this.form.set([...new Set(chosen as string[])]);
    await new Promise<void>((resolve) => {
      const stop = this.form.subscribe(() => resolve(stop()));
    });
    return this.standing.value;
  }

  async refresh(): Promise<Standing> {
    const { chain, terms, account: { value: account } } = this;
    if (!terms || !account) return STRANGER;
    const turn = ++this.#started;
    // In this order a request that is filed comes with the roles of its approval.
    const request = await this.#loadRequest();
    const certificate = await certificateOf(chain, account);
    const member = isMember(terms, certificate)
      ? await memberOf(chain, this, account, account) : null;
    const standing =
      { ...standingOf(terms, request, certificate), isSuspended: member?.isSuspended ?? false };
    this.#show(turn, request, standing);
    // Two approvals at once can leave only the roles of one. The other must be reviewed again.
    if (request?.stage === 'filed' && standing.state === 'waiting' && !this.#hasReopened) {
      this.#hasReopened = true;
      await this.apply(request);
    }
    return this.standing.value;
  }

  async apply({ name, contact, roles }: Pick<Request, 'name' | 'contact' | 'roles'>) {
    await ask('apply', this.chain, { application: this.application, name, contact, roles });
    await this.refresh();
  }

  async withdraw(): Promise<void> {
    await ask('withdraw', this.chain, { application: this.application });
    await this.refresh();
  }

  async #revoke(account: string): Promise<Sent | null> {
    parseAddress(account);
    if (this.revocation.value) return null;
    return new Promise<Sent | null>((end) => this.revocation.set({ account, end }))
      .finally(() => this.revocation.set(null));
  }

  async #loadRequest(): Promise<Request | null> {
    const { chain, application } = this;
    // A request that was there a moment ago shows that the sign-in counts on this chain.
    const mayAsk = config.enrolment && signedIn.value
      && (this.request.value ?? (await loadAccess(client(chain))).account);
    return mayAsk ? (await ask('get', chain, { application })).request : null;
  }

  /** An answer that a later one has overtaken is dropped. */
  #show(turn: number, request: Request | null, standing: Standing): void {
    if (turn < this.#shown) return;
    this.#shown = turn;
    this.request.set(request);
    if (JSON.stringify(standing) !== JSON.stringify(this.standing.value)) {
      this.standing.set(standing);
    }
  }
}

const memberships = new Map<string, Membership>();

/** Signing in starts the application afresh, and an open form must outlast that. */
export function membershipOf({ chain, name, number, index }: Application): Membership {
  const key = `${chain}/${name}/${number}`;
  if (!memberships.has(key)) memberships.set(key, new Membership(chain, name, index));
  return memberships.get(key)!;
}
