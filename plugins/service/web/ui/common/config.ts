// SPDX-License-Identifier: Apache-2.0
// What the operator has set in the web service.

const RETRY_MS = 1000;

/** The answer of `/config.json`. */
export interface Config {
  origin?: string;
  wallet_origin?: string;
  faucet?: boolean;
  enrolment?: boolean;
  name?: string;
  /** A path. */
  logo?: string;
  wallet_sections?: string[];
}

/** `start` fills it before anything is rendered. */
export const config: Config = {};

/** Without an answer a page would show what the operator has hidden, so this waits for one. */
export async function loadConfig(): Promise<void> {
  for (;;) {
    try {
      const response = await fetch('/config.json');
      if (response.ok) Object.assign(config, await response.json());
      if (response.status < 500) break;
    } catch (error) {
      // Another server may answer any path with a page.
      if (error instanceof SyntaxError) break;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
  if (config.logo) document.querySelector('link[rel=icon]')?.setAttribute('href', config.logo);
}

export function brandName(): string {
  return config.name ?? 'VTChain';
}

/** Names the browser's tab or window. */
export function setTitle(title: string): void {
  document.title = `${title} · ${brandName()}`;
}
