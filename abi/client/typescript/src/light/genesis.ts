// SPDX-License-Identifier: Apache-2.0
import { fromHex, toHex } from '../bytes.js';
import { InputError } from '../errors.js';
import type { Checkpoint, Validator } from './epoch.js';

/** Reads an INI text. Keys before the first section are in the section ''. */
export function parseIni(text: string): Map<string, Map<string, string>> {
  let rows = new Map<string, string>();
  const sections = new Map([['', rows]]);
  text.split(/\r\n?|\n/).forEach((source, index) => {
    const line = source.replace(/^\s*[;#].*|\s;.*/s, '').trim();
    const [, section] = /^\[(.*)\]$/.exec(line) ?? [];
    const [, key, value] = /^([^=:]+)[=:](.*)$/s.exec(line) ?? [];
    if (section !== undefined) {
      rows = sections.get(section) ?? new Map<string, string>();
      sections.set(section, rows);
    } else if (key !== undefined) {
      rows.set(key.trim(), value!.trim());
    } else if (line) {
      throw new InputError(`line ${index + 1} is neither [section], key = value nor a comment`);
    }
  });
  return sections;
}

/**
 * Makes the first checkpoint from a genesis file and the chain's id. Both must come from a
 * source that you trust, and not from the nodes that the client is to check.
 */
export function parseGenesis(ini: string, chainId: string): Checkpoint {
  const sections = parseIni(ini);
  const setting = (key: string) => sections.get('chain')?.get(key);
  const [chain, consensus] = [setting('name'), setting('consensus')];
  const validators = [...(sections.get('validators') ?? [])].map(parseValidator);
  if (!chain || !consensus || validators.length === 0) {
    throw new InputError('a genesis file has [validators], and name and consensus in [chain]');
  }
  const scheme = (setting('signatures') ?? 'schnorr').split(',')[0]!.trim();
  if (scheme !== 'schnorr' && scheme !== 'ed25519') {
    throw new InputError(`the validators sign with ${scheme}, which this client cannot verify`);
  }
  const id = toHex(fromHex(chainId, 32));
  const options = Object.fromEntries(sections.get(`consensus.${consensus}`) ?? []);
  const first = { startHeight: 1, parent: id, random: '00'.repeat(32), consensus, options };
  const prefix = setting('parent') ? 'vs' : 'vt';
  return { chain, chainId: id, prefix, scheme, epochs: [{ ...first, validators }], height: 0 };
}

function parseValidator([name, row]: [string, string]): Validator {
  const [, publicKey, weight = '1'] = /^([0-9a-f]{64})(?:\s*,\s*(\d+))?$/i.exec(row) ?? [];
  if (!publicKey) throw new InputError(`[validators] ${name}: write PUBLIC_KEY or KEY, WEIGHT`);
  return { name, publicKey: publicKey.toLowerCase(), weight };
}
