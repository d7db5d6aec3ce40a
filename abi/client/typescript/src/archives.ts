// SPDX-License-Identifier: Apache-2.0
import { VTChainError } from './errors.js';
import { rpcCodes } from './generated/api.js';

const HOPS_MAX = 4;
/** Only reads are followed, so that no node can have a command run elsewhere. */
const FOLLOWED = ['block.get', 'tx.get', 'tx.proof', 'account.get', 'balance.get'];
/** An archive that hides the chain from strangers says "not found". */
const UNINFORMATIVE: number[] = [rpcCodes.pruned, rpcCodes.denied, rpcCodes.not_found];

export interface Reply {
  result?: unknown;
  error?: {
    code: number;
    message: string;
    data?: { code?: string; height?: number | null; archives?: unknown };
  };
}

function archivesIn(source: string, { error }: Reply): string[] {
  const { archives, height } = error?.data ?? {};
  if (error?.code !== rpcCodes.pruned || !Array.isArray(archives)) return [];
  const scheme = source.startsWith('https:') ? /^https:\/\// : /^https?:\/\//;
  return (archives as ({ api?: unknown; first_height?: number } | null)[])
    .filter((archive) => (archive?.first_height ?? 0) <= (height ?? Infinity))
    .map((archive) => archive?.api)
    .filter((url): url is string => typeof url === 'string' && scheme.test(url));
}

/**
 * Repeats a call for pruned data at the archives that the node names. Returns the first result,
 * or else the most telling error.
 */
export async function follow(
  method: string,
  url: string,
  reply: Reply,
  ask: (url: string) => Promise<Reply>,
): Promise<Reply> {
  const trail = new Set(FOLLOWED.includes(method) ? archivesIn(url, reply) : []);
  let hops = 0;
  for (const archive of trail) {
    if (++hops > HOPS_MAX) break;
    let answer: Reply = {};
    try {
      answer = await ask(archive);
    } catch (error) {
      if (!(error instanceof VTChainError)) throw error;
    }
    if (answer.result) return answer;
    archivesIn(archive, answer).forEach((named) => trail.add(named));
    if (answer.error && !UNINFORMATIVE.includes(answer.error.code)) reply = answer;
  }
  return reply;
}
