// SPDX-License-Identifier: Apache-2.0
// The events of an application's contracts, for its page and for the user's notices.
import { Contract } from '@vtchain/client';
import { sleep } from '@vtchain/client/transport';
import {
  audienceOf, followEmissions, isSameAddress, RightsError,
  type Audience, type Emission, type Follower,
} from '../common/emissions.js';
import { client, reloadAll } from '../common/node.js';
import { GapError } from '../common/streams.js';
import type { Application } from './application.js';

const RETRY_MS = 3000;

export interface Listener {
  signal: AbortSignal;
  onEmission(emission: Emission): Promise<void>;
  /** Everything up to this height has been delivered. */
  onHeight(height: number): void;
  onLive(isLive: boolean): void;
  /** The customer's private events are late, although the others arrive. */
  onDelay(isLate: boolean): void;
  onAudience(audience: Audience): void;
}

/** Calls the listener until its signal. */
export type Feed = (application: Application, listener: Listener) => Promise<void>;

type Event = Emission['events'][number];

/** Every declared event, and whether all customers may see it. */
async function declaredEvents(chain: string, contracts: string[]) {
  const found = await Promise.all(contracts.map((address) => Contract.at(client(chain), address)));
  return found.flatMap(({ address, description }) => (description.events ?? [])
    .map(({ name, customers }) => ({ address, name, isShared: customers === true })));
}

/** All customers share one stream. Each has one more only if there are private events. */
async function plan(chain: string, contracts: string[], audience: Audience, listener: Listener) {
  const declared = audience.kind === 'customer' ? await declaredEvents(chain, contracts) : [];
  const shared = declared.filter(({ isShared }) => isShared);
  const isPrivate = ({ contract, name }: Event) =>
    !shared.some((event) => event.name === name && isSameAddress(contract, event.address));
  const streams: Partial<Follower>[] = [{ isShared: shared.length > 0 }];
  if (shared.length > 0 && shared.length < declared.length) {
    streams.push({
      isPatient: true,
      onLive: (isLive) => listener.onDelay(!isLive),
      onEmission: async (emission) => {
        const events = emission.events.filter(isPrivate);
        if (events.length > 0) await listener.onEmission({ ...emission, events });
      },
    });
  }
  return streams;
}

/** Starts at the proven block, so that nothing falls between the page's first view and this. */
export const nodeFeed: Feed = async ({ chain, index, height }, listener) => {
  const { signal } = listener;
  const contracts = Object.values(index.contracts).map(({ address }) => address);
  let [hasBeenLive, wasRefused] = [false, false];
  while (contracts.length > 0 && !signal.aborted) {
    const attempt = new AbortController();
    try {
      const audience = await audienceOf(chain, signal);
      listener.onAudience(audience);
      const streams = await plan(chain, contracts, audience, listener);
      const heights = streams.map(() => height);
      await Promise.all(streams.map((stream, i) => followEmissions({
        ...listener, chain, contracts, audience, from: height + 1, withCalls: true, ...stream,
        signal: AbortSignal.any([signal, attempt.signal]),
        onHeight(reached) {
          [heights[i], hasBeenLive] = [reached, true];
          listener.onHeight(Math.min(...heights));
        },
      })));
    } catch (error) {
      attempt.abort();
      if (signal.aborted) return;
      listener.onLive(false);
      // The page shows what the chain no longer has, and only a new start can mend that.
      if (error instanceof GapError) return hasBeenLive ? location.reload() : undefined;
      if (error instanceof RightsError) {
        // Nothing that the old rights have loaded may stay. The client may then ask for a sign-in.
        if (hasBeenLive) return location.reload();
        if (!wasRefused) reloadAll();
        wasRefused = true;
      }
      await sleep(RETRY_MS * (0.5 + Math.random()), signal);
    }
  }
};
