// SPDX-License-Identifier: Apache-2.0
// Says in plain words what an action does with a hosted file.
import { GAS, type HostedFile, type records } from '@vtchain/client';
import type { ComponentChildren } from 'preact';
import { formatNumber, Hash, Notice, type AnyAction, type Fact } from '../common/index.js';
import { canonical, isSomebody, keyAccounts } from './accounts.js';
import type { Chain } from './chains.js';
import { fill, Money, Party } from './parts.js';
import { ownReaderKey } from './private-files.js';
import { t } from './strings.js';
import { contents } from './vault.js';

export interface Wording {
  sentence: ComponentChildren;
  facts: (Fact | false)[];
}

const party = (address: string) => <Party address={address} full />;
const idFact = (id: string): Fact => [t('file'), <Hash value={id} full />];

export function fileFacts({ id, owner, subject, size }: HostedFile): (Fact | false)[] {
  return [
    subject !== null && [t('fileSubject'), party(subject)],
    [t('fileOwner'), party(owner)],
    [t('fileSize'), t('bytes', { bytes: formatNumber(size) })],
    idFact(id),
  ];
}

function storeWording(chain: Chain, store: records.TxFileStore): Wording {
  const { size, copies, deposit, is_private: isPrivate, subject } = store;
  return {
    sentence: t(isPrivate ? 'sayStorePrivate' : 'sayStore', { bytes: formatNumber(size) }),
    facts: [
      isSomebody(subject) && [t('fileSubject'), party(subject)],
      [t('copies'), copies],
      [t('rentDeposit'), <Money chain={chain} asset={GAS} units={deposit} />],
    ],
  };
}

/**
 * A page can ask to publish any key, and whoever has its secret would get later grants. A passkey
 * or a multi-signature account has no reader identity, so no key is its own.
 */
function readerKeyWording(key: string, sender?: string): Wording {
  const accounts = contents.value && sender ? keyAccounts(contents.value) : [];
  const account = accounts.find(({ address }) => address === canonical(sender!));
  const isForeign = sender !== undefined && (!account || ownReaderKey(account) !== key);
  const warning = <Notice tone="danger">{t('foreignReaderKey')}</Notice>;
  return {
    sentence: t(isForeign ? 'sayOtherReaderKey' : 'sayReaderKey'),
    facts: [[t('readerKey'), <><Hash value={key} full />{isForeign && warning}</>]],
  };
}

export function fileWording(chain: Chain, action: AnyAction, sender?: string): Wording | undefined {
  switch (action.kind) {
    case 'file_store':
      return storeWording(chain, action.payload);
    case 'file_erase':
      return { sentence: t('sayErase'), facts: [idFact(action.payload.file)] };
    case 'reader_key':
      return readerKeyWording(action.payload.key, sender);
    case 'read_grant': {
      const { file, reader, wrapped_key: wrapped } = action.payload;
      return {
        sentence: fill(t(wrapped.length > 0 ? 'sayGrant' : 'sayRevoke'), {
          reader: <Party address={reader} />,
        }),
        facts: [[t('reader'), party(reader)], idFact(file)],
      };
    }
    default:
      return undefined;
  }
}
