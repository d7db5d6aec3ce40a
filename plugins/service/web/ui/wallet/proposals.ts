// SPDX-License-Identifier: Apache-2.0
// What a chain's governors are deciding. Approvals count only for equal payloads.
import {
  encodePayload,
  fromHex,
  kinds,
  RpcError,
  toHex,
  AccessError,
  type Action,
  type ApiChainStatusResult,
  type ApiGovernorsProposal,
  type ApiSwitchTransaction,
  type ApiTransaction,
  type Kind,
  type Prefix,
} from '@vtchain/client';
import { taggedHash, utf8 } from '@vtchain/client/bytes';
import { client, decodeAction } from '../common/index.js';
import { canonical } from './accounts.js';

/** From rule version 3, the ledger records each proposal with its votes. */
export interface RecordedProposal extends ApiGovernorsProposal {
  /** Undefined if the ledger has dropped the payload, or this wallet cannot read it. */
  action?: Action;
}

/** A pending change under earlier rules, or the result of an election. */
export interface Proposal {
  /** Undefined if this node no longer has the transaction that made the proposal. */
  action?: Action;
  stage: 'proposed' | 'scheduled' | 'sealing' | 'rival';
  approvals?: number;
  /** The governors of whom the node's history shows an approval. */
  approvers: string[];
}

export interface Governance {
  status: ApiChainStatusResult;
  governors: { name: string; address: string }[];
  /** Undefined if the validators govern. */
  needed?: number;
  changeable: { name: string; value: string }[];
  proposals: Proposal[];
  recorded: RecordedProposal[];
}

export function switchAction(at: bigint, engine: string, options: string): Action {
  return { kind: 'switch', payload: { at, engine, options: utf8(options), members: [] } };
}

export const WITHDRAWAL = switchAction(0n, '', '');

/** The text is what `vtchain chain set` writes, so that either can approve the other's. */
export function amendment(at: bigint, rules: number, name: string, value: string): Action {
  const dot = name.lastIndexOf('.');
  const change = `[${name.slice(0, dot)}]\n${name.slice(dot + 1)}=${value}\n`;
  return switchAction(at, 'rules', `[chain]\nrules = ${rules}\n${change}`);
}

function actionOf({ at, to = '', options_hex, members }: ApiSwitchTransaction): Action {
  const validators = members.map(({ name = '', public_key, weight }) => ({
    name,
    pk: fromHex(public_key),
    weight: BigInt(weight),
  }));
  const options = fromHex(options_hex);
  return { kind: 'switch', payload: { at: BigInt(at), engine: to, options, members: validators } };
}

export function digestOf(action: Action): string {
  return toHex(taggedHash('VTC/switch/1', encodePayload(action)));
}

/** A node may keep no history, or may have pruned the block. */
function orNothing(error: unknown): ApiTransaction[] {
  if (error instanceof RpcError || error instanceof AccessError) return [];
  throw error;
}

/** The status has only a switch's digest, so its payload is looked up in recent transactions. */
async function loadSwitches({ status, governors }: Governance): Promise<Proposal[]> {
  const { name, switch: pending } = status;
  if (!pending) return [];
  const since = Number(pending.since);
  const lists = await Promise.all([
    client(name)
      .call('block.get', { height: since, txs: true })
      .then(({ txs }) => txs as ApiTransaction[], orNothing),
    ...governors.map(({ address }) =>
      client(name)
        .call('tx.list', { address })
        .then(
          ({ txs }) =>
            txs
              .filter(({ height, receipt }) => Number(height) >= since && receipt?.code === 'done')
              .map(({ tx }) => tx),
          orNothing,
        ),
    ),
  ]);
  const sent = lists
    .flat()
    .filter((tx): tx is ApiSwitchTransaction => tx.kind === 'switch')
    .map((tx) => ({ sender: canonical(tx.sender), action: actionOf(tx) }));
  const proposal = (stage: Proposal['stage'], digest: string): Proposal => {
    const equal = sent.filter(({ action }) => digestOf(action) === digest);
    const approvers = governors
      .map(({ address }) => address)
      .filter((address) => equal.some(({ sender }) => sender === address));
    const action = digest === digestOf(WITHDRAWAL) ? WITHDRAWAL : equal[0]?.action;
    return { stage, action, approvers };
  };
  const rivals = pending.instead ? [proposal('rival', pending.instead.digest)] : [];
  return [proposal(pending.phase, pending.digest), ...rivals];
}

async function loadMotions(chain: string): Promise<Proposal[]> {
  const [{ proposed: access }, { proposed: registrars }] = await Promise.all([
    client(chain).call('chain.channel', {}),
    client(chain).call('chain.registrars', {}),
  ]);
  const motion = (action: Action, agreed: number | string): Proposal => ({
    stage: 'proposed',
    action,
    approvals: Number(agreed),
    approvers: [],
  });
  const motions: Proposal[] = [];
  if (access) {
    const { organisations, roles, certificates } = access;
    const payload = { is_listed: access.access, organisations, roles, certificates };
    motions.push(motion({ kind: 'channel', payload }, access.agreed));
  }
  if (registrars) {
    const payload = { list: registrars.registrars };
    motions.push(motion({ kind: 'registrars', payload }, registrars.agreed));
  }
  return motions;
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
  const governance = { status, governors, needed, changeable, proposals: [], recorded: [] };
  if (Number(status.rules) >= 3) {
    const recorded = await loadRecorded(chain, prefix);
    const isElection =
      status.switch?.phase !== 'proposed' && !recorded.some(({ state }) => state === 'scheduled');
    const proposals = isElection ? (await loadSwitches(governance)).slice(0, 1) : [];
    return { ...governance, proposals, recorded };
  }
  const proposals = await Promise.all([loadSwitches(governance), loadMotions(chain)]);
  return { ...governance, proposals: proposals.flat() };
}
