// SPDX-License-Identifier: Apache-2.0
// What the wallet does with an account's reader identity.
import { randomBytes } from '@noble/hashes/utils.js';
import {
  compound,
  fromHex,
  Key,
  PrivateFileClient,
  readerKeyOf,
  toHex,
  type Action,
  type HostedFile,
} from '@vtchain/client';
import { explainFileError } from '../common/hosted.js';
import { connectOptions } from '../common/index.js';
import { encodeAction, type KeyedAction } from '../common/wallet-link.js';
import { secretOf } from './accounts.js';
import type { Chain } from './chains.js';
import { draftOf } from './draft.js';
import { loadReview } from './review.js';
import type { KeyAccount } from './vault.js';

const filesOf = (chain: Chain) => new PrivateFileClient(connectOptions(chain.name));
const keyOf = ({ address, scheme }: KeyAccount) => new Key(secretOf(address), scheme);

export function findFile(chain: Chain, id: string): Promise<HostedFile> {
  return filesOf(chain).find(id).catch(explainFileError);
}

export function readFile(chain: Chain, account: KeyAccount, file: HostedFile) {
  const options = { account: account.address };
  return filesOf(chain).read(file, keyOf(account), options).catch(explainFileError);
}

export function ownReaderKey(account: KeyAccount): string {
  return readerKeyOf(keyOf(account));
}

async function actionOf(chain: Chain, account: KeyAccount, what: KeyedAction): Promise<Action> {
  if (what.method === 'readerKey') {
    return { kind: 'reader_key', payload: { key: ownReaderKey(account) } };
  }
  const file = await findFile(chain, what.file);
  const options = { account: account.address };
  return filesOf(chain).grant(file, keyOf(account), what.reader, options).catch(explainFileError);
}

/** Builds the transaction of a request that needs the reader identity, and its review. */
export async function loadKeyedReview(
  chain: Chain,
  account: KeyAccount,
  request: KeyedAction & { sponsor?: string },
): ReturnType<typeof loadReview> {
  const action = await actionOf(chain, account, request);
  const plain = encodeAction(request.sponsor ? compound([action], request.sponsor) : action);
  if (action.kind !== 'read_grant') return loadReview(chain, account, [plain]);
  // A review shows its payload to the node before the user has agreed, and a grant gives the file's
  // key away. The node therefore prices and simulates random bytes of the same length.
  const { wrapped_key: wrapped } = action.payload;
  const [real, standIn] = [toHex(wrapped), toHex(randomBytes(wrapped.length))];
  const payload = plain.payload.replace(real, standIn);
  const { drafts, ...review } = await loadReview(chain, account, [{ ...plain, payload }]);
  const bytes = fromHex(toHex(drafts[0]!.bytes).replace(standIn, real));
  return { ...review, drafts: [{ ...drafts[0]!, ...draftOf(bytes, chain) }] };
}
