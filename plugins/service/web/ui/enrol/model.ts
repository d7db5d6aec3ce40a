// SPDX-License-Identifier: Apache-2.0
// What the customer's form and the registrar's page share: the terms of an application, the
// requests in the web service, and the certificates on the chain.
import { Contract, InputError, UnavailableError } from '@vtchain/client';
import type { Index, Standing } from '../apps/protocol.js';
import { client, formatDuration, language, nodeFetch } from '../common/index.js';
import { t } from './strings.js';

const ROLE = /^[a-z0-9_-]{1,64}$/;

/** The section `[enrolment]` of a manifest. */
export interface Terms {
  roles: string[];
  labels: string[];
  labels_zh: string[];
  grants: string[];
  days: number;
  sponsor?: string;
  /** A contract, a method and its arguments, or nothing. */
  call: string[];
  /** A contract and its view that returns a `Member`, or nothing. */
  status: string[];
}

/** What the application itself knows of an account. */
export interface Member {
  name: string;
  isSuspended: boolean;
}

/** The chain gives the roles, and the application can suspend their use. */
export type FullStanding = Standing & Pick<Member, 'isSuspended'>;

export type Stage = 'open' | 'filed' | 'declined';

export interface Request {
  /** Also the time at which it was sent, in milliseconds. */
  id: number;
  application: string;
  account: string;
  /** Empty, like the contact and the roles, once a member has erased her request. */
  name: string;
  contact: string;
  roles: string;
  stage: Stage;
  reason: string;
  /** In a list, the number of unfiled requests from the same network address. */
  similar?: number;
}

export interface Certificate {
  id?: string;
  status: 'none' | 'valid' | 'expired' | 'revoked';
  /** Empty unless it is valid. */
  roles: string[];
  notAfterMs: number;
  isPublisher: boolean;
  /** The roles of which an account needs one to transact; none on an open chain. */
  transacting: string[];
}

export function rolesIn(list = ''): string[] {
  return list.split(',').map((role) => role.trim()).filter(Boolean);
}

/** A publisher can write any index, so nothing in it is taken on trust. */
export function termsOf(index: Index): Terms | undefined {
  const given = Object(index.enrolment) as Record<string, unknown>;
  const texts = (list: unknown) =>
    Array.isArray(list) ? list.filter((item) => typeof item === 'string') : [];
  const [roles, grants] = [texts(given.roles), texts(given.grants)];
  if (roles.length === 0 || ![...roles, ...grants].every((role) => ROLE.test(role))) return;
  return {
    roles,
    grants,
    labels: texts(given.labels),
    labels_zh: texts(given.labels_zh),
    days: Number(given.days) || 365,
    sponsor: typeof given.sponsor === 'string' ? given.sponsor : undefined,
    call: texts(given.call),
    status: texts(given.status),
  };
}

export function roleLabel(terms: Terms, role: string): string {
  const at = terms.roles.indexOf(role);
  return (language.value === 'zh' ? terms.labels_zh[at] : undefined) ?? terms.labels[at] ?? role;
}

export async function certificateOf(chain: string, address: string): Promise<Certificate> {
  const { account, permissions } = await client(chain).call('permissions.get', { address });
  const { certificate: id, status, roles, not_after_ms, publisher } = account!;
  const transacting = permissions.find(({ name }) => name === 'transact')?.roles;
  const isValid = status === 'valid';
  return {
    id,
    status,
    roles: isValid ? rolesIn(roles) : [],
    notAfterMs: isValid ? Number(not_after_ms) : 0,
    isPublisher: isValid && publisher === true,
    transacting: transacting === 'anybody' ? [] : rolesIn(transacting),
  };
}

const loaded = new Map<string, Contract>();

/** Returns null if the application has no view for this, or does not tell the caller. */
export async function memberOf(
  chain: string,
  { contracts, terms }: { contracts: Index['contracts']; terms?: Terms },
  account: string,
  caller?: string,
): Promise<Member | null> {
  const [contract = '', view = ''] = terms?.status ?? [];
  if (!Object.hasOwn(contracts, contract)) return null;
  try {
    const { address } = contracts[contract]!;
    const found = loaded.get(chain + address) ?? await Contract.at(client(chain), address);
    loaded.set(chain + address, found);
    const { name, isSuspended } = Object(await found.view(view, [account], { caller })) as Member;
    return { name: typeof name === 'string' ? name : '', isSuspended: isSuspended === true };
  } catch (error) {
    if (error instanceof UnavailableError) throw error;
    return null;
  }
}

export const isMember = (terms: Terms, { roles }: Pick<Certificate, 'roles'>) =>
  terms.roles.some((role) => roles.includes(role));

/** Only the chain says who is approved. The request tells the other states apart. */
export function standingOf(
  terms: Terms,
  request: Request | null,
  { status, roles }: Pick<Certificate, 'status' | 'roles'>,
): Standing {
  const requested = rolesIn(request?.roles);
  const has = (role: string) => roles.includes(role);
  const isApproved = terms.grants.every(has)
    && (request ? requested.every(has) : isMember(terms, { roles }));
  const ended = status === 'revoked' || status === 'expired' ? status : undefined;
  const state = isApproved ? 'approved'
    : !request ? ended ?? 'none'
    : request.stage === 'declined' ? 'declined'
    : request.stage === 'open' ? 'waiting' : ended ?? 'waiting';
  return { state, roles, requested, reason: state === 'declined' ? request!.reason : null };
}

interface Routes {
  'get': [{ application: string }, { request: Request | null }];
  'withdraw': Routes['get'];
  'apply': [Pick<Request, 'application' | 'name' | 'contact' | 'roles'>, { request: Request }];
  'list': [
    { stage: Stage; search: string; from?: number }, { items: Request[]; next: number | null },
  ];
  'decline': [{ id: number; reason: string }, { count: number }];
  'file': [{ id: number }, { count: number }];
  'erase': Routes['file'];
  'erase-similar': Routes['file'];
}

/** The request was changed or withdrawn after the page had listed it. */
export class OutdatedError extends InputError {}

/** Calls a route of the web service. */
export async function ask<V extends keyof Routes>(
  verb: V,
  chain: string,
  members: Routes[V][0],
): Promise<Routes[V][1]> {
  const headers = { 'Content-Type': 'application/json' };
  const body = JSON.stringify({ chain, ...members });
  const response = await nodeFetch(`/enrolment/${verb}`, { method: 'POST', headers, body })
    .catch((cause: unknown) => Promise.reject(new UnavailableError(t('noService'), { cause })));
  if (response.ok) return await response.json() as Routes[V][1];
  if (response.status === 409) throw new OutdatedError(t('outdated'));
  if (response.status === 429) {
    const seconds = Number(response.headers.get('Retry-After')) || 1;
    throw new UnavailableError(t('tooMany', { wait: formatDuration(seconds * 1000) }));
  }
  const text = await response.text();
  const message = /^\{"error":"(.*)"\}/.exec(text)?.[1] ?? text;
  throw response.status >= 500 ? new UnavailableError(message) : new InputError(message);
}
