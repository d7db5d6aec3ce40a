// SPDX-License-Identifier: Apache-2.0
// The notices of the chosen account, from the applications of all chains.
import { gcm } from '@noble/ciphers/aes.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { fromHex, toHex } from '@vtchain/client';
import { concat, taggedHash, utf8 } from '@vtchain/client/bytes';
import { useEffect, useMemo } from 'preact/hooks';
import { Bell } from '../common/bell.js';
import { Inbox, type Cover } from '../common/inbox.js';
import { session, useStore } from '../common/index.js';
import { pagesOrigin, type Chain } from './chains.js';
import { NOTICES, storageKey } from './vault.js';

const ALL = { name: '', contracts: [] };
const LOOK_MS = 2000;
const NONCE_BYTES = 12;

/** Neither an inbox nor its name may tell a reader of the disk whose wallet this is. */
function encrypted(key: Uint8Array): Cover {
  return {
    keyOf: (name) => NOTICES + toHex(taggedHash(NOTICES, concat(key, utf8(name)))),
    close(json) {
      const nonce = randomBytes(NONCE_BYTES);
      return toHex(concat(nonce, gcm(key, nonce).encrypt(utf8(json))));
    },
    open(text) {
      try {
        const bytes = fromHex(text);
        const cipher = gcm(key, bytes.subarray(0, NONCE_BYTES));
        return new TextDecoder().decode(cipher.decrypt(bytes.subarray(NONCE_BYTES)));
      } catch {
        // A damaged inbox starts again, and fills from the chain.
        return '{}';
      }
    },
  };
}

/** The wallet holds no stream open: it looks whenever a chain has grown. */
export function Notices({ account, chains }: { account: string; chains: Chain[] }) {
  const latest = useMemo(() => ({ chains }), []);
  latest.chains = chains;
  const inboxes = useMemo(() => {
    const cover = encrypted(fromHex(storageKey()));
    return chains.map(({ name, id }) => Inbox.of(name, id, account, cover));
  }, [account, chains.map(({ id }) => id).join()]);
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
