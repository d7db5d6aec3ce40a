// SPDX-License-Identifier: Apache-2.0
// Says on every view that the account's key has been replaced, or its certificate has ended.
import {
  calmClock, catalogue, CertificateNotice, hasLostAccount, href, Notice, token, useQuery, useStore,
} from '../common/index.js';
import { canonical, keysOf } from './accounts.js';
import type { Chain } from './chains.js';
import { isLinked } from './link.js';
import { useChain } from './parts.js';
import { loadKeys } from './signers.js';
import type { Account } from './vault.js';

const t = catalogue({
  title: ['This wallet’s key does not control {name}', '本钱包的密钥无权控制 {name}'],
  where: ['Another key controls the account on {chain}.', '该账户在 {chain} 链上由另一个密钥控制。'],
  everywhere: ['Another key controls the account.', '该账户已由另一个密钥控制。'],
  help: [
    'This wallet cannot spend what the account has or is paid. If you have the other key, '
      + 'add it, and use it for this account. If you do not, stop sharing this address.',
    '本钱包无法动用该账户现有或新收到的资产。如果您持有另一个密钥，请添加它并将其用于此账户；否则请勿再用该地址收款。',
  ],
  accounts: ['Manage the accounts', '管理账户'],
});

/** A key to which the account is offered, or which is limited, has not been replaced. */
async function isReplaced(account: Account, chain: Chain | undefined, signal: AbortSignal) {
  if (account.kind === 'watch') return false;
  // A node whose chains are listed shows the old key none of them.
  if (!chain) return !token.value && hasLostAccount(signal);
  const { key, offered, recovery_key, limited } = await loadKeys(chain, account.address);
  return ![key, offered, recovery_key, ...limited]
    .some((one) => one && canonical(one) === keysOf(account).address);
}

export function Standing({ account, chains }: { account: Account; chains: Chain[] }) {
  const { address, name } = account;
  // A limited key works on one chain, and must not be warned of all the others.
  const shown: Chain | undefined = useChain(chains);
  // The warnings of recoveries report a node that does not tell.
  const query = useQuery((signal) => isReplaced(account, shown, signal), [address, shown?.id],
    useStore(calmClock));
  return (
    <>
      {query.data && (
        <Notice tone="danger" title={t('title', { name })}>
          <p>{t(shown ? 'where' : 'everywhere', { chain: shown?.name ?? '' })}</p>
          <p>{t('help')}</p>
          {!isLinked && <a class="button plain" href={href(['accounts'])}>{t('accounts')}</a>}
        </Notice>
      )}
      {chains.map((chain) =>
        <CertificateNotice key={chain.id} chain={chain.name} address={address} />)}
    </>
  );
}
