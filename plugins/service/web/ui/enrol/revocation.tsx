// SPDX-License-Identifier: Apache-2.0
// A registrar ends an account's roles, from her own page or from that of an application.
import type { Outcome } from '@vtchain/client';
import { isSameAddress } from '../common/emissions.js';
import {
  Address, Button, client, Dialog, ErrorNotice, Facts, Form, Loaded, Notice, useQuery, useTask,
} from '../common/index.js';
import { findWallet } from '../common/wallet-link.js';
import { certificateOf } from './model.js';
import { t } from './strings.js';

export type Sent = Pick<Outcome, 'id' | 'height'>;

interface Props {
  chain: string;
  account: string;
  /** The user, who may be no registrar. */
  signer: string;
  onEnd: (sent: Sent | null) => unknown;
}

export function Revocation({ chain, account, signer, onEnd }: Props) {
  const query = useQuery(async () => {
    const { registrars } = await client(chain).call('chain.registrars', {});
    const isRegistrar = registrars.some((registrar) => isSameAddress(signer, registrar));
    return { roles: isRegistrar && (await certificateOf(chain, account)).roles };
  }, [chain, account, signer]);
  const task = useTask(async () => {
    const action = { kind: 'account_revocation', payload: { account } } as const;
    const wallet = findWallet();
    wallet.open();
    const { id, height } = await wallet.send(client(chain), { chain, account: signer, action });
    await onEnd({ id, height });
  });
  return (
    <Dialog title={t('revoke')} onClose={() => task.isBusy || onEnd(null)}>
      <Loaded query={query}>{({ roles }) => !roles ? <Notice>{t('readOnly')}</Notice>
        : roles.length === 0 ? <Notice>{t('noRoles')}</Notice> : (
          <Form onSubmit={task.run}>
            <Facts items={[
              [t('account'), <Address value={account} full />],
              [t('hasRoles'), <code>{roles.join(', ')}</code>],
            ]} />
            <p>{t('revokeHelp')}</p>
            <ErrorNotice error={task.error} />
            <div class="row end">
              <Button variant="danger" type="submit" isBusy={task.isBusy}>{t('revoke')}</Button>
            </div>
          </Form>
        )}</Loaded>
    </Dialog>
  );
}
