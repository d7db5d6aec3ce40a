// SPDX-License-Identifier: Apache-2.0
import {
  AccessError, FILE_BYTES_MAX, InputError, ProofError, UnavailableError, type records,
} from '@vtchain/client';
import { checkProof, messageOf } from '@vtchain/client/errors';
import { sleep } from '@vtchain/client/transport';
import { unzipSync } from 'fflate';
import { download } from '../common/hosted.js';
import { client } from '../common/node.js';
import { anchorOf } from '../common/trust.js';
import type { Files, Index } from './protocol.js';
import { t } from './strings.js';

const FILES_MAX = 10_000;
const PROOF_TRIES = 40;
const PROOF_RETRY_MS = 250;

/** An application's version, as a final block proves it. */
export interface Release {
  chain: string;
  chainId: string;
  /** False if the chain's id is only the node's claim. */
  isPinned: boolean;
  height: number;
  name: string;
  owner: string;
  number: number;
  version: records.AppVersion;
}

/** A release with its verified bundle. */
export interface Application extends Release {
  index: Index;
  files: Files;
}

/**
 * Proves the current version. The ledger does not keep which one a retired application ran last,
 * so then it proves the `chosen` one, or else the newest.
 */
export async function proveRelease(
  chain: string,
  name: string,
  signal?: AbortSignal,
  chosen?: number,
): Promise<Release> {
  const { light, chainId, isPinned } = await anchorOf(chain);
  // A proof is a block behind the state, which matters just after a publication.
  for (let tries = 0; tries < PROOF_TRIES; tries++) {
    const claim = (await client(chain).call('applications.get', { name }, { signal })).value;
    const { value, header } = await light.lookup('applications.get', { name }, { signal })
      .catch((error: unknown) => {
        // A customer gets no proof that an entry is absent.
        if (!(error instanceof AccessError)) throw error;
        return { value: null, header: null };
      });
    if (!claim && !value) throw new InputError(t('noApplication', { chain, name }));
    if (value && header && value.current === Number(claim?.current)) {
      const number = value.current || (chosen ?? value.versions);
      const key = { version: BigInt(number), name };
      const { value: version } = await light.lookup('applications.version', key, { signal });
      checkProof(version !== null, t('wrongIndex'));
      const { height } = header;
      return { chain, chainId, isPinned, height, name, owner: value.owner, number, version };
    }
    await sleep(PROOF_RETRY_MS, signal);
  }
  throw new UnavailableError(t('noProof'));
}

/** Returns a folder of a bundle. Nothing is unpacked beyond a bundle's limits. */
export function unpack(archive: Uint8Array, folder = 'web/'): Files {
  const names = new Set<string>();
  let total = 0;
  try {
    const files = unzipSync(archive, {
      filter({ name, size, originalSize }) {
        total += Math.max(size, originalSize);
        if (names.has(name)) throw new Error(t('twice', { name }));
        if (names.add(name).size > FILES_MAX || total > FILE_BYTES_MAX) {
          throw new Error(t('tooLarge'));
        }
        return name.startsWith(folder);
      },
    });
    return new Map(Object.entries(files).map(([name, bytes]) =>
      [name.slice(folder.length), bytes]));
  } catch (error) {
    throw new InputError(t('badBundle', { cause: messageOf(error) }));
  }
}

/** The page may call the contracts of its index, so these must be the version's own. */
export function readIndex(files: Files, { chain, chainId, name, version }: Release): Index {
  try {
    const index = JSON.parse(new TextDecoder().decode(files.get('app.json'))) as Index;
    const listed = Object.values(index.contracts).map(({ address }) => address);
    const isSame = JSON.stringify(listed.sort()) === JSON.stringify([...version.contracts].sort());
    if (isSame && index.chain_id === chainId) return { ...index, chain, name };
  } catch {
    // A malformed index is as wrong as any other.
  }
  throw new ProofError(t('wrongIndex'));
}

export async function openRelease(release: Release, signal?: AbortSignal): Promise<Application> {
  const files = unpack(await download(release.chain, release.version.bundle, signal));
  return { ...release, files, index: readIndex(files, release) };
}
