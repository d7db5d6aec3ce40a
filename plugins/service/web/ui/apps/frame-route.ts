// SPDX-License-Identifier: Apache-2.0
// Runs inside the frame, and keeps its route equal to the one in the browser's address.
//
// Links and `vtchain.route` leave the entry in the history to the client, because a frame's own
// entries do not survive a reload.
import type { Moved } from './protocol.js';

const replaceState = history.replaceState.bind(history);

function urlOf(route: string): string {
  return location.href.split('#')[0] + route;
}

export class FrameRoute {
  #reported: string;

  constructor(route: string, private readonly port: MessagePort) {
    replaceState(null, '', urlOf(route));
    this.#reported = location.hash;
  }

  /** Opening a document removes the window's listeners, so this comes after that. */
  watch(): void {
    addEventListener('hashchange', () => this.#report(false));
    for (const name of ['pushState', 'replaceState'] as const) {
      const native = history[name].bind(history);
      history[name] = (...args) => {
        native(...args);
        this.#report(false);
      };
    }
  }

  /** Follows a link. */
  go(route: string): void {
    this.#show(route.replace(/^#?/, '#'), true);
  }

  /** Follows the browser's address. */
  accept(route: string): void {
    this.#reported = new URL(urlOf(route)).hash;
    this.#show(route, false);
  }

  #show(route: string, isNew: boolean): void {
    const [oldURL, oldHash] = [location.href, location.hash];
    if (new URL(urlOf(route)).hash !== oldHash) {
      replaceState(null, '', urlOf(route));
      this.#report(isNew);
      dispatchEvent(new PopStateEvent('popstate'));
      dispatchEvent(new HashChangeEvent('hashchange', { oldURL, newURL: location.href }));
    }
    const ids = [route.slice(1), location.hash.slice(1)];
    ids.map((id) => document.getElementById(id)).find(Boolean)?.scrollIntoView();
  }

  #report(isNew: boolean): void {
    if (location.hash === this.#reported) return;
    this.#reported = location.hash;
    this.port.postMessage({ route: location.hash, isNew } satisfies Moved);
  }
}
