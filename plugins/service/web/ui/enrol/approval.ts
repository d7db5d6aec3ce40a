// SPDX-License-Identifier: Apache-2.0
// What a registrar signs to approve a request, and what should make her think first.
import { compound, Contract, InputError, type Action } from '@vtchain/client';
import { openRelease, proveRelease } from '../apps/application.js';
import type { Index } from '../apps/protocol.js';
import { client } from '../common/index.js';
import { formatTime } from '../common/values.js';
import type { WalletLink } from '../common/wallet-link.js';
import {
  ask, certificateOf, OutdatedError, rolesIn, termsOf, type Certificate, type Request, type Terms,
} from './model.js';
import { offerOf, type Offer } from './sponsor.js';
import { t } from './strings.js';

const DAY_MS = 86_400_000;
const DAYS_MAX = 36_500;
/** A certificate that gets no more than this longer is not worth a warning. */
const LEEWAY_DAYS = 1;

/** An application, as far as approvals depend on it. */
export interface Subject {
  title: string;
  owner: string;
  contracts: Index['contracts'];
  terms?: Terms;
  offer?: Offer;
}

/** Who looks at the page. Staff have no wallet here, and decide nothing. */
export interface Desk {
  chain: string;
  registrars: string[];
  registrar?: { account: string; wallet: WalletLink };
  subjectOf(application: string): Promise<Subject>;
}

export async function loadSubject(chain: string, name: string): Promise<Subject> {
  const { owner, version, index } = await openRelease(await proveRelease(chain, name));
  const terms = termsOf(index);
  const offer = terms?.sponsor ? await offerOf(chain, terms.sponsor) : undefined;
  return { title: String(version.title), owner, contracts: index.contracts, terms, offer };
}

/** An applicant can send any roles, such as those of an operator. */
export function isOffered({ terms }: Subject, request: Request): boolean {
  return terms !== undefined && rolesIn(request.roles).every((role) => terms.roles.includes(role));
}

export function rolesAfter(terms: Terms, request: Request, certificate: Certificate): string[] {
  return [...new Set([...certificate.roles, ...rolesIn(request.roles), ...terms.grants])];
}

export function warningsFor(desk: Desk, subject: Subject, roles: string[], known: Certificate) {
  const { owner, terms, offer } = subject;
  const { transacting } = known;
  const own = [...terms?.roles ?? [], ...terms?.grants ?? []];
  const others = known.roles.filter((role) => !own.includes(role));
  // One certificate carries all roles, so those that were given for a short time last longer too.
  const isLonger = roles.some((role) => !known.roles.includes(role))
    && known.notAfterMs < Date.now() + ((terms?.days ?? 0) - LEEWAY_DAYS) * DAY_MS;
  return [
    !desk.registrars.includes(owner) && t('foreignOwner', { owner }),
    transacting.length > 0 && !transacting.some((role) => roles.includes(role))
      && t('cannotTransact', { roles: transacting.join(', ') }),
    terms?.sponsor && !offer && t('noOffer'),
    offer?.role && !roles.includes(offer.role) && t('otherOffer', { role: offer.role }),
    isLonger && others.length > 0
      && t('extends', { roles: others.join(', '), end: formatTime(known.notAfterMs) }),
    known.status === 'revoked' && t('wasRevoked'),
  ].filter((warning) => typeof warning === 'string' && warning !== '') as string[];
}

/** A new certificate replaces the old one, so it must take over all that this one gave. */
async function enrollment(chain: string, terms: Terms, request: Request, old: Certificate) {
  const roles = rolesAfter(terms, request, old);
  if (roles.every((role) => old.roles.includes(role))) return [];
  const left = Math.ceil((old.notAfterMs - await client(chain).time()) / DAY_MS);
  const days = Math.min(Math.max(terms.days, left), DAYS_MAX);
  const { account } = request;
  const payload = { account, roles: roles.join(','), days, publisher: old.isPublisher };
  return [{ kind: 'enrollment', payload }] satisfies Action[];
}

async function admission(chain: string, subject: Subject, request: Request, alias: string) {
  const [name, method = '', ...words] = subject.terms!.call;
  if (name === undefined) return [];
  const values = new Map([
    ['{account}', request.account], ['{alias}', alias], ['{roles}', request.roles],
  ]);
  // The registrar often owns other contracts, which a manifest must not make her call.
  if (!Object.hasOwn(subject.contracts, name)) throw new InputError(t('foreignCall', { name }));
  const contract = await Contract.at(client(chain), subject.contracts[name]!.address);
  return [await contract.action(method, words.map((word) => values.get(word)))];
}

/** The chain has the decision already, so a request that has changed since only stays open. */
export async function file(chain: string, { id }: Request): Promise<void> {
  await ask('file', chain, { id }).catch((error: unknown) => {
    if (!(error instanceof OutdatedError)) throw error;
  });
}

export async function approve(desk: Desk, subject: Subject, request: Request, alias: string) {
  const { chain } = desk;
  const { id, stage } = request;
  const { account, wallet } = desk.registrar!;
  const old = await certificateOf(chain, request.account);
  const actions: Action[] = [
    ...await enrollment(chain, subject.terms!, request, old),
    ...await admission(chain, subject, request, alias),
  ];
  if (actions.length > 0) {
    const action = actions.length === 1 ? actions[0]! : compound(actions);
    const [signed] = await wallet.sign([{ action }], { chain, account });
    // A review can take minutes, and these roles would replace any that were given meanwhile.
    const now = await certificateOf(chain, request.account);
    const isSame = now.id === old.id && now.status === old.status
      && now.roles.join() === old.roles.join();
    if (!isSame) throw new InputError(t('rolesChanged'));
    // Roles for a request that was withdrawn meanwhile would be on no list.
    const { items } = await ask('list', chain, { stage, search: request.account, from: id });
    if (items[0]?.id !== id) throw new OutdatedError(t('outdated'));
    await client(chain).submit(signed!);
    await client(chain).wait(signed!);
  }
  await file(chain, request);
}
