// SPDX-License-Identifier: Apache-2.0
import { Store, useStore } from './store.js';

/** The part of the URL after `#`, such as `#/main/blocks?before=20`. */
export interface Route {
  path: string[];
  query: URLSearchParams;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function current(): Route {
  const [, path = '', query = ''] = /^#?([^?]*)\??(.*)$/s.exec(location.hash)!;
  return { path: path.split('/').filter(Boolean).map(decode), query: new URLSearchParams(query) };
}

export const route = new Store(current());
addEventListener('hashchange', () => route.set(current()));

export function useRoute(): Route {
  return useStore(route);
}

export function href(
  path: readonly (string | number)[],
  query: Record<string, string | number | undefined> = {},
): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  const search = String(new URLSearchParams(given.map(([key, value]) => [key, String(value)])));
  return `#/${path.map(encodeURIComponent).join('/')}${search && `?${search}`}`;
}

/** Goes to the result of `href`. With `replace`, the Back button skips the present view. */
export function navigate(target: string, { replace = false } = {}): void {
  if (replace) location.replace(target);
  else location.assign(target);
}
