// SPDX-License-Identifier: Apache-2.0
// The notices of the chosen account, from the applications of all chains.
import { useEffect, useMemo } from 'preact/hooks';
import { Bell } from '../common/bell.js';
import { Inbox } from '../common/inbox.js';
import { session, useStore } from '../common/index.js';
import { pagesOrigin, type Chain } from './chains.js';

const ALL = { name: '', contracts: [] };
const LOOK_MS = 2000;

/** The wallet holds no stream open: it looks whenever a chain has grown. */
export function Notices({ account, chains }: { account: string; chains: Chain[] }) {
  const latest = useMemo(() => ({ chains }), []);
  latest.chains = chains;
  const inboxes = useMemo(() => chains.map(({ name, id }) => Inbox.of(name, id, account)),
    [account, chains.map(({ id }) => id).join()]);
  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    for (const inbox of inboxes) {
      const look = async () => {
        const height = Number(latest.chains.find(({ name }) => name === inbox.chain)?.height ?? 0);
        if (await inbox.catchUp(ALL, height, signal)) setTimeout(() => void look(), LOOK_MS);
      };
      void look();
    }
    return () => controller.abort();
  }, [inboxes, useStore(session)]);
  return <Bell inboxes={inboxes} origin={useStore(pagesOrigin)} />;
}
