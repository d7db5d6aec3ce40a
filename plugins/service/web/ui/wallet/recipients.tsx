// SPDX-License-Identifier: Apache-2.0
// Warns of a recipient that may not get the money, or cannot give it back.
import { parseAddress } from '@vtchain/client';
import { Hash, Notice, UserText, type AnyAction } from '../common/index.js';
import { canonical } from './accounts.js';
import {
  applicationOf, isDeadAddress, loadChains, loadSchemes, unlessRefused, type Chain,
} from './chains.js';
import { fill, Party } from './parts.js';
import { t } from './review-strings.js';

/** The names of the schemes in `chain.signatures`, by the first byte of an address. */
const SCHEMES: Record<number, string> =
  { 1: 'schnorr', 2: 'ed25519', 4: 'p256', 5: 'sm2', 6: 'mldsa', 7: 'passkey', 8: 'secp256k1' };

export interface Doubt {
  kind: 'dead' | 'contract' | 'application' | 'unlisted' | 'otherChain';
  address: string;
  chain: string;
  application?: string;
}

/** Whom an action pays, and on which chain if it is another. */
function recipientsOf(action: AnyAction): { to: string; chainId?: string }[] {
  switch (action.kind) {
    case 'transfer':
    case 'pay':
    case 'invoice_pay':
    case 'asset_issue':
      return [{ to: action.payload.to }];
    case 'move':
      return 'to' in action.payload
        ? [{ to: action.payload.to, chainId: action.payload.chain }] : [];
    default:
      return [];
  }
}

async function doubtOf(chain: Chain, address: string): Promise<Doubt | undefined> {
  const bytes = parseAddress(address);
  const about = { address, chain: chain.name };
  if (await isDeadAddress(chain, address)) return { ...about, kind: 'dead' };
  // Only contracts and the chain's own modules have addresses without a signature scheme.
  if (bytes[0] === 0) {
    const application = await applicationOf(chain, address);
    return { ...about, kind: application ? 'application' : 'contract', application };
  }
  const scheme = SCHEMES[bytes[0]!];
  const listed = scheme && await unlessRefused(loadSchemes(chain));
  const isUnlisted = listed && !listed.some((name) => name.includes(scheme));
  return isUnlisted ? { ...about, kind: 'unlisted' } : undefined;
}

export async function loadDoubts(
  chain: Chain, sender: string, actions: readonly AnyAction[],
): Promise<Doubt[]> {
  const payees = new Map(actions.flatMap(recipientsOf)
    // The sender's own scheme shows that such an account can sign on this chain.
    .filter(({ to, chainId }) => chainId || parseAddress(to)[0] !== parseAddress(sender)[0])
    .map((payee) => [`${payee.chainId} ${canonical(payee.to)}`, payee]));
  const doubts = await Promise.all([...payees.values()].map(async ({ to, chainId }) => {
    const there = chainId ? (await loadChains()).find(({ id }) => id === chainId) : chain;
    return there && doubtOf(there, to);
  }));
  return doubts.filter((doubt) => doubt !== undefined);
}

/** A transaction holds no prefix, so only the form knows that a subchain's address was given. */
export function doubtOfTyped(chain: Chain, typed: string): Doubt | undefined {
  return chain.parent === '' && /^vs1\w{40}$/i.test(typed)
    ? { kind: 'otherChain', address: typed.toLowerCase(), chain: chain.name } : undefined;
}

export function RecipientWarning({ kind, address, chain, application }: Doubt) {
  const tone = kind === 'dead' ? 'danger' : 'warning';
  return (
    <Notice tone={tone} title={t('mayBeLost')}>
      {fill(t(kind), {
        // This warning is about the form that was typed, which `Party` would change.
        recipient: kind === 'otherChain' ? <Hash value={address} /> : <Party address={address} />,
        chain: <b>{chain}</b>,
        application: <b><UserText text={application} /></b>,
      })}
    </Notice>
  );
}
