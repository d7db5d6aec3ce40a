// SPDX-License-Identifier: Apache-2.0
import { UnavailableError } from '@vtchain/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import { setStale } from './liveness.js';
import { checkNode, isAway, session } from './node.js';
import { useStore } from './store.js';

const RETRY_MS = 3000;
/** The client repeats a refused call for much longer than this. */
const LATE_MS = 10_000;

export interface Query<T> {
  data?: T;
  error?: unknown;
  reload: () => void;
}

/**
 * Loads data, and loads it again when the node is back or the token changes. New `keys` discard
 * the old data. A new `refresh` keeps it on display, and waits for a load that is still running.
 */
export function useQuery<T>(
  load: (signal: AbortSignal) => Promise<T>,
  keys: readonly (string | number | boolean | null | undefined)[],
  refresh?: unknown,
): Query<T> {
  const key = JSON.stringify(keys);
  const [state, setState] = useState<{ key?: string; data?: T; error?: unknown }>({});
  const latest = useRef({ load, request: () => {} }).current;
  const generation = useStore(session);
  latest.load = load;

  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    let [isRunning, isWanted] = [false, false];
    let retry: ReturnType<typeof setTimeout> | undefined;
    let hasData = state.key === key && state.data !== undefined;
    latest.request = async () => {
      clearTimeout(retry);
      isWanted = true;
      if (isRunning) return;
      for (isRunning = true; isWanted && !signal.aborted;) {
        isWanted = false;
        const late = setTimeout(() => setStale(controller, hasData && !signal.aborted), LATE_MS);
        try {
          const data = await latest.load(signal);
          if (!signal.aborted) setState({ key, data });
          hasData = true;
          setStale(controller, false);
        } catch (error) {
          if (signal.aborted) return;
          const isOutage = error instanceof UnavailableError;
          if (isOutage) void checkNode();
          // A node that is there but refuses, as over its rate limit, starts no new session.
          setStale(controller, isOutage && hasData);
          if (isOutage && hasData) {
            retry = setTimeout(() => isAway.value || latest.request(), RETRY_MS);
          }
          setState((old) => isOutage && old.key === key && old.data ? old : { key, error });
        } finally {
          clearTimeout(late);
        }
      }
      isRunning = false;
    };
    return () => {
      controller.abort();
      clearTimeout(retry);
      setStale(controller, false);
    };
  }, [key, generation]);
  useEffect(() => void latest.request(), [key, generation, refresh]);

  const { data, error } = state.key === key ? state : ({} as typeof state);
  return { data, error, reload: () => latest.request() };
}

export interface Task<A extends unknown[], T> {
  run: (...args: A) => Promise<void>;
  isBusy: boolean;
  /** Set once the latest run has succeeded. */
  outcome?: { value: T };
  error?: unknown;
}

/** Tracks something that the user starts, such as sending a form. It runs once at a time. */
export function useTask<A extends unknown[], T>(work: (...args: A) => Promise<T>): Task<A, T> {
  const [state, setState] = useState<Omit<Task<A, T>, 'run'>>({ isBusy: false });
  const isRunning = useRef(false);
  const run = async (...args: A) => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true });
    try {
      setState({ isBusy: false, outcome: { value: await work(...args) } });
    } catch (error) {
      setState({ isBusy: false, error });
    }
    isRunning.current = false;
  };
  return { ...state, run };
}
