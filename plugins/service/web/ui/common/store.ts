// SPDX-License-Identifier: Apache-2.0
import { useLayoutEffect, useState } from 'preact/hooks';

/** A value that components can subscribe to with `useStore`. */
export class Store<T> {
  readonly #listeners = new Set<(value: T) => void>();

  constructor(private current: T) {}

  get value(): T {
    return this.current;
  }

  set(value: T): void {
    if (Object.is(value, this.current)) return;
    this.current = value;
    for (const listener of [...this.#listeners]) listener(value);
  }

  /** Returns the function that ends the subscription. */
  subscribe(listener: (value: T) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }
}

export function useStore<T>(store: Store<T>): T {
  const [, render] = useState({});
  const { value } = store;
  useLayoutEffect(() => {
    if (!Object.is(value, store.value)) render({});
    return store.subscribe(() => render({}));
  }, [store]);
  return value;
}

/** Rewrites the stores in local storage whose keys begin so. Undefined removes one. */
export function rewriteStored(prefix: string, rewrite: (text: string) => string | undefined): void {
  try {
    for (const name of Object.keys(localStorage)) {
      if (!name.startsWith(`vtchain.${prefix}`)) continue;
      const text = rewrite(localStorage.getItem(name)!);
      if (text === undefined) localStorage.removeItem(name);
      else localStorage.setItem(name, text);
    }
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
  }
  // The browser tells only the other tabs.
  dispatchEvent(new Event('storage'));
}

/**
 * A store in the browser's storage. In local storage, all tabs of the origin follow its changes.
 * Where storage is forbidden, it lasts as long as the page.
 */
export function stored<T extends string>(
  key: string,
  initial: T,
  area: 'localStorage' | 'sessionStorage' = 'localStorage',
): Store<T> {
  const store = new Store(initial);
  try {
    const storage = window[area];
    const name = `vtchain.${key}`;
    const read = () => (storage.getItem(name) as T | null) ?? initial;
    store.set(read());
    store.subscribe((value) => value === read() || storage.setItem(name, value));
    // A page that the Back button restores has missed the events.
    for (const type of ['storage', 'pageshow']) addEventListener(type, () => store.set(read()));
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
  }
  return store;
}
