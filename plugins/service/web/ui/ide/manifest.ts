// SPDX-License-Identifier: Apache-2.0
// The few settings of app.ini that the page needs. The commands check the whole file.

export interface Manifest {
  name: string;
  version: string;
  title: string;
  web?: string;
  /** The folder of each contract, by its name. */
  contracts: Map<string, string>;
}

const folder = (path: string) => path.replace(/^\.\/|\/$/g, '');

export function parseManifest(text: string): Manifest {
  const manifest: Manifest = { name: '', version: '', title: '', contracts: new Map() };
  let section = '';
  for (const line of text.split('\n').map((raw) => raw.replace(/^\s*#.*|(^|\s);.*/s, '').trim())) {
    section = /^\[\s*(.*?)\s*\]$/.exec(line)?.[1] ?? section;
    const [, key, , value = ''] = /^(\w+)\s*[=:]\s*(["']?)(.*)\2$/.exec(line) ?? [];
    if (section.startsWith('contract.') && key === 'path') {
      manifest.contracts.set(section.slice('contract.'.length), folder(value));
    } else if (section === 'application' && key === 'web') {
      manifest.web = folder(value);
    } else if (section === 'application' && /^(name|version|title)$/.test(key ?? '')) {
      manifest[key as 'name' | 'version' | 'title'] = value;
    }
  }
  return manifest;
}

/** Raises the last number of a label: 1.0.9 becomes 1.0.10. */
export function nextVersion(label: string): string {
  return /\d$/.test(label) ? label.replace(/\d+$/, (last) => String(BigInt(last) + 1n))
    : `${label}.1`;
}
