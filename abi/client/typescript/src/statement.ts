// SPDX-License-Identifier: Apache-2.0
import { assetParameter } from './amount.js';
import type { ApiAccountStatementResult } from './generated/api.js';
import type { CallOptions, Transport } from './transport.js';

export type StatementEntry = ApiAccountStatementResult['entries'][number];

export interface StatementOptions extends CallOptions {
  /** An id, ISSUER/SYMBOL, or the symbol of the token or the gas asset; the token by default. */
  asset?: string;
  /** The beginning of the period, as a date or in Unix milliseconds. */
  from?: Date | number;
  /** The first moment after the period. */
  to?: Date | number;
  /** How many entries one request fetches; 1,000 by default and at most. */
  pageSize?: number;
}

/** Yields the entries that lead from `opening` to `closing`, oldest first, and no later ones. */
export interface Statement extends AsyncIterable<StatementEntry> {
  /** The balances before and after the period, in whole units. */
  opening: string;
  closing: string;
  /** The first height whose postings the node has. Earlier ones are in `opening`. */
  completeFrom: number;
}

function lastHeight(page: ApiAccountStatementResult): number {
  return Number(page.entries.at(-1)?.height ?? 0);
}

export async function loadStatement(
  transport: Transport,
  address: string,
  options: StatementOptions,
): Promise<Statement> {
  const { from, to, pageSize: count = 1000 } = options;
  const asset = options.asset && assetParameter(options.asset);
  const period = { address, asset, from_ms: from?.valueOf(), to_ms: to?.valueOf(), count };
  // The newest entry is fixed first, because the account may go on paying meanwhile.
  const [newest, first] = await transport.run(async (node) => [
    await node.call('account.statement', { ...period, newest_first: true, count: 1 }),
    await node.call('account.statement', period),
  ], options);
  const end = lastHeight(newest);
  const pageAfter = (previous: ApiAccountStatementResult, next: string) =>
    transport.run(async (node) => {
      const page = await node.call('account.statement', { ...period, page: next });
      if (Number(page.height) < Math.max(Number(newest.height), end) ||
        page.opening !== previous.closing || Number(page.complete_from) > lastHeight(previous)) {
        throw node.unavailable(
          'it lacks entries of this statement, as it is behind or has pruned them');
      }
      return page;
    }, options);
  return {
    opening: first.opening,
    closing: newest.closing,
    completeFrom: Number(first.complete_from),
    async *[Symbol.asyncIterator]() {
      for (let page = first; ; page = await pageAfter(page, page.next)) {
        for (const entry of page.entries) {
          if (Number(entry.height) > end) return;
          yield entry;
        }
        if (!page.next) return;
      }
    },
  };
}
