// SPDX-License-Identifier: Apache-2.0
// Tells a customer that her certificate has ended, before a transaction fails for it.
import { catalogue } from './language.js';
import { calmClock } from './liveness.js';
import { client } from './node.js';
import { Notice } from './notices.js';
import { useQuery } from './query.js';
import { useStore } from './store.js';

const t = catalogue({
  revoked: ['This account’s certificate on {chain} has been revoked', '该账户在 {chain} 链上的证书已被吊销'],
  expired: ['This account’s certificate on {chain} has expired', '该账户在 {chain} 链上的证书已过期'],
  noRoles: [
    'The account has lost its roles there. A registrar can certify it again.',
    '该账户已失去在该链上的角色。注册机构可以重新为其签发证书。',
  ],
  noTransactions: [
    'The account cannot send transactions there until a registrar certifies it again.',
    '在注册机构重新签发证书之前，该账户无法在该链上发送交易。',
  ],
});

/** Shows nothing if the node does not tell, as a light node does not. */
export function CertificateNotice({ chain, address }: { chain: string; address: string }) {
  const { data } = useQuery(
    (signal) => client(chain).call('permissions.get', { address }, { signal }),
    [chain, address], useStore(calmClock));
  const status = data?.account?.revoked_on_main ? 'revoked' : data?.account?.status;
  if (status !== 'revoked' && status !== 'expired') return null;
  const mayTransact = data!.permissions.some(({ name, granted }) => name === 'transact' && granted);
  return (
    <Notice tone={mayTransact ? 'warning' : 'danger'} title={t(status, { chain })}>
      {t(mayTransact ? 'noRoles' : 'noTransactions')}
    </Notice>
  );
}
