// SPDX-License-Identifier: Apache-2.0
import { useEffect, useMemo } from 'preact/hooks';
import type { Emission } from '../common/emissions.js';
import { Inbox } from '../common/inbox.js';
import { client, useQuery } from '../common/index.js';
import type { Release } from './application.js';

/**
 * The account's notices from one application. The page's own stream brings the new ones, and one
 * replay those from before the account was connected.
 */
export function useNotices({ chain, chainId, name, version }: Release, account: string) {
  const inboxes = useMemo(() => (account ? [Inbox.of(chain, chainId, account)] : []), [account]);
  const [inbox] = inboxes;
  const scope = { name, contracts: [...version.contracts] };
  const state = useMemo(() => ({ isWhole: false }), [inbox]);
  const { data: height } = useQuery(async (signal) =>
    inbox && Number((await client(chain).call('app.status', { name }, { signal })).height),
  [account]);
  useEffect(() => {
    const controller = new AbortController();
    if (inbox && height !== undefined && !state.isWhole) {
      void inbox.catchUp(scope, height, controller.signal).then((is) => (state.isWhole = is));
    }
    return () => controller.abort();
  }, [inbox, height]);
  return {
    inboxes,
    onEmission: async (emission: Emission) => {
      // After a failure the position stays, so the next visit finds the notice.
      await inbox?.offer(emission).catch(() => (state.isWhole = false));
    },
    onHeight: (reached: number) => void (state.isWhole && inbox?.advance(scope, reached)),
  };
}
