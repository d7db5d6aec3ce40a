// SPDX-License-Identifier: Apache-2.0
import { fromHex, taggedHash, toHex } from '../bytes.js';
import type { Client } from '../client.js';
import { checkProof, InputError } from '../errors.js';
import { asProof, decodeHeader } from '../proof.js';
import type { CallOptions } from '../transport.js';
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
  return checkpointOf(parseIni(ini), chainId);
}

export interface Genesis {
  checkpoint: Checkpoint;
  /** The first consensus parameters, by names such as 'economy.token_decimals'. */
  parameters: Map<string, string>;
}

/**
 * Makes the first checkpoint from the chain's id alone, which must come from a source that you
 * trust. The id commits to the first validators, so the node cannot choose others.
 */
export async function fetchGenesis(
  client: Client,
  chainId: string,
  options?: CallOptions,
): Promise<Genesis> {
  const [block, genesis] = await Promise.all([
    client.call('block.get', { height: 0 }, options),
    client.call('chain.genesis', {}, options),
  ]);
  const { id, params } = decodeHeader(block.header);
  checkProof(id === chainId.toLowerCase(), `the node serves the chain ${id}, not ${chainId}`);
  const text = asProof(() => fromHex(genesis.parameters));
  checkProof(toHex(taggedHash('VTC/params/1', text)) === params,
    'the chain did not begin with these parameters');
  const rows = new TextDecoder().decode(text).matchAll(/([^=\n]+)=([^\n]*)\n/g);
  const parameters = new Map([...rows].map(([, name, value]) => [name!, value!]));
  return { checkpoint: checkpointOf(sectionsOf(parameters), id), parameters };
}

/** Returns what `checkpointOf` needs of the genesis file that had these parameters. */
function sectionsOf(parameters: Map<string, string>): Map<string, Map<string, string>> {
  const section = (prefix: RegExp) => new Map([...parameters]
    .filter(([name]) => prefix.test(name))
    .map(([name, value]) => [name.replace(prefix, ''), value]));
  const plugin = parameters.get('plugin.consensus') ?? '';
  const consensus = /^org\.vtchain\.(\w+) protocol 1$/.exec(plugin)?.[1] ?? plugin;
  const options = section(/^consensus\.[^.]+\./);
  // The parameters give durations as a count of nanoseconds.
  for (const name of consensus === 'pow' ? ['interval', 'halflife'] : []) {
    options.set(name, `${options.get(name)}ns`);
  }
  return new Map([
    ['chain', section(/^chain\./).set('consensus', consensus)],
    ['validators', section(/^validators\.\d+\./)],
    [`consensus.${consensus}`, options],
  ]);
}

function checkpointOf(sections: Map<string, Map<string, string>>, chainId: string): Checkpoint {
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
  const epochs = [{ ...first, rules: Number(setting('rules') ?? 1), validators }];
  return { chain, chainId: id, prefix, scheme, epochs, height: 0 };
}

function parseValidator([name, row]: [string, string]): Validator {
  const [, publicKey, weight = '1'] = /^([0-9a-f]{64})(?:\s*,\s*(\d+))?$/i.exec(row) ?? [];
  if (!publicKey) throw new InputError(`[validators] ${name}: write PUBLIC_KEY or KEY, WEIGHT`);
  return { name, publicKey: publicKey.toLowerCase(), weight };
}
