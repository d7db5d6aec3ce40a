// SPDX-License-Identifier: Apache-2.0
// What a chain's governors are deciding. Approvals count only for equal payloads.
import {
  fromHex,
  InputError,
  kinds,
  type Action,
  type ApiChainStatusResult,
  type ApiGovernorsProposal,
  type ApiParameter,
  type Kind,
  type Prefix,
} from '@vtchain/client';
import { utf8 } from '@vtchain/client/bytes';
import { catalogue, client, decodeAction, language } from '../common/index.js';
import { foldTyped, readNumber } from '../common/numbers.js';
import { canonical } from './accounts.js';
import { phrase } from './changes.js';

const t = catalogue({
  wrongDraft: [
    'The node wrote a proposal that does not change just {name}, so it was not used.',
    '节点起草的提案并非只修改 {name}，因此未被采用。',
  ],
});

/** The rule version, and then one section with one key. */
const AMENDMENT = /^\[chain\]\nrules = \d+\n\[(.+)\]\n([^=\n]+)=.*\n$/;

export interface RecordedProposal extends ApiGovernorsProposal {
  /** Undefined if the ledger has dropped the payload, or this wallet cannot read it. */
  action?: Action;
}

export interface Governance {
  status: ApiChainStatusResult;
  governors: { name: string; address: string }[];
  /** Undefined if the validators govern. */
  needed?: number;
  changeable: ApiParameter[];
  recorded: RecordedProposal[];
}

export function switchAction(at: bigint, engine: string, options: string): Action {
  return { kind: 'switch', payload: { at, engine, options: utf8(options), members: [] } };
}

export const WITHDRAWAL = switchAction(0n, '', '');

/**
 * The options of an amendment. The node writes what `vtchain chain set` does, so that either can
 * approve the other's. A number is in the unit that the page shows.
 */
export async function amendmentOf(chain: string, parameter: ApiParameter, typed: string) {
  const { name, unit, decimals } = parameter;
  const symbol = unit && phrase(unit);
  const value = decimals === undefined ? foldTyped(typed)
    : readNumber(typed, { language: language.value, decimals: Number(decimals), symbol });
  const draft = await client(chain).call('proposal.draft', { parameter: name, value });
  if (draft.amendment === undefined) throw new InputError(phrase(draft.advice!));
  const changed = AMENDMENT.exec(draft.amendment)?.slice(1).join('.');
  if (changed !== name) throw new InputError(t('wrongDraft', { name }));
  return draft.amendment;
}

const RECENT_PROPOSALS = 5;
/** By digest. The page reloads with every block, but a payload never changes. */
const payloads = new Map<string, string | undefined>();

async function withAction(
  chain: string,
  prefix: Prefix,
  proposal: ApiGovernorsProposal,
): Promise<RecordedProposal> {
  const { id, kind, digest } = proposal;
  if (payloads.get(digest) === undefined) {
    const found = await client(chain).call('proposal.get', { proposal: Number(id) });
    payloads.set(digest, found.proposal?.payload);
  }
  const payload = payloads.get(digest);
  if (payload === undefined || !(kind in kinds)) return proposal;
  const action = decodeAction(kinds[kind as Kind].code, fromHex(payload), prefix);
  return typeof action.kind === 'number' ? proposal : { ...proposal, action: action as Action };
}

/** The open and scheduled proposals, and then the newest others. */
async function loadRecorded(chain: string, prefix: Prefix): Promise<RecordedProposal[]> {
  const [pending, recent] = await Promise.all([
    client(chain).call('proposal.list', { pending: true, count: 100 }),
    client(chain).call('proposal.list', { count: RECENT_PROPOSALS }),
  ]);
  const others = recent.items.filter(({ id }) => !pending.items.some((other) => other.id === id));
  return Promise.all([...pending.items, ...others].map((item) => withAction(chain, prefix, item)));
}

export async function loadGovernance(chain: string, prefix: Prefix): Promise<Governance> {
  const [status, { parameters }] = await Promise.all([
    client(chain).call('chain.status', {}),
    client(chain).call('chain.params', {}),
  ]);
  const governors = parameters
    .filter(({ name }) => name.startsWith('governors.'))
    .map(({ name, value }) => ({
      name: name.slice('governors.'.length),
      address: canonical(value),
    }));
  const stated = Number(parameters.find(({ name }) => name === 'chain.approvals')?.value);
  const needed = governors.length > 0 ? stated || (governors.length >> 1) + 1 : undefined;
  const changeable = parameters.filter(({ name, governed }) => governed && name !== 'chain.rules');
  return { status, governors, needed, changeable, recorded: await loadRecorded(chain, prefix) };
}
