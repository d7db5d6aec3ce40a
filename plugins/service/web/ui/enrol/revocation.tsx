// SPDX-License-Identifier: Apache-2.0
// A registrar ends an account's roles, from her own page or from that of an application.
import type { Outcome } from '@vtchain/client';
import { isSameAddress } from '../common/emissions.js';
import {
  Address, Button, client, Dialog, ErrorNotice, Facts, Form, Loaded, Notice, useQuery, UserText,
  useTask,
} from '../common/index.js';
import { findWallet } from '../common/wallet-link.js';
import { certificateOf, isMember, type Terms } from './model.js';
import { t } from './strings.js';

export type Sent = Pick<Outcome, 'id' | 'height'>;

interface Props {
  chain: string;
  account: string;
  /** The user, who may be no registrar. */
  signer: string;
  /** The application whose page asks. It may ask only about its own members. */
  asker?: { application: string; terms?: Terms };
  onEnd: (sent: Sent | null) => unknown;
}

export function Revocation({ chain, account, signer, asker, onEnd }: Props) {
  const application = asker && `${chain}/${asker.application}`;
  const query = useQuery(async () => {
    const { registrars } = await client(chain).call('chain.registrars', {});
    const isRegistrar = registrars.some((registrar) => isSameAddress(signer, registrar));
    return { roles: isRegistrar && (await certificateOf(chain, account)).roles };
  }, [chain, account, signer]);
  const task = useTask(async () => {
    const action = { kind: 'account_revocation', payload: { account } } as const;
    const wallet = findWallet();
    wallet.open();
    const request = { application, chain, account: signer, action };
    const { id, height } = await wallet.send(client(chain), request);
    await onEnd({ id, height });
  });
  return (
    <Dialog title={t('revoke')} onClose={() => task.isBusy || onEnd(null)}>
      <Loaded query={query}>{({ roles }) => !roles ? <Notice>{t('readOnly')}</Notice>
        : roles.length === 0 ? <Notice>{t('noRoles')}</Notice>
        : asker?.terms && !isMember(asker.terms, { roles }) ? <Notice>{t('noMember')}</Notice> : (
          <Form onSubmit={task.run}>
            <Facts items={[
              !!application && [t('askedBy'), <UserText text={application} />],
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
